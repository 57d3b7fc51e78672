package raftstore

import (
	"encoding/binary"
	"errors"
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/cockroachdb/pebble/v2"
	"github.com/hashicorp/raft"
)

// OpenGroup opens or bootstraps a group. It reconciles the disk state, loads the newest valid
// snapshot into m and starts raft, which replays the remaining log. m must be empty, and must not
// be used after an error.
func OpenGroup[R any](h *Host, cfg GroupConfig, m Machine[R]) (*Group[R], error) {
	cfg, err := cfg.withDefaults()
	if err != nil {
		return nil, err
	}
	if h.peers == nil && (cfg.Join || len(cfg.Voters) > 0) {
		return nil, fmt.Errorf("open group %s: Voters and Join need Config.Network", cfg.Name)
	}
	if len(cfg.Voters) > 0 && !slices.Contains(cfg.Voters, h.identity.NodeID) {
		return nil, fmt.Errorf("open group %s: this node, %s, is not among its voters %q; open it with Join", cfg.Name, h.identity.NodeID, cfg.Voters)
	}
	watch := newStallWatch(h.cfg.now)
	if err := h.reserve(&groupHandle{cfg: cfg, watch: watch}); err != nil {
		return nil, fmt.Errorf("open group %s: %w", cfg.Name, err)
	}
	g := &Group[R]{
		host: h, cfg: cfg, met: h.met.group(cfg.Name), prog: &progress{dead: h.failStop.dead},
		notify:      make(chan bool, notifyBuffer),
		snapshotDue: make(chan struct{}, 1), joins: make(chan struct{}, 1),
		stop:  make(chan struct{}),
		ready: readiness{ch: make(chan struct{})},
	}
	if err := g.openStorage(watch, m); err != nil {
		h.unregister(cfg.ID)
		if g.mark != nil {
			err = errors.Join(err, g.mark.close())
		}
		return nil, fmt.Errorf("open group %s: %w", cfg.Name, err)
	}
	if err := g.start(m); err != nil {
		h.unregister(cfg.ID)
		return nil, errors.Join(fmt.Errorf("open group %s: %w", cfg.Name, err), g.mark.close())
	}
	h.register(&groupHandle{cfg: cfg, watch: watch, transfer: &g.prop.transfer, mark: g.mark, log: g.log, snapshots: g.snapshots, status: g.Status, nodes: g.nodes, close: g.Close, leave: g.leave, openSnapshot: g.openNewSnapshot})
	return g, nil
}

// notifyBuffer keeps raft from blocking while the leadership goroutine is busy.
const notifyBuffer = 16

// openStorage opens and reconciles the group's files, then loads the machine.
func (g *Group[R]) openStorage(watch *stallWatch, m Machine[R]) error {
	h, fs, id := g.host, g.host.cfg.FS, g.cfg.ID
	base := fmt.Sprintf("%08x", id)
	mark, hasMark, err := openSyncedMark(fs, h.markPath(id), id)
	if err != nil {
		return err
	}
	g.mark = mark
	g.log = &logStore{group: id, db: h.db, failStop: h.failStop, watch: watch, mark: mark, prog: g.prog, met: g.met, notes: &h.notes, files: h.logFiles}
	g.stable = &stableStore{group: id, db: h.db, failStop: h.failStop, watch: watch, mark: mark, notes: &h.notes}
	g.snapshots = &snapshotStore{
		fs: h.FS(), dir: fs.PathJoin(h.cfg.Dir, snapshotsDir, base), group: id, keep: h.cfg.SnapshotsKept, space: h.cfg.Disk,
		background: h.cfg.Background, failStop: h.failStop, mark: mark, log: g.log, prog: g.prog, met: g.met, now: time.Now,
	}
	if err := openLogStore(g.log); err != nil {
		return err
	}
	if err := openStableStore(g.stable); err != nil {
		return err
	}
	if sized, ok := m.(Sized); ok {
		g.snapshots.expect = sized.SnapshotBytes
	}
	if relying, ok := m.(Relying); ok {
		g.rely = relying.Rely
	}
	corrupt, err := openSnapshotStore(g.snapshots)
	if err == nil && h.lossAccepted {
		err = g.snapshots.dropAhead(h.intactUntil)
	}
	if err != nil {
		return err
	}
	if err := g.checkVersion(); err != nil {
		return err
	}
	if h.forceNewCluster {
		if err := g.checkHasData(); err != nil {
			return err
		}
	}
	d := diskFindings{hasMark: hasMark, corruptSnapshots: corrupt}
	if err := g.reconcile(d); err != nil {
		return err
	}
	if h.forceNewCluster {
		if err := g.forceSingleVoter(); err != nil {
			return err
		}
	}
	return g.load(m)
}

// checkVersion rejects an unsupported active version before any state is loaded.
func (g *Group[R]) checkVersion() error {
	v, err := getSummed(g.host.db, makeKey(g.cfg.ID, kindVersion, 0), 4)
	if err != nil {
		return fmt.Errorf("read active version: %w", err)
	}
	var active uint32
	if v != nil {
		active = binary.LittleEndian.Uint32(v)
	}
	if k, ok := g.snapshots.newest(); ok {
		active = max(active, k.header.Version)
	}
	if active > g.host.cfg.SupportedVersion {
		return fmt.Errorf("%w: active version %d, this binary supports %d; start a binary that supports it", ErrBinaryTooOld, active, g.host.cfg.SupportedVersion)
	}
	return nil
}

// persistVersion makes a raised version durable.
func (g *Group[R]) persistVersion(v uint32) error {
	key := makeKey(g.cfg.ID, kindVersion, 0)
	if err := g.host.db.Set(key, encodeSummed(key, binary.LittleEndian.AppendUint32(nil, v), nil), pebble.Sync); err != nil {
		return err
	}
	return g.host.failStop.err() // Pebble may report a failed write only to the fail-stop
}

