package archive

import (
	"errors"
	"fmt"
	"io/fs"
	"slices"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/storage/durable"
)

const (
	// discardedSuffix marks a segment that was removed from the history but kept for the operator.
	discardedSuffix = ".discarded"
	// keptVersionsMax bounds the kept files of one segment. Further ones replace the last.
	keptVersionsMax = 3
)

// An Indexer fills every field of an Entry except Record. before is the digest of the records that
// precede it.
type Indexer func(before uint64, record []byte, e *Entry) error

// Truncate ends the history at record last, for a journal that has lost later records. The affected
// files are kept under another name. There must be no concurrent reads or writes. After an error or
// a crash, open the store and call it again.
func (s *Store) Truncate(last uint64, index Indexer) error {
	for s.Durable() > last {
		if err := s.truncateNewest(last, index); err != nil {
			return fmt.Errorf("history: truncate after record %d: %w", last, err)
		}
	}

	return nil
}

func (s *Store) truncateNewest(last uint64, index Indexer) error {
	all := *s.segments.Load()
	newest, kept := all[len(all)-1], slices.Clone(all[:len(all)-1])

	if newest.first <= last {
		prefix, err := s.writePrefix(newest, last, groupsAfter(kept), index)
		if err != nil {
			return err
		}
		kept = append(kept, prefix)
	}

	if err := s.files.evict(newest.file.name); err != nil {
		return err
	}
	if err := setAside(s.cfg.FS, s.cfg.Dir, newest.name, discardedSuffix); err != nil {
		return err
	}

	s.summaries.Store(new([]summary))

	return s.publish(kept)
}

// writePrefix copies the records of g up to last into a new segment of the same format. Until g is
// gone, Open would drop the copy.
func (s *Store) writePrefix(g *segment, last uint64, groups []uint32, index Indexer) (*segment, error) {
	cursor, _, err := g.records.from(g.first)
	if err != nil {
		return nil, err
	}

	chain := g.chainBefore
	next := func(_ uint64, e *Entry) error {
		record, err := cursor.next()
		if err != nil {
			return err
		}

		err = index(chain, record, e)
		e.Record, chain = record, e.Chain

		return err
	}

	fsys, dir := s.cfg.FS, s.cfg.Dir
	unfinished, name := fsys.PathJoin(dir, unfinishedName), segmentName(g.first, last)
	head := header{format: g.format, first: g.first, chainBefore: g.chainBefore}
	if _, err := writeSegment(fsys, unfinished, head, last, groups, next, func() {}); err != nil {
		return nil, err
	}

	if err := fsys.Rename(unfinished, fsys.PathJoin(dir, name)); err != nil {
		return nil, err
	}
	if err := durable.SyncDir(fsys, dir); err != nil {
		return nil, err
	}

	return openSegment(s.files, name)
}

// groupsAfter returns a copy of the newest number of every group in consecutive segments.
func groupsAfter(all []*segment) []uint32 {
	if len(all) == 0 {
		return make([]uint32, Groups)
	}

	return slices.Clone(all[len(all)-1].groups)
}

// setAside durably renames a segment, if it exists, so that the history ignores it.
func setAside(fsys vfs.FS, dir, name, suffix string) error {
	path := fsys.PathJoin(dir, storedName(fsys, dir, name))

	target := path + suffix
	for version := 2; version <= keptVersionsMax; version++ {
		if _, err := fsys.Stat(target); errors.Is(err, fs.ErrNotExist) {
			break
		}
		target = fmt.Sprintf("%s%s-%d", path, suffix, version)
	}

	if err := fsys.Rename(path, target); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}

	return durable.SyncDir(fsys, dir)
}
