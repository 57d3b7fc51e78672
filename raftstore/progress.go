package raftstore

import (
	"context"
	"sync"
	"sync/atomic"

	"github.com/scrip-engine/scrip/internal/sys/cpugate"
)

// progress tracks a machine's position. The FSM goroutine writes it and any goroutine may read it.
// applied is stored last, so term, stamp and version are at least as new.
type progress struct {
	applied       atomic.Uint64
	term          atomic.Uint64 // of the last applied entry, excluding raft's no-ops
	stamp         atomic.Int64  // greatest stamp applied, unix ms
	leapt         atomic.Int64  // time jump at the start of the latest term, ms
	version       atomic.Uint32 // active version
	logBytes      atomic.Int64  // entry bytes applied since the moment of the newest snapshot
	snapshot      atomic.Uint64 // index of the newest durable snapshot
	olderSnapshot atomic.Uint64 // index of the older kept snapshot, 0 when there is one only
	configuration atomic.Pointer[configuration]

	// dead is closed when the host has failed; nil where there is no host.
	dead <-chan struct{}

	waiting atomic.Int32

	mu      sync.Mutex // guards waiters
	waiters []indexWaiter
}

type indexWaiter struct {
	index uint64
	done  chan struct{}
}

// publish stores the applied index and wakes its waiters.
func (p *progress) publish(index uint64) {
	p.applied.Store(index)
	if p.waiting.Load() == 0 {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	remaining := p.waiters[:0]
	for _, w := range p.waiters {
		if w.index <= index {
			close(w.done)
			p.waiting.Add(-1)
			continue
		}
		remaining = append(remaining, w)
	}
	p.waiters = remaining
}

// wait returns when index is applied. stop ends the wait with ErrClosed.
func (p *progress) wait(ctx context.Context, stop <-chan struct{}, index uint64) error {
	if p.applied.Load() >= index {
		return nil
	}
	defer cpugate.Suspend(ctx).Resume()
	done := make(chan struct{})
	p.mu.Lock()
	p.waiters = append(p.waiters, indexWaiter{index, done})
	p.waiting.Add(1)
	p.mu.Unlock()
	// Recheck, in case publish ran before this waiter was registered.
	if p.applied.Load() >= index {
		p.removeWaiter(done)
		return nil
	}
	select {
	case <-done:
		return nil
	case <-ctx.Done():
		p.removeWaiter(done)
		return ctx.Err()
	case <-stop:
		p.removeWaiter(done)
		return ErrClosed
	case <-p.dead:
		p.removeWaiter(done)
		return ErrFailed
	}
}

func (p *progress) removeWaiter(done chan struct{}) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for i, w := range p.waiters {
		if w.done == done {
			p.waiters = append(p.waiters[:i], p.waiters[i+1:]...)
			p.waiting.Add(-1)
			return
		}
	}
}
