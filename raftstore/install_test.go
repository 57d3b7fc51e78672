package raftstore

import (
	"bytes"
	"encoding/binary"
	"errors"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/hashicorp/raft"

	"github.com/scrip-engine/scrip/internal/dev/faultnet"
	"github.com/scrip-engine/scrip/internal/dev/suite"
)

// follower is a voter whose leader is played by the test: no timer of its own matters.
type follower struct {
	t    *testing.T
	x    *exits
	disk *vfs.MemFS
	net  *faultnet.Net
	node *node
	lead *peerTransport
}

func newFollower(t *testing.T) *follower {
	f := &follower{t: t, x: newExits(), disk: vfs.NewCrashableMem(), net: faultnet.New(suite.Rand(t))}
	f.start()
	cfg, err := f.config("leader").withDefaults()
	if err != nil {
		t.Fatal(err)
	}
	p, err := openPeers(&Host{cfg: cfg, identity: identity{NodeID: "leader"}, failStop: newFailStop(cfg.Logger, cfg.Exit)})
	if err != nil {
		t.Fatal(err)
	}
	f.lead = newPeerTransport(p, testGroup.ID, new(atomic.Uint64))
	f.lead.replicatesTo = func(raft.ServerID, uint64) bool { return false }
	t.Cleanup(func() {
		f.lead.shut()
		if err := p.close(); err != nil {
			t.Error(err)
		}
		_ = f.node.host.Close() // it may have failed, which is some tests' subject
		f.net.Wait()
	})
	return f
}

func (f *follower) config(id string) Config {
	cfg := testConfig(f.t, f.disk, f.x)
	cfg.NodeID, cfg.Network, cfg.HeartbeatTimeout, cfg.rpcTimeout = id, f.net.Node(), time.Hour, 2*time.Minute
	return cfg
}

func (f *follower) start() {
	f.t.Helper()
	gc := testGroup
	gc.Voters = []string{"follower", "leader", "third"}
	n, err := openNode(f.config("follower"), gc)
	if err != nil {
		f.t.Fatal(err)
	}
	f.node = n
}

// add sends entries of a term behind the entry at prev, and returns whether they were taken.
func (f *follower) add(term, prev, prevTerm uint64, count int, commit uint64) bool {
	f.t.Helper()
	q := &raft.AppendEntriesRequest{Term: term, PrevLogEntry: prev, PrevLogTerm: prevTerm, LeaderCommitIndex: commit}
	for i := range count {
		data := appendCommands(nil, 1, 1, [][]byte{id(term<<32 | prev + uint64(i) + 1)})
		q.Entries = append(q.Entries, &raft.Log{Term: term, Type: raft.LogCommand, Data: data})
	}
	var a raft.AppendEntriesResponse
	if err := f.lead.AppendEntries("follower", "", q, &a); err != nil {
		f.t.Fatal(err)
	}
	return a.Success
}

// install sends a snapshot whose last entry has the given index and term.
func (f *follower) install(term, index, indexTerm uint64) (bool, error) {
	f.t.Helper()
	q, file := f.snapshot(term, index, indexTerm)
	var a raft.InstallSnapshotResponse
	err := f.lead.InstallSnapshot("follower", "", q, &a, bytes.NewReader(file))
	return a.Success, err
}

// snapshot makes one that holds a single id, and its announcement.
func (f *follower) snapshot(term, index, indexTerm uint64) (*raft.InstallSnapshotRequest, []byte) {
	f.t.Helper()
	h := snapshotHeader{Group: testGroup.ID, Index: index, Term: indexTerm, ConfigIndex: 1, Stamp: 1, Version: 1, Config: raft.EncodeConfiguration(singleVoter("leader"))}
	var file bytes.Buffer
	w, err := newSnapshotWriter(&file, &h)
	if err != nil {
		f.t.Fatal(err)
	}
	if _, err := w.Write(binary.BigEndian.AppendUint32(id(index), 1)); err != nil {
		f.t.Fatal(err)
	}
	if err := w.finish(); err != nil {
		f.t.Fatal(err)
	}
	return &raft.InstallSnapshotRequest{Term: term, LastLogIndex: index, LastLogTerm: indexTerm, ConfigurationIndex: 1, Configuration: h.Config, Size: int64(file.Len())}, file.Bytes()
}

func (f *follower) log(first, last uint64) {
	f.t.Helper()
	if s := f.node.Status(); s.FirstIndex != first || s.LastIndex != last {
		f.t.Errorf("the log holds %d..%d, want %d..%d", s.FirstIndex, s.LastIndex, first, last)
	}
}

// Without it: a snapshot that comes late deletes entries that this voter has acknowledged,
// and a majority may forget them (P4). raft takes every snapshot of its leader.
func TestALateSnapshotDeletesNothing(t *testing.T) {
	f := newFollower(t)
	if !f.add(5, 1, 1, 9, 1) { // 2..10 are acknowledged, and not known to be committed
		t.Fatal("not taken")
	}
	late := func(want bool, term uint64) {
		t.Helper()
		if ok, err := f.install(term, 6, 5); ok != want {
			t.Errorf("installed: %v, %v", ok, err)
		}
		f.log(1, 10)
	}
	late(true, 5)
	if !f.add(5, 10, 5, 1, 10) {
		t.Fatal("not taken")
	}
	if err := f.node.WaitApplied(soon(t), 10); err != nil {
		t.Fatal(err)
	}
	f.log(1, 11)
	if ok, err := f.install(5, 6, 5); !ok || err != nil {
		t.Errorf("%v, %v", ok, err)
	}
	if ok, _ := f.install(4, 20, 4); ok {
		t.Error("a snapshot of a leader that was replaced is taken")
	}
	f.log(1, 11)
	if f.node.Applied() != 10 || f.node.ledger.size() != 9 {
		t.Errorf("applied %d, %d counts", f.node.Applied(), f.node.ledger.size())
	}
}

