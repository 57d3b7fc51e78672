package pricing

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/pricing/selection"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/discount/units"
	"github.com/scrip-engine/scrip/internal/money"
)

// screenRetained offers a promotion of the changed order on its original terms.
func (s screener) screenRetained(p *Verdict, change *cartChange) {
	s.cart.CaptureOrder(p)
	excludeAddedLines(s.cart, p)

	if p.Discount == nil || !s.checks.meetsOriginalRules(p) {
		return
	}

	use := p.Discount.Use()
	use.Competes = p.stage() == discount.StageItems // its terms alone do not identify a shop's own shipping

	use.Confined, use.Excluded = change.isConfined(p), s.cart.closedTo(p)

	p.Selection.offer = selection.Offer{
		Discount: s.limiter.limitUnits(p, p.Discount.WithUse(use)),
		Class:    p.class(),
		Campaign: p.Look.View.Campaign,
		Budget:   money.AmountMax, // checkRetainedUsage caps it instead of removing it
	}

	change.competeAgain(p)
	withholdGifts(s.cart, p)
}

// isConfined reports whether a newer price list has kept a held row off some units of the order.
func (c *Change) isConfined(p *Verdict) bool {
	return p.Discount.Use().Confined || p.sold() != nil && c.Terms.IsConfined(p.sold().Tier)
}

// closedTo returns the old units of a changed order that a held promotion must not move to. A late one keeps
// its own units. A confined row may also take the lines that were open to it.
func (c *Cart) closedTo(p *Verdict) units.Set {
	change, isLate := c.cartChange(), p.Discount.Use().Late
	if !isLate && !change.isConfined(p) {
		return nil
	}

	counts := change.addHeld(slices.Clone(change.added), p.Held.Record.ID)

	for line := range counts {
		if !isLate && p.sold() != nil && c.wasOpenTo(p.sold().Tier, line) {
			counts[line] = change.items[line].Quantity
		}
	}

	return change.allButLast(counts)
}

func (c *Cart) wasOpenTo(tier uint32, line int) bool {
	sold := c.soldLine(line)

	return sold != nil && sold.IsOpenTo(tier)
}

// addHeld adds to counts the units of each line that took part in a redemption.
func (c *cartChange) addHeld(counts []int64, redemption coupon.ID) []int64 {
	for _, sale := range c.History {
		step := sale.IndexOf(redemption)
		if step < 0 {
			continue
		}

		for _, span := range sale.Steps[step].Involved() {
			for line := len(c.items) - 1; line >= 0 && span.Count > 0; line-- {
				if c.continues(&c.items[line], &sale.Items[span.Line]) {
					held := min(span.Count, c.items[line].Quantity-counts[line])
					counts[line] += held
					span.Count -= held
				}
			}
		}
	}

	return counts
}

// continues reports whether a line of the changed order has the goods of a sold one.
func (c *cartChange) continues(line, sold *discount.Item) bool {
	isOtherSize := isVariantOf(line, sold) && line.IsAtPriceOf(sold)

	return isOtherSize || line.IsSame(sold)
}

// mayGrow reports whether a retained promotion is still running and has budget left.
func (p *Verdict) mayGrow() bool { return p.IsRunning() && p.budgetLeft() > p.Held.Remaining }

// followSelection restricts a retained promotion to the units that it won. It returns false if it
// won none.
func followSelection(p *Verdict) bool {
	if p.Selection == nil {
		return true
	}

	if p.Selection.Lost != "" {
		return false
	}

	p.Discount = p.Discount.WithUse(p.Selection.use)

	return true
}

// An alternative is a tier that the order could have had at its sale. A change prices it on the terms
// of that time, like a retained tier that deducts nothing yet.

// competeAgain lets an offer of the sale compete as it did then.
func (c *cartChange) competeAgain(p *Verdict) {
	offer, onOrder := &p.Selection.offer, c.TierOf(p.Held.Record.Campaign, p.soldCode())
	offer.Role, offer.IsHeld = selection.Candidate, onOrder != nil && onOrder.Remaining > 0

	if !p.isAlternative() {
		return
	}

	offer.Budget = c.budgetOfAlternative(p)

	// Removing goods earns no gift of another campaign.
	if onOrder == nil && p.stage() == discount.StageGifts && !c.addsUnits() {
		offer.Discount = nil
	}
}

// budgetOfAlternative returns the most that selection lets an alternative deduct.
func (c *cartChange) budgetOfAlternative(p *Verdict) int64 {
	extendsOrder := c.addsUnits() && p.stage() != discount.StageItems

	switch {
	case extendsOrder && p.IsRunning():
		return max(p.budgetLeft(), p.Held.Peak.Total)
	case extendsOrder:
		return p.Held.Peak.Total
	}

	return cmp.Or(p.Held.Terms.Budget, money.AmountMax)
}
