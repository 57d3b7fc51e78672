package raftstore

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/cockroachdb/errors/oserror"
	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"
)

// If the newest WAL file is damaged from its start, the last intact time comes from earlier entries
// or from the snapshots, whichever is later.

// findEarlierStamp sets e.before if the newest WAL file has no intact entry.
func (h *Host) findEarlierStamp(dir string, e *logEnd) error {
	if e.stamp != 0 {
		return nil
	}
	stamp, err := h.lastWithout(dir, h.cfg.FS.PathBase(e.path))
	if err != nil {
		h.cfg.Logger.Warn("the log before the damaged file cannot be read", "error", err)
	}
	snapshots, err := snapshotsReach(h.cfg.FS, h.cfg.FS.PathJoin(h.cfg.Dir, snapshotsDir))
	e.before, e.bySnapshot = max(stamp, snapshots), snapshots > stamp
	return err
}

// excludingFS is a file system that lists all but one file.
type excludingFS struct {
	vfs.FS
	name string
}

func (w excludingFS) List(dir string) ([]string, error) {
	names, err := w.FS.List(dir)
	return slices.DeleteFunc(names, func(n string) bool { return n == w.name }), err
}

// lastWithout returns the latest entry timestamp of any group, ignoring the named file. It is
// read-only.
func (h *Host) lastWithout(dir, name string) (stamp int64, err error) {
	db, err := pebble.Open(dir, &pebble.Options{FS: excludingFS{h.cfg.FS, name}, ReadOnly: true, Logger: pebbleLog{h.failStop}})
	if err != nil {
		return 0, err
	}
	defer func() { err = errors.Join(err, db.Close()) }()
	it, err := db.NewIter(nil)
	if err != nil {
		return 0, err
	}
	defer func() { err = errors.Join(err, it.Close()) }()
	for ok := it.Last(); ok; {
		key := it.Key()
		if len(key) != keySize || key[4] != kindLog {
			ok = it.Prev()
			continue
		}
		found := stampOf(it.Value())
		stamp = max(stamp, found)
		if found == 0 { // raft-internal entry
			ok = it.Prev()
			continue
		}
		lower := slices.Concat(key[:4], []byte{kindLog})
		ok = it.SeekLT(lower)
	}
	return stamp, it.Error()
}

// stampOf is the replicated time of a log value; 0 for raft's own entries.
func stampOf(v []byte) int64 {
	var in entry
	if len(v) > logValueHeader && in.decode(v[logValueHeader:]) == nil {
		return in.stamp
	}
	return 0
}

// snapshotsReach is the time up to which every group has a snapshot; 0 if one has none.
func snapshotsReach(fs vfs.FS, dir string) (reach int64, err error) {
	groups, err := fs.List(dir)
	if err != nil && !oserror.IsNotExist(err) {
		return 0, fmt.Errorf("list snapshots: %w", err)
	}
	for i, group := range groups {
		stamp, err := newestSnapshot(fs, fs.PathJoin(dir, group))
		if err != nil {
			return 0, err
		}
		if i == 0 || stamp < reach {
			reach = stamp
		}
	}
	return reach, nil
}

// newestSnapshot returns the latest timestamp among a group's valid snapshots.
func newestSnapshot(fs vfs.FS, dir string) (stamp int64, err error) {
	names, err := fs.List(dir)
	if err != nil {
		return 0, fmt.Errorf("list snapshots: %w", err)
	}
	for _, name := range names {
		if !strings.HasSuffix(name, snapshotSuffix) {
			continue
		}
		f, err := fs.Open(fs.PathJoin(dir, name))
		if err != nil {
			return 0, fmt.Errorf("read snapshot: %w", err)
		}
		h, err := verifySnapshot(f)
		if cerr := f.Close(); cerr != nil {
			return 0, cerr
		}
		if errors.Is(err, ErrCorrupt) {
			continue // quarantined when the group opens
		}
		if err != nil {
			return 0, err
		}
		stamp = max(stamp, h.Stamp)
	}
	return stamp, nil
}

// until describes the time up to which the log is intact.
func (e *logEnd) until() string {
	at := max(e.stamp, e.before)
	switch {
	case at == 0:
		return "the beginning of that file"
	case e.bySnapshot:
		return instant(at) + " (the newest snapshot)"
	}
	return instant(at)
}

func instant(ms int64) string { return time.UnixMilli(ms).UTC().Format(time.RFC3339Nano) }
