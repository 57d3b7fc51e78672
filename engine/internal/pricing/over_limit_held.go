package pricing

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/discount/owed"
	"github.com/scrip-engine/scrip/internal/money"
)

// An over-limit amount has no terms, so a change never raises it. It stays on its units, passes to their
// replacements up to the same price, and otherwise leaves the order with them. A discount that was quoted on
// items passes only to another variant of their product.

// retainedOverLimit returns the amounts that a change takes over, on its own lines. A reported change
// lists all of its amounts, so it takes over only goodwill.
func retainedOverLimit(cart *Cart, applied []*Verdict) (all ledger.OverLimits) {
	change := cart.in.Change
	if change == nil || cart.Outcome != coupon.OK {
		return nil
	}

	if change.Written != nil && change.Written.OverLimit.Set {
		return slices.Clone(change.Written.OverLimit.Value)
	}

	for _, one := range change.Held.OverLimit {
		if cart.in.isReport() && one.Code != ledger.Goodwill {
			continue
		}

		shares := carryOverLimit(cart, one.Code)
		amount := max(min(owed.Sum(shares), one.Total())-growthOfCode(applied, one.Code), 0)

		if one.Code == ledger.Goodwill && change.GoodwillReduction.Set {
			amount = max(one.Total()-change.GoodwillReduction.Value, 0)

			if isGone := owed.Sum(shares) == 0; isGone {
				shares = payable(cart)
			}
		}

		all = append(all, ledger.OverLimit{Code: one.Code, Shares: owed.Divide(amount, shares, 1)})
	}

	return all
}

// carryOverLimit moves a code's amount to the new lines, from the state of the order that keeps most of it. A unit
// that an earlier change added to a line thus takes no share along.
func carryOverLimit(cart *Cart, code uint64) (most []int64) {
	change := cart.in.Change

	for _, held := range append([]*HeldOrder{change.Held}, change.Earlier...) {
		if !held.OverLimit.Has(code) {
			break
		}

		exchange, chargedGifts := exchangeSince(cart, held), make([]int64, len(held.items)-len(held.Items))
		before := slices.Insert(slices.Clone(held.OverLimit.Of(code).Shares), len(held.Items), chargedGifts...)

		replacements := exchange.added

		switch {
		case held != change.Held: // later additions have replaced nothing
			replacements = make([]int64, len(replacements))
		case slices.Contains(change.ItemOffers, code):
			replacements = exchange.addedVariants(held.items, before, cart.Order.Items)
		}

		if shares := exchange.carry(before, replacements); most == nil || owed.Sum(shares) > owed.Sum(most) {
			most = shares
		}
	}

	return most
}

// heldOverLimit returns the amount that a code had before the change.
func heldOverLimit(cart *Cart, p *Verdict) int64 {
	for _, one := range cart.in.Change.Held.OverLimit {
		if one.Code == p.OverLimitKey {
			return owed.Sum(one.Shares)
		}
	}

	return 0
}

// growthOfCode returns how much more of a discount the change redeems than the order had.
func growthOfCode(applied []*Verdict, code uint64) int64 {
	for _, p := range applied {
		growth := p.Use.Applied
		if p.Held != nil {
			growth -= p.Held.Remaining
		}

		if growth > 0 && p.OverLimitKey == code {
			return growth
		}
	}

	return 0
}

// dueBesideOverLimit returns the most that the next card may pay in a change that Scrip prices.
func dueBesideOverLimit(cart *Cart, applied []*Verdict) int64 {
	if cart.in.Change == nil || cart.in.isReport() || len(cart.in.Change.Held.OverLimit) == 0 {
		return money.AmountMax
	}

	return max(cart.Stack.Result().TotalAmount-retainedOverLimit(cart, applied).Total(), 0)
}

// exchange has the goods of a change, with the cost of what it removes and adds.
type exchange struct {
	owed.Goods

	keptRest owed.Fraction // of the unitemized amount
	removed  []int64       // by line before the change
	added    []int64       // by line after it
}

func exchangeSince(cart *Cart, held *HeldOrder) exchange {
	order := held.Order()

	x := exchange{
		Goods:   goodsSince(cart, held),
		removed: ledger.Costs(order.Items, order.Amount.Value),
		added:   ledger.Costs(cart.Completed.Items, cart.Stack.Result().InitialAmount),
	}

	before, after := len(order.Items), len(cart.Completed.Items)

	for line, count := range x.Removed()[:before] {
		x.removed[line] = owed.Prorate(x.removed[line], count, x.Before[line].Count)
	}

	for line, count := range x.Added()[:after] {
		x.added[line] = owed.Prorate(x.added[line], count, x.After[line].Count)
	}

	x.keptRest = owed.Fraction{Part: min(x.removed[before], x.added[after]), Whole: x.removed[before]}
	x.removed[before] -= x.keptRest.Part
	x.added[after] -= x.keptRest.Part

	return x
}

// addedVariants returns x.added for only the products that had a share before the change.
func (x exchange) addedVariants(before []discount.Item, shares []int64, after []discount.Item) []int64 {
	costs := make([]int64, len(x.added))

	for to := range after {
		for from := range before {
			isSameProduct := before[from].IsSame(&after[to]) || isVariantOf(&after[to], &before[from])
			if shares[from] > 0 && isSameProduct {
				costs[to] = x.added[to]
			}
		}
	}

	return costs
}

// carry moves shares to the new lines. replacements has the cost of the added units that may take them over. If
// an item of 60.00 with 30.00 off is exchanged for one of 40.00, that gets 20.00 off.
func (x exchange) carry(shares, replacements []int64) []int64 {
	carried := x.Carry(shares)

	rest := &carried[len(carried)-1]
	*rest = owed.Prorate(*rest, x.keptRest.Part, x.keptRest.Whole)

	var removed int64

	for line, cost := range x.removed {
		if shares[line] > 0 {
			removed += cost
		}
	}

	inherited := owed.Prorate(owed.Sum(shares)-owed.Sum(carried), min(owed.Sum(replacements), removed), removed)

	for line, amount := range owed.Divide(inherited, replacements, 1) {
		carried[line] += amount
	}

	return carried
}
