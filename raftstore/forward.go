package raftstore

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/scrip-engine/scrip/internal/tracing"
)

// Commands of a cluster. Each node queues the commands of its own callers and hands them over
// in batches, one at a time: the leader to raft, the others to the leader. What became of a
// batch every node reads in its own log:
//
//   - A batch has a number that no other one ever gets, and the term that it was handed over
//     in. Its entry names both. An entry that lands in another term counts for nothing, on all
//     nodes alike.
//   - Who applies the entry has the answers, since machines are deterministic. So callers read
//     what their command did.
//   - Who applies an entry of a later term first knows that the batch is not in the log and
//     never will be, and hands it over again.
//
// So neither an answer that got lost, nor a leader that ended or lost its place, leaves
// anything unknown, and no command takes effect twice, with a key or without one. Unknown (P5)
// is only what a caller did not wait for, and what a node has skipped by a snapshot.

// forwarder is the part of a proposer that a node alone does not have. What is guarded, is
// guarded by the proposer's lock.
type forwarder[R any] struct {
	p    *proposer[R]
	self string
	// leader is who leads, as far as this node knows, and in which term; "" for nobody.
	leader func() (node string, term uint64)
	// ask hands a batch to another node. stop ends the wait for its answer.
	ask func(stop <-chan struct{}, node string, body []byte) ([]byte, error)
	// learn is told that the leader of a term has committed the entry at index, of that term.
	learn func(leader string, term, index uint64)
	// catchUp applies what is committed, if there is a leader to ask.
	catchUp func(ctx context.Context)

	// Guarded by mu of the proposer:
	number     uint64      // of the newest batch; drawn at the start
	reached    uint64      // the newest term of which an entry was applied
	away       []*batch[R] // handed over, and only the log can tell what became of them
	applying   []*batch[R] // of the entry that the FSM goroutine has in its hands
	paused     bool        // until timer
	timer      *time.Timer
	leaderless bool
	since      time.Time // when a leader was found: the queue ages from then on
	to         string    // the leader to whom the next batch goes, and its term
	term       uint64
	senders    map[string]*sender // see forwarded.go
}

// trip is one handing over of a batch.
type trip struct {
	number, term uint64
	to           string        // "" for raft
	over         chan struct{} // closed when it is known what became of the batch
	body         []byte
	traces       []tracing.Parent
}

var errSkipped = fmt.Errorf("%w: this node was behind and received a snapshot instead of the result", ErrUnknown)

const (
	// leaderLook is the pause before a look for a leader, or another attempt at one.
	leaderLook = 5 * time.Millisecond
	// lostLookMax is the longest pause before another look for what became of a batch.
	lostLookMax = 100 * time.Millisecond
)

// wayLocked reports whether a batch can be handed over. If not, it tries again later.
func (f *forwarder[R]) wayLocked() bool {
	if len(f.p.queue) == 0 || f.paused {
		return false
	}
	if f.p.leading {
		return true
	}
	f.to, f.term = f.leader()
	if f.to == "" || f.to == f.self {
		f.leaderless = true
		f.pauseLocked()
		return false
	}
	f.foundLocked()
	return true
}

func (f *forwarder[R]) foundLocked() {
	if f.leaderless {
		f.leaderless, f.since = false, time.Now()
	}
}

func (f *forwarder[R]) pauseLocked() {
	if f.paused || f.p.closed {
		return
	}
	f.paused = true
	f.timer = time.AfterFunc(leaderLook, func() {
		f.p.mu.Lock()
		f.paused = false
		next := f.p.startLocked()
		f.p.mu.Unlock()
		f.p.launch(next)
	})
}

// bindLocked gives a batch its number and its way, and reports whether that leads to another
// node. On its way to raft it takes along what fits into one entry.
func (f *forwarder[R]) bindLocked(b *batch[R]) (away bool) {
	b.with = nil
	if !f.p.leading {
		f.numberLocked(b)
		b.trip.to, b.trip.term = f.to, f.term
		b.trip.traces = b.traces
		b.trip.body = encodeHandover(b.trip, b.live, b.commands, b.waits.left(time.Now()))
		f.away = append(f.away, b)
		f.p.notifiers.begin()
		go f.carry(b, b.trip)
		return true
	}
	if b.kind != entryCommands {
		return false
	}
	f.numberLocked(b)
	count, size := b.live, b.bytes
	for len(f.p.queue) > 0 {
		n := f.p.queue[0]
		if n.kind != entryCommands || count+n.live > f.p.cfg.MaxBatchCommands || size+n.bytes > f.p.cfg.MaxBatchBytes {
			break
		}
		if f.p.popLocked(); n.live > 0 && !f.lateLocked(n) {
			f.numberLocked(n)
			b.with = append(b.with, n)
			count, size = count+n.live, size+n.bytes
		}
	}
	return false
}

func (f *forwarder[R]) numberLocked(b *batch[R]) {
	if b.tell != nil {
		return // another node's
	}
	f.number++
	b.trip = &trip{number: f.number, term: f.p.term, over: make(chan struct{})}
}

// carry hands a batch to the leader, until it is known what became of it.
func (f *forwarder[R]) carry(b *batch[R], t *trip) {
	defer f.p.notifiers.end()
	pause := leaderLook
	for first := true; ; first = false {
		answer, err := f.askTraced(t)
		var h handover
		if err == nil {
			h, err = decodeAnswered(answer)
		}
		switch {
		case err == nil && h.state == handedTaken:
			f.learn(t.to, h.term, h.index)
		case err == nil && h.state == handedSoon, first && errors.Is(err, errNotSent):
			f.repeat(b, t)
			return
		case err == nil && h.state != handedLost:
			f.refuse(b, t, h.err())
			return
		default:
			f.lookAgain(t.over)
		}
		if !sleep(t.over, pause) {
			return
		}
		pause = min(2*pause, lostLookMax)
	}
}

