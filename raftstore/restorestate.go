package raftstore

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"

	"github.com/cockroachdb/pebble/v2"
	"github.com/hashicorp/raft"

	"github.com/scrip-engine/scrip/internal/storage/durable"
)

// Before Finish, the caller has exclusive access to read and replace the restored groups' state.

// Replay loads a restored group into m, as startup would. supported is the highest active version
// that m supports.
func Replay[R any](r *Restoring, group uint32, m Machine[R], supported uint32) error {
	g := r.groups[group]
	if g == nil {
		return fmt.Errorf("%w: no group %d", ErrCorrupt, group)
	}
	fs := r.host.cfg.FS
	file, err := fs.Open(fs.PathJoin(r.snapshotsOf(group), snapshotName(g.header.Index, g.header.Term)))
	if err != nil {
		return err
	}
	if g.header.Version > supported {
		err = fmt.Errorf("%w: active version %d, this binary supports %d", ErrBinaryTooOld, g.header.Version, supported)
	} else {
		_, err = loadSnapshot(m, file)
	}
	if err = errors.Join(err, file.Close()); err != nil {
		return err
	}
	f := &fsm[R]{group: group, machine: m, prog: new(progress), prop: new(proposer[R]), supported: supported, persistVersion: func(uint32) error { return nil }}
	f.prog.version.Store(g.header.Version)
	for index := g.first; index <= g.Index; index++ {
		var l raft.Log
		if err = r.get(group, index, &l); err == nil && l.Type == raft.LogCommand {
			err = f.entry(&l, nil)
		}
		if err != nil {
			return fmt.Errorf("group %d: entry %d: %w", group, index, err)
		}
	}
	g.replayedVersion = f.prog.version.Load()
	return nil
}

func (r *Restoring) get(group uint32, index uint64, l *raft.Log) error {
	key := makeKey(group, kindLog, index)
	v, closer, err := r.host.db.Get(key)
	if err != nil {
		return err
	}
	return errors.Join(decodeLog(key, v, l), closer.Close())
}

// Replace replaces a group's state, replicated time and active version at its restored index.
// The version never falls below the one that Replay reached, because the state may depend on it.
func (r *Restoring) Replace(group uint32, state io.WriterTo, stamp int64, version uint32) error {
	g := r.groups[group]
	if err := r.empty(group); err != nil {
		return err
	}
	g.Stamp, version = stamp, max(version, g.replayedVersion)
	g.header.Index, g.header.Term, g.header.Stamp, g.header.Version, g.first = g.Index, g.Term, stamp, version, g.Index+1
	return r.writeSnapshot(&g.header, state)
}

// Drop takes a group out of the directory.
func (r *Restoring) Drop(group uint32) error {
	if err := r.empty(group); err != nil {
		return err
	}
	delete(r.groups, group)
	r.order = slices.DeleteFunc(r.order, func(id uint32) bool { return id == group })
	return nil
}

// empty removes the snapshot and the log of a group.
func (r *Restoring) empty(group uint32) error {
	g, fs := r.groups[group], r.host.cfg.FS
	if g == nil {
		return fmt.Errorf("%w: no group %d", ErrCorrupt, group)
	}
	if g.Index >= g.first { // compact, since entries may contain data that must be erased
		from, to := makeKey(group, kindLog, g.first), makeKey(group, kindLog, g.Index+1)
		if err := r.host.db.DeleteRange(from, to, pebble.NoSync); err != nil {
			return err
		}
		if err := r.host.db.Compact(context.Background(), from, to, false); err != nil {
			return err
		}
	}
	if err := fs.RemoveAll(r.snapshotsOf(group)); err != nil {
		return err
	}
	return durable.SyncDir(fs, fs.PathJoin(r.host.cfg.Dir, snapshotsDir))
}
