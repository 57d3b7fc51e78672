package raftstore

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	retry "github.com/cenkalti/backoff/v7"

	"github.com/scrip-engine/scrip/internal/sys/tracing"
)

// Command forwarding. Each node queues its callers' commands and submits one batch at a time: the
// leader to raft, followers to the leader. Each learns the outcome from its own log:
//
//   - An entry records each batch's unique number and the term of submission. All nodes ignore an
//     entry logged in a different term.
//   - Machines are deterministic, so applying the entry yields the replies locally, and callers
//     read their own writes.
//   - If an entry of a later term is applied first, the batch can never take effect and is
//     resubmitted.
//
// Lost responses and leader changes therefore cause neither unknown outcomes nor duplicates, even
// without an idempotency key. An outcome is unknown (P5) only if the caller stops waiting or a
// snapshot install skips the entry.

// forwarder is the cluster-only part of a proposer, and shares its lock.
type forwarder[R any] struct {
	p    *proposer[R]
	self string
	// leader returns the known leader, or "", and its term.
	leader func() (node string, term uint64)
	// send sends a batch to a peer. Closing stop cancels the wait.
	send func(stop <-chan struct{}, node string, body []byte) ([]byte, error)
	// onCommit reports that the leader committed the entry at index in its own term.
	onCommit func(leader string, term, index uint64)
	// catchUp waits for committed entries to be applied, if there is a leader.
	catchUp func(ctx context.Context)

	// Guarded by proposer.mu:
	number      uint64      // latest batch number; randomized at startup
	reached     uint64      // highest applied term
	outstanding []*batch[R] // submitted; only the log can reveal the outcome
	applying    []*batch[R] // batches of the entry being applied
	paused      bool        // until timer fires
	timer       *time.Timer
	leaderless  bool
	since       time.Time // when a leader was found; queue age counts from here
	to          string    // leader and term for the next batch
	term        uint64
	senders     map[string]*sender // see forwarded.go
}

// submission is one submission of a batch.
type submission struct {
	number, term uint64
	to           string        // "" for raft
	resolved     chan struct{} // closed once the outcome is known
	body         []byte
	traces       []tracing.Parent
}

var errSkipped = fmt.Errorf("%w: this node was behind and received a snapshot instead of the result", ErrUnknown)

const (
	// leaderPollInterval is the delay before rechecking or retrying the leader.
	leaderPollInterval = 5 * time.Millisecond
	// outcomePollMax caps the backoff when polling for a batch's outcome.
	outcomePollMax = 100 * time.Millisecond
)

// canSubmitLocked reports whether a batch can be submitted. Without a leader it schedules a retry.
func (f *forwarder[R]) canSubmitLocked() bool {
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
	f.timer = time.AfterFunc(leaderPollInterval, func() {
		f.p.mu.Lock()
		f.paused = false
		next := f.p.startLocked()
		f.p.mu.Unlock()
		f.p.launch(next)
	})
}

// bindLocked numbers and routes a batch, and reports whether it was forwarded. On the leader it
// merges as many queued batches as fit in one entry.
func (f *forwarder[R]) bindLocked(b *batch[R]) (away bool) {
	b.merged = nil
	if !f.p.leading {
		f.numberLocked(b)
		b.submission.to, b.submission.term = f.to, f.term
		b.submission.traces = b.traces
		b.submission.body = encodeForwardRequest(b.submission, b.live, b.commands, b.deadline.remaining(time.Now()))
		f.outstanding = append(f.outstanding, b)
		f.p.notifiers.begin()
		go f.sendUntilResolved(b, b.submission)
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
		if f.p.popLocked(); n.live > 0 && !f.expireLocked(n) {
			f.numberLocked(n)
			b.merged = append(b.merged, n)
			count, size = count+n.live, size+n.bytes
		}
	}
	return false
}

func (f *forwarder[R]) numberLocked(b *batch[R]) {
	if b.respond != nil {
		return // numbered by the forwarding node
	}
	f.number++
	b.submission = &submission{number: f.number, term: f.p.term, resolved: make(chan struct{})}
}

// sendUntilResolved resends a batch to the leader until its outcome is known.
func (f *forwarder[R]) sendUntilResolved(b *batch[R], t *submission) {
	defer f.p.notifiers.end()
	delays := outcomePollDelays()
	for first := true; ; first = false {
		response, err := f.sendTraced(t)
		var h forwardResponse
		if err == nil {
			h, err = decodeForwardResponse(response)
		}
		switch {
		case err == nil && h.state == forwardCommitted:
			f.onCommit(t.to, h.term, h.index)
		case err == nil && h.state == forwardNotReady, first && errors.Is(err, errNotSent):
			f.requeue(b, t)
			return
		case err == nil && h.state != forwardNotLeader:
			f.reject(b, t, h.err())
			return
		default:
			f.pollLeader(t.resolved)
		}
		if !sleep(t.resolved, delays.NextBackOff()) {
			return
		}
	}
}