// lookAgain lets this node hear from whoever leads now.
func (f *forwarder[R]) lookAgain(over <-chan struct{}) {
	ctx, cancel := context.WithTimeout(context.Background(), lostLookMax)
	defer cancel()
	go func() {
		select {
		case <-over:
			cancel()
		case <-ctx.Done():
		}
	}()
	f.catchUp(ctx)
}

// follow looks for what became of a batch that was with raft when leadership was lost.
func (f *forwarder[R]) follow(t *trip) {
	defer f.p.notifiers.end()
	for pause := leaderLook; sleep(t.over, pause); pause = min(2*pause, lostLookMax) {
		f.lookAgain(t.over)
	}
}

// sleep reports whether over is still open after it.
func sleep(over <-chan struct{}, d time.Duration) bool {
	timer := time.NewTimer(d)
	defer timer.Stop()
	select {
	case <-over:
		return false
	case <-timer.C:
		return true
	}
}

// repeat puts a batch back that was certainly not proposed.
func (f *forwarder[R]) repeat(b *batch[R], t *trip) {
	f.p.mu.Lock()
	defer f.p.mu.Unlock()
	if b.trip == t && f.releaseLocked(b) {
		f.againLocked(b)
	}
}

// refuse ends a batch that the leader does not take, for a reason that another one would have
// too.
func (f *forwarder[R]) refuse(b *batch[R], t *trip, err error) {
	f.p.mu.Lock()
	ours := b.trip == t && f.releaseLocked(b)
	next := f.p.startLocked()
	f.p.mu.Unlock()
	f.p.launch(next)
	if ours {
		b.finish(Commit{}, err)
	}
}

// releaseLocked takes a batch off those that are away; false if it was none.
func (f *forwarder[R]) releaseLocked(b *batch[R]) bool {
	i := slices.Index(f.away, b)
	if i < 0 {
		return false
	}
	f.away = slices.Delete(f.away, i, i+1)
	close(b.trip.over)
	if f.p.inFlight == b {
		f.p.inFlight = f.blockLocked()
	}
	return true
}

// blockLocked is the batch that what waits must not overtake. A leader has none: its first entry
// tells what became of those that are away.
func (f *forwarder[R]) blockLocked() *batch[R] {
	if len(f.away) == 0 || f.p.leading {
		return nil
	}
	return f.away[0]
}

// againLocked puts batches back at the head of the queue, to be handed over after a pause.
func (f *forwarder[R]) againLocked(again ...*batch[R]) {
	for _, b := range again {
		b.closed, b.position = false, nil // callers can take commands out again
		for _, slot := range b.left {
			b.withdrawLocked(slot)
		}
		b.left = nil
		f.p.queuedCount += b.live
		f.p.queuedBytes += b.bytes
	}
	f.p.queue = append(slices.Clone(again), f.p.queue...)
	f.pauseLocked()
}

// failedLocked is told that raft has not taken a batch, or has given it up. It returns those of
// the entry's batches that end with the error.
func (f *forwarder[R]) failedLocked(b *batch[R], err error) (ended []*batch[R]) {
	var again []*batch[R]
	for _, x := range b.together() {
		switch {
		case x.claimed: // its entry was applied all the same
		case x.tell != nil, f.p.closed, x.skipped, !IsUnknown(err) && !errors.Is(err, ErrNotLeader):
			ended = append(ended, x)
		case !IsUnknown(err), x.trip.term < f.reached:
			again = append(again, x)
		default:
			f.away = append(f.away, x)
			f.p.notifiers.begin()
			go f.follow(x.trip)
		}
	}
	if len(again) > 0 {
		f.againLocked(again...)
	}
	return ended
}

// claim is called by the FSM goroutine with every entry, before it is applied. It returns the
// batches of this node that the entry carries, with a place for the answers, and lets go what an
// entry of this term proves to be nowhere.
func (f *forwarder[R]) claim(index, term uint64, e *entry) (ours []*batch[R], replies []R) {
	p := f.p
	p.mu.Lock()
	if term > f.reached {
		f.reached = term
		var again []*batch[R]
		for _, b := range slices.Clone(f.away) {
			if b.trip.term < term && f.releaseLocked(b) {
				again = append(again, b)
			}
		}
		if len(again) > 0 {
			f.againLocked(again...)
		}
	}
	at := 0
	for _, o := range e.batches {
		if b := f.findLocked(o.number); b != nil {
			if replies == nil {
				replies = make([]R, len(e.commands))
			}
			b.claimed = true
			b.replies = replies[at : at+int(o.count)]
			ours = append(ours, b)
			f.releaseLocked(b)
			if p.inFlight == b {
				p.inFlight = nil
			}
		}
		at += int(o.count)
	}
	var next *batch[R]
	if f.applying = ours; len(ours) > 0 {
		next = p.startLocked()
	}
	p.mu.Unlock()
	p.launchBeside(next)
	for _, b := range ours {
		if b.tell != nil { // it is durable, and the other node applies it itself
			b.tell(Commit{Index: index, Term: term}, nil)
		}
	}
	return ours, replies
}

// findLocked finds a batch that was handed over.
func (f *forwarder[R]) findLocked(number uint64) *batch[R] {
	for _, b := range f.p.unapplied {
		for _, x := range b.together() {
			if x.trip != nil && x.trip.number == number && !x.claimed {
				return x
			}
		}
	}
	for _, b := range f.away {
		if b.trip.number == number {
			return b
		}
	}
	return nil
}
