package raftstore

import (
	"errors"
	"fmt"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/hashicorp/raft"

	"github.com/scrip-engine/scrip/internal/storage/durable"
)

// snapshotSink durably writes a snapshot file. An error before the rename is harmless, because the
// log is truncated only afterward. Later errors leave the disk state unknown and are fatal.
type snapshotSink struct {
	store    *snapshotStore
	file     vfs.File
	path     string
	start    time.Time
	header   snapshotHeader // Stamp and Version are filled in by fsmSnapshot
	old      int64          // size of the recycled file, all of which must be overwritten
	snapshot int64          // bytes of the snapshot so far
	written  int64          // bytes written, including zero padding
	synced   int64
	closed   bool
	durable  func() // called when Close has succeeded
}

var _ raft.SnapshotSink = (*snapshotSink)(nil)

// snapshotSyncBytes is the sync interval. Without it, log fsyncs could queue behind hundreds of
// megabytes.
const snapshotSyncBytes = 1 << 20

var errClosing = errors.New("group is closing")

func (k *snapshotSink) ID() string { return k.store.fs.PathBase(k.path) }

func (k *snapshotSink) Write(p []byte) (int, error) {
	if k.store.closing.Load() {
		return 0, errClosing
	}
	n, err := k.put(p)
	k.snapshot += int64(n)
	return n, err
}

func (k *snapshotSink) put(p []byte) (int, error) {
	n, err := k.file.Write(p)
	k.written += int64(n)
	if err == nil && k.written-k.synced >= snapshotSyncBytes {
		k.synced = k.written
		err = k.file.SyncData()
	}
	if err != nil {
		k.store.failure.Store(&err)
	}
	return n, err
}

// fill zeroes the rest of a recycled file.
func (k *snapshotSink) fill() error {
	pacer := k.store.background.NewPacer(func() bool { return hasFewThreads() && !k.store.closing.Load() })

	zeros := make([]byte, min(max(k.old-k.written, 0), snapshotBlockBytesMax))

	for k.written < k.old {
		pacer.RestIfDue()

		clear(zeros) // a vfs.File may modify what it writes

		if _, err := k.put(zeros[:min(k.old-k.written, snapshotBlockBytesMax)]); err != nil {
			return err
		}
	}
	return nil
}

// Close syncs, renames and registers the snapshot.
func (k *snapshotSink) Close() error {
	if k.closed {
		return nil
	}
	k.closed = true
	s := k.store
	tmp := k.path + snapshotTmpSuffix
	err := k.fill()
	if err == nil {
		err = k.file.Sync()
	}
	if err = errors.Join(err, k.file.Close()); err != nil {
		s.failure.Store(&err)
		k.discard(tmp)
		return fmt.Errorf("write snapshot: %w", err)
	}
	if err := k.publish(tmp); err != nil {
		s.failStop.fail("group %d: snapshot %s: %v", s.group, k.path, err)
		return err
	}
	if k.durable != nil {
		k.durable()
	}
	s.met.snapshotSeconds.Observe(s.now().Sub(k.start).Seconds())
	s.met.snapshotBytes.Set(float64(k.snapshot))
	return nil
}

func (k *snapshotSink) publish(tmp string) error {
	s := k.store
	if s.failStop.failed.Load() {
		return ErrFailed
	}
	if err := s.fs.Rename(tmp, k.path); err != nil {
		return fmt.Errorf("rename snapshot: %w", err)
	}
	if err := durable.SyncDir(s.fs, s.dir); err != nil {
		return err
	}
	return s.add(s.describe(k.header, k.path, k.snapshot, k.written))
}

// Cancel removes what was written.
func (k *snapshotSink) Cancel() error {
	if k.closed {
		return nil
	}
	k.closed = true
	err := k.file.Close()
	k.discard(k.path + snapshotTmpSuffix)
	return err
}

// discard removes the temporary file. A leftover is removed at the next start.
func (k *snapshotSink) discard(tmp string) {
	k.store.met.snapshotFailures.Inc()
	if err := k.store.fs.Remove(tmp); err != nil {
		k.store.failStop.log.Warn("unfinished snapshot stays until the next start", "path", tmp, "error", err)
	}
}
