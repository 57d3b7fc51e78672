package redemption

import (
	"cmp"
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// In a cluster, a redemption or reservation first speculates: it skips the barrier, and relies on the
// shard to verify what it read. It may read the catalog and verifiedState, and may only end in a
// commit. Anything else ends the speculation, and the request starts over after the barrier
// (docs/adr/0065).

// speculation is the state of a request that has skipped the barrier. It is zero for all others.
type speculation struct {
	request restartable
	view    catalog.View // the only one that it may read
	ended   bool         // the attempt must be discarded
}

// restartable is a request whose begin resolves its codes and customer, without side effects.
type restartable interface {
	begin(context.Context) error
}

func (in *requestState) isSpeculating() bool { return in.speculation.request != nil }

// endSpeculation must precede a read of state that the shard does not verify.
func (in *requestState) endSpeculation() { in.speculation.ended = in.isSpeculating() }

// requireBarrier is endSpeculation for code that writes or waits. It returns errReload to a request that
// was speculating.
func (in *requestState) requireBarrier() error {
	in.endSpeculation()

	return reloadIf(in.speculation.ended, nil)
}

// enter begins a request, after the barrier unless it may speculate.
func (co *checkout) enter(ctx context.Context, request restartable) error {
	node := co.Service.core

	commits := !co.readOnly && !co.assume.Simulation
	reportsEarlierSale := co.req.Sold || co.req.Past

	// No check in the shard notices a promotion that is missing.
	isPlainWrite := commits && !reportsEarlierSale && !co.req.Options.AutomaticPromotions
	if isPlainWrite && node.IsStandalone() {
		return request.begin(ctx)
	}

	view := node.Catalog.View()
	if !isPlainWrite || node.HasPassedBarrier(ctx) || !co.canRelyOn(view) {
		return co.beginAfterBarrier(ctx, request)
	}

	co.speculation = speculation{request: request, view: view}

	err := co.checkSpeculation(request.begin(ctx))
	if err == errReload {
		return co.restart(ctx)
	}

	return err
}

// canRelyOn reports whether the shard would reject a command if view lacked an acknowledged change.
func (co *checkout) canRelyOn(view catalog.View) bool {
	node, project := co.Service.core, co.Call.Caller.Project

	switch {
	case !node.Freshness.IsFresh():
		return false
	case !node.IsStandalone():
		return node.IsFenced(view, project)
	}

	return !co.Service.domain.HasProducts(view, project)
}

func (co *checkout) beginAfterBarrier(ctx context.Context, request restartable) error {
	if err := co.awaitBarrier(ctx); err != nil {
		return err
	}

	err := request.begin(ctx)
	if core.IsClientError(err) {
		return cmp.Or(co.awaitFences(ctx), err)
	}

	return err
}

func (ld *loader) awaitBarrier(ctx context.Context) error {
	ld.Confirmed = true
	if ld.Call.Stale {
		return nil
	}

	return ld.Service.core.Barrier(ctx, ld.Call)
}

// awaitFences precedes a result, unless EndRequest will wait once for the whole request. While products
// are being edited, each item of a batch and each offer of a qualification would find a new fence.
func (ld *loader) awaitFences(ctx context.Context) error {
	node := ld.Service.core
	if node.IsStandalone() || node.HasPassedBarrier(ctx) {
		return nil
	}

	return node.AwaitFences(ctx, ld.Call)
}

// restart discards all that a speculation has read, and begins the request again.
func (co *checkout) restart(ctx context.Context) error {
	return co.restartWith(ctx, co.req, co.speculation.request)
}

// restartWith discards all state, and begins request with another body after the barrier.
func (co *checkout) restartWith(ctx context.Context, req *wire.RedeemRequest, request restartable) error {
	previous := *co

	co.reset()
	co.init(previous.Service, &previous.call, req)
	co.quote, co.paidQuote, co.id = previous.quote, previous.paidQuote, previous.id
	co.viewsTimedOut, co.committing = previous.viewsTimedOut, previous.committing

	return co.beginAfterBarrier(ctx, request)
}

// checkSpeculation returns the error of a step, or errReload if the step must be repeated after the barrier.
func (in *requestState) checkSpeculation(err error) error {
	mayBeStale := in.speculation.ended || in.isSpeculating() && core.IsClientError(err)
	if mayBeStale {
		return in.requireBarrier()
	}

	return err
}

// attempt runs op once. It returns errReload unless the shard will verify the conclusion, or the state
// was at least as recent as the request (P1).
func (co *checkout) attempt(ctx context.Context, op operation) (Action, error) {
	if co.speculation.ended {
		if err := co.restart(ctx); err != nil {
			return 0, err
		}
	}

	action, err := op.Attempt(ctx)

	err = co.checkSpeculation(err)
	if err != nil && !core.IsClientError(err) {
		return 0, err
	}

	isVerified := err == nil && action == ActionCommit
	if isVerified && !co.Confirmed {
		return action, nil
	}

	if err := co.confirm(ctx); err != nil {
		return 0, err
	}

	return action, cmp.Or(co.awaitFences(ctx), err)
}

// confirm returns errReload unless the input is as recent as the barrier. A single server passes the
// barrier afterwards, and keeps the input if nothing has changed.
func (ld *loader) confirm(ctx context.Context) error {
	if ld.Confirmed {
		return nil
	}

	if err := ld.requireBarrier(); err != nil {
		return err
	}

	err := ld.awaitBarrier(ctx)

	catalogChanged := ld.Service.core.Catalog.View().Index() != ld.View.Index()
	shardChanged := ld.Group != nil && ld.Group.Log.Applied() != ld.applied

	return reloadIf(catalogChanged || shardChanged, err)
}
