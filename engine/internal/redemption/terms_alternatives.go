package redemption

import (
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/offerindex"
	"github.com/scrip-engine/scrip/engine/internal/saleterms"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// The alternatives of a sale are the automatic tiers that the customer could have had with other goods:
// those of the campaigns that apply and, with as_sold, all that match the cart.

// alternativeTiersMax bounds the alternatives that one request adds. The tiers of applied campaigns come
// first.
const alternativeTiersMax = 256

func (co *checkout) recordAlternatives(r *saleterms.Record) {
	ev := co.Evaluation
	if ev.replaces != nil {
		ev.keepAlternatives(r)
	}

	candidates := ev.selection.parts.Empty(len(ev.Parts))
	others := ev.selection.parts.Empty(len(ev.Parts))

	// The promotions that lose in a change are today's, and no terms of the goods that were sold.
	recordsLosers := r.AsSold && ev.replaces == nil

	for i := range ev.Parts {
		switch p := &ev.Parts[i]; {
		case !p.isOptional() || !p.isAutomaticTier() || slices.Contains(ev.chosen, p):
		case ev.joinsCampaign(p.Campaign):
			candidates = append(candidates, p)
		case recordsLosers:
			others = append(others, p)
		}
	}

	candidates = append(append(candidates, co.loadSiblings()...), others...)
	limit := len(r.Offers) + alternativeTiersMax

	for _, p := range candidates {
		if len(r.Offers) < limit {
			ev.recordAlternative(r, p)
		}
	}
}

// joinsCampaign reports whether this request is the one that gives all of the order a campaign's offer.
func (ev *Evaluation) joinsCampaign(c *catalog.Campaign) bool {
	return slices.ContainsFunc(ev.chosen, func(p *Part) bool { return p.Campaign == c && p.previous == nil && !p.isLate() })
}

func (p *Part) isLate() bool { return p.selection != nil && p.selection.use.Late }

// keepAlternatives repeats the alternatives of a changed order. A tier that gives way to another of its
// campaign becomes one.
func (ev *Evaluation) keepAlternatives(r *saleterms.Record) {
	for _, offer := range ev.replaces.Terms.Alternatives {
		isRedeemed := slices.ContainsFunc(ev.chosen, func(p *Part) bool { return p.soldCode() == offer.Code && !p.isLate() })
		if !isRedeemed {
			r.Offers = append(r.Offers, offer.OfferRef)
		}
	}

	for i := range ev.Parts {
		p := &ev.Parts[i]

		leaves := p.automatic && p.previous != nil && !slices.Contains(ev.chosen, p)
		wasRedeemed := p.sold() != nil && !p.sold().IsAlternative

		if !leaves || !wasRedeemed || p.previous.discount.Use().Late {
			continue
		}

		ref := p.sold().OfferRef
		ref.IsAlternative, ref.Gifts = true, encodeGifts(p.previous.discount)
		r.Offers = append(r.Offers, ref)
	}
}

func encodeGifts(d *promo.Discount) []byte {
	if d == nil || d.Kind != promo.Unit {
		return nil
	}

	return promo.AppendDiscount(nil, d)
}

// loadSiblings loads the other tiers of the automatic campaigns whose tier the request names, as an
// offline sale does.
func (co *checkout) loadSiblings() (siblings []*Part) {
	ev := co.Evaluation

	var campaigns, redeemed []uint32

	for _, p := range ev.chosen {
		if p.tier == nil || p.selection != nil {
			continue
		}

		redeemed = append(redeemed, p.tier.Ordinal)

		if p.previous == nil && p.Campaign.Automatic {
			campaigns = append(campaigns, p.Campaign.Ordinal)
		}
	}

	if len(campaigns) == 0 {
		return nil
	}

	query := offerindex.Query{Kinds: []offerindex.Kind{offerindex.AutomaticTier}}

	for _, entry := range co.matchingEntries(co.effectiveItems(), query) {
		isSibling := slices.Contains(campaigns, entry.Campaign.Ordinal) && !slices.Contains(redeemed, entry.Document.Ordinal)
		if isSibling && entry.Tier != nil && len(siblings) < alternativeTiersMax {
			siblings = append(siblings, co.loadSibling(entry))
		}
	}

	return siblings
}

func (ld *loader) loadSibling(entry *offerindex.Entry) *Part {
	ld.endSpeculation()

	code := &loadedCode{requested: &wire.Redeemable{Object: wire.ObjectPromotionTier, ID: entry.Document.ID}, indexed: entry}
	code.Look, code.Ref = new(shard.Look), ld.codeOf(newCandidateTier(entry.Document.ID, entry))

	if code.Ref.Group == ld.Group { // an order's redemptions share one log
		ld.lookUpCode(code, ld.Now)
		ld.loadOffer(code)
	}

	p := new(Part)
	p.copyFrom(code)

	return p
}

// recordAlternative adds a tier, unless something other than the order rules it out.
func (ev *Evaluation) recordAlternative(r *saleterms.Record, p *Part) {
	isListed := ev.replaces != nil && slices.ContainsFunc(r.Offers, func(o saleterms.OfferRef) bool { return o.Code == p.soldCode() })
	passedScreening := p.selection != nil && p.selection.offer.Discount != nil

	if isListed || !passedScreening && !ev.isAvailable(p) {
		return
	}

	ref := ev.offerRef(p)
	ref.IsAlternative, ref.Gifts = true, encodeGifts(p.discount)

	if !ev.addCircumstances(&ref, p) {
		return
	}

	// A discount cannot exceed the order, but a gift can.
	if budget := p.budgetLeft(); budget < ev.Stack.Result().Amount || ref.Gifts != nil {
		ref.Budget = budget
	}

	if slices.ContainsFunc(p.usages, isUnitLimit) {
		ref.Units = p.unitsLeftAlone()
	}

	r.Offers = append(r.Offers, ref)
	ev.recordMentions(r, p)
}

// unitsLeftAlone returns the units that a tier could discount in place of the request's offers.
func (p *Part) unitsLeftAlone() int64 {
	left := int64(coupon.AmountMax)

	for i, usage := range p.usages {
		if isUnitLimit(usage) {
			left = min(left, usage.Limit-p.counters[i].Used-p.counters[i].Reserved)
		}
	}

	return left
}

// isAvailable runs the checks of a tier other than its rules, as if it discounted one minor unit.
func (ev *Evaluation) isAvailable(p *Part) bool {
	isRestricted := p.closed || p.wrongStore || p.missingIdentifier != ""
	if !p.exists || p.discount == nil || isRestricted || p.check.Outcome == coupon.CurrencyMismatch {
		return false
	}

	if p.selection != nil && p.selection.lacksGifts {
		return false
	}

	facts, use := p.facts, p.use
	facts.Evaluated = coupon.OK
	use.Takes, use.Applied, use.Units = p.usages, 1, 1

	check, _ := shard.ExaminePart(&p.Look.View, &facts, &use, p.counters, nil)

	return !check.Refuses
}
