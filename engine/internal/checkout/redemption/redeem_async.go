package redemption

import (
	"context"
	"errors"
	"fmt"
	"runtime/debug"

	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/sys/prefetch"
	"github.com/scrip-engine/scrip/raftstore"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Answered receives the result of an asynchronous redemption.
type Answered interface {
	// Answered is called once, with the error that Redeem would return. If it is nil, the response
	// is filled. The call runs on a shared goroutine and must not block or panic.
	Answered(err error)
}

// ErrPanic is passed to Answered where Redeem would panic. The outcome is unknown.
var ErrPanic = errors.New("panic")

// async holds the completion state of an asynchronous redemption.
type async struct {
	Ctx context.Context
	Out *wire.RedeemResponse
	To  Answered
}

// BeginWave marks the arrival of several requests. RedeemLater batches their writes until the wave
// ends, so end it promptly.
func (svc *Service) BeginWave() raftstore.Wave { return svc.core.Host.BeginWave() }

// submit is a non-blocking propose.
func (r *Redemption) submit(ctx context.Context) error {
	cmd, err := r.Prepare(ctx)
	if err != nil {
		return err
	}
	if err := r.Service.core.Submit(ctx, r.Group, cmd, r); err != nil {
		return r.endCommit(err)
	}
	return nil
}

// OnResult satisfies raftstore.Waiter.
func (r *Redemption) OnResult(reply shard.Reply, _ raftstore.Commit, err error) {
	r.prefetch()
	r.Service.core.Gate.Leave()
	defer recoverPanic(r.Async.To)
	err = r.endCommit(err)

	mayBlock := reply.Outcome == coupon.Stale || reply.Replayed || r.payment.isOwed(&reply)

	done := err != nil
	if !done && !mayBlock {
		done, err = r.settle(r.Async.Ctx, &reply)
	}

	if !done {
		go r.resume(reply)
		return
	}

	r.deliver(reply, err)
}

// prefetch reloads the request's state, which other requests evicted from the CPU cache during the
// commit.
func (r *Redemption) prefetch() {
	prefetch.Value(r)
	prefetch.Value(r.req)
	prefetch.Value(&r.buf.loadState)
	prefetch.Slice(r.storedLines)
	if to, ok := r.Async.To.(interface{ Prefetch() }); ok {
		to.Prefetch()
	}
}

// resume continues the stages on a goroutine that may block.
func (r *Redemption) resume(reply shard.Reply) {
	defer recoverPanic(r.Async.To)

	done, err := r.settle(r.Async.Ctx, &reply)
	if !done {
		reply, err = r.run(r.Async.Ctx, r)
	}

	r.deliver(reply, err)
}

// recoverPanic delivers a panic as an error, because this goroutine has no handler to recover it. The
// redemption is not pooled again, as it may still be referenced.
func recoverPanic(to Answered) {
	if cause := recover(); cause != nil {
		to.Answered(fmt.Errorf("%w: %v\n%s", ErrPanic, cause, debug.Stack()))
	}
}

// deliver delivers the result and releases r.
func (r *Redemption) deliver(reply shard.Reply, err error) {
	e, to, paid := r.Service, r.Async.To, r.paidQuote
	var b *render.Buffer
	if _, ok := to.(responseBorrower); ok {
		b = fromPool[render.Buffer](&e.render.Buffers)
	}
	err = r.end(r.Async.Ctx, b, reply, err)
	r.Release()
	to.Answered(err)
	e.releasePaidQuote(paid)
	if b != nil {
		e.render.Recycle(b)
	}
}

// responseBorrower is an Answered that encodes the response before it returns and keeps no part of
// it. Such a response may point into the request and into reused memory.
type responseBorrower interface{ BorrowsResponse() }
