package orders

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// reach is what the rollback of a redemption without a parent means. It is both a code and a whole request.
type reach uint8

const (
	ofCode    reach = iota // the customer keeps the goods
	ofRequest              // the purchase is undone, unless the order has another request
)

// current returns what a rollback of id reverses after the order's changes.
func (meant reach) current(g *core.ShardGroup, id coupon.ID) (coupon.ID, error) {
	if meant == ofRequest {
		return orderstate.CurrentRequest(g, id)
	}

	return orderstate.CurrentRedemption(g, id)
}

// stateRefund adds the cash refund to the rollback q of rec. For a code, it also marks the order as still sold.
func (svc *Service) stateRefund(ctx context.Context, c *core.Call, g *core.ShardGroup, rec *journal.Record, q *shard.Rollback, meant reach) error {
	hasOrder := rec.Project == c.Caller.Project && (rec.Kind == journal.KindOrder || rec.Kind == journal.KindRedeem && rec.Order > 0)
	if !hasOrder {
		return nil
	}

	isChild := rec.Flags&journal.RecordChild != 0
	if rec.Kind == journal.KindRedeem && (meant == ofCode || isChild) {
		q.Details = journal.AppendDetail(journal.AppendRefund(q.Details, rec.OrderName(), 0), journal.TagKeepsSale, []byte{1})

		return nil
	}

	order, err := svc.orderOfRequest(ctx, c, g, rec)
	if err != nil {
		return err
	}

	if q.Details, err = order.AppendExcessOfRollback(q.Details, rec); err != nil {
		return domain.HistoryError(c, err)
	}

	refund, undoes, err := svc.orderState.RefundOfRollback(c, domain.ProjectOf(c, svc.core.Catalog.View()), order, rec.ID)
	if err != nil {
		return err
	}

	q.Details = refund.Append(q.Details, rec.OrderName())

	if undoes {
		q.Details, err = svc.orderState.AppendUndone(ctx, c, order, q.Details)
	}

	return err
}

// cancelUndoneCards cancels the gift cards that a stored rollback takes back, and sets its final refund.
func (svc *Service) cancelUndoneCards(ctx context.Context, c *core.Call, rollback *journal.Record, out *wire.Rollback) error {
	if !journal.HasField(rollback.Details, journal.TagCardsBack) {
		return nil
	}

	id := svc.core.Secret.FormatID(coupon.PrefixOrder, rollback.Ref)

	order, err := svc.orderState.FindOrder(ctx, c, domain.ProjectOf(c, svc.core.Catalog.View()), id)
	if err != nil {
		return orderstate.ErrCardsPending(c, err)
	}

	refund, err := svc.orderState.CancelRefundedCards(ctx, c, order, rollback)
	out.RefundAmount, out.SpentCardAmount = refund.Cash, orderstate.SpentAmount(refund.Spent)

	return err
}

// orderOfRequest reads the order that a request belongs to.
func (svc *Service) orderOfRequest(ctx context.Context, c *core.Call, g *core.ShardGroup, request *journal.Record) (*orderstate.ShopOrder, error) {
	if err := svc.customers.AwaitViews(ctx); err != nil {
		return nil, domain.ViewError(c, err)
	}

	known := new(orderstate.RedeemedOn)
	if len(request.Members()) > 0 { // a change without codes is not among the order's requests
		known = &orderstate.RedeemedOn{Group: g, Rec: *request}
	}

	order := &orderstate.ShopOrder{Name: request.OrderName()}

	return order, svc.orderState.ReadRecords(c, domain.ProjectOf(c, svc.core.Catalog.View()), order, known)
}

// addRefund adds the refund of one of a call's rollbacks to its response.
func addRefund(all, one *wire.RollbacksResponse) {
	if one.RefundAmount.Set {
		all.RefundAmount = wire.Some(all.RefundAmount.Value + one.RefundAmount.Value)
		all.SpentCardAmount = orderstate.SpentAmount(all.SpentCardAmount.Value + one.SpentCardAmount.Value)
	}
}
