package pricing

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/internal/discount/owed"
)

// Deducts reports whether amount is one that a response states as deducted: from the order, its items or
// both, with or without payments. Earlier requests may add any part of theirs.
func (r *Result) Deducts(amount int64) bool {
	var onOrder, onItems, paid int64

	for _, step := range r.Cart.OwnSteps() {
		if step.Discount == nil {
			paid += step.Taken()
		} else {
			onOrder, onItems = onOrder+step.Order, onItems+step.Items
		}
	}

	figures := []int64{0, onOrder, onItems, onOrder + onItems, onOrder + paid, onOrder + onItems + paid}
	earlier := r.Cart.PriorDeduction()

	return slices.ContainsFunc(figures, func(own int64) bool { return own <= amount && amount <= own+earlier })
}

// OwnDiscount returns Earlier.OwnDiscount as the request's record stores it: spread over what the
// request's discounts leave of each line. An amount of 0 ends that of an earlier request.
func (r *Result) OwnDiscount() ledger.OverLimits {
	amount := r.Input.Earlier.OwnDiscount
	if amount == 0 && !r.Input.Earlier.OverLimit.EndsOwnDiscount {
		return nil
	}

	items := r.Cart.Completed.Items
	room := ledger.Costs(items, r.Cart.Stack.Result().InitialAmount)

	for _, step := range r.Cart.OwnSteps() {
		for line := 0; step.Discount != nil && line < min(len(items), len(step.Lines)); line++ {
			room[line] = max(room[line]-step.Lines[line], 0)
		}
	}

	return ledger.OverLimits{{Code: ledger.OwnDiscount, Shares: owed.Fit(amount, room, room, 1)}}
}
