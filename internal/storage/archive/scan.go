package archive

import (
	"fmt"
	"sort"
)

const scanBufferBytes = 64 << 10

// Before returns the last record of the segments that end at or before stamp, or 0.
func (s *Store) Before(stamp int64) uint64 {
	all := *s.segments.Load()
	if i := firstAfter(all, stamp); i > 0 {
		return all[i-1].last
	}
	return 0
}

// firstAfter returns the index of the first segment that ends after stamp. If the clock was turned
// back, stamps are not sorted, but everything before the result still precedes an older record.
func firstAfter(all []*segment, stamp int64) int {
	return sort.Search(len(all), func(i int) bool { return all[i].lastStamp > stamp })
}

// Scan reads the records in (after, upTo] sequentially. A record is valid until visit returns.
func (s *Store) Scan(after, upTo uint64, visit func(record []byte) error) error {
	advance := func(record []byte) error {
		after++

		return visit(record)
	}

	return s.read(func(all []*segment) error {
		for after < upTo {
			g := segmentWith(all, after+1)
			if g == nil {
				return ErrNotFound
			}

			s.countRead(g)

			if err := g.scan(after+1, min(upTo, g.last), advance); err != nil {
				return fmt.Errorf("segment %s: %w", g.name, s.observe(g, err))
			}
		}

		return nil
	})
}

func (g *segment) scan(first, last uint64, visit func(record []byte) error) error {
	cursor, _, err := g.records.from(first)
	if err != nil {
		return err
	}

	return visitRecords(cursor, first, last, func(_ uint64, record []byte) error { return visit(record) })
}
