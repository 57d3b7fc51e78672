package raftstore

import (
	"sync"
	"time"

	"github.com/hashicorp/raft"
)

// preVoteArbiter picks the candidate when several nodes lose their leader at about the same time.
//
// raft denies a pre-vote while it has a leader, however silent, and the candidate then waits a full
// timeout. So a node first drops a silent leader when it receives a pre-vote request, and after
// granting one does not campaign itself, which would split the vote. Of two simultaneous
// candidates, the smaller ID proceeds.
//
// Safety does not depend on pre-votes; they only prevent disruption by partitioned nodes.
type preVoteArbiter struct {
	mu          sync.Mutex                 // held while raft handles a pre-vote
	ours        raft.RequestPreVoteRequest // this node's latest request
	requestedAt time.Time                  // when it was sent
	grantedAt   time.Time                  // when a pre-vote was last granted
}

// electionTime returns the maximum duration of an uncontested election.
func (b *backoff) electionTime() time.Duration {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.multiplier() * min(b.base/2, electionStagger)
}

// mayCampaign reports whether this node may request pre-votes.
func (w *preVoteArbiter) mayCampaign(q *raft.RequestPreVoteRequest, limit time.Duration) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	if time.Since(w.grantedAt) < limit {
		return false
	}
	w.ours, w.requestedAt = *q, time.Now()
	return true
}

func (t *peerTransport) preVote(in inbound, q *raft.RequestPreVoteRequest) (any, error) {
	w := &t.preVotes
	w.mu.Lock()
	defer w.mu.Unlock()
	more := q.LastLogTerm > w.ours.LastLogTerm || q.LastLogTerm == w.ours.LastLogTerm && q.LastLogIndex > w.ours.LastLogIndex
	if time.Since(w.requestedAt) < t.backoff.electionTime() && t.peers.self < in.from && !more {
		_, term := t.currentLeader()
		return &raft.RequestPreVoteResponse{Term: term}, nil
	}
	t.dropSilentLeader(in.from)
	a, err := t.toRaft(raft.RPC{Command: q}, in.deadline)
	if v, ok := a.(*raft.RequestPreVoteResponse); ok && v.Granted {
		w.grantedAt = time.Now()
	}
	return a, err
}

// dropSilentLeader drops a long-silent leader when another node campaigns.
func (g *Group[R]) dropSilentLeader(candidate string) {
	leader := g.Leader()
	if _, voter := g.electionRank(); !voter || leader == "" || leader == candidate || g.raft.State() != raft.Follower {
		return
	}
	g.backoff.dropLeader(time.Since(g.raft.LastContact()), func() bool {
		return g.Leader() == leader && sleep(g.stop, time.Millisecond)
	})
}

// dropLeaderPollsMax limits polling for raft to drop its leader, which a disk write may delay.
const dropLeaderPollsMax = 50

// dropLeader makes raft drop a leader that has been silent for longer than the leader lease. follows
// polls whether raft still has that leader.
func (b *backoff) dropLeader(silent time.Duration, follows func() bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.raft == nil {
		return
	}
	minimum := b.multiplier() * leaseOf(b.base)
	if silent < minimum {
		return
	}
	base := b.raft.ReloadableConfig()
	now := base
	now.HeartbeatTimeout = minimum
	_ = b.raft.ReloadConfig(now) // as in setTimeoutLocked
	for n := 0; n < dropLeaderPollsMax && follows(); n++ {
	}
	_ = b.raft.ReloadConfig(base)
}