// Without it: a follower that has taken a snapshot could not get rid of an entry right
// behind it that another leader has left, and would ask for snapshots for ever.
func TestAConflictRightBehindASnapshotIsResolved(t *testing.T) {
	f := newFollower(t)
	f.add(5, 1, 1, 0, 0)
	if ok, err := f.install(5, 20, 5); !ok {
		t.Fatal(err)
	}
	f.log(0, 0)
	if !f.add(5, 20, 5, 2, 20) || !f.add(6, 20, 5, 3, 23) {
		t.Fatal("not taken")
	}
	f.log(21, 23)
	if err := f.node.WaitApplied(soon(t), 23); err != nil {
		t.Fatal(err)
	}
	if f.node.ledger.count(6<<32|21) != 1 || f.node.ledger.count(5<<32|21) != 0 || f.node.ledger.count(20) != 1 {
		t.Errorf("%v", f.node.ledger.counts)
	}
	if err := f.node.host.Close(); err != nil {
		t.Fatal(err)
	}
	f.start()
	if !f.add(6, 23, 6, 1, 24) {
		t.Error("not taken after a start")
	}
}

// Without it: raft would ask for the same snapshot for ever, and its log grow with each
// (raft #697).
func TestASnapshotInTheMiddleOfAnotherLeadersLogIsFatal(t *testing.T) {
	f := newFollower(t)
	if !f.add(5, 1, 1, 9, 1) {
		t.Fatal("not taken")
	}
	f.add(6, 1, 1, 0, 0)
	if ok, _ := f.install(6, 6, 6); ok || !f.x.happened() || !strings.Contains(f.x.reason, "start again") {
		t.Fatalf("installed: %v, fail-stop: %q", ok, f.x.reason)
	}
	_ = f.node.host.Close() // it has failed
	f.start()
	if !f.add(6, 6, 6, 2, 8) {
		t.Error("not taken after the start")
	}
	f.log(7, 8)
	if err := f.node.WaitApplied(soon(t), 8); err != nil {
		t.Fatal(err)
	}
}

// Without it: raft would hear heartbeats beside its main loop, and an old leader could store an
// entry under the term of the next (raft #695); or send by its pipeline, which may stop for
// ever (#612).
func TestHeartbeatsGoThroughTheMainLoopAndThereIsNoPipeline(t *testing.T) {
	f := newFollower(t)
	f.node.transport.SetHeartbeatHandler(func(q raft.RPC) {
		t.Error("heard beside the main loop")
		q.Respond(&raft.AppendEntriesResponse{Success: true}, nil)
	})
	if !f.add(5, 0, 0, 0, 0) || f.node.Leader() != "leader" {
		t.Error("the heartbeat was not heard")
	}
	if _, err := f.lead.AppendEntriesPipeline("follower", "follower"); !errors.Is(err, raft.ErrPipelineReplicationNotSupported) {
		t.Errorf("there is a pipeline: %v", err)
	}
}

// Without it: half a snapshot, or one that a network has changed, could become the state.
func TestASnapshotThatDoesNotVerifyIsNotTaken(t *testing.T) {
	f := newFollower(t)
	if !f.add(5, 1, 1, 2, 3) {
		t.Fatal("not taken")
	}
	try := func(size int64, body string) {
		t.Helper()
		q := &raft.InstallSnapshotRequest{Term: 5, LastLogIndex: 20, LastLogTerm: 5, Size: size, Configuration: raft.EncodeConfiguration(singleVoter("leader"))}
		var a raft.InstallSnapshotResponse
		if err := f.lead.InstallSnapshot("follower", "", q, &a, strings.NewReader(body)); err == nil {
			t.Errorf("taken: %+v", a)
		}
	}
	try(100, "short")
	try(200, snapshotMagic+strings.Repeat("x", 192))
	if names, err := f.disk.List("data/images/00000007"); err != nil || len(names) != 0 {
		t.Errorf("left behind: %v, %v", names, err)
	}
	if !f.add(5, 3, 5, 1, 4) {
		t.Error("the follower does not go on")
	}
}

// Without it: after a transfer that got stuck a leader would refuse every command for ever,
// and go on to be the leader (raft #696).
func TestATransferThatNeverEndsIsFatal(t *testing.T) {
	c := newCluster(t, suite.Rand(t))
	x := newExits()
	c.change = func(cfg *Config) {
		cfg.HeartbeatTimeout = suite.ElectionTimeout / 2 // the test waits for five of these
		cfg.rpcTimeout = time.Hour
		cfg.Exit = x.exit
	}
	c.ids = []string{"a", "b", "c"}
	c.group.Voters = c.ids
	for _, id := range c.ids {
		c.disks[id] = vfs.NewCrashableMem()
		c.start(id)
	}
	n, to := c.lead("a"), "b"
	c.propose(1)
	c.equal()
	c.net.Cut("a", to)
	c.propose(2)

	// A transfer gets stuck if the request of an earlier one is still queued for replication. That is
	// the second transfer, or the third if replication took the first request before it blocked.
	ctx := soon(t)
	within(t, "the end of the process", func() bool {
		if n.raft.LeadershipTransferToServer(raft.ServerID(to), raft.ServerAddress(to)).Error() == nil {
			t.Fatal("an unreachable node became the leader")
		}

		_, _, _ = n.Propose(ctx, id(3)) // refused, one after the other
		return x.happened()
	})
	if !strings.Contains(x.reason, "leadership transfer") {
		t.Error(x.reason)
	}
}
