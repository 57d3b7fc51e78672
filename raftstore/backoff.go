package raftstore

import (
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"
)

// backoff scales a group's raft timeouts. If machines or networks are slower than the timeouts, no
// leader can be elected or retained. So when raft repeatedly times out although peers do respond,
// only late, each failure doubles the timeouts, up to a factor of backoffFactorMax. They halve again
// after each quiet period of backoffDecayInterval.
//
// Silence indicates a partition or dead peers, where longer timeouts would only prolong the next
// outage. When a partition heals, old responses arrive late but new ones do not, so only each
// peer's latest response counts.
//
// Safety never depends on a timeout. The cost is slower detection of a dead leader.
type backoff struct {
	factor atomic.Int64 // 0 counts as 1

	mu         sync.Mutex // guards the fields below
	raft       *raft.Raft // nil before begin and after end
	base       time.Duration
	decayTimer *time.Timer
	once       time.Time // first sign of slow peers; ignored, since a local pause looks the same
	last       map[raft.ServerID]lastResponse
}

// lastResponse records a peer's latest response.
type lastResponse struct {
	at   time.Time
	late bool
}

const (
	backoffFactorMax     = 8
	backoffDecayInterval = time.Minute
	// backoffWindow is the window, in base timeouts, within which a second failure triggers backoff.
	backoffWindow = 10
)

func (b *backoff) begin(r *raft.Raft, base time.Duration) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.raft, b.base, b.last = r, base, make(map[raft.ServerID]lastResponse)
}

func (b *backoff) end() {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.raft = nil
	if b.decayTimer != nil {
		b.decayTimer.Stop()
	}
}

func (b *backoff) multiplier() time.Duration { return time.Duration(max(1, b.factor.Load())) }

// recordResponse records a peer's response time. More than half the timeout, which spans several
// heartbeats, counts as late.
func (b *backoff) recordResponse(node raft.ServerID, took time.Duration) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.raft != nil {
		b.last[node] = lastResponse{time.Now(), took > b.multiplier()*b.base/2}
	}
}

// onQuorumTimeout is called when a leader or candidate times out waiting for a quorum.
func (b *backoff) onQuorumTimeout() {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.raft == nil {
		return
	}
	voters, late, inTime := 0, 0, 1 // this node
	for _, v := range b.raft.GetConfiguration().Configuration().Servers {
		if v.Suffrage != raft.Voter {
			continue
		}
		voters++
		switch h := b.last[v.ID]; {
		case time.Since(h.at) > 2*b.multiplier()*b.base: // raft's longest wait
		case h.late:
			late++
		default:
			inTime++
		}
	}
	if late > 0 && inTime <= voters/2 {
		b.slowLocked()
	}
}

// slowLocked is called when a timeout was caused by slow peers.
func (b *backoff) slowLocked() {
	if now := time.Now(); b.multiplier() == 1 && now.Sub(b.once) > backoffWindow*b.base {
		b.once = now
		return
	}
	b.setLocked(min(2*int64(b.multiplier()), backoffFactorMax))
}

func (b *backoff) decay() {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.raft != nil {
		b.setLocked(int64(b.multiplier()) / 2)
	}
}

func (b *backoff) setLocked(factor int64) {
	b.factor.Store(factor)
	if b.decayTimer != nil {
		b.decayTimer.Stop()
	}
	if factor > 1 {
		b.decayTimer = time.AfterFunc(backoffDecayInterval, b.decay)
	}
	b.setTimeoutLocked(time.Duration(factor) * b.base)
}

// silence returns how long a follower tolerates a silent leader. It spans at least ten heartbeats.
func (b *backoff) silence() time.Duration { return b.multiplier() * b.base * 3 / 2 }

func (b *backoff) setTimeoutLocked(d time.Duration) {
	c := b.raft.ReloadableConfig()
	c.HeartbeatTimeout, c.ElectionTimeout = d, d
	_ = b.raft.ReloadConfig(c) // fails only for timeouts below the base
}

// recheckLeader makes raft check its last leader contact immediately, and campaign if that is too
// old. raft rechecks whenever its timeout shrinks.
func (b *backoff) recheckLeader() {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.raft != nil {
		b.setTimeoutLocked(b.multiplier()*b.base + 1)
		b.setTimeoutLocked(b.multiplier() * b.base)
	}
}

// pendingHeartbeats tracks a leader's in-flight heartbeats during backoff.
type pendingHeartbeats struct {
	mu     sync.Mutex // guards of
	byNode map[raft.ServerID]*pendingHeartbeat
}

type pendingHeartbeat struct {
	term     uint64
	done     chan struct{}
	response raft.AppendEntriesResponse // set before done is closed, like err
	err      error
}

// beat sends a heartbeat during backoff. raft's leader lease cannot be reconfigured, so it reports
// success while the peer has responded within the scaled lease, leaving the real heartbeat in
// flight. A peer that voted for another leader reveals that by the term of any response.
func (t *peerTransport) beat(id raft.ServerID, q *raft.AppendEntriesRequest, a *raft.AppendEntriesResponse) error {
	t.beats.mu.Lock()
	b := t.beats.byNode[id]
	if b == nil || b.term != q.Term {
		b = &pendingHeartbeat{term: q.Term, done: make(chan struct{})}
		if t.beats.byNode == nil {
			t.beats.byNode = map[raft.ServerID]*pendingHeartbeat{}
		}
		if !t.peers.begin() {
			t.beats.mu.Unlock()
			return ErrClosed
		}
		t.beats.byNode[id] = b
		body := encodeAppend(q)
		go func() {
			defer t.peers.requests.Done()
			b.err = t.roundTrip(id, rpcAppend, body, &b.response)
			close(b.done)
		}()
	}
	t.beats.mu.Unlock()
	for {
		select {
		case <-b.done:
			t.beats.mu.Lock()
			if t.beats.byNode[id] == b {
				delete(t.beats.byNode, id)
			}
			t.beats.mu.Unlock()
			if b.err == nil {
				*a = b.response
				t.contacts.recordAppend(id, q, a)
			}
			return b.err
		case <-time.After(t.backoff.base / 4):
			// same ratio as leaseOf
			if silent, _ := t.contacts.lookup(id, time.Now()); silent < t.backoff.multiplier()*t.backoff.base*10/13 {
				*a = raft.AppendEntriesResponse{Term: q.Term, Success: true}
				return nil
			}
		}
	}
}
