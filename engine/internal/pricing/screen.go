package pricing

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/pricing/selection"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/discount/units"
	"github.com/scrip-engine/scrip/wire"
)

// TierSelection is the state of an automatic tier in one evaluation.
type TierSelection struct {
	offer selection.Offer // without a discount if the tier is ineligible
	use   discount.Use    // if it is picked
	Lost  string          // a wire.Lost reason if it is not

	MissingAmount int64 // see measureNearMisses
	unreserved    bool  // the request's session does not hold it
	lacksGifts    bool  // all of its gifts are unavailable

	ruling // of the price lists

	fallbacks  []*discount.Discount // of a held promotion, for when its limits do not fund the offer; best first
	unheld     units.Set            // the old units of a changed order that it did not discount; see holding
	isConfined bool                 // the offer excludes those, and no other old units
}

// screenTiers checks each automatic tier on its own, and returns them oldest first. It also returns the
// sales that the named codes start from.
func (r *Result) screenTiers() (tiers []*Verdict, sales []AppliedSale) {
	tiers = r.rankedTiers()

	if slices.ContainsFunc(tiers, (*Verdict).isSale) {
		return tiers, r.screenWithSales(tiers)
	}

	s := newScreener(r)
	s.screen(tiers)
	s.restrictToChange(tiers)

	return tiers, nil
}

// rankedTiers returns the automatic tiers, oldest first, with the precedence of price lists.
func (r *Result) rankedTiers() (tiers []*Verdict) {
	r.restart()

	tiers = r.Promotions()
	r.releaseAlternatives(tiers)

	states := r.memory.states.Make(len(tiers))

	for i, p := range tiers {
		p.Selection = &states[i]
		p.Selection.Lost = wire.LostIneligible
		p.Selection.unreserved = r.Input.Purpose == ForReservation
	}

	r.rankPriceLists(tiers)

	return tiers
}

// restart discards the sequence and its steps.
func (r *Result) restart() {
	r.Sequence, r.Applied = r.Sequence[:0], r.Applied[:0]
	r.Cart.restart(nil)
}

// Promotions returns the automatic tiers, oldest first.
func (r *Result) Promotions() []*Verdict {
	tiers := r.memory.verdicts.Empty(len(r.Verdicts))

	for i := range r.Verdicts {
		if r.Verdicts[i].IsAutomatic() {
			tiers = append(tiers, &r.Verdicts[i])
		}
	}

	slices.SortFunc(tiers, func(a, b *Verdict) int {
		return cmp.Or(cmp.Compare(a.Look.View.Campaign, b.Look.View.Campaign), cmp.Compare(a.tierOrdinal(), b.tierOrdinal()))
	})

	return tiers
}

func (p *Offer) tierOrdinal() uint32 {
	if p.TierDocument == nil {
		return 0
	}

	return p.TierDocument.Ordinal
}

// screener checks a tier's dates, rules and counters as if it were the cart's next and only offer. An
// eligible tier gets a selection.Offer.
type screener struct {
	cart    *Cart
	limiter *limiter
	checks  RuleChecker
}

func newScreener(r *Result) screener {
	return screener{cart: &r.Cart, limiter: &r.limiter, checks: r.Rules().assuming(anyCode)}
}

func (s screener) screen(tiers []*Verdict) {
	s.limiter.pendingUsage.Reset()
	interrupted := s.cart.in.Interrupted

	for _, p := range tiers {
		switch {
		case interrupted != nil && interrupted() != nil:
		case p.Held != nil:
			s.screenRetained(p, s.cart.cartChange())
		case p.IsAutomaticTier():
			s.screenCandidate(p)
		}

		applyPrecedence(s.cart.in, p)
	}
}

// restrictToChange limits screened tiers to the units of a changed order that they may compete for. Either
// all of them are sales, or none.
func (s screener) restrictToChange(tiers []*Verdict) {
	confineToHoldings(s.cart, tiers, s.cart.cartChange())
	admitNew(s.cart, tiers, s.cart.cartChange())
	s.offerAddedUnits(tiers)
}

// screenCandidate runs all checks of a tier as if it discounted one unit by one minor unit.
func (s screener) screenCandidate(p *Verdict) {
	s.checkAlone(p)

	if p.Check.Refuses {
		withholdGifts(s.cart, p) // a gift that is out of stock is no near miss
		disqualify(s.checks, p)
		return
	}

	offer := &p.Selection.offer
	offer.Class, offer.Campaign, offer.Budget = p.class(), p.Look.View.Campaign, p.budgetLeft()

	if slices.ContainsFunc(p.Usages, IsUnitLimit) {
		free, _ := s.limiter.unitsLeft(p)
		offer.Discount = offer.Discount.AtMostUnits(free)
	}

	withholdGifts(s.cart, p)
}

func (s screener) checkAlone(p *Verdict) {
	p.beginUse(s.cart.in)
	s.cart.markFreeUnits(p, nil)

	if p.readsOrder() {
		s.cart.CaptureOrder(p)
	}

	var d *discount.Discount
	if d, p.Facts.Evaluated = currentDiscount(s.cart, p); d != nil {
		p.Use.Applied, p.Use.Units = 1, 1
		p.Selection.offer.Discount = withSharingRules(s.cart.in, p, d)
	}

	alone := pass{in: s.cart.in, cart: s.cart, limiter: s.limiter, rules: s.checks}
	alone.check(p)
}

// disqualify removes a declined tier from selection.
func disqualify(k RuleChecker, p *Verdict) {
	state := p.Selection

	if k.cart.in.NearMisses && state.offer.Discount != nil {
		if _, matchesCart := k.cart.Stack.Bid(state.offer.Discount).Claim(k.cart.Stack.Runs()); matchesCart {
			state.MissingAmount = k.Shortfall(p)
		}
	}

	state.offer.Discount, state.Lost = nil, wire.LostIneligible
	if p.Check.Outcome == coupon.NoEffect {
		state.Lost = wire.LostNoEffect
	}

	p.displaced = true
}
