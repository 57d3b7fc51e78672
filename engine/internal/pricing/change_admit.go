package pricing

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/discount/owed"
	"github.com/scrip-engine/scrip/wire"
)

// In an order change, the promotions on the order keep their terms and compete for its units again.
// New ones apply only to the added units, and only item promotions join an order that is paid. The
// other tiers of a campaign on the order are not new: one of them may replace its tier.

// admitNew admits today's promotions only for added goods, and not from the campaigns of the sale. All tiers
// must be screened.
func admitNew(cart *Cart, tiers []*Verdict, change *cartChange) {
	if change == nil {
		return
	}

	addsGoods := change.addsUnits()
	if addsGoods {
		_, compared := compareWithBooks(cart)
		addsGoods = compared.Scope != owed.Unchanged
	}

	for _, p := range tiers {
		if p.Held != nil || p.Selection.offer.Discount == nil {
			continue
		}

		switch held := change.TierOf(p.Look.View.Campaign, p.soldCode()); {
		case held == nil && followsAddedCode(cart.in, p):
		case addsGoods && (held == nil || p.isSale()):
			change.admit(cart, p)
		default:
			p.Selection.offer.Discount = nil
		}
	}
}

// lapse withdraws a picked tier whose conditions fail only once the earlier offers are applied, for
// example because free units do not count toward its minimum. Selection then tries the others.
func lapse(p *Verdict) {
	if p.Selection != nil {
		p.Selection.offer.Discount, p.Selection.Lost = nil, wire.LostIneligible
	}
}

// admit limits one new tier.
func (c *cartChange) admit(cart *Cart, p *Verdict) {
	offer := &p.Selection.offer

	switch {
	case c.stacksWithOwnCampaign(cart, p):
		offer.Discount = nil
	case p.stage() == discount.StageItems:
		use := offer.Discount.Use()
		use.Late, use.Excluded = true, c.allButLast(c.added)
		offer.Discount = offer.Discount.WithUse(use)
	case c.Held.IsPaid():
		offer.Discount = nil
	}
}

// stacksWithOwnCampaign reports whether the order got p's campaign before its sale flag changed, with a tier that
// would apply on top of p. A sale for other goods is admitted, because their pages show its price.
func (c *cartChange) stacksWithOwnCampaign(cart *Cart, p *Verdict) bool {
	return slices.ContainsFunc(c.Offers, func(held HeldOffer) bool {
		if held.Record.Campaign != p.Look.View.Campaign || held.Discount.IsSale() == p.isSale() {
			return false
		}

		if !p.isSale() || held.Discount == nil || held.Discount.Stage() != discount.StageItems {
			return true
		}

		competes := discount.Use{Competes: true}
		lines := cart.Stack.BidWith(p.Selection.offer.Discount, competes).Lines()

		return slices.ContainsFunc(lines, cart.Stack.BidWith(held.Discount, competes).Involves)
	})
}

// staysIdle reports whether a retained tier that was not picked stays on the order. One that another
// tier replaces leaves it, so that the campaign's limits count the order once.
func staysIdle(p *Verdict, picked []*Verdict) bool {
	if !p.isRetained() || p.Selection.Lost == "" {
		return false
	}

	return p.isSale() || !slices.ContainsFunc(picked, func(other *Verdict) bool { return other.Look.View.Campaign == p.Look.View.Campaign })
}

// releaseAlternatives puts the alternatives of a campaign on today's terms if it has become a sale for an
// added unit. On their old terms they would count against the stacking limits and exclude each other, so
// the unit could cost more than its page shows.
func (r *Result) releaseAlternatives(tiers []*Verdict) {
	change := r.Cart.cartChange()
	if change == nil || !change.addsUnits() || !r.Input.selectsPromotions() {
		return
	}

	added := r.Cart.Stack.Runs().In(change.lastUnits(change.added))

	for _, p := range tiers {
		campaign := p.Look.View.Campaign

		hasBecomeSale := p.isAlternative() && !p.isSale() && p.current.IsSale() && p.IsRunning()
		if !hasBecomeSale || change.TierOf(campaign, p.soldCode()) != nil {
			continue
		}

		if r.Cart.Stack.Bid(p.current).Savings(added).Off() == 0 {
			continue
		}

		for _, tier := range tiers {
			if tier.isAlternative() && tier.Look.View.Campaign == campaign {
				tier.Held, tier.Discount = nil, tier.current
			}
		}
	}
}
