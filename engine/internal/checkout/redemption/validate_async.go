package redemption

import (
	"cmp"
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/storage/declinelog"
	"github.com/scrip-engine/scrip/raftstore"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// ReserveLater is Validate without waiting for a reservation's log write. The callback receives the
// result exactly once, possibly before ReserveLater returns. Until then the engine owns req and out.
// out points into reused memory, and is valid only during the callback.
func (svc *Service) ReserveLater(ctx context.Context, c core.Call, req *wire.RedeemRequest, out *wire.ValidationResponse, to Answered) {
	defer recoverPanic(to)

	r := &asyncReservation{val: svc.newValidation(&c, req), ctx: ctx, out: out, to: to}
	if err := r.val.start(ctx); err != nil {
		r.deliver(shard.Reply{}, err)
		return
	}

	if reply, done, err := r.val.decide(ctx, r.val); done {
		r.deliver(reply, err)
		return
	}

	switch err := r.submit(); {
	case err == errReload:
		r.deliver(r.val.run(ctx, r.val))
	case err != nil:
		r.deliver(shard.Reply{}, err)
	}
}

// asyncReservation is a call of ReserveLater.
type asyncReservation struct {
	val validation
	ctx context.Context
	out *wire.ValidationResponse
	to  Answered

	rendered *render.Buffer // holds out, if that was rendered before the commit
	ttl      int64          // of the session in such a response
}

// submit is a non-blocking propose. If it succeeds, OnResult owns r.
func (r *asyncReservation) submit() error {
	cmd, err := r.val.prepare(r.ctx, r.val)
	if err != nil {
		return err
	}

	if err := r.renderEarly(); err != nil {
		return err
	}

	if err := r.val.Service.core.Submit(r.ctx, r.val.Group, cmd, r); err != nil {
		return r.val.endCommit(err)
	}

	return nil
}

// renderEarly renders the response to a successful commit, and releases the evaluation. The next request
// then reuses that memory while it is still in the CPU cache. A response with a declined code has to
// wait, because rendering logs the decline.
func (r *asyncReservation) renderEarly() error {
	val := r.val

	hasDecline := slices.ContainsFunc(val.result.Sequence, func(p *pricing.Verdict) bool { return p.Check.Refuses })
	if !val.automatic.enabled || hasDecline || val.writesAfterCommit() {
		return nil
	}

	r.rendered, r.ttl = fromPool[render.Buffer](&val.Service.render.Buffers), val.sessionTTL()
	err := val.render(r.rendered, r.out)
	val.setResult(nil)

	return err
}

// deliverRendered completes the response of renderEarly.
func (r *asyncReservation) deliverRendered(reply *shard.Reply) {
	val := r.val

	until := cmp.Or(reply.ReservedUntil, val.Now+r.ttl)
	r.out.Session = val.session.requested.Granted(val.session.key, r.ttl, wire.Time(until))

	r.respond(r.rendered, nil)
}

// OnResult satisfies raftstore.Waiter.
func (r *asyncReservation) OnResult(reply shard.Reply, _ raftstore.Commit, err error) {
	r.val.Service.core.Gate.Leave()
	defer recoverPanic(r.to)

	err = r.val.endCommit(err)
	reserved := reply.Outcome == coupon.OK && !reply.Replayed
	if err != nil || reserved && !r.val.writesAfterCommit() {
		r.deliver(reply, err)
		return
	}

	go r.settle(reply)
}

// settle continues like Validate, and may block.
func (r *asyncReservation) settle(reply shard.Reply) {
	defer recoverPanic(r.to)

	done, err := r.val.settle(r.ctx, &reply)
	if !done {
		reply, err = r.val.run(r.ctx, r.val)
	}

	r.deliver(reply, err)
}

func (r *asyncReservation) deliver(reply shard.Reply, err error) {
	val := r.val
	if isFirstResult := val.result == nil; err == nil && isFirstResult {
		r.deliverRendered(&reply)
		return
	}

	if err := val.conclude(r.ctx, reply, err); err != nil {
		val.logDecline(declinelog.Validation, err)
		r.to.Answered(err)
		val.Release()

		return
	}

	b := fromPool[render.Buffer](&val.Service.render.Buffers)
	r.respond(b, val.render(b, r.out))
}

// respond passes on the response in b, and releases the request.
func (r *asyncReservation) respond(b *render.Buffer, err error) {
	val := r.val
	if err == nil {
		err = val.completeResponse(b, r.out)
	}

	r.to.Answered(err)
	val.Service.render.Recycle(b)
	val.Release()
}
