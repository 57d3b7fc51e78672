package pricing

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/pricing/saleterms"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
)

// The alternatives of a sale are the automatic tiers that the customer could have had with other goods:
// those of the campaigns that apply and then all others that match the cart.

// AlternativeTiersMax bounds the alternatives that one request adds. The tiers of applied campaigns come
// first.
const AlternativeTiersMax = 256

func (t termsRecorder) recordAlternatives(r *saleterms.Record, siblings []*Offer) {
	if t.in.Change != nil {
		t.keepAlternatives(r)
	}

	candidates := t.result.memory.verdicts.Empty(len(t.result.Verdicts))
	others := t.result.memory.verdicts.Empty(len(t.result.Verdicts))

	// The promotions that lose in a change are today's, and no terms of the goods that were sold.
	recordsLosers := t.in.Change == nil

	for i := range t.result.Verdicts {
		switch p := &t.result.Verdicts[i]; {
		case !p.isOptional() || !p.IsAutomaticTier() || slices.Contains(t.result.Applied, p) || !t.mayBeAlternative(p):
		case t.joinsCampaign(p.Campaign):
			candidates = append(candidates, p)
		case recordsLosers:
			others = append(others, p)
		}
	}

	for _, sibling := range siblings {
		p := new(Verdict)
		p.copyFrom(sibling)
		candidates = append(candidates, p)
	}

	candidates = append(candidates, others...)
	limit := len(r.Offers) + AlternativeTiersMax

	for _, p := range candidates {
		if len(r.Offers) < limit {
			t.recordAlternative(r, p)
		}
	}
}

// joinsCampaign reports whether this request is the one that gives all of the order a campaign's offer.
func (t termsRecorder) joinsCampaign(c *catalog.Campaign) bool {
	return slices.ContainsFunc(t.result.Applied, func(p *Verdict) bool { return p.Campaign == c && p.Held == nil && !isLate(p) })
}

// keepAlternatives repeats the alternatives of a changed order. A tier that gives way to another of its
// campaign becomes one.
func (t termsRecorder) keepAlternatives(r *saleterms.Record) {
	for _, offer := range t.in.Change.Terms.Alternatives {
		isRedeemed := slices.ContainsFunc(t.result.Applied, func(p *Verdict) bool { return p.soldCode() == offer.Code && !isLate(p) })
		if !isRedeemed {
			r.Offers = append(r.Offers, offer.OfferRef)
		}
	}

	for i := range t.result.Verdicts {
		p := &t.result.Verdicts[i]

		leaves := p.IsAutomatic() && p.Held != nil && !slices.Contains(t.result.Applied, p)
		wasRedeemed := p.sold() != nil && !p.sold().IsAlternative

		if !leaves || !wasRedeemed || !t.mayReturn(p) {
			continue
		}

		ref := p.sold().OfferRef
		ref.IsAlternative, ref.Gifts = true, encodeGifts(p.Held.Discount)
		r.Offers = append(r.Offers, ref)
	}
}

func encodeGifts(d *discount.Discount) []byte {
	if d == nil || d.Kind != discount.Unit {
		return nil
	}

	return discount.AppendDiscount(nil, d)
}

// recordAlternative adds a tier, unless something other than the order rules it out.
func (t termsRecorder) recordAlternative(r *saleterms.Record, p *Verdict) {
	isListed := t.in.Change != nil && slices.ContainsFunc(r.Offers, func(o saleterms.OfferRef) bool { return o.Code == p.soldCode() })
	passedScreening := p.Selection != nil && p.Selection.offer.Discount != nil

	if isListed || !passedScreening && !isAvailable(p) {
		return
	}

	ref := t.offerRef(p)
	ref.IsAlternative, ref.Gifts = true, encodeGifts(p.Discount)

	if !t.addCircumstances(&ref, p) {
		return
	}

	// A discount cannot exceed the order, but a gift can.
	if budget := p.budgetLeft(); budget < t.cart.Stack.Result().Amount || ref.Gifts != nil {
		ref.Budget = budget
	}

	if slices.ContainsFunc(p.Usages, IsUnitLimit) {
		ref.Units = p.left(journal.MeasureUnits)
	}

	r.Offers = append(r.Offers, ref)
	t.recordMentions(r, p)
}

// isAvailable runs the checks of a tier other than its rules, as if it discounted one minor unit.
func isAvailable(p *Verdict) bool {
	isRestricted := p.Closed || p.WrongStore || p.MissingIdentifier != ""
	if !p.Exists || p.Discount == nil || isRestricted || p.Check.Outcome == coupon.CurrencyMismatch {
		return false
	}

	if p.Selection != nil && p.Selection.lacksGifts {
		return false
	}

	facts, use := p.Facts, p.Use
	facts.Evaluated = coupon.OK
	use.Takes, use.Applied, use.Units = p.Usages, 1, 1

	check, _ := shard.ExaminePart(&p.Look.View, &facts, &use, p.Counters, nil)

	return !check.Refuses
}

func isLate(p *Verdict) bool { return p.Selection != nil && p.Selection.use.Late }
