package orders

import (
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/discount/owed"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

// checkGoodwill validates a refund without a return.
func checkGoodwill(c *core.Call, req *wire.ReturnRequest) error {
	reject := func(field, reason string) error { return core.Field(c, wire.KeyInvalidRollbackParams, field, reason) }

	switch {
	case len(req.Items) > 0 || req.Rest:
		return reject("amount", "is a refund without a return. Scrip calculates the refund for items; to keep a part of it, send fee")
	case req.Amount.Value < 1:
		return reject("amount", "must be at least 1")
	case req.Fee > 0:
		return reject("fee", "is only allowed with returned items: lower amount instead")
	case req.Policy == wire.PolicyRecompute:
		return reject("policy", "does not apply to a refund without a return, which keeps the order's offers")
	}

	return nil
}

// loadGoodwill starts r.payout with the sale's earlier refunds without a return.
func (r *ItemReturn) loadGoodwill() error {
	r.payout = orderstate.Payout{}

	return orderstate.EachReturnOf(r.Group, r.Sold.Parent, func(last *orderstate.StoredReturn) bool {
		r.payout.AllGoodwill = last.Totals.Payout.AllGoodwill

		return false
	})
}

// addGoodwill books the request's amount, if it has one, as an over-limit amount on the kept goods.
func (r *ItemReturn) addGoodwill(sale *discount.Sale) error {
	amount, isGoodwill := r.Req.Amount.Get()
	if !isGoodwill {
		return nil
	}

	order, err := r.order.Ledger()
	if err != nil {
		return domain.HistoryError(r.Call, err)
	}

	unpaid, err := r.unpaidOf(order, sale, nil)
	if err != nil {
		return domain.HistoryError(r.Call, err)
	}

	room, err := r.roomForGoodwill(unpaid)
	if err != nil {
		return err
	}

	if left := min(owed.Sum(room), unpaid.Cash-owed.Sum(unpaid.Shares)); amount > left {
		return core.Field(r.Call, wire.KeyInvalidRollbackParams, "amount", fmt.Sprintf("must not exceed %d, the cash that is left to refund. "+
			"To refund a gift card that paid, use POST /v1/redemptions/{id}/rollback with an amount", left))
	}

	// Tax and other charges take only what the goods cannot.
	onGoods := append(slices.Clone(room[:len(room)-1]), 0)

	r.payout.Goodwill = owed.Fit(amount, onGoods, room, unpaid.Coin)
	r.payout.KeptGoodwill += amount

	r.withheld.Total = order.Withheld() + r.extendGoodwill(sale) - amount
	r.withheld.Remaining, r.withheld.Shares = owed.Sum(unpaid.Shares)+amount, make([]int64, len(room))

	return nil
}

// roomForGoodwill returns what was paid for the kept units of each line that the request covers, followed by the
// unitemized amount. Lines that offers have added get nothing.
func (r *ItemReturn) roomForGoodwill(unpaid owed.Unpaid) ([]int64, error) {
	named, namesLine := r.Req.Line.Get()
	purchased, room := len(r.Sold.Order.Items), make([]int64, len(unpaid.Held))

	if namesLine && named >= int64(purchased) {
		return nil, core.Field(r.Call, wire.KeyInvalidRollbackParams, "line", "is not the line of an item that was purchased")
	}

	if namesLine && r.Sold.Order.Items[named].IsNegative() {
		return nil, core.Field(r.Call, wire.KeyInvalidRollbackParams, "line", "is a negative line, for which nothing was paid")
	}

	for line := range room {
		isAdded := line >= purchased && line < len(room)-1
		if !isAdded && (!namesLine || named == int64(line)) {
			room[line] = unpaid.Held[line] - unpaid.Shares[line]
		}
	}

	return room, nil
}

// extendGoodwill adds the request's shares to those of the sale, and returns their sum as they are stored. A refund
// of 6.00 for the last of two shirts is stored as 12.00 for both.
func (r *ItemReturn) extendGoodwill(sale *discount.Sale) (stored int64) {
	items, shares := r.Sold.Order.Items, r.payout.Goodwill

	all := make([]int64, len(items)+1)
	copy(all, r.payout.AllGoodwill)

	earlier, kept := owed.Sum(all), sale.HeldUnits()
	for line := range items {
		sold := max(items[line].Portions(), 1)
		share, _ := money.MulDivHalfUp(shares[line], sold, max(min(kept[line], sold), 1)) // at most the line's cost
		all[line] += share
	}

	all[len(items)] += shares[len(shares)-1]
	r.payout.AllGoodwill = all

	return owed.Sum(all) - earlier
}
