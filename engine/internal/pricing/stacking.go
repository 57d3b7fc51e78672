package pricing

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/pricing/selection"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

// class returns the properties that the stacking rules test. A changed order has those of its sale.
func (p *Offer) class() selection.Class {
	isExclusive := p.Campaign != nil && p.Campaign.Exclusive
	if p.sold() != nil {
		isExclusive = p.sold().Class.Exclusive
	}

	category := p.Category()
	mayExclude := isExclusive || category != ""

	return selection.Class{
		Category:     category,
		Exclusive:    isExclusive && p.PaymentRank() == 0,
		Sale:         p.isSale(),
		SparesSales:  mayExclude && p.Discount != nil && p.Discount.ExcludeSaleItems,
		SaleCampaign: p.saleCampaign(),
		CodeCampaign: p.codeCampaign(),
		OneCodeOf:    p.OneCodeOf(),
	}
}

// OneCodeOf returns selection.Class.OneCodeOf.
func (p *Offer) OneCodeOf() uint32 {
	if p.codeCampaign() == "" || !p.Campaign.OneCodePerOrder {
		return 0
	}

	return p.Campaign.Ordinal
}

func (p *Offer) saleCampaign() uint32 {
	switch {
	case !p.isSale():
		return 0
	case p.Campaign != nil:
		return p.Campaign.Ordinal // a planned tier has no code yet
	}

	return p.Look.View.Campaign
}

// Member returns the offer as the stacking rules see it.
func (p *Offer) Member() selection.Member {
	return selection.Member{
		Class:       p.class(),
		ID:          p.Index,
		IsPayment:   p.PaymentRank() != 0,
		IsPromotion: p.IsPromotion,
		Follows:     p.followedCampaigns(),
	}
}

// newFilter returns the filter of a pass. The only code of an order is always applied, since every limit
// allows one.
func newFilter(r *Result) selection.Filter {
	in := &r.Input
	if len(in.Offers) == 1 && (len(in.Earlier.Members) == 0 || !in.Offers[0].Exists) {
		return selection.Filter{}
	}

	var exclusive []selection.Member

	for _, p := range r.Sequence {
		isNew := !p.IsAutomatic() && !in.isOmitted(p) && !in.isOnOrder(p)
		if isNew && in.Stacking.IsExclusive(p.class()) {
			exclusive = append(exclusive, p.Member())
		}
	}

	filter := orderFilter(r)
	filter.Favor(exclusive)

	return filter
}

// orderFilter returns a filter that has counted the codes on the order.
func orderFilter(r *Result) selection.Filter {
	onOrder := slices.Clip(r.Input.Earlier.Members)

	for i := range r.Verdicts {
		if p := &r.Verdicts[i]; p.isRetained() && !r.Input.isOmitted(p) {
			onOrder = append(onOrder, p.Member())
		}
	}

	return r.Input.Stacking.NewFilter(onOrder)
}

func selectionRules(in *Input, named, tiers []*Verdict) *selection.Rules {
	rules := &selection.Rules{Policy: *in.Stacking}

	for _, code := range in.Earlier.Members {
		if !code.IsPayment {
			rules.OnOrder = append(rules.OnOrder, code.Class)
		} else {
			rules.Payments++
		}
	}

	for _, p := range named {
		if p.PaymentRank() != 0 {
			rules.Payments++
		}
	}

	for _, p := range tiers {
		if !p.isRetained() || p.Selection.offer.Discount != nil {
			continue
		}

		if !p.yieldsPlace() {
			rules.Lapsed = rules.Lapsed.With(p.class())
		}
	}

	return rules
}

// codeSet is one choice among the discount codes that the request names.
type codeSet struct {
	skips   []string // for each named redeemable
	offers  []selection.Offer
	counted uint64 // a bit for each named redeemable that is among the offers
}

func (set *codeSet) counts(p *Verdict) bool { return set.counted&(1<<p.Index) != 0 }

