package raftstore

import (
	"fmt"
	"slices"
	"time"
)

// resultLoop is the only goroutine that waits on raft's apply futures. If an entry never reaches
// the FSM, it proposes the next batch. It exits when results is closed.
func (p *proposer[R]) resultLoop() {
	defer close(p.resultsDone)
	for r := range p.results {
		for r.batch != nil {
			err := r.err
			if r.future != nil {
				err = classify(r.future.Error())
				p.transfer.note(err)
			}
			r = p.settle(r.batch, err)
		}
	}
}

// settle completes a batch and proposes the next one if necessary. On success the FSM goroutine has
// normally finished the batch already; if not, the outcome is unknown.
func (p *proposer[R]) settle(b *batch[R], err error) pendingResult[R] {
	if err == nil && !b.finished.Load() {
		err = fmt.Errorf("%w: committed, but not applied by this node as its own", ErrUnknown)
	}
	if b.submission == nil {
		p.end(err, b)
	}
	p.mu.Lock()
	if i := slices.Index(p.unapplied, b); i >= 0 {
		p.unapplied = slices.Delete(p.unapplied, i, i+1)
	}
	if b.kind == entryTermStart && err != nil {
		p.retryLocked(b.term)
	}
	var ended []*batch[R]
	if b.submission != nil && err != nil {
		ended = p.forward.failedLocked(b, err)
	}
	var next *batch[R]
	if p.inFlight == b { // it was never committed
		p.inFlight = nil
		if p.forward != nil {
			p.inFlight = p.forward.blockLocked()
		}
		next = p.startLocked()
	}
	if len(p.unapplied) == 0 && p.closed {
		close(p.idle)
	}
	p.mu.Unlock()
	p.end(err, ended...)
	if next == nil {
		return pendingResult[R]{}
	}
	return p.propose(next)
}

// end finishes any unfinished batches with err.
func (p *proposer[R]) end(err error, batches ...*batch[R]) {
	for _, b := range batches {
		if b.finish(Commit{}, err) && IsUnknown(err) {
			p.met.unknown.Inc()
		}
	}
}

// committed is called when b's entry reaches the FSM. It proposes the next batch, overlapping that
// write with this apply.
func (p *proposer[R]) committed(b *batch[R]) {
	p.mu.Lock()
	var next *batch[R]
	if p.inFlight == b {
		p.inFlight = nil
		next = p.startLocked()
	}
	p.mu.Unlock()
	p.launchFromFSM(next)
}

// inlineBytesMax is the largest batch that costs the FSM goroutine less to encode than to hand over.
const inlineBytesMax = 1 << 10

// launchFromFSM is launch for the FSM goroutine, whose time limits the throughput of a group.
func (p *proposer[R]) launchFromFSM(next *batch[R]) {
	if next == nil {
		return
	}

	if next.bytes > inlineBytesMax {
		p.handedOver.Store(next)
		p.notifiers.crew.Go(p.launchHandedOver) // a new goroutine would have to grow its stack

		return
	}

	r := p.propose(next)
	select {
	case p.results <- r:
	default:
		// The result loop may wait for b, whose result comes after we return.
		go func() { p.results <- r }()
	}
}

// termStartRetry is the delay before retrying a failed TermStart. raft reports a real loss of
// leadership sooner.
const termStartRetry = 20 * time.Millisecond

func (p *proposer[R]) retryLocked(term uint64) {
	if p.closed || !p.leading || p.term != term {
		return
	}
	p.retry = time.AfterFunc(termStartRetry, func() { p.lead(term, 0) })
}

// lead starts or renews leadership by queueing a TermStart first. version is the binary's supported
// version; 0 keeps the previous one.
func (p *proposer[R]) lead(term uint64, version uint32) {
	b := newBatch[R](entryTermStart)
	b.queuedAt = time.Now()
	b.term = term
	p.mu.Lock()
	if p.closed || version == 0 && (!p.leading || p.term != term) {
		p.mu.Unlock()
		return
	}
	if version != 0 {
		p.supported = version
	}
	b.version = p.supported
	p.leading, p.term = true, term
	var dropped []*batch[R]
	if p.forward != nil {
		dropped = p.forward.retainLocalLocked()
		p.forward.paused = false
		if slices.Contains(p.forward.outstanding, p.inFlight) {
			p.inFlight = nil
		}
		p.forward.foundLocked()
	}
	p.queue = append([]*batch[R]{b}, p.queue...)
	inline := p.startLocked()
	p.mu.Unlock()
	p.launch(inline)
	p.end(ErrNotLeader, dropped...)
}

// follow handles loss of leadership. Queued commands are forwarded in a cluster, and otherwise fail
// as not proposed.
func (p *proposer[R]) follow() {
	p.mu.Lock()
	p.leading = false
	var dropped []*batch[R]
	if p.forward != nil {
		dropped = p.forward.retainLocalLocked()
		p.startLocked() // returns nil on a follower
	} else {
		dropped = p.dropQueueLocked()
	}
	p.mu.Unlock()
	p.end(ErrNotLeader, dropped...)
}

func (p *proposer[R]) dropQueueLocked() []*batch[R] {
	dropped := p.queue
	for _, b := range dropped {
		b.closed = true // prevents withdrawal
	}
	p.queue, p.queuedCount, p.queuedBytes = nil, 0, 0
	return dropped
}

// shut rejects queued and future commands. idle is closed once nothing is in flight.
func (p *proposer[R]) shut(cause error) {
	p.mu.Lock()
	if p.closed {
		p.mu.Unlock()
		return
	}
	p.closed, p.closeErr = true, cause
	p.notifiers.begin() // Close waits for these notifications, even after a fail-stop
	defer p.notifiers.end()
	if p.retry != nil {
		p.retry.Stop()
	}
	dropped := p.dropQueueLocked()
	var lost []*batch[R]
	if p.forward != nil {
		lost = p.forward.shutLocked()
	}
	if len(p.unapplied) == 0 {
		close(p.idle)
	}
	p.mu.Unlock()
	p.end(cause, dropped...)
	p.end(fmt.Errorf("%w: this node can no longer receive the result", ErrUnknown), lost...)
}

// die releases all callers after a fail-stop. Batches in flight or being applied may never finish,
// so they get ErrUnknown.
func (p *proposer[R]) die() {
	p.shut(ErrClosed)
	p.mu.Lock()
	var unapplied []*batch[R]
	for _, b := range p.unapplied {
		unapplied = append(unapplied, b.entryBatches()...)
	}
	if p.forward != nil {
		unapplied = append(unapplied, p.forward.applying...)
	}
	p.notifiers.begin() // Close waits for them too
	defer p.notifiers.end()
	p.mu.Unlock()
	p.end(fmt.Errorf("%w: the process is exiting", ErrUnknown), unapplied...)
}
