package orders

import (
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// A shop may cancel an order and then roll it back. The cancellation has already refunded everything, so
// that rollback succeeds, states no cash, and names the cancellation's.

// afterCancellation completes the result of a rollback of red, if its order was cancelled first.
func (svc *Service) afterCancellation(ctx context.Context, c *core.Call, red coupon.ID, meant reach, out *wire.RollbacksResponse, rejection error) (*wire.RollbacksResponse, error) {
	if rejection != nil && !core.IsKey(rejection, wire.KeyAlreadyRolledBack) {
		return nil, rejection
	}

	g := svc.core.ShardOf(red.Slot)

	order, cancellation, err := svc.cancellationOf(ctx, c, g, red)
	switch {
	case err != nil && rejection == nil:
		return nil, core.AfterCommit(c, err)
	case err != nil:
		return nil, err
	case cancellation == nil:
		return out, rejection
	}

	if rejection != nil {
		rollback, err := svc.finalRollback(g, order, red, meant)
		if err != nil {
			return nil, domain.HistoryError(c, err)
		}

		if rollback == nil || !ledger.MomentOf(cancellation).IsBefore(rollback) {
			return nil, rejection
		}

		if out, err = svc.renderRollbacks(ctx, c, g, &shard.Reply{Seq: rollback.Seq, Replayed: true}); err != nil {
			return nil, err
		}
	}

	nameCancellation(out, cancellation)

	return out, nil
}

// cancellationOf returns a redemption's order and the cancellation that rolls it back, or nil.
func (svc *Service) cancellationOf(ctx context.Context, c *core.Call, g *core.ShardGroup, red coupon.ID) (*orderstate.ShopOrder, *journal.Record, error) {
	request, err := currentRequest(g, red, c.Caller.Project)
	if request == nil || err != nil {
		return nil, nil, domain.WireError(c, err)
	}

	if _, mayBeCancelled := g.State.MaybeCancelled(request.Project, request.OrderName()); !mayBeCancelled {
		return nil, nil, nil
	}

	order, err := svc.orderOfRequest(ctx, c, g, request)
	if err != nil {
		return nil, nil, err
	}

	cancellation, err := svc.orderState.CancellationAfter(c, order, ledger.MomentOf(request))

	return order, cancellation, err
}

// finalRollback returns the rollback that ended a redemption or parent, or nil if an order change did.
func (svc *Service) finalRollback(g *core.ShardGroup, order *orderstate.ShopOrder, red coupon.ID, meant reach) (*journal.Record, error) {
	current, err := meant.current(g, red)
	if err != nil {
		return nil, err
	}

	if i := slices.IndexFunc(order.Redemptions, func(on orderstate.RedeemedOn) bool { return on.Rec.ID == current }); i >= 0 {
		l, err := order.Ledger()
		if err != nil || !l.Requests[i].IsRolledBack() {
			return nil, err
		}

		return svc.orderState.EndOf(&l.Requests[i])
	}

	var child, rollback journal.Record
	if found, err := domain.Event(g, current, &child); !found {
		return nil, err
	}

	found, err := domain.NewestRollback(g, &child, &rollback)
	if _, isReplaced := rollback.Replaced(); !found || isReplaced {
		return nil, err
	}

	return &rollback, nil
}

// nameCancellation adds a cancellation's refund to a response and its top-level rollback.
func nameCancellation(out *wire.RollbacksResponse, cancellation *journal.Record) {
	out.RefundAmount.Set, out.CancellationRefundAmount = true, orderstate.RefundOf(cancellation)

	top := out.Parent
	if top == nil && len(out.Rollbacks) > 0 {
		top = &out.Rollbacks[0]
	}

	if top != nil {
		top.RefundAmount.Set, top.CancellationRefundAmount = true, out.CancellationRefundAmount
	}
}
