package raftstore

import (
	"sync"
	"time"

	"github.com/hashicorp/raft"
)

// giveWay picks the candidate when several nodes lose their leader at about the same time.
//
// raft denies a pre-vote while it has a leader, however silent, and the candidate then waits a full
// timeout. So a node first drops a silent leader when it receives a pre-vote request, and after
// granting one does not campaign itself, which would split the vote. Of two simultaneous
// candidates, the smaller ID proceeds.
//
// Safety does not depend on pre-votes; they only prevent disruption by partitioned nodes.
type giveWay struct {
	mu    sync.Mutex                 // held while raft handles a pre-vote
	ours  raft.RequestPreVoteRequest // this node's latest request
	asked time.Time                  // when it was sent
	gave  time.Time                  // when a pre-vote was last granted
}

// electionTime returns the maximum duration of an uncontested election.
func (b *backoff) electionTime() time.Duration {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.by() * min(b.usual/2, takeOverStep)
}

// mayAsk reports whether this node may request pre-votes.
func (w *giveWay) mayAsk(q *raft.RequestPreVoteRequest, most time.Duration) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	if time.Since(w.gave) < most {
		return false
	}
	w.ours, w.asked = *q, time.Now()
	return true
}

func (t *peerTransport) preVote(in inbound, q *raft.RequestPreVoteRequest) (any, error) {
	w := &t.giveWay
	w.mu.Lock()
	defer w.mu.Unlock()
	more := q.LastLogTerm > w.ours.LastLogTerm || q.LastLogTerm == w.ours.LastLogTerm && q.LastLogIndex > w.ours.LastLogIndex
	if time.Since(w.asked) < t.backoff.electionTime() && t.peers.self < in.from && !more {
		_, term := t.knows()
		return &raft.RequestPreVoteResponse{Term: term}, nil
	}
	t.miss(in.from)
	a, err := t.toRaft(raft.RPC{Command: q}, in.until)
	if v, ok := a.(*raft.RequestPreVoteResponse); ok && v.Granted {
		w.gave = time.Now()
	}
	return a, err
}

// miss drops a long-silent leader when another node campaigns.
func (g *Group[R]) miss(candidate string) {
	leader := g.Leader()
	if _, voter := g.turnWithout(); !voter || leader == "" || leader == candidate || g.raft.State() != raft.Follower {
		return
	}
	g.backoff.giveUp(time.Since(g.raft.LastContact()), func() bool {
		return g.Leader() == leader && sleep(g.stop, time.Millisecond)
	})
}

// giveUpMax limits polling for raft to drop its leader, which a disk write may delay.
const giveUpMax = 50

// giveUp makes raft drop a leader that has been silent for longer than the leader lease. follows
// polls whether raft still has that leader.
func (b *backoff) giveUp(silent time.Duration, follows func() bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.raft == nil {
		return
	}
	least := b.by() * leaseOf(b.usual)
	if silent < least {
		return
	}
	usual := b.raft.ReloadableConfig()
	now := usual
	now.HeartbeatTimeout = least
	_ = b.raft.ReloadConfig(now) // as in waitLocked
	for n := 0; n < giveUpMax && follows(); n++ {
	}
	_ = b.raft.ReloadConfig(usual)
}