// load restores the newest snapshot into m.
func (g *Group[R]) load(m Machine[R]) error {
	k, ok := g.snapshots.newest()
	if !ok {
		return nil
	}
	f, err := g.host.cfg.FS.Open(k.Path)
	if err != nil {
		return fmt.Errorf("load snapshot: %w", err)
	}
	header, err := loadSnapshot(m, f)
	if err = errors.Join(err, f.Close()); err != nil {
		return fmt.Errorf("load snapshot %s: %w", k.Path, err)
	}
	g.prog.adopt(header)
	return nil
}

// start starts raft and the group's goroutines.
func (g *Group[R]) start(m Machine[R]) error {
	h := g.host
	g.prop = newProposer[R](g.cfg, g.prog, g.met)
	g.prop.waves = &h.waves
	g.prop.stamp = func(last int64) (int64, error) { return h.cfg.Stamp(g.cfg.Name, last) }
	g.prop.apply = func(b []byte) raft.ApplyFuture {
		return g.raft.ApplyLog(raft.Log{Data: b}, h.cfg.StallLimit)
	}
	last, err := g.log.LastIndex()
	if err != nil {
		return err
	}
	g.digests = digests{slot: h.snapshotSlot, stop: g.stop, replayed: last, changed: make(chan struct{})}
	f := &fsm[R]{
		group: g.cfg.ID, machine: m, prog: g.prog, prop: g.prop, failStop: h.failStop, met: g.met,
		supported: h.cfg.SupportedVersion, persistVersion: g.persistVersion,
		appliedTerm: g.ready.applied, snapshotDue: g.maybeTriggerSnapshot, digests: &g.digests,
	}
	var transport raft.Transport = newStandaloneTransport(h.identity.NodeID)
	if h.peers != nil {
		g.transport = newPeerTransport(h.peers, g.cfg.ID, &g.prog.applied)
		g.transport.name = g.cfg.Name
		g.prop.forward = g.newForwarder()
		g.log.boundary = g.snapshots.boundary
		g.transport.commits.behind = func(index uint64) bool {
			last, err := g.log.LastIndex()
			return err == nil && index <= last && index > g.raft.CommitIndex()
		}
		g.transport.backoff = &g.backoff
		g.transport.currentLeader = func() (string, uint64) { return g.Leader(), g.raft.CurrentTerm() }
		g.transport.onStaleCandidate, g.transport.dropSilentLeader = g.campaignAfterStaleCandidate, g.dropSilentLeader
		g.transport.replicatesTo = g.replicatesTo
		g.transport.voterIDOf = g.voterIDOf
		transport = g.transport
	}
	r, err := raft.NewRaft(g.raftConfig(), f, g.log, g.stable, g.snapshots, transport)
	if err != nil {
		if g.transport != nil {
			g.transport.shut()
		}
		return err
	}
	g.raft = r
	if g.transport != nil {
		g.backoff.begin(r, h.cfg.HeartbeatTimeout)
	}
	g.reads.open(raftView{raft: r, peers: h.peers, group: g.cfg.ID, id: raft.ServerID(h.identity.NodeID), prog: g.prog, stop: g.stop, failStop: h.failStop})
	g.followerReads.open(g.followerReadIndex)
	g.log.running.Store(true)
	h.failStop.onFail(g.cfg.ID, func() { g.prop.die(); g.reads.cancel(); g.followerReads.cancel() })
	g.loops.Add(2)
	go g.leadership()
	go g.makeSnapshots()
	go g.prop.resultLoop()
	if g.transport != nil {
		h.peers.add(g.cfg.ID, g)
		g.campaignIfSoleVoter()
		g.expediteElection()
		g.loops.Add(1)
		go g.monitorLeader()
	}
	return nil
}

// never is effectively infinite, with headroom for raft's jitter, which can double it.
const never = math.MaxInt64 / 4 * time.Nanosecond

// commitTimeout is how soon an idle leader sends followers its commit index.
const commitTimeout = 25 * time.Millisecond

// leaseOf returns the leader lease: 500 ms for a 650 ms heartbeat timeout.
func leaseOf(heartbeat time.Duration) time.Duration { return max(heartbeat*10/13, 5*time.Millisecond) }

func (g *Group[R]) raftConfig() *raft.Config {
	c := raft.DefaultConfig()
	c.LocalID = raft.ServerID(g.host.identity.NodeID)
	c.HeartbeatTimeout = g.host.cfg.HeartbeatTimeout
	c.ElectionTimeout = g.host.cfg.HeartbeatTimeout
	c.LeaderLeaseTimeout = g.host.cfg.HeartbeatTimeout
	if g.host.peers != nil {
		c.LeaderLeaseTimeout = leaseOf(g.host.cfg.HeartbeatTimeout)
		c.CommitTimeout = commitTimeout
	}
	c.ShutdownOnRemove = false // a removed node stays open until Close
	c.Logger = newRaftLogger(g.host.cfg.Logger.With("group", g.cfg.Name), g.backoff.onQuorumTimeout)
	c.NotifyCh = g.notify
	c.NoLegacyTelemetry = true
	// Entries left in a buffered channel at shutdown would never get a response.
	c.BatchApplyCh = false
	// Snapshots are triggered by log size and truncate the log themselves (R10).
	c.SnapshotInterval = never
	c.SnapshotThreshold = math.MaxUint64
	c.TrailingLogs = math.MaxUint64
	// The machine was loaded at the newest snapshot before raft started.
	c.NoSnapshotRestoreOnStart = true
	c.RestoreCommittedLogs = false
	return c
}
