package pricing

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/pricing/orderlines"
	"github.com/scrip-engine/scrip/engine/internal/pricing/selection"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// apply applies the offers in the order of r.Sequence.
func (r *Result) apply() {
	for !r.applyOnce(false) {
	}

	failsRequest := func(p *Verdict) bool { return p.Check.Refuses && !r.Input.isOmitted(p) }
	if len(r.Sequence) > 1 && slices.ContainsFunc(r.Sequence, failsRequest) {
		r.applyOnce(true)
	}
}

func (r *Result) applyOnce(stopAtDecline bool) (done bool) {
	r.Cart.restart(r.Sequence)
	r.limiter.pendingUsage.Reset()

	ps := pass{in: &r.Input, cart: &r.Cart, limiter: &r.limiter, rules: r.Rules(), all: r.Verdicts, sequence: r.Sequence, applied: r.Applied[:0]}

	done = ps.run(newFilter(r), stopAtDecline)
	r.Applied = ps.applied

	return done
}

// pass applies a sequence of offers to a cart, each to what the preceding ones left.
type pass struct {
	in      *Input
	cart    *Cart
	limiter *limiter
	rules   RuleChecker

	all      []Verdict // including those that selection left out
	sequence []*Verdict
	applied  []*Verdict // so far
}

// run returns false after omitting a declined or ineffective code; the others then need another pass.
//
// A code without effect is omitted even if it is exhausted, because it never reaches the log. To find such
// codes, a pass continues after a decline. Only the final pass skips the remaining codes, whose result is
// undetermined.
func (ps *pass) run(filter selection.Filter, stopAtDecline bool) (done bool) {
	hasFailed := false

	for i, p := range ps.sequence {
		ps.cart.recountAfterSales(ps.sequence, i)

		if !ps.admit(p, &filter, hasFailed) {
			continue
		}

		steps := len(ps.cart.Stack.Steps())
		ps.rules.applied = ps.applied
		ps.apply(p)

		switch {
		case !p.Check.Refuses:
			ps.applied = append(ps.applied, p)
		case p.isOptional():
			ps.cart.Stack.Rewind(steps)
			disqualify(ps.rules, p)
		case p.Check.Outcome == coupon.NoEffect:
			p.Skip = wire.SkipNoEffect
			return false
		case ps.in.Partial:
			return false
		case p.Check.Outcome != coupon.LockedBySession:
			hasFailed = stopAtDecline // continue after a locked code, to find permanent declines
		}
	}

	return true
}

// admit reports whether an offer takes part in the pass, and otherwise records why not.
func (ps *pass) admit(p *Verdict, filter *selection.Filter, hasFailed bool) bool {
	if p.isQuotedDecline {
		ps.cart.CaptureOrder(p) // rendering the decline evaluates its rules
	}

	if ps.in.isOmitted(p) {
		return false // by an earlier pass
	}

	// A card that has paid is charged, whatever it was combined with.
	hasPaid := p.IsReported() && p.PaymentRank() != 0
	isDecided := p.IsAutomatic() || p.Quoted != nil || hasPaid

	p.Skip = ""
	if !filter.IsOpen() && !isDecided && !ps.in.isOnOrder(p) {
		p.Skip = filter.Admit(p.Member())
	}

	if hasFailed && p.Skip == "" && p.Held == nil {
		p.Skip = wire.SkipAfterRefusal
	}

	if p.Skip == "" {
		return true
	}

	p.Check = shard.Check{}

	if len(ps.all) == 1 {
		ps.cart.CaptureOrder(p) // the response may still describe its rules
	}

	return false
}

// apply computes an offer's effect on the cart, and runs the shard's checks.
func (ps *pass) apply(p *Verdict) {
	p.beginUse(ps.in)

	if !p.Exists && p.Held == nil {
		ps.examine(p)
		return
	}

	ps.cart.markFreeUnits(p, ps.sequence)
	ps.cart.CaptureOrder(p)

	switch p.origin() {
	case originHeld:
		held := heldPricer{change: ps.in.Change, cart: ps.cart, limiter: ps.limiter, rules: ps.rules, all: ps.all, applied: ps.applied}
		held.price(p)

		return
	case originQuoted:
		p.Facts.Evaluated = applyQuoted(ps.cart, p)
	case originAutomatic:
		p.Facts.Evaluated = ps.applyTerms(p, addSelectedStep)
	case originReported:
		p.Facts.Evaluated = ps.applyTerms(p, addReportedStep)
	case originNamed:
		p.Facts.Evaluated = ps.applyTerms(p, addNamedStep)
	}

	ps.check(p)
	ps.limiter.count(p, p.Usages)
}

