package offers

import (
	"context"
	"errors"
	"fmt"
	"runtime/debug"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/raftstore"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Answered is told how a redemption ended that its caller did not wait for.
type Answered interface {
	// Answered is called once, with what Redeem would have returned; without an error
	// the answer is filled. It is called from a goroutine that has others to tell
	// after it: it does its own work, waits for nothing and does not panic.
	Answered(err error)
}

// ErrPanic is what Answered is told where Redeem would have panicked. Whatever was
// being done may have happened.
var ErrPanic = errors.New("panic")

// async is what a redemption needs to answer somebody who does not wait.
type async struct {
	Ctx context.Context
	Out *wire.RedeemResponse
	To  Answered
}

// RedeemLater is Redeem for who does not wait for the disk. A waiting goroutine
// keeps its stack and its buffers while hundreds of others pass through the
// processor's cache, and pays for that when it wakes up.
//
// With later false the redemption is over, out is filled or the error says why not,
// and to is not told. With later true to will be told; until then req and out belong
// to the engine. What has no need of the log is never later.
func (e *Offers) RedeemLater(ctx context.Context, c core.Call, req *wire.RedeemRequest, out *wire.RedeemResponse, to Answered) (isLater bool, err error) {
	if req.Dry || req.Now != 0 {
		return false, e.dryRun(ctx, &c, req, out)
	}
	if req.Sold {
		return false, e.redeemSold(ctx, &c, req, out)
	}
	r := e.NewRedemption(&c, req)
	if err := r.Begin(ctx); err != nil {
		defer r.Release()
		return false, r.failed(err)
	}
	reply, known, err := r.Decide(ctx)
	if !known {
		if err = r.submit(ctx, out, to); err == nil {
			return true, nil // and r is no longer ours
		}
	}
	defer r.Release()
	return false, r.finish(nil, &reply, err, out)
}

// Wave is some requests that arrived together. It must be ended.
type Wave = raftstore.Wave

// BeginWave says that several requests have arrived together. What RedeemLater has to write for them
// until the wave ends, which must be soon, is written together.
func (e *Offers) BeginWave() Wave { return e.core.Host.BeginWave() }

// submit is propose without waiting.
func (r *Redemption) submit(ctx context.Context, out *wire.RedeemResponse, to Answered) error {
	cmd, err := r.Prepare(ctx)
	if err != nil {
		return err
	}
	r.Async = async{ctx, out, to}
	if err := r.E.core.Submit(ctx, r.group, cmd, r); err != nil {
		return r.endCommit(err)
	}
	return nil
}

// OnResult satisfies raftstore.Waiter.
func (r *Redemption) OnResult(reply shard.Reply, _ raftstore.Commit, err error) {
	r.E.core.Gate.Leave()
	defer recovered(r.Async.To)
	err = r.endCommit(err)
	done := reply.Outcome != coupon.Stale && reply.Outcome != coupon.Reevaluate
	if err == nil && done {
		done, err = r.Settle(r.Async.Ctx, &reply)
	}
	if err == nil && !done {
		go r.again(reply) // waits
		return
	}
	r.tell(&reply, err)
}

// again goes on like Redeem, after something changed under the command.
func (r *Redemption) again(reply shard.Reply) {
	defer recovered(r.Async.To)
	done, err := r.Settle(r.Async.Ctx, &reply)
	if !done {
		reply, err = r.Run(r.Async.Ctx)
	}
	r.tell(&reply, err)
}

// recovered answers instead of a panic, which would end the process: no handler is
// on this goroutine's stack. The redemption does not go back to the pool, since
// nobody knows who still holds what of it.
func recovered(to Answered) {
	if cause := recover(); cause != nil {
		to.Answered(fmt.Errorf("%w: %v\n%s", ErrPanic, cause, debug.Stack()))
	}
}

// tell delivers the result and releases r.
func (r *Redemption) tell(reply *shard.Reply, err error) {
	e, to := r.E, r.Async.To
	var b *renderBuffer
	if _, ok := to.(responseBorrower); ok {
		b = fromPool[renderBuffer](&e.renderBuffers)
	}
	err = r.finish(b, reply, err, r.Async.Out)
	r.Release()
	to.Answered(err)
	if b != nil {
		e.recycle(b)
	}
}

// responseBorrower is an Answered that encodes the response before it returns and keeps no part of
// it. Such a response may point into the request and into reused memory.
type responseBorrower interface{ BorrowsResponse() }
