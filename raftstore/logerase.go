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

// What was removed from the logs is still in Pebble's files. Where little is written it stays there for weeks:
//
//	log files     Pebble keeps up to three that it needs no more, and writes over them from the front
//	tables        they are written anew when there are enough of them
//
// EraseLog ends both. At other times old files are written over, since that is quicker: on ext4 a write and its sync took
// 0.21 ms, and 0.29 ms in a new file.

// logFiles is the file system of the log's Pebble.
type logFiles struct {
	vfs.FS
	afresh atomic.Bool // no old file is written over: it is removed

	filled atomic.Int64        // bytes of entries since Pebble began its newest memtable; see logpace.go
	rest   func(time.Duration) // time.Sleep
}

// ReuseForWrite satisfies vfs.FS, which lets it make a new file instead.
func (l *logFiles) ReuseForWrite(old, name string, c vfs.DiskWriteCategory) (vfs.File, error) {
	if !l.afresh.Load() {
		return l.FS.ReuseForWrite(old, name, c)
	}
	if err := l.Remove(old); err != nil {
		return nil, err
	}
	return l.Create(name, c)
}

// Unwrap satisfies vfs.FS.
func (l *logFiles) Unwrap() vfs.FS { return l.FS }

const (
	// noGroup is no group's id (R4).
	noGroup = 1<<32 - 1
	// logTurnsMax is more than Pebble keeps old files: one beyond logMemTables.
	logTurnsMax = logMemTables + 4
	// logEraseLook is how often EraseLog looks whether Pebble has removed a file.
	logEraseLook = 20 * time.Millisecond
)

// EraseLog returns when no file of the log holds what was removed from it before, of any group.
func (h *Host) EraseLog(ctx context.Context) error {
	h.erasing.Lock()
	defer h.erasing.Unlock()
	h.logFiles.afresh.Store(true)
	defer h.logFiles.afresh.Store(false)
	newest := h.notes.file.Load()
	// Pebble takes its old files in turn: each new one takes the oldest away.
	for range logTurnsMax {
		left, err := h.logsUpTo(newest)
		if len(left) == 0 || err != nil {
			break // err comes again
		}
		if err := h.turnLog(); err != nil {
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
		case <-time.After(logEraseLook): // Pebble removes files in the background
		case <-ctx.Done():
			return fmt.Errorf("%d old tables of the log and the files %q are still there: %w", tables, left, ctx.Err())
		}
	}
}

// turnLog lets Pebble begin a new file, and write what it has in memory to a table.
func (h *Host) turnLog() error {
	if err := h.db.Delete(makeKey(noGroup, 0, 0), pebble.NoSync); err != nil { // so that there is something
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