// beginUse discards what an earlier pass took from the offer.
func (p *Verdict) beginUse(in *Input) {
	v := &p.Look.View

	p.Use = shard.Part{Slot: v.Slot, Ordinal: v.Ordinal, Campaign: v.Campaign, Takes: p.Usages}
	p.Use.BasisMask, p.Use.BasisVersion = basis(&p.Offer, in.AnyRedeemer)
	p.Converted, p.Units = false, UnitGrant{}
}

// applyTerms applies an offer on its current terms. addStep adds a discount to the limiter's cart.
func (ps *pass) applyTerms(p *Verdict, addStep func(*limiter, *Verdict, *discount.Discount) coupon.Outcome) coupon.Outcome {
	switch v := &p.Look.View; {
	case v.InPoints():
		return applyLoyaltyCard(ps.cart, p)
	case v.IsGift:
		return applyGiftCard(ps.cart, p, ps.applied)
	}

	d, outcome := currentDiscount(ps.cart, p)
	if outcome == coupon.OK {
		outcome = addStep(ps.limiter, p, d)
	}

	if outcome == coupon.OK {
		p.fillStep(ps.cart.LastStep())
	}

	return outcome
}

func addNamedStep(u *limiter, p *Verdict, d *discount.Discount) coupon.Outcome {
	d, hasUnits := restrictNamed(u.cart.in, p, withSharingRules(u.cart.in, p, d))
	if !hasUnits {
		return coupon.NoEffect
	}

	return u.cart.Stack.Discount(u.limitUnits(p, d))
}

func addSelectedStep(u *limiter, p *Verdict, d *discount.Discount) coupon.Outcome {
	if isOnlyShown(u.cart.in, p) {
		return u.cart.Stack.Try(d, p.Selection.use)
	}

	return u.cart.Stack.Discount(u.limitUnits(p, d.WithUse(p.Selection.use)))
}

// isOnlyShown reports whether a selected promotion's step ends up in a response, but in no command.
func isOnlyShown(in *Input, p *Verdict) bool {
	isBrowsing := in.isQuote() && !in.reservesPromotions() && in.Change == nil

	return isBrowsing && p.Selection != nil && !slices.ContainsFunc(p.Usages, IsUnitLimit)
}

// currentDiscount returns an offer's discount for the cart, or why it has none.
func currentDiscount(cart *Cart, p *Verdict) (*discount.Discount, coupon.Outcome) {
	d, ok := cart.DiscountOf(p)

	switch {
	case !ok: // unknown discount: decline instead of consuming the code
		return nil, coupon.ResourceNotFound
	case cart.Outcome != coupon.OK:
		return nil, cart.Outcome
	case cart.HasOrder && (cart.IsForeign() || d.Currency != money.NoCurrency):
		if d, ok = discountInOrderCurrency(cart, p, d); !ok {
			return nil, coupon.CurrencyMismatch
		}
	}

	return d, coupon.OK
}

// discountInOrderCurrency returns the discount in the order's currency. It returns false if there is no such
// amount, or if a budget in the project's currency would have to count it.
func discountInOrderCurrency(cart *Cart, p *Verdict, d *discount.Discount) (*discount.Discount, bool) {
	one, ok := d.In(cart.Currency, cart.Home)
	if !ok || cart.Currency == orderlines.UnknownCurrency {
		return nil, false
	}
	p.Converted, p.Use.Foreign = one != d, cart.IsForeign()
	for i := range p.Usages {
		if p.Use.Foreign && p.Usages[i].Measure == journal.MeasureDiscount && p.Limits[i].Most != CountOnly {
			return nil, false
		}
	}
	return one, true
}
