package qualification

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerindex"
	"github.com/scrip-engine/scrip/internal/catalog"
)

// membership is the part that the item at an index takes in a campaign.
type membership struct {
	item     int
	campaign *catalog.Campaign
}

// EnteredPromotions returns, for each edited or new product or SKU, the running promotions that cover it
// but not its stored version. It takes at most coupon.OrderItemsMax documents.
func (svc *Service) EnteredPromotions(v catalog.View, p *catalog.Project, edited []*catalog.Document, now int64) [][]*catalog.Campaign {
	stored := slices.Clone(edited)

	for i, d := range edited {
		if old := v.Document(d.Ordinal); old != nil {
			stored[i] = old
		}
	}

	before := svc.memberships(v, p, stored, now)
	entered := make([][]*catalog.Campaign, len(edited))

	for m := range svc.memberships(v, p, edited, now) { // order: callers only count them
		if isNew := stored[m.item] == edited[m.item]; isNew || !before[m] {
			entered[m.item] = append(entered[m.item], m.campaign)
		}
	}

	return entered
}

func (svc *Service) memberships(v catalog.View, p *catalog.Project, items []*catalog.Document, now int64) map[membership]bool {
	isRunning := func(start, end int64) bool { return start <= now && (end == 0 || now < end) }

	var matches []TierMatch

	for _, e := range svc.redemption.OfferIndex(v, p.Ordinal).All([]offerindex.Kind{offerindex.AutomaticTier, offerindex.ManualTier}) {
		if e.Tier != nil && isRunning(e.Campaign.Start, e.Campaign.End) && isRunning(e.Tier.Start, e.Tier.End) {
			matches = append(matches, TierMatch{Entry: e})
		}
	}

	if len(matches) == 0 || len(items) == 0 {
		return nil
	}

	matchTiers(matches, pricing.NewDocumentList(svc.redemption.CatalogAt(v, p), items, now), p, 0)

	found := map[membership]bool{}

	for _, match := range matches {
		for _, item := range match.Items {
			found[membership{item, match.Campaign}] = true
		}
	}

	return found
}
