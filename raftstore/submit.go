package raftstore

import (
	"context"
	"fmt"
	"slices"
	"sync"
)

// Waiter is told the outcome of a command that was submitted.
type Waiter[R any] interface {
	// OnResult is called exactly once, with what Propose would have returned, from a
	// goroutine of the group that has others to tell after this one: it does its own
	// work and waits for nothing.
	OnResult(reply R, c Commit, err error)
}

// notifyChunk is how many waiters one goroutine tells. Answering is what most of a
// request's processor time goes into, so an entry's answers are spread over the
// processors; a goroutine for each would cost as much again as it spreads.
const notifyChunk = 16

// waiting is a submitted command whose waiter has not been told.
type waiting[R any] struct {
	slot int
	ctx  context.Context
	to   Waiter[R]
}

// waiters are those who submitted commands of one batch and do not block.
type waiters[R any] struct {
	// all is appended to under the proposer's lock while the batch is not closed.
	// Whoever takes waiters out, to notify them, holds mu.
	all []waiting[R]
	mu  sync.Mutex
	// stops end the watch over the contexts, of which a batch has few: requests
	// that arrive together share one.
	stops     []func() bool
	notifiers *errands
}

// Submit is Propose for who does not wait: to is told what Propose would have
// returned. An error means that nothing was submitted, is of the ErrNotProposed
// family, and is told to nobody else.
func (g *Group[R]) Submit(ctx context.Context, cmd []byte, to Waiter[R]) error {
	if err := g.host.failStop.err(); err != nil {
		return err
	}
	return g.prop.submit(ctx, cmd, to)
}

func (p *proposer[R]) submit(ctx context.Context, cmd []byte, to Waiter[R]) error {
	if err := over(ctx); err != nil {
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

// expire is abandon for those of a batch's waiters whose context has ended.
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
		return // all were told
	}
	err := fmt.Errorf("%w: %w", ErrUnknown, context.Cause(ctx))
	for _, w := range late {
		if b.closed && b.trip != nil {
			b.left = append(b.left, w.slot)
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

// notify hands the batch's outcome to its waiters. The batch has finished.
func (b *batch[R]) notify() {
	a := &b.waiters
	if a.notifiers == nil {
		return // nobody submitted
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
