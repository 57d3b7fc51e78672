package redemption

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/selection"
	"github.com/scrip-engine/scrip/internal/slab"
	"github.com/scrip-engine/scrip/internal/units"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// A cart with automatic promotions is evaluated in three phases. Screening checks each candidate's
// dates, rules and counters. Package selection then chooses among the eligible ones. Finally the
// choice is applied like any stack of codes, with all checks. A promotion can still fail there, for
// example because free units no longer count toward its minimum, and the rest are selected again.

// selectionsMax bounds those repetitions. After the last, a failed promotion is only left out.
const selectionsMax = 8

// tierSelection is the state of an automatic tier in one evaluation.
type tierSelection struct {
	offer selection.Offer // without a discount if the tier is ineligible
	use   promo.Use       // if it is picked
	lost  string          // a wire.Lost reason if it is not

	missingAmount int64 // see measureNearMisses
	unreserved    bool  // the request's session does not hold it
	lacksGifts    bool  // all of its gifts are unavailable

	screened *promo.Discount // before an order change restricted the offer; see admit
	unheld   units.Set       // the old units of a changed order that it did not discount; see holding
}

// selectionBuffers is the memory of selection that an Evaluation reuses.
type selectionBuffers struct {
	work   selection.Work
	states slab.Slab[tierSelection]
	offers slab.Slab[selection.Offer]
	parts  slab.Slab[*Part]
}

func (b *selectionBuffers) reset() {
	b.work.Reset()
	b.states.Reset()
	b.offers.Reset()
	b.parts.Reset()
}

// codeSet is one choice among the discount codes that the request names.
type codeSet struct {
	skips  []string // for each named redeemable
	offers []selection.Offer
}

func evaluateAutomatic(in *Input) *Evaluation {
	ev := prepareEvaluation(in, nil)
	ev.sortParts()

	if !ev.Cart.HasOrder || ev.Price() != coupon.OK {
		return ev
	}

	ev.selection.work.Err = in.automatic.cancelled

	named := slices.Clone(ev.sorted)
	tiers, sales := ev.screenTiers()

	if in.automatic.extent == eligibleSales {
		return ev
	}

	rules := ev.selectionRules(named, tiers)
	ev.applyBest(named, tiers, ev.codeSets(rules, tiers, sales), rules)
	ev.declineFollowers(tiers)

	if ev.quote && ev.req.Options.NearMisses {
		ev.measureNearMisses(tiers)
	}

	ev.listResults(tiers)

	return ev
}

// applyBest selects among screened tiers, and applies the choice with the named codes.
func (ev *Evaluation) applyBest(named, tiers []*Part, sets []codeSet, rules *selection.Rules) {
	work := &ev.selection.work

	for range selectionsMax {
		set, picked := ev.selectBest(tiers, sets, rules, work)
		ev.arrange(named, set.skips, picked, tiers)
		ev.applySorted()

		for ev.dropUnsuppliedGifts() {
			ev.applySorted()
		}

		failed := slices.ContainsFunc(picked, func(p *Part) bool { return p.selection.offer.Discount == nil })
		if released := ev.releaseUnfundedUnits(picked); !failed && !released || !work.AllowsRepeat() {
			break
		}
	}
}

// restart returns the cart to its state before this request's offers.
func (ev *Evaluation) restart() {
	ev.sorted, ev.chosen = ev.sorted[:0], ev.chosen[:0]

	ev.countFreeUnits(nil)
	ev.Price()
	ev.replayPriorSteps()
	ev.PurchasedOnly = true
}

// automaticParts returns the automatic tiers, oldest first.
func (ev *Evaluation) automaticParts() []*Part {
	tiers := ev.selection.parts.Empty(len(ev.Parts))

	for i := range ev.Parts {
		if ev.Parts[i].automatic {
			tiers = append(tiers, &ev.Parts[i])
		}
	}

	slices.SortFunc(tiers, func(a, b *Part) int {
		return cmp.Or(cmp.Compare(a.Look.View.Campaign, b.Look.View.Campaign), cmp.Compare(a.tierOrdinal(), b.tierOrdinal()))
	})

	return tiers
}

