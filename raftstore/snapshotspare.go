package raftstore

import (
	"errors"
	"fmt"
	"io"
	"os"
	"sync"

	"github.com/cockroachdb/errors/oserror"
	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/storage/durable"
	"github.com/scrip-engine/scrip/internal/storage/pace"
)

// A new snapshot overwrites the last dropped one, the spare. Freeing and reallocating hundreds of
// megabytes blocks log syncs for tens of milliseconds, especially on volumes that discard.
// Overwriting avoids that, using space that a new snapshot needs anyway.

// SnapshotFiles is the number of snapshots needed to purge older state from disk: those retained by
// default, plus the spare.
const SnapshotFiles = snapshotsRetainedMin + 1

const snapshotSpareName = "spare" + snapshotTmpSuffix // removed at startup

// snapshotSpare is the file that the next snapshot is written over, if there is one.
type snapshotSpare struct {
	mu       sync.Mutex       // guards the fields below, and the names of files
	contents retainedSnapshot // the file's contents; zero if there is no spare
	readers  int              // open snapshots, which must not be recycled
}

// holds describes the spare, or returns zero if there is none.
func (p *snapshotSpare) holds() SnapshotInfo {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.contents.SnapshotInfo
}

// requestSpace requests disk space for the next snapshot. grown, the log growth since the last one,
// estimates state growth.
func (s *snapshotStore) requestSpace(grown int64) error {
	s.spare.mu.Lock()
	old := s.spare.contents.file
	s.spare.mu.Unlock()
	next := s.bytes.Load() + grown
	if s.expect != nil {
		next = s.expect()
	}
	use, err := s.space.Ask(next - old)
	s.use.Store(use)
	s.failure.Store(nil)
	return err
}

// createSnapshot opens a snapshot file and returns its existing size, all of which the caller must
// overwrite.
func (s *snapshotStore) createSnapshot(path string) (f vfs.File, old int64, err error) {
	if err := s.freeOversizedSpare(); err != nil {
		return nil, 0, err
	}

	s.spare.mu.Lock()
	defer s.spare.mu.Unlock()
	if old = s.spare.contents.file; old > 0 {
		spare := s.spare.contents.Path
		if f, err = s.fs.ReuseForWrite(spare, path, vfs.WriteCategoryUnspecified); err == nil {
			s.spare.contents = retainedSnapshot{}
			return f, old, nil
		}
		// After a failed reuse, the file may have either name.
		if err := errors.Join(s.removeIfThere(spare), s.removeIfThere(path)); err != nil {
			return nil, 0, err
		}
		s.spare.contents = retainedSnapshot{}
	}
	f, err = s.fs.Create(path, vfs.WriteCategoryUnspecified)
	return f, 0, err
}

// freeOversizedSpare removes the spare if the state has shrunk since, as it does with each archived segment.
func (s *snapshotStore) freeOversizedSpare() error {
	removed, err := s.removeOversizedSpare()
	if removed == nil {
		return err
	}

	return pace.Free(removed, func() bool { return !s.closing.Load() })
}

// removeOversizedSpare returns the removed file, still open, or nil if it removed none.
func (s *snapshotStore) removeOversizedSpare() (vfs.File, error) {
	s.spare.mu.Lock()
	defer s.spare.mu.Unlock()

	spare := s.spare.contents
	if spare.file <= s.bytes.Load()/8*9+snapshotBlockBytesMax {
		return nil, nil
	}

	f, err := s.fs.OpenReadWrite(spare.Path, vfs.WriteCategoryUnspecified)
	if err != nil {
		return nil, fmt.Errorf("open old snapshot: %w", err)
	}
	if err := s.removeIfThere(spare.Path); err != nil {
		return nil, errors.Join(err, f.Close())
	}
	s.spare.contents = retainedSnapshot{}

	return f, nil
}

func (s *snapshotStore) removeIfThere(path string) error {
	if err := s.fs.Remove(path); err != nil && !oserror.IsNotExist(err) {
		return fmt.Errorf("remove old snapshot: %w", err)
	}
	return nil
}

// drop removes snapshots. The last becomes the spare unless there are open readers.
func (s *snapshotStore) drop(snapshots []retainedSnapshot) error {
	s.spare.mu.Lock()
	defer s.spare.mu.Unlock()
	for i, k := range snapshots {
		if i < len(snapshots)-1 || s.spare.readers > 0 {
			if err := s.removeIfThere(k.Path); err != nil {
				return err
			}
			continue
		}
		spare := s.fs.PathJoin(s.dir, snapshotSpareName)
		if err := s.fs.Rename(k.Path, spare); oserror.IsNotExist(err) {
			continue // deleted by an operator
		} else if err != nil {
			return fmt.Errorf("make an old snapshot the spare: %w", err)
		}
		// Sync before overwriting, so that power loss cannot restore the old name.
		if err := durable.SyncDir(s.fs, s.dir); err != nil {
			return err
		}
		s.spare.contents = k
		s.spare.contents.Path = spare
	}
	return nil
}

// open opens a retained snapshot, which stays readable even if it is later dropped.
func (s *snapshotStore) open(path string) (io.ReadCloser, error) {
	s.spare.mu.Lock()
	defer s.spare.mu.Unlock()
	f, err := s.fs.Open(path)
	if err != nil {
		return nil, err
	}
	s.spare.readers++
	return &openedSnapshot{File: f, spare: &s.spare}, nil
}

type openedSnapshot struct {
	vfs.File
	spare  *snapshotSpare
	closed bool
}

func (o *openedSnapshot) Close() error {
	if o.closed {
		return os.ErrClosed
	}
	o.closed = true
	o.spare.mu.Lock()
	o.spare.readers--
	o.spare.mu.Unlock()
	return o.File.Close()
}
