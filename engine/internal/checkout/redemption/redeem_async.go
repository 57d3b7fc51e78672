package redemption

import (
	"context"
	"errors"
	"fmt"
	"runtime/debug"

	"github.com/scrip-engine/scrip/engine/internal/core"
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

// RedeemLater is an asynchronous Redeem that avoids parking a goroutine, whose stack and buffers
// would go cold in the CPU cache.
//
// If isLater is false, the result is in out or err and the callback is not called; that is always
// so when no log write is needed. Otherwise the engine owns req and out until it calls the
// callback.
func (svc *Service) RedeemLater(ctx context.Context, c core.Call, req *wire.RedeemRequest, out *wire.RedeemResponse, to Answered) (isLater bool, err error) {
	req = svc.withOrderNumber(&c, req)

	isOrdinary := !req.Dry && req.Now == 0 && !req.Sold
	if !isOrdinary || svc.needsStandIn(&c, req) {
		return false, svc.Redeem(ctx, c, req, out)
	}

	r := svc.NewRedemption(&c, req)
	if err := r.Begin(ctx); err != nil {
		defer r.Release()
		return false, r.failed(err)
	}
	reply, known, err := r.Decide(ctx)
	if !known {
		if err = r.submit(ctx, out, to); err == nil {
			return true, nil // the callback owns r
		}
	} else if err == nil {
		err = r.complete(ctx, &reply)
	}
	if err == errReload {
		reply, err = r.Run(ctx)
	}
	defer r.Release()
	return false, r.finish(nil, &reply, err, out)
}

// BeginWave marks the arrival of several requests. RedeemLater batches their writes until the wave
// ends, so end it promptly.
func (svc *Service) BeginWave() raftstore.Wave { return svc.core.Host.BeginWave() }

// submit is a non-blocking propose.
func (r *Redemption) submit(ctx context.Context, out *wire.RedeemResponse, to Answered) error {
	cmd, err := r.Prepare(ctx)
	if err != nil {
		return err
	}
	r.Async = async{ctx, out, to}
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
	done := reply.Outcome != coupon.Stale && reply.Outcome != coupon.Reevaluate && !reply.Replayed && !r.payment.isOwed(&reply)
	if err == nil && done {
		done, err = r.Settle(r.Async.Ctx, &reply)
	}
	if err == nil && !done {
		go r.retryAsync(reply) // may block
		return
	}
	r.deliver(&reply, err)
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

// retryAsync continues like Redeem after the command turned out to be stale or a replay, or left
// its order unpaid.
func (r *Redemption) retryAsync(reply shard.Reply) {
	defer recoverPanic(r.Async.To)
	done, err := r.Settle(r.Async.Ctx, &reply)
	if !done {
		reply, err = r.Run(r.Async.Ctx)
	} else if err == nil {
		err = r.complete(r.Async.Ctx, &reply)
	}
	r.deliver(&reply, err)
}

// recoverPanic delivers a panic as an error, because this goroutine has no handler to recover it. The
// redemption is not pooled again, as it may still be referenced.
func recoverPanic(to Answered) {
	if cause := recover(); cause != nil {
		to.Answered(fmt.Errorf("%w: %v\n%s", ErrPanic, cause, debug.Stack()))
	}
}

// deliver delivers the result and releases r.
func (r *Redemption) deliver(reply *shard.Reply, err error) {
	e, to := r.Service, r.Async.To
	var b *render.Buffer
	if _, ok := to.(responseBorrower); ok {
		b = fromPool[render.Buffer](&e.render.Buffers)
	}
	err = r.finish(b, reply, err, r.Async.Out)
	r.Release()
	to.Answered(err)
	if b != nil {
		e.render.Recycle(b)
	}
}

// responseBorrower is an Answered that encodes the response before it returns and keeps no part of
// it. Such a response may point into the request and into reused memory.
type responseBorrower interface{ BorrowsResponse() }
