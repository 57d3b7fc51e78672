package pricing

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// check decides on an offer whose amount is known.
func (ps *pass) check(p *Verdict) {
	isIdle := checkEffect(ps.cart, p)
	ps.checkEligibility(p)

	if p.Facts.PIN != coupon.OK {
		waivePINIfReserved(ps.in, p)
	}

	ps.examine(p)

	// This overrides other declines: an omitted code never reaches the log, so the shard cannot recheck them.
	if isIdle && len(ps.in.Offers) > 1 {
		p.Check = shard.Check{Outcome: coupon.NoEffect, Refuses: true}
	}
}

// checkEffect reports whether an offer is left out because it deducts nothing.
func checkEffect(cart *Cart, p *Verdict) (isIdle bool) {
	outcome := &p.Facts.Evaluated

	if *outcome == coupon.OK && p.countsOrder(true) {
		*outcome = cart.checkPriced()
	}

	switch deductsNothing := p.Use.Applied == 0 && p.Use.GiftMax == 0; {
	case cart.in.Assume.AnyOrder && DependsOnOrder(*outcome):
		*outcome = coupon.OK
	case *outcome == coupon.OK && deductsNothing && skipsNoEffect(cart, p):
		*outcome, p.Use.GiftAsked = coupon.NoEffect, 0 // a card is not needed
		return true
	}

	return *outcome == coupon.NoEffect && !p.Look.View.IsGift // other offers have used its units
}

// examine runs an offer's rules and the shard's checks.
func (ps *pass) examine(p *Verdict) {
	countOrder(ps.cart, p)

	if ps.in.Assume.AnyChannel && p.Exists {
		AssumeMinCost(ps.cart, p, &p.Use)
	}

	p.choosePeriods()
	countOrderOnce(p, ps.applied)

	p.AdjustedCounters = append(p.AdjustedCounters[:0], p.Counters...)
	for i := range p.Usages {
		p.AdjustedCounters[i].Used += ps.limiter.pending(p, &p.Usages[i])
	}

	if len(p.Rules) > 0 {
		ps.rules.evaluateRules(p)

		if p.Violation.Outcome != coupon.OK {
			p.recordFailure(p.Violation.Outcome)
		}
	}

	// This follows the declines that an order would not resolve.
	if p.Facts.Evaluated == coupon.OK && escapesBudget(ps.cart, p) {
		p.Facts.Evaluated = ps.cart.checkPriced()
	}

	p.Check, p.FailedLimit = shard.ExaminePart(&p.Look.View, &p.Facts, &p.Use, p.AdjustedCounters, nil)
	preferExhaustedLimit(ps.in, p)
}

// checkEligibility records the reasons to decline a code that do not depend on its amount.
func (ps *pass) checkEligibility(p *Verdict) {
	if p.Closed {
		p.recordFailure(coupon.VoucherNotActiveNow)
	}
	if p.MissingIdentifier != "" || p.WrongStore || !p.PointsFit() {
		p.recordFailure(coupon.RedemptionRules)
	}
	if ps.in.IsCancelled || ps.in.Earlier.IsLess {
		p.recordFailure(coupon.OrderRules)
	}
	if p.Look.View.Referral && IsSecondReferral(p, ps.sequence, ps.applied) {
		p.recordFailure(coupon.QuantityExceeded)
	}
	if p.Look.View.Referral && ps.in.Facts.SharesMailbox(p.Campaign, p.Look.View.Holder) {
		p.recordFailure(coupon.ReferrerRedeems)
	}
}

// IsSecondReferral reports whether the request already applies or retains another referral code.
// This also covers orders without a source ID, which have no counter.
func IsSecondReferral(p *Verdict, sequence, applied []*Verdict) bool {
	return p.Look.View.Referral && slices.ContainsFunc(sequence, func(other *Verdict) bool {
		return other != p && other.Look.View.Referral && (other.Held != nil || slices.Contains(applied, other))
	})
}

func DependsOnOrder(o coupon.Outcome) bool {
	return o == coupon.MissingOrder || o == coupon.MissingAmount || o == coupon.OrderRules || o == coupon.CurrencyMismatch
}

// skipsNoEffect reports whether the project omits a code that deducted nothing from a priced order. A free
// item has an effect at any price.
func skipsNoEffect(cart *Cart, p *Verdict) bool {
	skips := cart.in.Stacking.NoEffectRule == wire.NoEffectSkip || p.IsAutomatic()
	isPriced := !cart.in.Assume.AnyOrder && cart.HasOrder && cart.Outcome == coupon.OK
	if !skips || !isPriced || p.Look.View.InPoints() {
		return false
	}
	if p.isRequired {
		return false
	}
	if p.IsReported() && !p.Look.View.IsGift {
		return false // an offline sale has already used it
	}
	d, ok := cart.DiscountOf(p)
	if givesUnits := ok && d.Kind == discount.Unit; !givesUnits {
		return true
	}

	return cart.LacksShipping(p, cart.LastStep()) && !cart.in.isQuote()
}

// waivePINIfReserved lets a server redeem up to its session's reservation without the PIN, so that shops
// need not store it.
func waivePINIfReserved(in *Input, p *Verdict) {
	v := &p.Look.View
	isServerRedemption := !in.isQuote() && !in.IsPublicKey
	isReserved := v.OwnReserved > 0 && max(p.Use.GiftMax, p.Use.Gift) <= v.OwnReservedBalance

	if isServerRedemption && isReserved {
		p.Facts.PIN = coupon.OK
	}
}

// preferExhaustedLimit replaces a decline for an ineligible order with an exhausted limit, if there
// is one, so that shoppers do not add items only to be declined again. It changes the reason that is
// reported, never whether the code applies.
func preferExhaustedLimit(in *Input, p *Verdict) {
	if p.Check.Outcome != coupon.OrderRules {
		return
	}
	// Offline sales and order changes treat limits specially, and the rest is not about the cart.
	if p.IsReported() || in.Change != nil || in.IsCancelled || in.Earlier.IsLess {
		return
	}
	facts := p.Facts
	facts.Evaluated = coupon.OK
	check, limit := shard.ExaminePart(&p.Look.View, &facts, &p.Use, p.AdjustedCounters, nil)
	if check.Refuses && (check.Outcome == coupon.QuantityExceeded || check.Outcome == coupon.BudgetExceeded) {
		p.Check, p.FailedLimit = check, limit
	}
}
