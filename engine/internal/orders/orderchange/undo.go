package orderchange

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/engine/internal/pricing/orderlines"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// undoneChangesMax bounds the changes that one change can undo exactly.
const undoneChangesMax = 8

// loadEarlier reads the order as it was before its latest changes. A return, a rollback or a further
// redemption settles the order anew, so the states before it no longer count.
func (ch *change) loadEarlier(current *ledger.Ledger) error {

	for i, request := range slices.Backward(current.Requests) {
		isRolledBack := func(r ledger.Redemption) bool { return !r.IsActive() && r.ReplacedBy == coupon.ID{} }
		isSettled := request.Return != nil || slices.ContainsFunc(request.Redemptions, isRolledBack)

		if !request.IsChange || isSettled || len(ch.Earlier) == undoneChangesMax {
			break
		}

		order, err := ch.orderState.BeforeChange(ch.call, ch.Project, ch.Order, current, ch.Requests[i].Parent)
		if err != nil {
			return err
		}

		earlier, err := order.Ledger()
		if err != nil {
			return domain.HistoryError(ch.call, err)
		}

		ch.Earlier = append(ch.Earlier, ch.newHeld(ch.head(order, earlier), earlier))
	}

	return nil
}

// earlierWith returns the latest earlier state that has these lines, or nil. The current lines have none.
func (ch *change) earlierWith(items []wire.OrderItem) *pricing.HeldOrder {
	lines := orderlines.AppendItems(nil, ledger.WithoutAdded(items))
	hasLines := func(held *pricing.HeldOrder) bool {
		return ledger.AreSameLines(orderlines.AppendItems(nil, held.Items), lines)
	}

	if i := slices.IndexFunc(ch.Earlier, hasLines); i >= 0 && !hasLines(ch.Held) {
		return ch.Earlier[i]
	}

	return nil
}
