package raftstore

import (
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"
)

// backoff scales a group's raft timeouts. If machines or networks are slower than the timeouts, no
// leader can be elected or retained. So when raft repeatedly times out although peers do respond,
// only late, each failure doubles the timeouts, up to a factor of backoffMost. They halve again
// after each quiet period of backoffCalm.
//
// Silence indicates a partition or dead peers, where longer timeouts would only prolong the next
// outage. When a partition heals, old responses arrive late but new ones do not, so only each
// peer's latest response counts.
//
// Safety never depends on a timeout. The cost is slower detection of a dead leader.
type backoff struct {
	factor atomic.Int64 // 0 counts as 1

	mu    sync.Mutex // guards the fields below
	raft  *raft.Raft // nil before begin and after end
	usual time.Duration
	calm  *time.Timer
	once  time.Time // first sign of slow peers; ignored, since a local pause looks the same
	last  map[raft.ServerID]heard
}

// heard records a peer's latest response.
type heard struct {
	at   time.Time
	late bool
}

const (
	backoffMost = 8
	backoffCalm = time.Minute
	// backoffAgain is the window, in base timeouts, within which a second failure triggers backoff.
	backoffAgain = 10
)

func (b *backoff) begin(r *raft.Raft, usual time.Duration) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.raft, b.usual, b.last = r, usual, make(map[raft.ServerID]heard)
}

func (b *backoff) end() {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.raft = nil
	if b.calm != nil {
		b.calm.Stop()
	}
}

func (b *backoff) by() time.Duration { return time.Duration(max(1, b.factor.Load())) }

// answered records a peer's response time. More than half the timeout, which spans several
// heartbeats, counts as late.
func (b *backoff) answered(node raft.ServerID, took time.Duration) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.raft != nil {
		b.last[node] = heard{time.Now(), took > b.by()*b.usual/2}
	}
}

// gaveUp is called when a leader or candidate times out waiting for a quorum.
func (b *backoff) gaveUp() {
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
		case time.Since(h.at) > 2*b.by()*b.usual: // raft's longest wait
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
	if now := time.Now(); b.by() == 1 && now.Sub(b.once) > backoffAgain*b.usual {
		b.once = now
		return
	}
	b.setLocked(min(2*int64(b.by()), backoffMost))
}

func (b *backoff) ease() {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.raft != nil {
		b.setLocked(int64(b.by()) / 2)
	}
}

func (b *backoff) setLocked(factor int64) {
	b.factor.Store(factor)
	if b.calm != nil {
		b.calm.Stop()
	}
	if factor > 1 {
		b.calm = time.AfterFunc(backoffCalm, b.ease)
	}
	b.waitLocked(time.Duration(factor) * b.usual)
}

// silence returns how long a follower tolerates a silent leader. It spans at least ten heartbeats.
func (b *backoff) silence() time.Duration { return b.by() * b.usual * 3 / 2 }

func (b *backoff) waitLocked(d time.Duration) {
	c := b.raft.ReloadableConfig()
	c.HeartbeatTimeout, c.ElectionTimeout = d, d
	_ = b.raft.ReloadConfig(c) // fails only for timeouts below the base
}

// lookForLeader makes raft check its last leader contact immediately, and campaign if that is too
// old. raft rechecks whenever its timeout shrinks.
func (b *backoff) lookForLeader() {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.raft != nil {
		b.waitLocked(b.by()*b.usual + 1)
		b.waitLocked(b.by() * b.usual)
	}
}

// beats tracks a leader's in-flight heartbeats during backoff.
type beats struct {
	mu sync.Mutex // guards of
	of map[raft.ServerID]*beat
}

type beat struct {
	term   uint64
	done   chan struct{}
	answer raft.AppendEntriesResponse // set before done is closed, like err
	err    error
}

// beat sends a heartbeat during backoff. raft's leader lease cannot be reconfigured, so it reports
// success while the peer has responded within the scaled lease, leaving the real heartbeat in
// flight. A peer that voted for another leader reveals that by the term of any response.
func (t *peerTransport) beat(id raft.ServerID, q *raft.AppendEntriesRequest, a *raft.AppendEntriesResponse) error {
	t.beats.mu.Lock()
	b := t.beats.of[id]
	if b == nil || b.term != q.Term {
		b = &beat{term: q.Term, done: make(chan struct{})}
		if t.beats.of == nil {
			t.beats.of = map[raft.ServerID]*beat{}
		}
		if !t.peers.begin() {
			t.beats.mu.Unlock()
			return ErrClosed
		}
		t.beats.of[id] = b
		body := encodeAppend(q)
		go func() {
			defer t.peers.requests.Done()
			b.err = t.ask(id, askAppend, body, &b.answer)
			close(b.done)
		}()
	}
	t.beats.mu.Unlock()
	for {
		select {
		case <-b.done:
			t.beats.mu.Lock()
			if t.beats.of[id] == b {
				delete(t.beats.of, id)
			}
			t.beats.mu.Unlock()
			if b.err == nil {
				*a = b.answer
				t.contacts.answered(id, q, a)
			}
			return b.err
		case <-time.After(t.backoff.usual / 4):
			// same ratio as leaseOf
			if silent, _ := t.contacts.look(id, time.Now()); silent < t.backoff.by()*t.backoff.usual*10/13 {
				*a = raft.AppendEntriesResponse{Term: q.Term, Success: true}
				return nil
			}
		}
	}
}