// codeSets returns the choices of codes that are worth pricing with promotions. The first is the best
// with only the sales. The others leave out the codes that exclude promotions or are excluded by them.
func codeSets(r *Result, rules *selection.Rules, tiers []*Verdict, sales []AppliedSale) []codeSet {
	named := r.Input.named()

	if !r.Input.namesDiscountCode() {
		return []codeSet{{skips: make([]string, len(named))}}
	}

	codes := r.Input
	codes.Offers, codes.Candidates, codes.Sales = named, 0, sales
	codes.sameLines = &r.Cart.Stack

	alone := priceCodes(&codes, r.ws)

	// The request may still succeed, so the stacking rules must count its other codes.
	if isDeclinedBeforeGifts(alone, r.Verdicts) {
		alone.Release()

		codes.Partial = true
		alone = priceCodes(&codes, r.ws)
	}

	r.Cart.Stack.RankLike(&alone.Cart.Stack)
	sets := []codeSet{codeSetOf(alone)}

	addWithout := func(leaveOut func(selection.Class) bool) {
		skips := make([]string, len(named))
		for i := range named {
			if p := &r.Verdicts[i]; mayGiveWay(p) && leaveOut(p.class()) {
				skips[i] = wire.SkipExclusion
			}
		}

		if slices.Contains(skips, wire.SkipExclusion) {
			sets = append(sets, codeSetOf(priceWithout(&codes, r.ws, skips)))
		}
	}

	hasPromotion := func(is func(selection.Class) bool) bool {
		return slices.ContainsFunc(tiers, func(p *Verdict) bool { return p.Selection.offer.Discount != nil && is(p.class()) })
	}

	if hasPromotion(func(selection.Class) bool { return true }) {
		addWithout(rules.IsExclusive)
	}

	if hasPromotion(rules.IsExclusive) {
		addWithout(func(c selection.Class) bool { return !rules.IsJoint(c) })
		addWithout(func(selection.Class) bool { return true })
	}

	return sets
}

// isDeclinedBeforeGifts reports whether the codes fail for lack of an item, which one of all offers may add.
func isDeclinedBeforeGifts(codes *Result, all []Verdict) bool {
	check, code := codes.Declined()

	lacksItem := check != nil && check.Outcome == coupon.OrderRules && code.Violation.Outcome == coupon.OK
	if !lacksItem || codes.Input.Partial {
		return false
	}

	for i := range all {
		if d := all[i].Discount; d != nil && d.Kind == discount.Unit {
			return true
		}
	}

	return false
}

// mayGiveWay reports whether promotions may displace a named code.
func mayGiveWay(p *Verdict) bool { return p.Discount != nil && !p.IsAutomatic() && p.Held == nil }

// codeSetOf returns the discount codes that an evaluation applied, and releases it.
func codeSetOf(codes *Result) codeSet {
	defer codes.Release()

	set := codeSet{skips: make([]string, len(codes.Verdicts))}

	for _, p := range codes.Sequence {
		if p.lostConflict() && p.Skip != wire.SkipAfterRefusal && p.PaymentRank() == 0 {
			set.skips[p.Index] = p.Skip
		}
	}

	if !codes.Applies() {
		return set
	}

	for i, p := range codes.Applied {
		// The promotions that a lapsed code excluded may take its place.
		if p.hasLapsed {
			continue
		}

		if d := codes.Cart.OwnSteps()[i].Discount; d != nil && p.PaymentRank() == 0 {
			set.offers = append(set.offers, selection.Offer{Discount: d, Class: p.class(), Role: selection.Code})
			set.counted |= 1 << p.Index
		}
	}

	return set
}

// skipUncountedCodes leaves out the applied codes for which the stacking rules have no room, and reports whether there
// were any. Selection does not count a code that is declined on its own, but promotions can make it apply, for example by
// lowering its discount to what its budget has left.
func (r *Result) skipUncountedCodes(set *codeSet) (hasSkipped bool) {
	isUncounted := func(p *Verdict) bool {
		return mayGiveWay(p) && !set.counts(p) && !p.IsReported() && !r.Input.isOnOrder(p)
	}

	if !slices.ContainsFunc(r.Applied, isUncounted) {
		return false
	}

	members := slices.Clip(r.Input.Earlier.Members)

	for _, p := range r.Applied {
		if !isUncounted(p) {
			members = append(members, p.Member())
		}
	}

	filter := r.Input.Stacking.NewFilter(members)

	for _, p := range r.Applied {
		if !isUncounted(p) {
			continue
		}

		if skip := filter.Place(p.Member()); skip != "" {
			p.Skip, p.displaced, hasSkipped = skip, true, true
		}
	}

	return hasSkipped
}
