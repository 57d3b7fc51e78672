package pricing

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/discount/units"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
)

// After a change, several item promotions can share a line: an ended one has the units of the sale,
// and another the added ones. The next change must not move units between them. An offline sale
// records only amounts per line, so the units that a promotion holds are derived from those.

// holding is the part of a changed order that an independent item promotion discounted before.
type holding struct {
	part   *Verdict
	counts []int64 // units per line
	isLate bool    // it joined the order in a change
}

// confineToHoldings keeps retained promotions off the order's other old units, if any has
// joined late. All tiers must be screened.
func confineToHoldings(cart *Cart, tiers []*Verdict, change *cartChange) {
	if change == nil {
		return
	}

	holdings, old := holdingsOf(cart, tiers, change)

	// The result must not depend on whether a promotion has ended since.
	if !slices.ContainsFunc(holdings, func(h holding) bool { return h.isLate }) {
		return
	}

	front, back := make([]int64, len(old)), slices.Clone(old)

	// The latest promotion has the last units of a line.
	slices.SortStableFunc(holdings, func(a, b holding) int { return cmp.Compare(b.part.Held.Since, a.part.Held.Since) })

	for _, h := range holdings {
		state := h.part.Selection
		state.unheld = h.place(old, front, back)

		use := state.offer.Discount.Use()
		use.Excluded = units.Union(state.unheld, withoutFirst(use.Excluded, old))
		state.offer.Discount, state.isConfined = state.offer.Discount.WithUse(use), true
	}
}

// withoutFirst returns a set without the first counts[line] units of each line.
func withoutFirst(set units.Set, counts []int64) (rest units.Set) {
	for _, span := range set {
		if first := max(span.First, counts[span.Line]); first < span.End() {
			rest = append(rest, units.Span{Line: span.Line, First: first, Count: span.End() - first})
		}
	}

	return rest
}

// holdingsOf returns the holdings, and the old units of each line that they divide. A line of a
// bundle, a gift or a similar offer has none, because that offer chooses its own units.
func holdingsOf(cart *Cart, tiers []*Verdict, change *cartChange) (holdings []holding, old []int64) {
	old = make([]int64, len(change.items))
	for line := range old {
		if !change.hasGiftOfCode(&change.items[line]) {
			old[line] = change.items[line].Quantity - change.added[line]
		}
	}

	for _, p := range tiers {
		benefit := p.Selection.offer.Discount
		if !p.isRetained() || benefit == nil || p.stage() > discount.StageGifts {
			continue
		}

		bid := cart.Stack.BidWith(benefit, discount.Use{Competes: true})
		if bid.IsIndependent() {
			if counts := heldUnits(cart, p, bid); counts != nil {
				holdings = append(holdings, holding{p, counts, benefit.Use().Late || change.joinedLate(p)})
			}

			continue
		}

		for line := range old {
			if bid.Involves(line) {
				old[line] = 0
			}
		}
	}

	return holdings, old
}

// hasGiftOfCode reports whether a code has made units of an item free.
func (c *Change) hasGiftOfCode(item *discount.Item) bool {
	isOfItem := func(line LineDiscount) bool { return line.Of.IsSame(item) }

	for i := range c.Offers {
		held := &c.Offers[i]

		isGiftCode := held.Discount != nil && held.Discount.Kind == discount.Unit && !held.Discount.Use().Automatic
		if isGiftCode && slices.ContainsFunc(held.Lines, isOfItem) {
			return true
		}
	}

	return false
}

// heldUnits returns the units per line that account for a promotion's previous discount. It returns
// nil if they do not account for all of it, as after lines were split or merged.
func heldUnits(cart *Cart, p *Verdict, bid *discount.Bid) []int64 {
	items, had := cart.Order.Items, mapLineDiscounts(cart, p, isVariantOf)
	counts := make([]int64, len(items))

	if p.Discount.Use().Revised { // its terms do not account for its amounts
		return cart.cartChange().addHeld(counts, p.Held.Record.ID)
	}

	var possible, accounted int64

	for line := range items {
		if !bid.Involves(line) {
			continue
		}

		claim, _ := bid.Claim(cart.Stack.Runs().In(units.Set{{Line: line, Count: items[line].Quantity}})) // a decline saves 0

		counts[line] = unitsWorth(had[line], claim.Saving, items[line].Quantity)
		possible += claim.Saving
		accounted += min(had[line], claim.Saving) + roundingSlack
	}

	// The discount of removed units does not move to the units of another promotion.
	kept := p.Held.Remaining

	for _, gone := range cart.in.Change.removedUnits(p.Held.Lines, items) {
		kept -= gone.off
	}

	if accounted < min(kept, possible) {
		return nil
	}

	return counts
}

// roundingSlack is how far rounding can move a promotion's share of a line, in minor units.
const roundingSlack = 1

// unitsWorth returns how many units it takes to save amount, if quantity units save full. At 11.99 for
// three pots, 8.00 takes two and 8.50 takes three.
func unitsWorth(amount, full, quantity int64) int64 {
	if amount >= full {
		return quantity
	}

	count, _ := money.MulDivHalfUp(quantity, amount, full) // at most quantity
	worth, _ := money.MulDivHalfUp(full, count, quantity)  // at most full

	if worth+roundingSlack < amount {
		count++
	}

	return count
}

// place assigns units to the holding, and returns the other old ones. Each line is free from front to
// back, which it updates: late promotions fill a line from its end. Holdings overlap on a line that
// has shrunk, and compete there.
func (h holding) place(old, front, back []int64) units.Set {
	var unheld []units.Span

	for line, quantity := range old {
		count := min(h.counts[line], quantity)
		first := min(front[line], quantity-count)

		if h.isLate {
			first = max(back[line]-count, 0)
			back[line] = first
		} else {
			front[line] = first + count
		}

		end := first + count
		unheld = append(unheld, units.Span{Line: line, Count: first}, units.Span{Line: line, First: end, Count: quantity - end})
	}

	return units.Union(unheld)
}

// joinedLate reports whether only changes have put the promotion's campaign on the order.
func (c *cartChange) joinedLate(p *Verdict) bool {
	if terms := p.Held.Terms; terms != nil && terms.At == c.Terms.At {
		return false // it was an alternative of the sale
	}

	isSameOffer := func(rec journal.Record) bool { return p.Held.Covers(&rec) }

	return !slices.ContainsFunc(c.History, func(sale *OrderRequest) bool {
		return !sale.IsChange && slices.ContainsFunc(sale.Children, isSameOffer)
	})
}
