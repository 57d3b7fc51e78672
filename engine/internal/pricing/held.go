package pricing

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// A code that stays on a changed order retains its original terms:
//
//   - Only conditions on the order are checked again. If one fails, the code deducts nothing but
//     stays used until a change removes it.
//   - If the code is expired, disabled, deleted or out of budget, its discount cannot grow, except as
//     in restore. An exchange at the same price is still free.
//   - A gift card pays no more than before, unless the request names it and supplies any required
//     PIN.

// heldPricer prices one held offer in its turn.
type heldPricer struct {
	change  *Change
	cart    *Cart
	limiter *limiter
	rules   RuleChecker

	all     []Verdict  // its campaign's other tiers are among them
	applied []*Verdict // before it
}

// price computes the effect of a held offer, and checks any growth.
func (h heldPricer) price(p *Verdict) {
	p.Violation, p.IsRestored = RuleViolation{}, false
	steps := len(h.cart.Stack.Steps())
	p.Use.Foreign = h.cart.IsForeign()

	switch {
	case p.Held.InPoints():
		p.Facts.Evaluated = reapplyPoints(h.cart, p)
	case p.Held.IsCard():
		h.reapplyGiftCard(p)
	default:
		h.reapplyDiscount(p)
	}

	addedNoStep := len(h.cart.Stack.Steps()) == steps
	if addedNoStep && h.cannotPriceOrder(p) {
		p.Check = shard.Check{Outcome: p.Facts.Evaluated, Refuses: true}
		return
	}

	isLapsedAlternative := p.isAlternative() && p.granted == nil && p.Selection.offer.Discount == nil
	if isLapsedAlternative {
		p.Check = shard.Check{Outcome: coupon.NoEffect, Refuses: true}
		return
	}

	countOrder(h.cart, p)
	p.choosePeriods()
	countOrderOnce(p, h.applied)
	h.checkRetainedUsage(p, steps)
	h.limiter.count(p, p.Use.Takes)
}

// cannotPriceOrder reports whether the evaluation of an offer failed because of the changed order itself.
func (h heldPricer) cannotPriceOrder(p *Verdict) bool {
	outcome := p.Facts.Evaluated
	reportExceedsOrder := p.IsReported() && outcome == coupon.InvalidAmount

	return DependsOnOrder(outcome) || reportExceedsOrder || h.cart.Outcome != coupon.OK
}

func (h heldPricer) reapplyDiscount(p *Verdict) {
	switch {
	case p.granted != nil:
		applyGranted(h.cart, p)
	case p.Held.Imported:
		reapplyImportedDiscount(h.cart, p)
	default:
		h.discountByTerms(p)
	}
	if p.IsReported() {
		if p.Facts.Evaluated = applyReportedAmount(h.limiter, p); p.Facts.Evaluated != coupon.OK {
			return
		}
	}
	p.fillStep(h.cart.LastStep())
}

func (h heldPricer) discountByTerms(p *Verdict) {
	if !followSelection(p) {
		h.cart.Stack.Nothing(p.Discount)
		return
	}
	followExchanges(h.cart, p)
	excludeAddedLines(h.cart, p)
	d, ok := h.cart.DiscountOf(p)
	if ok && d.Currency != money.NoCurrency {
		d, ok = d.In(h.cart.Currency, h.cart.Home)
	}
	maximum := int64(money.AmountMax)
	var had []int64 // costly to match, and needed only under a cap
	if p.Held.capped {
		maximum, had = p.Held.Remaining, previousLineDiscounts(h.cart, p)
	}
	if ok && !h.rules.meetsOriginalRules(p) {
		ok = false
		lapse(p)
	}
	if !ok || h.cart.Stack.DiscountAtMost(h.limiter.limitUnits(p, d), maximum, had) != coupon.OK {
		h.cart.Stack.Nothing(p.Discount)
		ok = false
	}
	p.hasLapsed = !ok || !h.cart.LastStep().StillApplies(p.Held.Remaining) || matchesOnlyEmptyLines(h.cart, d)
}

// matchesOnlyEmptyLines reports whether the last step, of discount d, would be declined without the lines
// that echoed gifts have left empty.
func matchesOnlyEmptyLines(cart *Cart, d *discount.Discount) bool {
	needsItems := d.Kind != discount.Unit && len(d.ApplicableTo) > 0
	if !needsItems || cart.LastStep().Taken() > 0 {
		return false
	}

	lines := cart.Stack.Result().Lines
	hasGoods := func(i int) bool { return lines[i].Quantity > 0 || lines[i].Amount > 0 }

	return !slices.ContainsFunc(cart.Stack.Bid(d).Lines(), hasGoods)
}

// reapplyGiftCard repeats a card's payment, or recomputes it if the request names the card.
func (h heldPricer) reapplyGiftCard(p *Verdict) {
	if h.change.ListsCodes || h.cart.ForbidsCardPayment() {
		p.Facts.Evaluated = applyGiftCard(h.cart, p, h.applied)
		return
	}
	h.payAtMost(p, p.Held.Remaining)
}

func (h heldPricer) payAtMost(p *Verdict, maximum int64) {
	maximum = min(maximum, dueBesideOverLimit(h.cart, h.applied))

	if p.Facts.Evaluated = h.cart.Stack.Gift(discount.Gift{Balance: maximum, Credits: maximum, HasCredits: true}); p.Facts.Evaluated == coupon.OK {
		p.Use.Gift = h.cart.LastStep().Taken()
	}
	p.Use.GiftMax, p.Use.GiftAsked = p.Use.Gift, 0
}

// Imported redemptions have amounts but no terms. When their order changes:
//
//   - A discount never grows, and shrinks in proportion to the items, as in a return. No rules are
//     checked.
//   - A code that deducts no more stays imported and consumes no use or budget. A card is refunded
//     the difference.
//   - A card that should pay more is redeemed for the full amount. If that fails, it pays the same
//     as before.

// reapplyImportedDiscount applies the prorated remainder of an imported discount.
func reapplyImportedDiscount(cart *Cart, p *Verdict) {
	held := cart.in.Change.Held
	itemized := ledger.OrderAmount(&wire.Order{Items: held.Items})

	before, now := held.Amount, cart.Order.Amount
	if lines := cart.Order.Items; itemized > 0 && len(lines) > 0 {
		before, now = itemized, 0
		for i := range lines {
			now += ledger.CostOf(&lines[i])
		}
	}
	off := p.Held.Remaining
	if now < before {
		off, _ = money.MulDivHalfUp(off, now, before) // cannot overflow
	}
	p.Discount = cart.ApplyImported(off)
}

// ApplyImported applies an amount whose terms are unknown: to the merchandise, and any excess to the other
// lines. It returns the discount that substitutes for them.
func (c *Cart) ApplyImported(off int64) *discount.Discount {
	d := &discount.Discount{Kind: discount.Amount, Effect: discount.ApplyToOrder, AmountOff: max(off, 1)} // zero cannot be decoded
	c.Stack.Repeat(&discount.Step{Discount: d, Order: off}, false)

	return d
}
