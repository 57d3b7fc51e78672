package redemption

import (
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/selection"
	"github.com/scrip-engine/scrip/wire"
)

// promotionLimits reports which count limits include automatic promotions: those that the project has
// set to something other than their default.
func promotionLimits(p *catalog.Project) (total, perCategory bool) {
	set := p.Stacking
	if set.Applicable == 0 && set.PerCategory == 0 {
		return false, false
	}

	defaults := domain.StackingRules(&catalog.Project{Defaults: p.Defaults})
	isCustom := func(limit, byDefault int64) bool {
		return limit != 0 && limit != byDefault && limit < wire.RedeemablesMax
	}

	return isCustom(set.Applicable, defaults.ApplicableLimit), isCustom(set.PerCategory, defaults.ApplicablePerCategory)
}

func (c stackedCode) class() selection.Class {
	return selection.Class{Category: c.category, Exclusive: c.alone, Sale: c.sale, SparesSales: c.sparesSales, CodeCampaign: c.campaign}
}

func (p *loadedCode) class() selection.Class { return p.stackedCode().class() }

func (ev *Evaluation) selectionRules(named, tiers []*Part) *selection.Rules {
	rules := &selection.Rules{StackingRules: ev.rules}
	rules.LimitsTotal, rules.LimitsCategories = promotionLimits(ev.stackingProject())

	for _, code := range ev.paid.stack.codes {
		if code.discount {
			rules.OnOrder = append(rules.OnOrder, code.class())
		} else {
			rules.Payments++
		}
	}

	for _, p := range named {
		if p.paymentRank() != 0 {
			rules.Payments++
		}
	}

	for _, p := range tiers {
		if !p.isRetained() || p.selection.offer.Discount != nil {
			continue
		}

		rules.Lapsed++

		if !ev.replaces.isAsSold() { // otherwise the offers that it excluded may take its place
			rules.OnOrder = append(rules.OnOrder, p.class())
		}
	}

	return rules
}

// codeSets returns the choices of codes that are worth pricing with promotions. The first is the best
// with only the sales. The others leave out the codes that exclude promotions or are excluded by them.
func (ev *Evaluation) codeSets(rules *selection.Rules, tiers []*Part, sales []appliedSale) []codeSet {
	codes := ev.Codes
	named := ev.named()

	if !ev.namesDiscountCode() {
		return []codeSet{{skips: make([]string, len(named))}}
	}

	// These evaluations share the input, so that their rules can ask for the order history.
	ev.Codes, ev.automatic.candidates, ev.sales = named, 0, sales
	defer func() { ev.Codes, ev.automatic.candidates, ev.sales = codes, len(codes)-len(named), nil }()

	sets := []codeSet{codeSetOf(evaluateNamed(ev.Input))}

	addWithout := func(leaveOut func(selection.Class) bool) {
		skips := make([]string, len(named))
		for i := range named {
			if p := &ev.Parts[i]; p.mayGiveWay() && leaveOut(p.class()) {
				skips[i] = wire.SkipExclusion
			}
		}

		if slices.Contains(skips, wire.SkipExclusion) {
			sets = append(sets, codeSetOf(evaluateWithout(ev.Input, skips)))
		}
	}

	hasPromotion := func(is func(selection.Class) bool) bool {
		return slices.ContainsFunc(tiers, func(p *Part) bool { return p.selection.offer.Discount != nil && is(p.class()) })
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

func (in *Input) namesDiscountCode() bool {
	return slices.ContainsFunc(in.named(), func(code loadedCode) bool { return code.discount != nil && !code.automatic })
}

// mayGiveWay reports whether promotions may displace a named code.
func (p *Part) mayGiveWay() bool { return p.discount != nil && !p.automatic && p.previous == nil }

// codeSetOf returns the discount codes that an evaluation applied, and releases it.
func codeSetOf(codes *Evaluation) codeSet {
	defer codes.Release()

	set := codeSet{skips: make([]string, len(codes.Parts))}

	for _, p := range codes.sorted {
		if p.lostConflict() && p.skip != wire.SkipAfterRefusal && p.paymentRank() == 0 {
			set.skips[p.index] = p.skip
		}
	}

	if !codes.Applies() {
		return set
	}

	for i, p := range codes.chosen {
		if d := codes.ownSteps()[i].Discount; d != nil && p.paymentRank() == 0 {
			set.offers = append(set.offers, selection.Offer{Discount: d, Class: p.class(), Role: selection.Code})
		}
	}

	return set
}
