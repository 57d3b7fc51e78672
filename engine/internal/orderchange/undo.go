package orderchange

import (
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/ledger"
)

// undoneChangesMax bounds the changes that one change can undo exactly.
const undoneChangesMax = 8

// loadEarlier reads the order as it was before its latest changes. A return, a rollback or a further
// redemption settles the order anew, so the states before it no longer count.
func (ch *change) loadEarlier(current *ledger.Ledger) error {
	if !ch.Terms.AsSold {
		return nil
	}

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
