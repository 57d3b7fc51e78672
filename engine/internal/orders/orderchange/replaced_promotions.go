package orderchange

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/engine/internal/pricing/saleterms"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/journal"
)

// adoptPromotions decides which redemptions are the order's automatic promotions. So is every tier of an
// automatic campaign, however it got onto the order, unless the request lists its codes without the option.
func (rep *replaced) adoptPromotions(v catalog.View) {
	adopts := rep.Request.Options.AutomaticPromotions || !rep.IsReport && !rep.Request.Redeemables.Set

	for i := range rep.Offers {
		w := &rep.Offers[i]
		use, isAdopted := w.Discount.Use(), adopts && isOfAutomaticCampaign(w, v)
		w.Automatic = use.Automatic || isAdopted

		if isAdopted && w.Discount != nil {
			use.Automatic, use.Competes = true, w.Discount.Stage() == discount.StageItems
			w.Discount = w.Discount.WithUse(use)
		}
	}
}

func isOfAutomaticCampaign(w *pricing.HeldOffer, v catalog.View) bool {
	if w.Terms != nil {
		return w.Terms.Automatic
	}

	campaign := v.Campaign(w.Record.Campaign) // a deleted one keeps the flag

	return campaign != nil && campaign.Automatic
}

// automaticTiers returns the IDs of the order's automatic promotions and their alternatives.
func (rep *replaced) automaticTiers() (ids []string) {
	for i := range rep.Offers {
		if held := &rep.Offers[i]; held.Automatic {
			ids = append(ids, rep.service.domain.TierID(rep.Group, &held.Record))
		}
	}

	for i := range rep.Alternatives {
		ids = append(ids, rep.Alternatives[i].Terms.TierID)
	}

	return ids
}

// hasLosingCampaign reports whether an alternative is of a campaign that the order did not get. A report that
// lists only codes has no other sign that its quote selected promotions.
func (rep *replaced) hasLosingCampaign() bool {
	return slices.ContainsFunc(rep.Alternatives, func(alternative pricing.HeldOffer) bool {
		isOfCampaign := func(w pricing.HeldOffer) bool { return w.Record.Campaign == alternative.Record.Campaign }

		return !slices.ContainsFunc(rep.Offers, isOfCampaign)
	})
}

// loadAlternatives sets rep.Alternatives and the entitlement of each offer.
func (rep *replaced) loadAlternatives() {
	for _, offer := range rep.Terms.Alternatives {
		sibling := rep.TierOf(offer.Campaign, offer.Code)
		if !rep.admitsAlternative(offer, sibling) {
			continue
		}

		one := pricing.HeldOffer{Terms: offer, Discount: offer.Discount, Since: offer.At, Units: pricing.Uncounted, Automatic: true, IsAlternative: true}
		one.Record = journal.Record{ID: coupon.ID{Slot: offer.Code.Slot}, Ordinal: offer.Code.Ordinal, Campaign: offer.Campaign}
		one.Record.Details = render.AppendTierName(nil, offer.Name)

		if sibling != nil {
			one.Peak.Total = sibling.Remaining
		}

		rep.Alternatives = append(rep.Alternatives, one)
	}

	if rep.IsReport {
		return
	}

	for _, offers := range [...][]pricing.HeldOffer{rep.Offers, rep.Alternatives} {
		for i := range offers {
			offer := &offers[i]
			offer.Peak = rep.peakOf(offer.Covers)

			if offer.Discount.IsSale() {
				offer.CampaignPeak = rep.peakOf(func(rec *journal.Record) bool { return rec.Campaign == offer.Record.Campaign }).Total
			}
		}
	}
}

func (rep *replaced) admitsAlternative(offer *saleterms.Offer, sibling *pricing.HeldOffer) bool {
	switch {
	case offer.Discount == nil || !offer.Automatic || rep.IsReport:
		return false
	case sibling != nil:
		return sibling.Automatic
	case offer.Class.Sale && slices.ContainsFunc(rep.Offers, func(w pricing.HeldOffer) bool { return w.Record.Campaign == offer.Campaign }):
		return true
	}

	// A campaign that was rolled back or removed does not return with another tier.
	wasRemoved := slices.ContainsFunc(rep.Requests, func(request *orderstate.OrderRequest) bool {
		isOfCampaign := func(rec journal.Record) bool { return rec.Campaign == offer.Campaign }

		return slices.ContainsFunc(request.Children, isOfCampaign) && request.Continues(rep.Requests)
	})

	return !wasRemoved
}

// peakOf returns the peak of the redemptions that covers accepts.
func (rep *replaced) peakOf(covers func(*journal.Record) bool) pricing.Peak {
	var highest, current pricing.Peak

	for _, request := range rep.Requests {
		if !request.Continues(rep.Requests) {
			continue
		}

		if orderstate.IsChange(request.Parent) {
			current = pricing.Peak{}
		}

		for i := range request.Children {
			if !covers(&request.Children[i]) {
				continue
			}

			current.Total += request.Children[i].Applied
			current.OnLines += request.Children[i].Applied

			for _, free := range request.Steps[i].Units {
				current.OnLines -= free.Cost
			}
		}

		highest = pricing.Peak{Total: max(highest.Total, current.Total), OnLines: max(highest.OnLines, current.OnLines)}
	}

	return highest
}
