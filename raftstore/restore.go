package raftstore

import (
	"bufio"
	"errors"
	"fmt"
	"io"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/hashicorp/raft"

	"github.com/scrip-engine/scrip/internal/storage/durable"
	"github.com/scrip-engine/scrip/internal/storage/guardfs"
)

// Restore verifies a backup and restores it to dir on dst, which must be absent or empty. The node
// is every group's only voter. It gets a new node ID, because backups omit votes, and a new cluster
// ID, so that surviving peers are rejected.
//
// Writes after the timestamps in the returned manifest are lost. If last is non-nil, it is called
// before the directory is finalized.
func Restore(src vfs.FS, srcDir string, dst vfs.FS, dir string, last func(*Restoring) error) (BackupInfo, error) {
	info, err := ReadBackup(src, srcDir)
	if err != nil {
		return info, fmt.Errorf("restore: %w", err)
	}
	r, err := BeginRestore(dst, dir)
	if err != nil {
		return info, err
	}
	for _, g := range info.Groups {
		if err == nil {
			err = r.addFile(src, src.PathJoin(srcDir, g.File))
		}
	}
	if err == nil && last != nil {
		err = last(r)
	}
	if err == nil {
		err = r.Finish()
	}
	if err != nil {
		return info, errors.Join(fmt.Errorf("restore: %w", err), r.Close())
	}
	return info, nil
}

// Restoring is a data directory being built from snapshots and log entries. It is not safe for
// concurrent use.
type Restoring struct {
	host    *Host
	failure error
	batch   *pebble.Batch
	groups  map[uint32]*restoredGroup
	order   []uint32 // of groups
	closed  bool
}

// BeginRestore starts a restore into dir, which must be absent or empty. It can look complete before
// Finish, so the caller must keep it from being opened until then.
func BeginRestore(dst vfs.FS, dir string) (*Restoring, error) {
	if err := makeEmptyDir(dst, dir); err != nil {
		return nil, fmt.Errorf("restore: %w", err)
	}
	r := &Restoring{groups: map[uint32]*restoredGroup{}}
	if err := r.open(dst, dir); err != nil {
		return nil, fmt.Errorf("restore: %w", err)
	}
	return r, nil
}

func (r *Restoring) open(dst vfs.FS, dir string) error {
	cfg, err := Config{FS: dst, Dir: dir}.withDefaults()
	if err != nil {
		return err
	}
	id, err := openIdentity(dst, cfg)
	if err != nil {
		return err
	}
	r.host = &Host{
		cfg: cfg, identity: id, guard: guardfs.New(cfg.now), disk: dst, emergency: dst,
		failStop: newFailStop(cfg.Logger, func(_ int, reason string) { r.failure = errors.New(reason) }),
	}
	if err := durable.MakeDir(dst, dst.PathJoin(dir, snapshotsDir)); err != nil {
		return err
	}
	r.host.db, err = pebble.Open(dst.PathJoin(dir, "log"), r.host.pebbleOptions())
	return err
}

func (r *Restoring) addFile(src vfs.FS, path string) error {
	f, err := src.Open(path)
	if err != nil {
		return err
	}
	return errors.Join(r.AddSnapshot(f), f.Close())
}

// AddSnapshot creates a group from a snapshot, with this node as its only voter.
func (r *Restoring) AddSnapshot(src io.Reader) error {
	header, body, err := openSnapshot(src)
	if err != nil {
		return err
	}
	if r.groups[header.Group] != nil {
		return fmt.Errorf("%w: two snapshots of group %d", ErrCorrupt, header.Group)
	}
	header.Config = raft.EncodeConfiguration(singleVoter(r.host.identity.NodeID))
	r.groups[header.Group] = &restoredGroup{header: header, logPosition: logPosition{header.Index, header.Term, header.Stamp}, first: header.Index + 1}
	r.order = append(r.order, header.Group)
	return r.writeSnapshot(&header, bufio.NewReader(body))
}

// AddGroup creates a group without state, at the position that the sole voter of a closed group had
// reached. Call Replace or Drop for it before Finish.
func (r *Restoring) AddGroup(s *GroupStatus) {
	r.groups[s.ID] = &restoredGroup{
		header:          snapshotHeader{Group: s.ID, ConfigIndex: s.Applied, Config: raft.EncodeConfiguration(singleVoter(r.host.identity.NodeID))},
		logPosition:     logPosition{s.Applied, s.Term, s.LastStamp},
		first:           s.Applied + 1,
		replayedVersion: s.ActiveVersion,
	}
	r.order = append(r.order, s.ID)
}

func (r *Restoring) snapshotsOf(group uint32) string {
	return r.host.cfg.FS.PathJoin(r.host.cfg.Dir, snapshotsDir, fmt.Sprintf("%08x", group))
}

func (r *Restoring) writeSnapshot(h *snapshotHeader, body io.WriterTo) error {
	fs, dir := r.host.cfg.FS, r.snapshotsOf(h.Group)
	if err := durable.MakeDir(fs, dir); err != nil {
		return err
	}
	if _, err := writeSnapshot(fs, fs.PathJoin(dir, snapshotName(h.Index, h.Term)), h, body); err != nil {
		return err
	}
	return durable.SyncDir(fs, dir)
}

// End truncates every group's log at the cut. Call it after adding all entries.
func (r *Restoring) End(cut Cut) (out []RestoredGroup, err error) {
	if err := r.cutAll(cut); err != nil {
		return nil, err
	}
	for _, id := range r.order {
		out = append(out, RestoredGroup{ID: id, Index: r.groups[id].Index, Stamp: r.groups[id].Stamp})
	}
	return out, nil
}

// Finish makes the directory usable. If entries were added, call End first. It stores each group's
// last term so that the next election uses a higher one.
func (r *Restoring) Finish() error {
	b := r.host.db.NewBatch()
	for _, id := range r.order {
		if err := putTerm(b, id, r.groups[id].Term); err != nil {
			return err
		}
	}
	if err := b.Commit(pebble.Sync); err != nil { // also syncs earlier writes
		return err
	}
	if err := r.Close(); err != nil {
		return err
	}
	return durable.SyncDir(r.host.cfg.FS, r.host.cfg.Dir)
}

// Close abandons an unfinished restore. The caller must remove the directory.
func (r *Restoring) Close() error {
	if r.closed {
		return nil
	}
	r.closed = true
	if r.batch != nil {
		r.failure = errors.Join(r.failure, r.batch.Close())
	}
	return errors.Join(r.host.db.Close(), r.failure)
}

// singleVoter is a configuration with one voter.
func singleVoter(nodeID string) raft.Configuration {
	return raft.Configuration{Servers: []raft.Server{{
		Suffrage: raft.Voter, ID: raft.ServerID(nodeID), Address: raft.ServerAddress(nodeID),
	}}}
}
