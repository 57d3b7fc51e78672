package archive

import (
	"bytes"
	"errors"
	"fmt"
	"slices"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/storage/durable"
)

// A renamed segment that fails to open is removed. If that fails too, it may overlap the segment of
// the next attempt.

// removeUnpublished removes unpublished segments that a failed attempt left after last.
func (s *Store) removeUnpublished(last uint64) error {
	names, err := segmentNames(s.cfg.FS, s.cfg.Dir)
	if err != nil {
		return err
	}
	for _, name := range names {
		if first, _, _ := parseName(name); first > last {
			if err := durable.Remove(s.cfg.FS, s.cfg.Dir, storedName(s.cfg.FS, s.cfg.Dir, name)); err != nil {
				return err
			}
		}
	}
	return nil
}

// dropPrefixes removes each segment that is a prefix of the next. Overlapping segments that differ
// are corrupt. names must be sorted.
func dropPrefixes(fsys vfs.FS, dir string, names []string) ([]string, error) {
	for i := 0; i+1 < len(names); {
		first, _, _ := parseName(names[i])
		if next, _, _ := parseName(names[i+1]); next != first {
			i++
			continue
		}
		if err := checkPrefix(fsys, dir, names[i], names[i+1]); err != nil {
			return nil, err
		}
		if err := durable.Remove(fsys, dir, names[i]); err != nil {
			return nil, err
		}
		names = slices.Delete(names, i, i+1)
	}
	return names, nil
}

// checkPrefix verifies both segments and compares their records. Their formats may differ.
func checkPrefix(fsys vfs.FS, dir, short, long string) (err error) {
	files := newFileCache(fsys, dir)
	defer func() { err = errors.Join(err, files.close()) }()

	a, err := openVerified(files, short)
	if err != nil {
		return err
	}

	if storedName(fsys, dir, long) != long {
		return nil // only Truncate copies the start of a remote segment
	}

	b, err := openVerified(files, long)
	if err != nil {
		return err
	}

	differ := fmt.Errorf("%w: %s and %s differ", ErrDamaged, short, long)
	if a.chainBefore != b.chainBefore {
		return differ
	}

	longer, _, err := b.records.from(b.first)
	if err != nil {
		return err
	}

	return a.scan(a.first, a.last, func(record []byte) error {
		other, err := longer.next()
		if err == nil && !bytes.Equal(record, other) {
			return differ
		}

		return err
	})
}
