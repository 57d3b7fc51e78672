package redemption

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerindex"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/catalog"
)

// matchingTiers returns the tiers of automatic campaigns that may apply to the order, including those
// that only miss a minimum amount.
func (ld *loader) matchingTiers() ([]*offerindex.Entry, error) {
	items := ld.effectiveItems()

	// The request may yet turn out to refer to the redeemed lines; see resolveIntendedOrder.
	if ld.IsRedeemedOrder() && ld.replaces == nil {
		bought, err := ld.priorOrder.order.Purchase()
		if err != nil {
			return nil, domain.WireError(ld.Call, err)
		}

		items = slices.Concat(items, bought.Order.Items)
	}

	indexed := ld.matchingEntries(items, offerindex.Query{Kinds: []offerindex.Kind{offerindex.AutomaticTier, offerindex.RegularPrice}})

	return ld.withAssumedTiers(indexed), nil
}

// withAssumedTiers replaces the index's tiers of a previewed campaign, which may be a draft or have
// unsaved changes.
func (ld *loader) withAssumedTiers(indexed []*offerindex.Entry) []*offerindex.Entry {
	assumed := ld.assume.Campaign
	if assumed == nil {
		return indexed
	}

	tiers := slices.DeleteFunc(slices.Clone(indexed), func(e *offerindex.Entry) bool { return e.Campaign.Ordinal == assumed.Ordinal })

	for _, tier := range ld.Service.LiveTiers(ld.View, assumed) {
		tiers = append(tiers, &offerindex.Entry{Campaign: assumed, Document: tier})
	}

	return tiers
}

// IsLive reports whether a campaign is enabled and has not expired.
func IsLive(v catalog.View, c *catalog.Campaign) bool {
	return c.Active && (c.End == 0 || c.End > v.Time())
}

// LiveTiers returns the enabled, unexpired tiers of a campaign, which may differ from the stored one.
func (svc *Service) LiveTiers(v catalog.View, c *catalog.Campaign) (tiers []*catalog.Document) {
	if !IsLive(v, c) || !offerterms.IsPromotion(c) {
		return nil
	}

	for _, d := range svc.domain.TiersOf(v, c.Ordinal) {
		if t, ok := svc.domain.Tiers.Of(d); ok && !t.Off && (t.End == 0 || t.End > v.Time()) {
			tiers = append(tiers, d)
		}
	}

	return tiers
}
