package raftstore

import "slices"

// This file fails batches whose replies will never arrive.

// skip fails outstanding batches after a snapshot install, since replies to the skipped entries are
// unavailable.
func (f *forwarder[R]) skip(term uint64) {
	f.p.mu.Lock()
	f.reached = max(f.reached, term)
	for _, b := range f.p.unapplied {
		for _, x := range b.entryBatches() {
			x.skipped = true
		}
	}
	lost := f.dropOutstandingLocked()
	f.pauseLocked()
	f.p.mu.Unlock()
	for _, b := range lost {
		b.finish(Commit{}, errSkipped)
		f.p.met.unknown.Inc()
	}
}

// shutLocked stops tracking outstanding batches and returns them.
func (f *forwarder[R]) shutLocked() (lost []*batch[R]) {
	if f.timer != nil {
		f.timer.Stop()
	}
	return f.dropOutstandingLocked()
}

func (f *forwarder[R]) dropOutstandingLocked() []*batch[R] {
	lost := slices.Clone(f.outstanding)
	for _, b := range lost {
		f.releaseLocked(b)
	}
	return lost
}

// retainLocalLocked keeps local commands queued and returns the rest. Peers resubmit their own batches,
// and control entries do not outlive their leader.
func (f *forwarder[R]) retainLocalLocked() (dropped []*batch[R]) {
	var own []*batch[R]
	for _, b := range f.p.queue {
		if b.kind == entryCommands && b.respond == nil {
			own = append(own, b)
			continue
		}
		b.closed = true
		f.p.queuedCount -= b.live
		f.p.queuedBytes -= b.bytes
		dropped = append(dropped, b)
	}
	f.p.queue = own
	return dropped
}
