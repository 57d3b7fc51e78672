package discount

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount/units"
	"github.com/scrip-engine/scrip/internal/money"
)

// unitGroup holds the units of one SKU or product, and what they would get on their own.
type unitGroup struct {
	pool  units.Runs
	alone grant
}

// groupCaps is what remains of the caps that the groups share.
type groupCaps struct{ amount, units int64 }

// grantPerGroup applies an item discount with Same to each group. The largest saving gets the caps first.
// With every second tea free and a cap of 12.00, two at 10.00 get 10.00, and two at 4.00 the other 2.00.
func (b *Bid) grantPerGroup(pool units.Runs) (grant, coupon.Outcome) {
	d, caps := *b.discount, b.sharedCaps()
	d.Same, d.Scopes = 0, nil

	each := *b
	each.discount = &d

	groups := each.rankGroups(b.groupsOf(pool), caps)

	// A rule that selects units chooses among the groups that qualify.
	if b.unselectIn(&each, groups) {
		groups = each.rankGroups(b.groupsOf(pool), caps)
	}

	if len(groups) == 0 {
		return grant{}, coupon.OrderRules
	}

	var all grant

	for _, group := range groups {
		if caps.amount == 0 {
			break
		}

		g := group.alone
		if g.discounted.Off() > caps.amount || g.count() > caps.units {
			g, _ = each.grantWithin(group.pool, caps) // a decline has no units
		}

		if len(g.discounted) > 0 {
			all.discounted, all.required = append(all.discounted, g.discounted...), append(all.required, g.required...)
			caps = groupCaps{caps.amount - g.discounted.Off(), caps.units - g.count()}
		}
	}

	return all, coupon.OK
}

func (b *Bid) sharedCaps() groupCaps {
	d := b.discount
	caps := groupCaps{amount: min(cmp.Or(d.AggregatedAmountLimit, money.AmountMax), b.stack.result.TotalAmount), units: money.AmountMax}

	if d.limitsUnits {
		caps.units = d.unitsMax
	}

	// With Buy, that limit is the size of a round instead.
	if len(d.bundle) > 0 && d.AggregatedQuantityLimit > 0 {
		caps.units = min(caps.units, d.AggregatedQuantityLimit)
	}

	return caps
}

// groupsOf sorts runs, and returns those of each SKU or product in the order of their IDs.
func (b *Bid) groupsOf(runs units.Runs) (groups []units.Runs) {
	d, items := b.discount, b.stack.order.Items
	keyOf := func(run *units.Run) groupKey { return d.groupOf(&items[run.Line]) }

	runs.Sort(func(x, y units.Run) int {
		return cmp.Or(d.compareGroups(&items[x.Line], &items[y.Line]), units.ByPosition(x, y))
	})

	for group := range runs.Groups(func(x, y *units.Run) bool { return keyOf(x) == keyOf(y) }) {
		groups = append(groups, slices.Clip(group))
	}

	return groups
}

// rankGroups returns the groups that meet the purchase condition, by their saving before a cap on the amount.
func (b *Bid) rankGroups(pools []units.Runs, caps groupCaps) (groups []unitGroup) {
	caps.amount = money.AmountMax

	for _, pool := range pools {
		if alone, outcome := b.grantWithin(pool, caps); outcome == coupon.OK {
			groups = append(groups, unitGroup{pool, alone})
		}
	}

	slices.SortStableFunc(groups, func(x, y unitGroup) int { return cmp.Compare(y.alone.discounted.Off(), x.alone.discounted.Off()) })

	return groups
}

// grantWithin grants one group. It modifies the bid's discount, which must be a copy.
func (b *Bid) grantWithin(pool units.Runs, caps groupCaps) (grant, coupon.Outcome) {
	d := b.discount
	d.AggregatedAmountLimit, d.limitsUnits, d.unitsMax = caps.amount, true, caps.units

	if len(d.bundle) > 0 {
		return b.grantBundles(pool)
	}

	return b.grantItems(pool)
}

// unselectIn keeps each off the units that the scopes of b leave out, and reports whether they select any.
func (b *Bid) unselectIn(each *Bid, groups []unitGroup) bool {
	if !slices.ContainsFunc(b.discount.Scopes, func(scope Scope) bool { return scope.selectsUnits() }) {
		return false
	}

	var qualified units.Runs
	for _, group := range groups {
		qualified = append(qualified, group.pool...)
	}

	each.unselected = qualified.NotIn(b.discountable(qualified).Set()).Set()

	return true
}

// largestGroup returns the most units of one SKU or product. An order-level discount applies once, so only
// they need to meet its purchase condition.
func (b *Bid) largestGroup(qualifying units.Runs) (largest units.Runs) {
	for _, group := range b.groupsOf(qualifying) {
		if group.Count() > largest.Count() {
			largest = group
		}
	}

	return largest
}
