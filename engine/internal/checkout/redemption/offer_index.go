package redemption

import (
	"cmp"

	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerindex"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

func (in *requestState) IsRedeemedOrder() bool {
	return in.priorOrder.order != nil && len(in.priorOrder.order.Redemptions) > 0
}

func (in *requestState) effectiveItems() []wire.OrderItem {
	if o := in.effectiveOrder(); o != nil {
		return o.Items
	}

	return nil
}

func (in *requestState) offerIndex() *offerindex.Index {
	return in.Service.offers.At(in.View, in.Project.Ordinal)
}

func (in *requestState) matchingEntries(items []wire.OrderItem, query offerindex.Query) []*offerindex.Entry {
	return in.matchIn(in.offerIndex(), items, query)
}

// matchIn returns the entries of an index that may apply to the items. The result is valid until the
// next call.
func (in *requestState) matchIn(index *offerindex.Index, items []wire.OrderItem, query offerindex.Query) []*offerindex.Entry {
	if in.search == nil {
		in.search = fromPool[offerindex.Search](&in.Service.searches)
	}

	now := cmp.Or(in.SimulatedTime(), max(in.Now, in.View.Time(), in.Service.core.Clock.UnixMilli()))

	return index.Match(in.search, in.workspace.Lines(in.Service.CatalogAt(in.View, in.Project), items, now), query)
}

// OfferIndex returns the index of a project's offers in a catalog version.
func (svc *Service) OfferIndex(v catalog.View, project uint32) *offerindex.Index {
	return svc.offers.At(v, project)
}

// PromotionOf returns the terms of an indexed tier, without its counters.
func (svc *Service) PromotionOf(v catalog.View, p *catalog.Project, entry *offerindex.Entry) *pricing.Offer {
	code := &loadedCode{indexed: entry}
	code.Offer = pricing.Offer{Campaign: entry.Campaign, TierDocument: entry.Document, Tier: entry.Tier.Tier, IsPromotion: true, Exists: true}
	code.Look = &shard.Look{View: tables.CodeView{Campaign: entry.Campaign.Ordinal}}
	code.Requested = &wire.Redeemable{Object: wire.ObjectPromotionTier, ID: entry.Document.ID}

	ld := loader{requestState: requestState{Service: svc, View: v, Project: p}}
	ld.loadRules(code)
	ld.loadDiscount(code)

	return &code.Offer
}
