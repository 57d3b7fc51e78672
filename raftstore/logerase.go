package raftstore

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync/atomic"
	"time"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/wal"
)

// Truncated entries can linger for weeks on an idle node: in up to three recycled WAL files, and in
// tables awaiting compaction. EraseLog purges both.
//
// WAL recycling otherwise stays enabled because it is faster: on ext4 a synced write took 0.21 ms,
// against 0.29 ms in a new file.

// logFiles is the file system of the log's Pebble.
type logFiles struct {
	vfs.FS
	noRecycle atomic.Bool // delete old WAL files instead of recycling them

	filled  atomic.Int64        // entry bytes in the current memtable; see logpace.go
	written atomic.Uint64       // entry bytes since the log was opened
	sleep   func(time.Duration) // time.Sleep
}

// ReuseForWrite satisfies vfs.FS, which lets it make a new file instead.
func (l *logFiles) ReuseForWrite(old, name string, c vfs.DiskWriteCategory) (vfs.File, error) {
	if !l.noRecycle.Load() {
		f, err := l.FS.ReuseForWrite(old, name, c)
		if err != nil {
			return nil, err
		}
		return fillRecycled(f)
	}
	if err := l.Remove(old); err != nil {
		return nil, err
	}
	return l.Create(name, c)
}

// Unwrap satisfies vfs.FS.
func (l *logFiles) Unwrap() vfs.FS { return l.FS }

const (
	// noGroup is an ID that no group uses (R4).
	noGroup = 1<<32 - 1
	// walRotationsMax exceeds the logMemTables+1 files that Pebble recycles.
	walRotationsMax      = logMemTables + 4
	logErasePollInterval = 20 * time.Millisecond
)

// EraseLog purges previously truncated entries of all groups from the log's files.
func (h *Host) EraseLog(ctx context.Context) error {
	h.erasing.Lock()
	defer h.erasing.Unlock()
	h.logFiles.noRecycle.Store(true)
	defer h.logFiles.noRecycle.Store(false)
	newest := h.notes.file.Load()
	// Each rotation removes the oldest recycled file.
	for range walRotationsMax {
		left, err := h.logsUpTo(newest)
		if len(left) == 0 || err != nil {
			break // the error recurs below
		}
		if err := h.rotateWAL(); err != nil {
			return err
		}
	}
	if err := h.db.Compact(ctx, makeKey(0, 0, 0), makeKey(noGroup, 0, 1), false); err != nil {
		return fmt.Errorf("rewrite the log tables: %w", err)
	}
	for {
		left, err := h.logsUpTo(newest)
		if err := errors.Join(err, h.failStop.err()); err != nil {
			return err
		}
		old := h.db.Metrics().Table
		tables := old.ObsoleteCount + old.ZombieCount
		if len(left) == 0 && tables == 0 {
			return nil
		}
		select {
		case <-time.After(logErasePollInterval): // Pebble removes files in the background
		case <-ctx.Done():
			return fmt.Errorf("%d old tables of the log and the files %q are still there: %w", tables, left, ctx.Err())
		}
	}
}

// rotateWAL flushes the memtable and starts a new WAL file.
func (h *Host) rotateWAL() error {
	// make the memtable non-empty
	if err := h.db.Delete(makeKey(noGroup, 0, 0), pebble.NoSync); err != nil {
		return err
	}
	return h.db.Flush()
}

// logsUpTo are the log files up to a number.
func (h *Host) logsUpTo(newest uint64) ([]string, error) {
	names, err := h.cfg.FS.List(h.cfg.FS.PathJoin(h.cfg.Dir, "log"))
	return slices.DeleteFunc(names, func(name string) bool {
		n, _, ok := wal.ParseLogFilename(name)
		return !ok || uint64(n) > newest
	}), err
}
