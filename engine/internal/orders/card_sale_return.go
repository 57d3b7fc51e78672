package orders

import (
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/discount/owed"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

// returnedCards totals the gift cards that returning units would cancel.
func (r *ItemReturn) returnedCards(units []int64) (back journal.CardsBack, err error) {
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
	if refundsCards && slices.ContainsFunc(n.Cards, func(card journal.SoldCard) bool { return !card.Ended }) {
		return core.Declined(r.Call, coupon.OrderRules, "The order's gift cards were added or repriced after redemption. "+
			"First recalculate its codes with POST /v1/orders/{id}/changes")
	}
	return nil
}

// cardLine is a line of gift cards from which units are returned.
type cardLine struct {
	line         int
	units        int64
	earlierUnits int64 // of earlier returns
}

func (r *ItemReturn) isCard(line int) bool {
	if line >= len(r.Sold.Items) {
		return false
	}

	g := r.Service.domain.LineProduct(r.Service.core.Catalog.View(), r.Call.Caller.Project, &r.Sold.Items[line])

	return g.IsCard()
}

// readSpent sets r.spent to what has been spent from the gift cards among some units.
func (r *ItemReturn) readSpent(ctx context.Context, units []int64, earlier *discount.Refund) (err error) {
	var lines []cardLine

	before := make([]int64, len(units))
	copy(before, earlier.Units)

	for line := range units {
		if units[line] > 0 && r.isCard(line) {
			lines = append(lines, cardLine{line, units[line], before[line]})
		}
	}

	r.spent = nil
	if len(lines) == 0 {
		return nil
	}

	o, err := r.orderWithCards(ctx)
	if err != nil {
		return err
	}

	r.spent, err = r.spentByLine(o, lines)

	return domain.WireError(r.Call, err)
}

func (r *ItemReturn) orderWithCards(ctx context.Context) (*orderstate.ShopOrder, error) {
	if r.order != nil {
		return r.order, nil
	}

	id := r.Service.core.Secret.FormatID(coupon.PrefixOrder, r.Sold.Parent.OrderID())

	return r.Service.orderState.FindOrder(ctx, r.Call, domain.ProjectOf(r.Call, r.Service.core.Catalog.View()), id)
}

// spentByLine returns what has been spent from the returned gift cards, for each line of the sale.
func (r *ItemReturn) spentByLine(o *orderstate.ShopOrder, lines []cardLine) ([]int64, error) {
	n, err := r.Service.orderState.NewCardCancellation(o)
	if n == nil {
		return nil, err
	}

	sold, spent := orderstate.SaleForLedger(r.Sold), make([]int64, len(r.Sold.Items))

	for _, returned := range lines {
		n.CancelReturned(&sold, returned.line, returned.earlierUnits)
		ended := n.CancelReturned(&sold, returned.line, returned.units)

		if spent[returned.line], err = r.Service.orderState.Cards.SpentOfCards(o, n.Cards, ended); err != nil {
			return nil, err
		}
	}

	return spent, nil
}

// withholdSpent takes a spent amount out of the refunds of the gift cards' lines, as far as the customer
// would get it. It returns that part.
func (r *ItemReturn) withholdSpent(shares *discount.Refund, amount int64) int64 {
	if amount == 0 {
		return 0
	}

	weights := make([]int64, len(shares.Lines))
	copy(weights, r.spent)

	spent := owed.Fit(amount, weights, lessWithheld(*shares, r.withheld).Lines, 1)
	total := owed.Sum(spent)

	for line, overLimit := range r.withheld.Shares {
		spent[line] += overLimit
	}

	r.withheld.Shares = spent

	return total
}

// cancelReturnedCards cancels the gift cards of a stored return, and excludes from its response what was
// spent since it was calculated.
func (r *ItemReturn) cancelReturnedCards(ctx context.Context, out *wire.Return) error {
	if out.Redemption != r.Service.domain.RedemptionID(r.Sold.Parent.ID) { // a retry after a change, with other lines
		return nil
	}

	var lines []cardLine

	sold := orderstate.SaleForLedger(r.Sold)

	for _, it := range out.Items {
		if line := int(it.Line); it.Quantity > 0 && r.isCard(line) {
			lines = append(lines, cardLine{line, it.Quantity, sold.Order.Items[line].Quantity - it.Quantity - it.Left})
		}
	}

	if len(lines) == 0 {
		return nil
	}

	o, err := r.orderWithCards(ctx)
	if err != nil || o.Sale == nil {
		return err
	}

	if err := r.Service.orderState.Cards.EndCards(ctx, o); err != nil {
		return err
	}

	spent, err := r.spentByLine(o, lines)
	if err != nil {
		return domain.WireError(r.Call, err)
	}

	excludeSpent(out, spent)

	return nil
}

// excludeSpent lowers a return's amounts to exclude all that was spent, which is given by line.
func excludeSpent(out *wire.Return, spent []int64) {
	weights, room := make([]int64, len(out.Items)), make([]int64, len(out.Items))

	for i, it := range out.Items {
		room[i] = it.Amount
		if it.Line < int64(len(spent)) {
			weights[i] = spent[it.Line]
		}
	}

	refund := orderstate.Refund{Cash: wire.Some(owed.Sum(room)), Spent: out.SpentCardAmount.Value}.Excluding(owed.Sum(spent))
	more := refund.Spent - out.SpentCardAmount.Value

	for i, share := range owed.Fit(more, weights, room, 1) {
		out.Items[i].Amount -= share
	}

	out.Amount -= more
	out.RefundAmount = wire.Some(max(out.Amount-out.Fee, 0))
	renderSpent(out, refund.Spent)
}

func renderSpent(out *wire.Return, spent int64) {
	out.SpentCardAmount, out.SpentOfCards = orderstate.SpentAmount(spent), wire.Opt[int64]{Set: spent > 0}
}
