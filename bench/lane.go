package bench

import "time"

// lane is the transport-independent state of one driver thread. It is not safe for concurrent use.
type lane struct {
	load        *Load
	script      Script
	protocol    Protocol
	tally       *Tally
	live        *Live
	observe     Observer // may be nil
	unpublished liveCounters
	pacer       *pacer // nil in a closed loop
	waiting     arrivalQueue
	ranOut      bool
	left        int64 // remaining closed-loop requests; -1 if unlimited
	verdict     Verdict
}

func newLane(l *Load, lanes int, script Script, protocol Protocol, show *Live) *lane {
	a := &lane{load: l, script: script, protocol: protocol, tally: newTally(l), live: show, left: -1}
	if l.Open() {
		a.pacer = newPacer(l)
		a.waiting.max = waitingMax / lanes
	}
	if l.Requests > 0 {
		a.left = l.Requests
	}
	return a
}

// arrive moves the arrivals that are due at now into the queue.
func (a *lane) arrive(now int64) {
	for !a.pacer.finished() && a.pacer.next() <= now {
		due := a.pacer.take()
		measured := a.tally.measured(due)
		if measured {
			a.tally.Scheduled++
		}
		if !a.waiting.push(due) && measured {
			a.tally.Dropped++
		}
	}
}

// begin fills op with the next request and returns its scheduled start, or false if none is due.
func (a *lane) begin(op *Op, now int64) (due int64, ok bool) {
	if a.ranOut {
		return 0, false
	}
	due = now
	if a.pacer != nil {
		if due, ok = a.next(now); !ok {
			return 0, false
		}
	} else if now >= int64(a.load.WarmUp+a.load.Duration) || a.left == 0 {
		return 0, false
	}
	*op = Op{ID: op.ID[:0], payment: op.payment[:0], waited: time.Duration(now - due)}
	if !a.script.Next(op) {
		a.ranOut, a.tally.RanOut = true, true
		if a.pacer != nil && a.tally.measured(due) {
			a.tally.Unfinished++
		}
		return 0, false
	}
	if a.left > 0 {
		a.left--
	}
	if a.tally.measured(due) {
		a.tally.Sent++
		if a.pacer == nil {
			a.tally.Scheduled++
		} else {
			_ = a.tally.SentLate.RecordValue(min(now-due, latencyMax)) // clamped to the valid range
		}
	}
	return due, true
}

// next dequeues the oldest arrival, dropping those older than Load.Patience.
func (a *lane) next(now int64) (due int64, ok bool) {
	for due, ok = a.waiting.pop(); ok && a.load.Patience > 0 && now-due > int64(a.load.Patience); due, ok = a.waiting.pop() {
		if a.tally.measured(due) {
			a.tally.Dropped++
		}
	}
	return due, ok
}

// finish records a response and reports whether the script has a follow-up request.
func (a *lane) finish(op *Op, r *Reply, due, now int64) bool {
	a.verdict.reset()
	a.protocol.Judge(op, r, &a.verdict)
	return a.settle(op, due, now)
}

func (a *lane) recordLost(op *Op, reason string, due, now int64) {
	a.verdict.markUnknown(op.Kind, reason)
	_ = a.settle(op, due, now) // a lost request has no follow-up
}

func (a *lane) settle(op *Op, due, now int64) bool {
	a.tally.record(op.Kind, &a.verdict, due, now)
	a.unpublished.add(&a.verdict, now-due)
	if a.observe != nil {
		a.observe(Observation{Class: a.verdict.Class, Latency: time.Duration(now - due), Waited: op.waited})
	}

	op.waited = 0 // a follow-up has its connection

	if !a.script.Done(op, &a.verdict) {
		return false
	}
	if a.tally.measured(now) {
		a.tally.Sent++
		a.tally.Scheduled++
	}
	return true
}

func (a *lane) done(now int64) bool {
	switch {
	case a.ranOut:
		return true
	case a.pacer != nil:
		return a.pacer.finished() && a.waiting.count == 0
	}
	return a.left == 0 || now >= int64(a.load.WarmUp+a.load.Duration)
}

func (a *lane) graceExpired(now int64) bool {
	return now >= int64(a.load.WarmUp+a.load.Duration+a.load.Grace)
}

func (a *lane) close(now int64) {
	for due, ok := a.waiting.pop(); ok; due, ok = a.waiting.pop() {
		if a.tally.measured(due) {
			a.tally.Unfinished++
		}
	}
	a.publish(now, 0)
}

func (a *lane) publish(now int64, inFlight int) {
	if a.live != nil {
		a.live.add(&a.unpublished, time.Duration(now), a.waiting.count, inFlight)
	}
	a.unpublished = liveCounters{}
}
