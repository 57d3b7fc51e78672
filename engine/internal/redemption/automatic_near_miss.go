package redemption

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/internal/units"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Screening finds what a promotion lacks at list or sale prices, which is only a lower bound: its minimum
// must also be met after the offers that precede it. With free shipping from a total of 50.00, a shoe of
// 40.00 at 30% off lacks 22.00, not 10.00.

// nearTrialsMax bounds the promotions that one request measures. Each costs a pass over the applied offers.
const nearTrialsMax = 4 * nearPromotionsMax

// measureNearMisses sets the missing amount of the nearest promotions, and clears that of the others.
func (ev *Evaluation) measureNearMisses(tiers []*Part) {
	candidates := slices.DeleteFunc(slices.Clone(tiers), func(p *Part) bool { return !p.mayLackAmount() })
	if len(candidates) == 0 {
		return
	}

	slices.SortStableFunc(candidates, func(a, b *Part) int {
		return cmp.Or(cmp.Compare(a.selection.missingAmount, b.selection.missingAmount), cmp.Compare(a.promotion.Name, b.promotion.Name))
	})

	trial := prepareEvaluation(ev.Input, nil)
	defer trial.Release()

	var measured []int64 // ascending

	for i, p := range candidates {
		state := p.selection

		isTooFar := len(measured) >= nearPromotionsMax && measured[nearPromotionsMax-1] <= state.missingAmount
		if isTooFar || i >= nearTrialsMax {
			state.missingAmount = 0
			continue
		}

		if p.isFollower() { // screening assumed its code, which may not apply
			state.missingAmount = 0
		}

		state.missingAmount = max(state.missingAmount, trial.shortfallAmong(ev.sequenceWith(p), p))

		if state.missingAmount > 0 {
			measured = append(measured, state.missingAmount)
			slices.Sort(measured)
		}
	}
}

// mayLackAmount reports whether a tier has failed a minimum, or has not been checked after discounts.
// That happens to free shipping until the cart has a shipping line.
func (p *Part) mayLackAmount() bool {
	awaitsShipping := p.selection.lost == wire.LostNoEffect && p.stage() == promo.StageShipping

	return p.selection.missingAmount > 0 || awaitsShipping && p.isOptional() && len(p.Rules) > 0
}

// sequenceWith returns the discounts that the cart would have with tier, in order of application.
func (ev *Evaluation) sequenceWith(tier *Part) (sequence []*Part) {
	filter := stackingFilter{StackingRules: ev.rules, onOrder: []stackedCode{tier.stackedCode()}}

	lines := ev.matchedLines(tier)
	sharesLine := func(span units.Span) bool { return slices.Contains(lines, span.Line) }

	for i, p := range ev.chosen {
		competes := p.automatic && p.stage() == promo.StageItems && !p.isSale()
		isOutbid := competes && slices.ContainsFunc(ev.ownSteps()[i].Involved(), sharesLine)
		isReplaced := isOutbid || p.Campaign == tier.Campaign || filter.conflictsWithOrder(p.stackedCode())

		if p.paymentRank() == 0 && !isReplaced {
			sequence = append(sequence, p)
		}
	}

	position := slices.IndexFunc(sequence, func(p *Part) bool { return ev.precedes(tier, p) })
	if position < 0 {
		position = len(sequence)
	}

	return slices.Insert(sequence, position, tier)
}

// precedes reports whether selection would apply tier before another offer.
func (ev *Evaluation) precedes(tier, other *Part) bool {
	if order := comparePositions(tier, other); order != 0 || !other.automatic {
		return order <= 0
	}

	if tier.stage() == promo.StageItems {
		// Independent promotions take the units that the others leave.
		otherIsIndependent := ev.Stack.Bid(other.discount).IsIndependent()
		if ev.Stack.Bid(tier.discount).IsIndependent() != otherIsIndependent {
			return otherIsIndependent
		}
	}

	return tier.Look.View.Campaign < other.Look.View.Campaign
}

// shortfallAmong applies a sequence of offers from another evaluation of the same input, and returns
// the amount that tier, which is one of them, lacks in its turn.
func (ev *Evaluation) shortfallAmong(sequence []*Part, tier *Part) int64 {
	ev.sorted = ev.sorted[:0]

	for _, original := range sequence {
		p := &ev.Parts[original.index]
		p.facts, p.check, p.displaced = ev.Codes[p.index].facts, shard.Check{}, false
		p.discount = original.discount

		if original.selection != nil {
			p.selection = &tierSelection{use: original.selection.use, unreserved: original.selection.unreserved}
		}

		ev.sorted = append(ev.sorted, p)
	}

	// disqualify measures a tier that has an offer.
	state := ev.Parts[tier.index].selection
	state.offer.Discount = tier.discount

	ev.applySorted()

	return state.missingAmount
}
