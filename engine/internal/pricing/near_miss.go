package pricing

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/pricing/selection"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/discount/units"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// NearPromotionsMax bounds the near misses of a validation.
const NearPromotionsMax = 5

// Screening finds what a promotion lacks at list or sale prices, which is only a lower bound: its minimum
// must also be met after the offers that precede it. With free shipping from a total of 50.00, a shoe of
// 40.00 at 30% off lacks 22.00, not 10.00.

// nearTrialsMax bounds the promotions that one request measures. Each costs a pass over the applied offers.
const nearTrialsMax = 4 * NearPromotionsMax

// measureNearMisses sets the missing amount of the nearest promotions, and clears that of the others.
func measureNearMisses(r *Result, tiers []*Verdict) {
	candidates := slices.DeleteFunc(slices.Clone(tiers), func(p *Verdict) bool { return !mayLackAmount(p) })
	if len(candidates) == 0 {
		return
	}

	slices.SortStableFunc(candidates, func(a, b *Verdict) int {
		return cmp.Or(cmp.Compare(a.Selection.MissingAmount, b.Selection.MissingAmount), cmp.Compare(a.Tier.Name, b.Tier.Name))
	})

	trial := prepare(&r.Input, r.ws)
	defer trial.Release()

	var measured []int64 // ascending

	for i, p := range candidates {
		state := p.Selection

		isTooFar := len(measured) >= NearPromotionsMax && measured[NearPromotionsMax-1] <= state.MissingAmount
		if isTooFar || i >= nearTrialsMax {
			state.MissingAmount = 0
			continue
		}

		if p.isFollower() { // screening assumed its code, which may not apply
			state.MissingAmount = 0
		}

		state.MissingAmount = max(state.MissingAmount, shortfallAmong(trial, sequenceWith(r, p), p))

		if state.MissingAmount > 0 {
			measured = append(measured, state.MissingAmount)
			slices.Sort(measured)
		}
	}
}

// mayLackAmount reports whether a tier has failed a minimum, or has not been checked after discounts.
// That happens to free shipping until the cart has a shipping line.
func mayLackAmount(p *Verdict) bool {
	awaitsShipping := p.Selection.Lost == wire.LostNoEffect && p.stage() == discount.StageShipping
	hasUncheckedRules := awaitsShipping && p.isOptional() && len(p.Rules) > 0

	return p.Selection.MissingAmount > 0 || hasUncheckedRules
}

// sequenceWith returns the discounts that the cart would have with tier, in order of application.
func sequenceWith(r *Result, tier *Verdict) (sequence []*Verdict) {
	filter := r.Input.Stacking.NewFilter([]selection.Member{tier.Member()})

	lines := r.Cart.MatchedLines(tier)
	sharesLine := func(span units.Span) bool { return slices.Contains(lines, span.Line) }

	for i, p := range r.Applied {
		competes := p.IsAutomatic() && p.stage() == discount.StageItems && !p.isSale()
		isOutbid := competes && slices.ContainsFunc(r.Cart.OwnSteps()[i].Involved(), sharesLine)
		isReplaced := isOutbid || p.Campaign == tier.Campaign || filter.Conflicts(p.Member())

		if p.PaymentRank() == 0 && !isReplaced {
			sequence = append(sequence, p)
		}
	}

	position := slices.IndexFunc(sequence, func(p *Verdict) bool { return precedes(&r.Cart, tier, p) })
	if position < 0 {
		position = len(sequence)
	}

	return slices.Insert(sequence, position, tier)
}

// precedes reports whether selection would apply tier before another offer.
func precedes(cart *Cart, tier, other *Verdict) bool {
	if order := comparePositions(tier, other); order != 0 || !other.IsAutomatic() {
		return order <= 0
	}

	if tier.stage() == discount.StageItems {
		// Independent promotions take the units that the others leave.
		otherIsIndependent := cart.Stack.Bid(other.Discount).IsIndependent()
		if cart.Stack.Bid(tier.Discount).IsIndependent() != otherIsIndependent {
			return otherIsIndependent
		}
	}

	return tier.Look.View.Campaign < other.Look.View.Campaign
}

// shortfallAmong applies a sequence of offers from another evaluation of the same input, and returns
// the amount that tier, which is one of them, lacks in its turn.
func shortfallAmong(r *Result, sequence []*Verdict, tier *Verdict) int64 {
	r.Sequence = r.Sequence[:0]

	for _, original := range sequence {
		p := &r.Verdicts[original.Index]
		p.Facts, p.Check, p.displaced = r.Input.Offers[p.Index].Facts, shard.Check{}, false
		p.Discount = original.Discount

		if original.Selection != nil {
			p.Selection = &TierSelection{use: original.Selection.use, unreserved: original.Selection.unreserved}
		}

		r.Sequence = append(r.Sequence, p)
	}

	// disqualify measures a tier that has an offer.
	state := r.Verdicts[tier.Index].Selection
	state.offer.Discount = tier.Discount

	r.apply()

	return state.MissingAmount
}
