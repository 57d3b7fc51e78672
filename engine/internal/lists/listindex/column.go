package listindex

import (
	"bytes"
	"cmp"
	"iter"
	"slices"
)

// Column holds values for the objects of one kind. It is safe for concurrent use.
type Column struct {
	segments []*segment // ascending
}

func (c Column) locate(ordinal uint32) (index int, found bool) {
	return slices.BinarySearchFunc(c.segments, firstOrdinal(ordinal), func(s *segment, first uint32) int {
		return cmp.Compare(s.first, first)
	})
}

// size returns the approximate memory use in bytes.
func (c Column) size() (n int) {
	const blockOverhead, ownerBytes = 128, 4

	for _, s := range c.segments {
		n += len(s.owners) * ownerBytes

		for i := range s.blocks {
			n += blockOverhead + cap(s.blocks[i].data) + cap(s.blocks[i].trigrams)
		}
	}

	return n
}

// Rows iterates over the ordinals in ascending order, each with its owner or 0.
func (c Column) Rows() iter.Seq2[uint32, uint32] {
	return func(yield func(ordinal, owner uint32) bool) {
		for _, s := range c.segments {
			for row := range Set(s.rows[:]).All() {
				var owner uint32
				if s.owners != nil {
					owner = s.owners[row]
				}

				if !yield(s.first+row, owner) {
					return
				}
			}
		}
	}
}

// SkipOwnedBy returns the column without the segments whose objects all belong to owners.
func (c Column) SkipOwnedBy(owners Set) Column {
	isOwned := func(s *segment) bool {
		for row := range Set(s.rows[:]).All() {
			if s.owners == nil || !owners.Has(s.owners[row]) {
				return false
			}
		}

		return true
	}

	return Column{slices.DeleteFunc(slices.Clone(c.segments), isOwned)}
}

// Search adds to found the objects with a value that contains text and has any flag of classes.
func (c Column) Search(found *Set, classes Class, text string) {
	wanted := []byte(text)

	c.scan(found,
		func(b *block) bool { return b.class&classes != 0 && b.mayContain(wanted) },
		func(value []byte) bool { return bytes.Contains(value, wanted) })
}

// Lookup is Search for values that equal one of texts.
func (c Column) Lookup(found *Set, classes Class, texts ...string) {
	wanted := make([][]byte, len(texts))
	isWanted := make(map[string]bool, len(texts))

	for i, text := range texts {
		wanted[i], isWanted[text] = []byte(text), true
	}

	c.scan(found,
		func(b *block) bool { return b.class&classes != 0 && slices.ContainsFunc(wanted, b.mayHave) },
		func(value []byte) bool { return isWanted[string(value)] })
}

// Select adds to found the objects with a value that matches.
func (c Column) Select(found *Set, matches func(value []byte) bool) {
	c.scan(found, func(*block) bool { return true }, matches)
}

func (c Column) scan(found *Set, mayMatch func(*block) bool, matches func([]byte) bool) {
	var r blockReader

	for _, s := range c.segments {
		var rows byteSet

		for i := 0; i < len(s.blocks) && rows != s.rows; i++ {
			b := &s.blocks[i]
			if !mayMatch(b) {
				continue
			}

			for r.rest = b.data; r.next(); {
				if matches(r.value) {
					for _, row := range r.rows {
						rows.add(row)
					}
				}
			}
		}

		for row := range Set(rows[:]).All() {
			found.Add(s.first + row)
		}
	}
}

// Reader returns a function that reads a column with one value per object. It decodes a segment at a
// time, so call it in ascending or descending order. A value is valid until the next call.
func (c Column) Reader() func(ordinal uint32) []byte {
	var decoded decodedSegment
	decoded.load(c, 0)

	return func(ordinal uint32) []byte {
		if firstOrdinal(ordinal) != decoded.first {
			decoded.load(c, firstOrdinal(ordinal))
		}

		span := decoded.spans[byte(ordinal)]

		return decoded.values[span.start:span.end]
	}
}

type decodedSegment struct {
	first  uint32
	values []byte
	spans  [segmentRows]struct{ start, end int }
}

func (d *decodedSegment) load(c Column, first uint32) {
	*d = decodedSegment{first: first, values: d.values[:0]}

	index, found := c.locate(first)
	if !found {
		return
	}

	for _, b := range c.segments[index].blocks {
		for r := (blockReader{rest: b.data}); r.next(); {
			start := len(d.values)
			d.values = append(d.values, r.value...)

			for _, row := range r.rows {
				d.spans[row].start, d.spans[row].end = start, len(d.values)
			}
		}
	}
}