// screenTiers checks each automatic tier on its own, and returns them oldest first. It also returns the
// sales that the named codes start from.
func (ev *Evaluation) screenTiers() (tiers []*Part, sales []appliedSale) {
	ev.restart()
	clear(ev.pendingUsage)

	tiers = ev.automaticParts()
	states := ev.selection.states.Make(len(tiers))

	for i, p := range tiers {
		p.selection = &states[i]
		p.selection.lost = wire.LostIneligible
		p.selection.unreserved = ev.session.reserves() && !ev.reservesPromotions()
	}

	if slices.ContainsFunc(tiers, (*Part).isSale) {
		return tiers, ev.screenWithSales(tiers)
	}

	ev.screen(tiers)
	ev.restrictToChange(tiers)

	return tiers, nil
}

// screen checks tiers against the cart as it is now.
func (ev *Evaluation) screen(tiers []*Part) {
	ev.assumesCode = anyCode
	defer func() { ev.assumesCode = nil }()

	for _, p := range tiers {
		switch {
		case ev.automatic.cancelled != nil && ev.automatic.cancelled() != nil:
		case p.previous != nil:
			ev.screenRetained(p, ev.cartChange())
		case p.isAutomaticTier():
			ev.screenCandidate(p)
		}
	}
}

// restrictToChange limits screened tiers to the units of a changed order that they may compete for. Either
// all of them are sales, or none.
func (ev *Evaluation) restrictToChange(tiers []*Part) {
	ev.confineToHoldings(tiers, ev.cartChange())
	ev.admitNew(tiers, ev.cartChange())
}

// isAutomaticTier reports whether a loaded tier can be selected. The campaign's flag and its tiers are
// separate writes, so a tier may briefly have an older evaluation, or not suit a sale.
func (p *loadedCode) isAutomaticTier() bool {
	inAutomaticCampaign := p.exists && p.Campaign != nil && p.Campaign.Automatic
	if !inAutomaticCampaign || p.discount == nil {
		return false
	}

	return p.discount.PricesByUnit() && (p.isSale() || !p.Campaign.Sale)
}

func (p *loadedCode) tierOrdinal() uint32 {
	if p.tier == nil {
		return 0
	}

	return p.tier.Ordinal
}

// screenCandidate runs all checks of a tier as if it discounted one unit by one minor unit.
func (ev *Evaluation) screenCandidate(p *Part) {
	ev.screening = true
	ev.evaluateCode(p)
	ev.screening = false

	if p.check.Refuses {
		ev.withholdGifts(p) // a gift that is out of stock is no near miss
		ev.disqualify(p)
		return
	}

	offer := &p.selection.offer
	offer.Class, offer.Campaign, offer.Budget = p.class(), p.Look.View.Campaign, p.budgetLeft()

	if slices.ContainsFunc(p.usages, isUnitLimit) {
		free, _ := ev.unitsLeft(p)
		offer.Discount = offer.Discount.AtMostUnits(free)
	}

	ev.withholdGifts(p)
}

// offerDiscount takes the place of applying a discount during screening.
func (ev *Evaluation) offerDiscount(p *Part, d *promo.Discount) coupon.Outcome {
	p.use.Applied, p.use.Units = 1, 1
	p.selection.offer.Discount = ev.withSharingRules(p, d)

	return coupon.OK
}

// budgetLeft returns the most that the code's limits let it discount.
func (p *Part) budgetLeft() int64 { return p.left(shard.MeasureDiscount) }

// left returns what the code's tightest limit of a measure has room for.
func (p *Part) left(measure shard.Measure) int64 {
	left := int64(coupon.AmountMax)

	for i, usage := range p.usages {
		if usage.Measure == measure && usage.Limit != countOnly {
			left = min(left, usage.Limit-p.counters[i].Used-p.counters[i].Reserved)
		}
	}

	return left
}

// disqualify removes a declined tier from selection.
func (ev *Evaluation) disqualify(p *Part) {
	state := p.selection

	if ev.req.Options.NearMisses && state.offer.Discount != nil {
		if _, matchesCart := ev.Stack.Bid(state.offer.Discount).Claim(ev.Stack.Runs()); matchesCart {
			state.missingAmount = ev.shortfall(p)
		}
	}

	state.offer.Discount, state.lost = nil, wire.LostIneligible
	if p.check.Outcome == coupon.NoEffect {
		state.lost = wire.LostNoEffect
	}

	p.displaced = true
}

