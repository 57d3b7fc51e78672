package qualification

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerindex"
	"github.com/scrip-engine/scrip/engine/internal/pricing/orderlines"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

// TierMatch is a promotion tier in which some items can take part.
type TierMatch struct {
	*offerindex.Entry
	Items       []int                  // ascending
	Best        discount.Participation // of any item
	Collections []string               // those of the discount that have an item, by ID or name
}

// TiersFor returns the live tiers whose discount covers any of the items, whatever else it needs.
func (svc *Service) TiersFor(v catalog.View, p *catalog.Project, items []wire.OrderItem, now int64) []TierMatch {
	entries := svc.redemption.OfferIndex(v, p.Ordinal).All([]offerindex.Kind{offerindex.AutomaticTier, offerindex.ManualTier})

	matches := make([]TierMatch, 0, len(entries))
	for _, e := range entries {
		if e.Tier != nil {
			matches = append(matches, TierMatch{Entry: e})
		}
	}

	first := 0

	for cart := range slices.Chunk(items, coupon.OrderItemsMax) {
		matchTiers(matches, pricing.NewItemList(svc.redemption.CatalogAt(v, p), cart, now), p, first)

		first += len(cart)
	}

	return slices.DeleteFunc(matches, func(m TierMatch) bool { return len(m.Items) == 0 })
}

// matchTiers adds the lines of a cart to matches, numbered from first.
func matchTiers(matches []TierMatch, cart *pricing.Cart, p *catalog.Project, first int) {
	items := cart.Order.Items
	for i := range items {
		items[i].Role = orderlines.RoleOf(p, &items[i])
	}

	cart.AttachProducts()

	matcher := discount.NewMatcher(items)

	for i := range matches {
		match := &matches[i]

		benefit := scopedDiscountOf(match.Tier)

		matcher.Each(benefit, func(item int, as discount.Participation) {
			match.Items, match.Best = append(match.Items, first+item), max(match.Best, as)
			match.addCollections(benefit, &items[item])
		})
	}
}

func scopedDiscountOf(tier *offerindex.Tier) *discount.Discount {
	var code pricing.Offer
	for _, rule := range tier.Rules {
		code.Rules = append(code.Rules, pricing.Rule{ValidationRule: rule.Stored, Rules: rule.Compiled})
	}

	return code.Scoped(&tier.CompiledDiscount)
}

func (m *TierMatch) addCollections(d *discount.Discount, it *discount.Item) {
	var mentions discount.Mentions
	mentions.AddDiscount(d)

	for _, collection := range mentions.Collections {
		if !slices.Contains(m.Collections, collection) && it.Known.In(collection) == discount.Yes {
			m.Collections = append(m.Collections, collection)
		}
	}
}
