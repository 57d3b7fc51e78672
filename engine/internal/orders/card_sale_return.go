package orders

import (
	"context"
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orderstate"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// returnedCards totals the gift cards that returning units would cancel.
func (r *ItemReturn) returnedCards(units []int64) (back shard.CardsBack, err error) {
	if r.order == nil {
		return back, nil
	}
	n, err := r.Service.orderState.AfterReturns(r.order)
	if n == nil {
		return back, err
	}
	was, sold := slices.Clone(n.Cards), orderstate.SaleForLedger(r.Sold)
	for i := range min(len(units), len(r.Sold.Items)) {
		if units[i] == 0 {
			continue
		}
		for _, k := range n.CancelReturned(&sold, i, units[i]) {
			if !was[k].Ended {
				back.Count, back.Amount, back.Currency = back.Count+1, back.Amount+was[k].Amount, uint32(r.order.Sale.Currency)
			}
		}
	}
	return back, nil
}

// checkCardsCancellable rejects a return that would refund a gift card without cancelling it, because the card
// was not on the order at redemption.
func (r *ItemReturn) checkCardsCancellable(units []int64) error {
	if r.order == nil {
		return nil
	}
	n, err := r.Service.orderState.NewCardCancellation(r.order)
	if n == nil {
		return domain.WireError(r.Call, err)
	}
	v, refundsCards := r.Service.core.Catalog.View(), r.Req.Rest
	sold := orderstate.SaleForLedger(r.Sold)
	for i := range r.Sold.Items {
		if g := r.Service.domain.LineProduct(v, n.Project, &r.Sold.Items[i]); g.IsCard() {
			refundsCards = refundsCards || units[i] > 0
			n.CancelReturned(&sold, i, sold.Order.Items[i].Quantity)
		}
	}
	if refundsCards && slices.ContainsFunc(n.Cards, func(card shard.SoldCard) bool { return !card.Ended }) {
		return core.Declined(r.Call, coupon.OrderRules, "The order's gift cards were added or repriced after redemption. "+
			"First recalculate its codes with POST /v1/orders/{id}/changes")
	}
	return nil
}

// cancelReturnedCards cancels the returned gift cards and reports how much of them was spent.
func (r *ItemReturn) cancelReturnedCards(ctx context.Context, out *wire.Return) error {
	v := r.Service.core.Catalog.View()
	var now []wire.ReturnedItem
	for _, it := range out.Items {
		if it.Line < int64(len(r.Sold.Items)) && it.Quantity > 0 {
			if g := r.Service.domain.LineProduct(v, r.Call.Caller.Project, &r.Sold.Items[it.Line]); g.IsCard() {
				now = append(now, it)
			}
		}
	}
	if len(now) == 0 {
		return nil
	}
	o, err := r.Service.orderState.FindOrder(ctx, r.Call, domain.ProjectOf(r.Call, v), r.Service.core.Secret.FormatID(coupon.PrefixOrder, r.Sold.Parent.OrderID()))
	if err != nil {
		return err
	}
	n, err := r.Service.orderState.NewCardCancellation(o)
	if n == nil {
		return domain.WireError(r.Call, err)
	}
	if !out.Dry {
		if err := r.Service.orderState.Cards.EndCards(ctx, o); err != nil {
			return err
		}
	}
	var ended []int
	sold := orderstate.SaleForLedger(r.Sold)
	for _, it := range now {
		returnedBefore := sold.Order.Items[it.Line].Quantity - it.Quantity - it.Left
		n.CancelReturned(&sold, int(it.Line), returnedBefore)
		ended = append(ended, n.CancelReturned(&sold, int(it.Line), it.Quantity)...)
	}
	spent, err := r.Service.orderState.Cards.SpentOfCards(o, n.Cards, ended)
	if spent > 0 {
		out.SpentOfCards = wire.Some(spent)
	}
	return domain.WireError(r.Call, err)
}