// isOptional reports whether a decline of the code only leaves it out.
func (p *Part) isOptional() bool { return p.selection != nil && !p.isRetained() }

// selectBest selects promotions for each set of codes, and returns the best set with its promotions.
func (ev *Evaluation) selectBest(tiers []*Part, sets []codeSet, rules *selection.Rules, work *selection.Work) (chosen codeSet, picked []*Part) {
	eligible := slices.DeleteFunc(ev.selection.parts.Clone(tiers), func(p *Part) bool { return p.selection.offer.Discount == nil })

	offers := ev.selection.offers.Empty(len(eligible) + len(ev.named()))
	for _, p := range eligible {
		offers = append(offers, p.selection.offer)
	}

	ev.restart()

	var best selection.Result

	for i, set := range sets {
		ev.screenFollowers(eligible, offers, set)

		result := selection.Select(&ev.Stack, append(offers, set.offers...), rules, work)
		if i == 0 || result.Saving > best.Saving {
			best, chosen = result, set
		}
	}

	for i, p := range eligible {
		p.selection.lost = best.Lost[i]
	}

	picked = ev.selection.parts.Empty(len(best.Picks))

	for _, pick := range best.Picks {
		if pick.Offer < len(eligible) {
			eligible[pick.Offer].selection.use = pick.Use
			picked = append(picked, eligible[pick.Offer])
		}
	}

	ev.omittedPromotions = best.Omitted

	return chosen, picked
}

// arrange lists the picked promotions and the named codes in order of application.
func (ev *Evaluation) arrange(named []*Part, skips []string, picked, tiers []*Part) {
	for _, p := range named {
		p.check, p.skip, p.displaced = shard.Check{}, skips[p.index], skips[p.index] != ""
	}

	ev.sorted = append(ev.sorted[:0], picked...)

	for _, p := range tiers {
		if p.staysIdle(picked) {
			ev.sorted = append(ev.sorted, p) // it stays on the order, and deducts nothing
		}
	}

	ev.sorted = append(ev.sorted, named...)

	slices.SortStableFunc(ev.sorted, comparePositions)
}

// comparePositions orders promotions, codes and payments by their stage.
func comparePositions(a, b *Part) int {
	// Item codes follow the gifts, because only the promotions compete.
	position := func(p *Part) int {
		if p.isSale() {
			return -1
		}

		if p.stage() == promo.StageItems && !p.automatic {
			return 2*int(promo.StageGifts) + 1
		}

		if p.stage() == promo.StageShipping && p.isFollower() {
			return 2*int(promo.StageShipping) + 1
		}

		return 2 * int(p.stage())
	}

	return cmp.Or(cmp.Compare(a.paymentRank(), b.paymentRank()), cmp.Compare(position(a), position(b)))
}

// listResults reduces ev.sorted to what the response lists: the named redeemables, followed by the
// other promotions that apply.
func (ev *Evaluation) listResults(tiers []*Part) {
	named := len(ev.named())

	ev.sorted = slices.DeleteFunc(ev.sorted, func(p *Part) bool { return p.isOptional() && !slices.Contains(ev.chosen, p) })

	for _, p := range tiers {
		if p.index < named && !slices.Contains(ev.sorted, p) {
			p.skip, p.displaced = wire.SkipNoEffect, true
			ev.sorted = append(ev.sorted, p)
		}
	}

	for i, p := range ev.sorted {
		p.responseIndex = p.index
		if p.index >= named {
			p.responseIndex = named + i
		}
	}

	if !ev.reservesPromotions() && !slices.ContainsFunc(ev.chosen, (*Part).needsCommit) {
		ev.sessionLimit = nil // nothing is reserved
	}
}

// acceptsNoOffer reports whether the request is valid even if nothing applies.
func (in *Input) acceptsNoOffer() bool {
	return in.automatic.enabled && (in.automatic.selects || in.replaces != nil || len(in.named()) == 0)
}

func (p *Part) isUnreserved() bool { return p.selection != nil && p.selection.unreserved }

// isOnlyShown reports whether a selected promotion's step ends up in a response, but in no command.
func (ev *Evaluation) isOnlyShown(p *Part) bool {
	isBrowsing := ev.quote && !ev.reservesPromotions() && ev.replaces == nil

	return isBrowsing && p.selection != nil && !slices.ContainsFunc(p.usages, isUnitLimit)
}
