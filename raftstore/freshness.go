package raftstore

import (
	"encoding/binary"
	"sync"
	"time"
)

// freshness estimates replica staleness. The leader sends its commit index with entries, or every
// few milliseconds when idle. Once that index is applied, the replica is current as of that
// message.
//
// Age is measured locally from when the message was read, so a process pause understates it. Use it
// only for monitoring and stale reads; linearizable reads need ReadIndex.
type freshness struct {
	mu    sync.Mutex // guards the fields below
	since time.Time  // when the replica was last current; zero before leader contact
	next  uint64     // commit index awaiting apply
	at    time.Time  // when next was reported; zero if none
}

// observeCommit records the leader's commit index.
func (f *freshness) observeCommit(commit, applied uint64, at time.Time) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.updateLocked(applied)
	if f.at.IsZero() {
		f.next, f.at = commit, at
	}
}

// steppedDown records a step-down. No other leader can have committed before majorityAt, the last quorum
// contact, which is zero if there was none.
func (f *freshness) steppedDown(commit, applied uint64, majorityAt time.Time) {
	if majorityAt.IsZero() {
		return
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	f.next, f.at = commit, majorityAt
	f.updateLocked(applied)
}

func (f *freshness) updateLocked(applied uint64) {
	if !f.at.IsZero() && applied >= f.next {
		f.since, f.at = f.at, time.Time{}
	}
}

// age returns false until the replica has caught up once.
func (f *freshness) age(applied uint64, now time.Time) (time.Duration, bool) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.updateLocked(applied)
	return max(0, now.Sub(f.since)), !f.since.IsZero()
}

// committedAtLeader returns an append's commit index before decodeAppend caps it. It is 0 for a
// heartbeat.
func committedAtLeader(body []byte) uint64 {
	if len(body) < appendHead {
		return 0
	}
	return binary.LittleEndian.Uint64(body[3*8:])
}

// Age estimates how stale this replica may be, which is 0 on the leader. It returns false until the
// node has caught up once.
func (g *Group[R]) Age() (time.Duration, bool) {
	if g.ready.isOpen() {
		return 0, true
	}
	if g.transport == nil {
		return 0, false
	}
	return g.transport.fresh.age(g.prog.applied.Load(), time.Now())
}
