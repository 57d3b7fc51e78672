package archive

import (
	"errors"
	"fmt"
	"io"
	"slices"

	"github.com/scrip-engine/scrip/internal/storage/durable"
)

// A segment moves by adding its other file, publishing that, and removing the old one. After a crash in
// between, Open keeps the one with the records. Reads continue throughout.
//
// Moves may run concurrently with reads and writes, but not with Close, repairs or each other.

// unfinishedCopyName is the temporary file of Fill.
const unfinishedCopyName = "copy.new"

// Drop makes a segment remote. object names a verified copy of its file, or is empty if
// Remote.Records can supply its records.
func (s *Store) Drop(name, object string) error {
	g := s.segmentNamed(name)
	if g == nil || !g.isLocal() {
		return fmt.Errorf("local segment %s: %w", name, ErrNotFound)
	}

	if _, err := writeIndexFile(s.cfg.FS, s.cfg.Dir, unfinishedIndexName, name, object, g.indexStream()); err != nil {
		return s.observe(g, err)
	}

	return s.move(g, unfinishedIndexName, indexName(name))
}

// Fill makes a remote segment local. file may be of any node and format, if it has the same name and
// records. On error the store is unchanged.
func (s *Store) Fill(name string, file io.Reader) error {
	g := s.segmentNamed(name)
	if g == nil || g.isLocal() {
		return fmt.Errorf("remote segment %s: %w", name, ErrNotFound)
	}

	fsys, path := s.cfg.FS, s.cfg.FS.PathJoin(s.cfg.Dir, unfinishedCopyName)
	if err := writeFile(fsys, path, file); err != nil {
		return err
	}

	digest, err := verifyFileAs(fsys, path, name)
	if err == nil && digest != g.chain {
		err = damaged("the copy belongs to another journal")
	}
	if err != nil {
		return errors.Join(err, fsys.Remove(path))
	}

	return s.move(g, unfinishedCopyName, name)
}

// move renames a verified temporary file, and replaces a segment's file with it.
func (s *Store) move(old *segment, temporary, stored string) error {
	fsys, dir := s.cfg.FS, s.cfg.Dir
	if err := renameDurably(fsys, dir, temporary, stored); err != nil {
		return err
	}

	g, err := openStored(s.files, old.name, stored, old.isLocal())
	if err == nil {
		err = s.replace(g)
	}
	if err != nil {
		return errors.Join(err, s.files.evict(stored), durable.Remove(fsys, dir, stored))
	}

	old.file.moved.Store(true)

	return errors.Join(s.files.evict(old.file.name), durable.Remove(fsys, dir, old.file.name))
}

// replace publishes g in place of the segment with its name.
func (s *Store) replace(g *segment) error {
	s.publishing.Lock()
	defer s.publishing.Unlock()

	all := slices.Clone(*s.segments.Load())
	all[indexOf(all, g.name)] = g

	return s.publish(all)
}

// removeLeftovers removes what an interrupted write or move has left.
func (s *Store) removeLeftovers() error {
	names, err := s.cfg.FS.List(s.cfg.Dir)
	if err != nil {
		return err
	}

	slices.Sort(names)

	for _, name := range names {
		isUnfinished := name == unfinishedName || name == unfinishedIndexName || name == unfinishedCopyName

		segment, _ := segmentOf(name)
		_, hasRecords := slices.BinarySearch(names, segment)

		if isSuperseded := hasRecords && segment != name; isUnfinished || isSuperseded {
			if err := s.cfg.FS.Remove(s.cfg.FS.PathJoin(s.cfg.Dir, name)); err != nil {
				return err
			}
		}
	}

	return nil
}
