package redemption

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/saleterms"
	"github.com/scrip-engine/scrip/engine/internal/selection"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
)

// An alternative is a tier that the order could have had at its sale. A change prices it on the terms
// of that time, like a retained tier that deducts nothing yet.

// isAsSold reports whether the change selects among the terms of the sale. rep may be nil.
func (rep *Replacement) isAsSold() bool { return rep != nil && rep.Terms.AsSold && !rep.Request.Sold }

func (p *loadedCode) isAlternative() bool { return p.previous != nil && p.previous.isAlternative }

// isRetained reports whether the changed order has a redemption of the code.
func (p *loadedCode) isRetained() bool { return p.previous != nil && !p.previous.isAlternative }

// loadAlternatives sets rep.alternatives and the entitlement of each offer.
func (rep *Replacement) loadAlternatives() {
	for _, offer := range rep.Terms.Alternatives {
		sibling := rep.tierOf(offer.Campaign, offer.Code)
		if !rep.admitsAlternative(offer, sibling) {
			continue
		}

		one := activeRedemption{terms: offer, discount: offer.Discount, since: offer.At, units: Uncounted, automatic: true, isAlternative: true}
		one.rec = shard.Record{ID: coupon.ID{Slot: offer.Code.Slot}, Ordinal: offer.Code.Ordinal, Campaign: offer.Campaign}
		one.rec.Details = appendTierName(nil, offer.Name)

		if sibling != nil {
			one.peak.total = sibling.remaining
		}

		rep.alternatives = append(rep.alternatives, one)
	}

	if !rep.isAsSold() {
		return
	}

	for _, offers := range [...][]activeRedemption{rep.previous, rep.alternatives} {
		for i := range offers {
			offers[i].peak = rep.peakOf(&offers[i])
		}
	}
}

// tierOf returns the order's redemption of a tier, or of one that it would replace, or nil.
func (rep *Replacement) tierOf(campaign uint32, tier saleterms.Code) *activeRedemption {
	for i := range rep.previous {
		w := &rep.previous[i]
		if w.rec.Campaign == campaign && (!w.discount.IsSale() || w.isOf(tier.Slot, tier.Ordinal)) {
			return w
		}
	}

	return nil
}

func (rep *Replacement) admitsAlternative(offer *saleterms.Offer, sibling *activeRedemption) bool {
	switch {
	case offer.Discount == nil || !offer.Automatic || rep.Request.Sold:
		return false
	case sibling != nil:
		return sibling.automatic && (rep.isAsSold() || rep.Request.Options.AutomaticPromotions)
	case offer.Class.Sale && slices.ContainsFunc(rep.previous, func(w activeRedemption) bool { return w.rec.Campaign == offer.Campaign }):
		return rep.isAsSold()
	}

	// A campaign that was rolled back or removed does not return with another tier.
	wasRemoved := slices.ContainsFunc(rep.Requests, func(request *orderstate.OrderRequest) bool {
		isOfCampaign := func(rec shard.Record) bool { return rec.Campaign == offer.Campaign }

		return slices.ContainsFunc(request.Children, isOfCampaign) && request.Continues(rep.Requests)
	})

	return rep.isAsSold() && !wasRemoved
}

// peak is the most that an offer has given an order. It may give that again after it has ended.
type peak struct {
	total   int64
	onLines int64 // without the cost of added units
}

// peakOf returns the peak of a code or, for an automatic tier, of its campaign.
func (rep *Replacement) peakOf(offer *activeRedemption) peak {
	var highest, current peak

	for _, request := range rep.Requests {
		if !request.Continues(rep.Requests) {
			continue
		}

		if orderstate.IsChange(request.Parent) {
			current = peak{}
		}

		for i := range request.Children {
			if !offer.covers(&request.Children[i]) {
				continue
			}

			current.total += request.Children[i].Applied
			current.onLines += request.Children[i].Applied

			for _, free := range request.Steps[i].Units {
				current.onLines -= free.Cost
			}
		}

		highest = peak{total: max(highest.total, current.total), onLines: max(highest.onLines, current.onLines)}
	}

	return highest
}

// covers reports whether a redemption is of the same code, or of a tier that can take its place. The tiers of
// an automatic campaign replace each other, but those of a sale apply side by side.
func (w *activeRedemption) covers(rec *shard.Record) bool {
	isReplaceable := w.automatic && !w.discount.IsSale()

	return w.isOf(rec.ID.Slot, rec.Ordinal) || isReplaceable && w.rec.Campaign == rec.Campaign
}

// attachAlternative gives a loaded tier the terms that it had at the sale, if it is an alternative.
func (ld *loader) attachAlternative(p *loadedCode) {
	rep, code := ld.replaces, &p.Look.View

	// Until payment, a fresh price follows the campaign as it is now.
	followsCatalog := !rep.isAsSold() && !rep.Held.isPaid() && p.isRunning()
	if p.previous != nil || !p.automatic || !code.Found || followsCatalog {
		return
	}

	for i := range rep.alternatives {
		if rep.alternatives[i].isOf(code.Slot, code.Ordinal) {
			p.retain(&rep.alternatives[i])
		}
	}
}

func (p *loadedCode) isRunning() bool {
	return p.exists && !p.closed && !p.facts.CampaignOff && p.facts.Now < p.facts.CampaignUntil
}

// competeAgain lets an offer of the sale compete as it did then.
func (c *cartChange) competeAgain(p *Part) {
	offer, onOrder := &p.selection.offer, c.tierOf(p.previous.rec.Campaign, p.soldCode())
	offer.Role, offer.IsHeld = selection.Candidate, onOrder != nil && onOrder.remaining > 0

	if !p.isAlternative() {
		return
	}

	offer.Budget = c.budgetOfAlternative(p)

	// Removing goods earns no gift of another campaign.
	if onOrder == nil && p.stage() == promo.StageGifts && !c.addsUnits() {
		offer.Discount = nil
	}
}

// budgetOfAlternative returns the most that selection lets an alternative deduct.
func (c *cartChange) budgetOfAlternative(p *Part) int64 {
	extendsOrder := c.addsUnits() && p.stage() != promo.StageItems

	switch {
	case !c.isAsSold():
		return p.budgetLeft()
	case extendsOrder && p.isRunning():
		return max(p.budgetLeft(), p.previous.peak.total)
	case extendsOrder:
		return p.previous.peak.total
	}

	return cmp.Or(p.previous.terms.Budget, coupon.AmountMax)
}

// stackingProject returns the project with the stacking rules of the request. Those of the sale apply to
// a change as sold, unless it lists its codes anew.
func (in *Input) stackingProject() *catalog.Project {
	if in.replaces.isAsSold() && !in.replaces.Request.Redeemables.Set {
		return in.replaces.Terms.Project
	}

	return in.Project
}
