package history

import (
	"bytes"
	"fmt"
	"slices"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/durable"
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
			if err := durable.Remove(s.cfg.FS, s.cfg.Dir, name); err != nil {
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

// checkPrefix verifies both segments and compares their record bytes (H3).
func checkPrefix(fsys vfs.FS, dir, short, long string) error {
	a, err := verifySegment(fsys, dir, short)
	if err != nil {
		return err
	}
	b, err := verifySegment(fsys, dir, long)
	if err != nil {
		return err
	}
	differ := fmt.Errorf("%w: %s and %s differ", ErrDamaged, short, long)
	if b.dataEnd < a.dataEnd {
		return differ
	}
	f, err := fsys.Open(fsys.PathJoin(dir, short))
	if err != nil {
		return err
	}
	defer func() { _ = f.Close() }()
	g, err := fsys.Open(fsys.PathJoin(dir, long))
	if err != nil {
		return err
	}
	defer func() { _ = g.Close() }()
	x, y := make([]byte, writeBytes), make([]byte, writeBytes)
	for at := uint64(0); at < a.dataEnd; at += writeBytes {
		n := min(writeBytes, a.dataEnd-at)
		if err := readFull(f, x[:n], int64(at)); err != nil {
			return err
		}
		if err := readFull(g, y[:n], int64(at)); err != nil {
			return err
		}
		if !bytes.Equal(x[:n], y[:n]) {
			return differ
		}
	}
	return nil
}
