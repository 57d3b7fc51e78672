package raftstore

import (
	"context"
	"fmt"
	"slices"
	"sync"
)

// Waiter receives the outcome of a submitted command.
type Waiter[R any] interface {
	// OnResult is called exactly once with what Propose would have returned. It shares a goroutine
	// with other waiters and must not block.
	OnResult(reply R, c Commit, err error)
}

// notifyChunk is the number of waiters notified per goroutine. Responding dominates a request's CPU
// time, so it is parallelized, but a goroutine per waiter would double the cost.
const notifyChunk = 16

type waiting[R any] struct {
	slot int
	ctx  context.Context
	to   Waiter[R]
}

// waiters holds a batch's Submit callbacks.
type waiters[R any] struct {
	// all is appended to under the proposer's lock while the batch is open. Removal requires mu.
	all []waiting[R]
	mu  sync.Mutex
	// stops cancels the context watchers. There are few, since requests that arrive together share
	// a context.
	stops     []func() bool
	notifiers *taskGroup
}

// Submit is an asynchronous Propose that delivers the result to the Waiter. If it returns an error,
// that wraps ErrNotProposed and the Waiter is not called.
func (g *Group[R]) Submit(ctx context.Context, cmd []byte, to Waiter[R]) error {
	if err := g.host.failStop.err(); err != nil {
		return err
	}
	return g.prop.submit(ctx, cmd, to)
}

func (p *proposer[R]) submit(ctx context.Context, cmd []byte, to Waiter[R]) error {
	if err := checkDeadline(ctx); err != nil {
		return err
	}
	if cmd == nil {
		cmd = []byte{} // nil marks what was withdrawn
	}
	p.mu.Lock()
	if err := p.admitLocked(1, commandOverhead+len(cmd), len(cmd)); err != nil {
		p.mu.Unlock()
		return err
	}
	b, slot := p.joinLocked(ctx, cmd)
	a := &b.waiters
	if n := len(a.all); ctx.Done() != nil && (n == 0 || a.all[n-1].ctx != ctx) {
		a.stops = append(a.stops, context.AfterFunc(ctx, func() { p.expire(ctx, b) }))
	}
	a.notifiers = &p.notifiers
	if a.all == nil {
		a.all = make([]waiting[R], 0, cap(b.commands))
	}
	a.all = append(a.all, waiting[R]{slot, ctx, to})
	inline := p.startSubmittedLocked()
	p.mu.Unlock()
	p.launch(inline)
	return nil
}

// expire abandons the batch's waiters that use ctx, which is done.
func (p *proposer[R]) expire(ctx context.Context, b *batch[R]) {
	p.mu.Lock()
	defer p.mu.Unlock()
	a := &b.waiters
	a.mu.Lock()
	var late []waiting[R]
	a.all = slices.DeleteFunc(a.all, func(w waiting[R]) bool {
		if w.ctx != ctx {
			return false
		}
		late = append(late, w)
		return true
	})
	a.mu.Unlock()
	if len(late) == 0 {
		return // already notified
	}
	err := fmt.Errorf("%w: %w", ErrUnknown, context.Cause(ctx))
	for _, w := range late {
		if b.closed && b.submission != nil {
			b.abandoned = append(b.abandoned, w.slot)
		}
	}
	if !b.closed {
		err = p.withdrawn(ctx)
		for _, w := range late {
			p.queuedBytes -= b.withdrawLocked(w.slot)
			p.queuedCount--
		}
	}
	a.notifiers.run(func() {
		for _, w := range late {
			var none R
			w.to.OnResult(none, Commit{}, err)
		}
	})
}

// notify delivers a finished batch's outcome to its waiters.
func (b *batch[R]) notify() {
	a := &b.waiters
	if a.notifiers == nil {
		return // no Submit callers
	}
	a.mu.Lock()
	all := a.all
	a.all = nil
	a.mu.Unlock()
	for _, stop := range a.stops {
		stop()
	}
	for chunk := range slices.Chunk(all, notifyChunk) {
		a.notifiers.run(func() {
			for _, w := range chunk {
				var reply R
				if b.err == nil {
					reply = b.reply(w.slot)
				}
				w.to.OnResult(reply, b.commit, b.err)
			}
		})
	}
}
