package loyalty

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/internal/journal"
)

// returns lists the returns of all the order's redemptions, oldest first.
func (o *earningOrder) returns() (all []*journal.Record, err error) {
	for i := range o.Redemptions {
		on := &o.Redemptions[i]

		err := orderstate.EachReturnOf(on.Group, &on.Rec, func(r *orderstate.StoredReturn) bool {
			all = append(all, &r.Record)
			return true
		})
		if err != nil {
			return nil, err
		}
	}

	slices.SortFunc(all, func(a, b *journal.Record) int { return ledger.MomentOf(a).Compare(ledger.MomentOf(b)) })

	return all, nil
}

// reversedByReturns returns the discounts and card payments of returned items, as far as their
// redemptions are still active.
//
// The order's total includes them, but the customer never paid them: after a card has paid 40.00 and
// 10.00 is returned, the total is 10.00.
func (o *earningOrder) reversedByReturns() (sum int64) {
	for _, last := range o.state.Returns {
		for step := range min(len(last.Steps), len(last.Refunded.Steps)) {
			redemption := o.state.Redemption(last.Redemptions[step])

			if redemption != nil && redemption.IsActive() && ledger.AddsNothing(&last.Steps[step]) {
				sum += last.Refunded.Steps[step]
			}
		}
	}

	return sum + o.state.Withheld()
}