// pollLeader catches up with the current leader.
func (f *forwarder[R]) pollLeader(done <-chan struct{}) {
	ctx, cancel := context.WithTimeout(context.Background(), outcomePollMax)
	defer cancel()
	go func() {
		select {
		case <-done:
			cancel()
		case <-ctx.Done():
		}
	}()
	f.catchUp(ctx)
}

// awaitOutcome polls for the outcome of a batch that was in flight when leadership was lost.
func (f *forwarder[R]) awaitOutcome(t *submission) {
	defer f.p.notifiers.end()
	delays := outcomePollDelays()
	for sleep(t.resolved, delays.NextBackOff()) {
		f.pollLeader(t.resolved)
	}
}

func outcomePollDelays() retry.ExponentialBackOff {
	return retry.ExponentialBackOff{InitialInterval: leaderPollInterval, Multiplier: 2, MaxInterval: outcomePollMax}
}

// sleep waits for d. It returns false if the channel is closed first.
func sleep(done <-chan struct{}, d time.Duration) bool {
	timer := time.NewTimer(d)
	defer timer.Stop()
	select {
	case <-done:
		return false
	case <-timer.C:
		return true
	}
}

// requeue requeues a batch that was definitely not proposed.
func (f *forwarder[R]) requeue(b *batch[R], t *submission) {
	f.p.mu.Lock()
	defer f.p.mu.Unlock()
	if b.submission == t && f.releaseLocked(b) {
		f.requeueLocked(b)
	}
}

// reject fails a batch that any leader would reject.
func (f *forwarder[R]) reject(b *batch[R], t *submission, err error) {
	f.p.mu.Lock()
	ours := b.submission == t && f.releaseLocked(b)
	next := f.p.startLocked()
	f.p.mu.Unlock()
	f.p.launch(next)
	if ours {
		b.finish(Commit{}, err)
	}
}

// releaseLocked removes b from forwarder.away and reports whether it was there.
func (f *forwarder[R]) releaseLocked(b *batch[R]) bool {
	i := slices.Index(f.outstanding, b)
	if i < 0 {
		return false
	}
	f.outstanding = slices.Delete(f.outstanding, i, i+1)
	close(b.submission.resolved)
	if f.p.inFlight == b {
		f.p.inFlight = f.blockLocked()
	}
	return true
}

// blockLocked returns the batch that queued batches must not overtake. A leader has none, because
// its first entry resolves all outstanding batches.
func (f *forwarder[R]) blockLocked() *batch[R] {
	if len(f.outstanding) == 0 || f.p.leading {
		return nil
	}
	return f.outstanding[0]
}

// requeueLocked returns batches to the head of the queue, to be resubmitted after a delay.
func (f *forwarder[R]) requeueLocked(batches ...*batch[R]) {
	for _, b := range batches {
		b.closed, b.position = false, nil // commands can be withdrawn again
		for _, slot := range b.abandoned {
			b.withdrawLocked(slot)
		}
		b.abandoned = nil
		f.p.queuedCount += b.live
		f.p.queuedBytes += b.bytes
	}
	f.p.queue = append(slices.Clone(batches), f.p.queue...)
	f.pauseLocked()
}

// failedLocked handles a raft error for b's entry. It returns the batches that should fail with
// err.
func (f *forwarder[R]) failedLocked(b *batch[R], err error) (ended []*batch[R]) {
	var batches []*batch[R]
	for _, x := range b.entryBatches() {
		switch {
		case x.claimed: // applied despite the error
		case x.respond != nil, f.p.closed, x.skipped, !IsUnknown(err) && !errors.Is(err, ErrNotLeader):
			ended = append(ended, x)
		case !IsUnknown(err), x.submission.term < f.reached:
			batches = append(batches, x)
		default:
			f.outstanding = append(f.outstanding, x)
			f.p.notifiers.begin()
			go f.awaitOutcome(x.submission)
		}
	}
	if len(batches) > 0 {
		f.requeueLocked(batches...)
	}
	return ended
}

// claim is called by the FSM goroutine before applying each entry. It returns this node's batches
// in the entry and a reply buffer, and requeues outstanding batches of earlier terms.
func (f *forwarder[R]) claim(index, term uint64, e *entry) (ours []*batch[R], replies []R) {
	p := f.p
	p.mu.Lock()
	if term > f.reached {
		f.reached = term
		var batches []*batch[R]
		for _, b := range slices.Clone(f.outstanding) {
			if b.submission.term < term && f.releaseLocked(b) {
				batches = append(batches, b)
			}
		}
		if len(batches) > 0 {
			f.requeueLocked(batches...)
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
	p.launchFromFSM(next)
	for _, b := range ours {
		if b.respond != nil { // durable; the forwarding node applies it locally
			b.respond(Commit{Index: index, Term: term}, nil)
		}
	}
	return ours, replies
}

func (f *forwarder[R]) findLocked(number uint64) *batch[R] {
	for _, b := range f.p.unapplied {
		for _, x := range b.entryBatches() {
			if x.submission != nil && x.submission.number == number && !x.claimed {
				return x
			}
		}
	}
	for _, b := range f.outstanding {
		if b.submission.number == number {
			return b
		}
	}
	return nil
}
