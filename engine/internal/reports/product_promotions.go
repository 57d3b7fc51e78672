package reports

import (
	"cmp"
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/checkout/qualification"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

// ProductPromotions lists the running and scheduled tiers that cover a product or any of its SKUs, by
// start date. It reads only the size and number of the page.
func (svc *Service) ProductPromotions(ctx context.Context, c core.Call, ref string, page queries.Page) (*wire.List[wire.ProductPromotion], error) {
	v, p, err := svc.lists.BeginList(ctx, &c)
	if err != nil {
		return nil, err
	}

	product, ok := v.DocumentByRef(p.Ordinal, catalog.DocumentProduct, ref)
	if !ok {
		return nil, core.Missing(&c, "product", ref)
	}

	var lines []wire.OrderItem
	for _, sku := range v.DocumentsOfParent(product.Ordinal) {
		lines = append(lines, lineOfSKU(sku))
	}

	if len(lines) == 0 {
		lines = []wire.OrderItem{{ProductID: product.ID, SourceID: product.Key}}
	}

	return svc.promotionsOf(v, p, lines, page), nil
}

// SKUPromotions is ProductPromotions for one SKU.
func (svc *Service) SKUPromotions(ctx context.Context, c core.Call, ref string, page queries.Page) (*wire.List[wire.ProductPromotion], error) {
	v, p, err := svc.lists.BeginList(ctx, &c)
	if err != nil {
		return nil, err
	}

	sku, ok := v.DocumentByRef(p.Ordinal, catalog.DocumentSKU, ref)
	if !ok {
		return nil, core.Missing(&c, "sku", ref)
	}

	return svc.promotionsOf(v, p, []wire.OrderItem{lineOfSKU(sku)}, page), nil
}

func lineOfSKU(sku *catalog.Document) wire.OrderItem {
	return wire.OrderItem{SKUID: sku.ID, SourceID: sku.Key, RelatedObject: wire.ObjectSKU}
}

func (svc *Service) promotionsOf(v catalog.View, p *catalog.Project, lines []wire.OrderItem, page queries.Page) *wire.List[wire.ProductPromotion] {
	now := svc.core.Clock.UnixMilli()

	// The index drops an ended tier only with the catalog's next write.
	matches := slices.DeleteFunc(svc.qualification.TiersFor(v, p, lines, now), func(m qualification.TierMatch) bool {
		return endOf(m) != 0 && endOf(m) <= max(now, startOf(m))
	})
	slices.SortStableFunc(matches, func(a, b qualification.TierMatch) int { return cmp.Compare(startOf(a), startOf(b)) })

	from, until := pageBounds(page.Number, lists.SizeOf(page), len(matches))
	out := &wire.List[wire.ProductPromotion]{DataRef: wire.ListData, Total: int64(len(matches)), HasMore: until < len(matches)}

	for _, match := range matches[from:until] {
		out.Data = append(out.Data, svc.renderTierMatch(v, match, lines, now))
	}

	return out
}

func startOf(m qualification.TierMatch) int64 { return max(m.Campaign.Start, m.Tier.Start) }

// endOf returns 0 if neither the campaign nor the tier ends.
func endOf(m qualification.TierMatch) int64 {
	return min(cmp.Or(m.Campaign.End, m.Tier.End), cmp.Or(m.Tier.End, m.Campaign.End))
}

func (svc *Service) renderTierMatch(v catalog.View, m qualification.TierMatch, lines []wire.OrderItem, now int64) wire.ProductPromotion {
	roles := [...]string{discount.AsRequired: wire.ProductRequired, discount.AsDiscounted: wire.ProductDiscounted, discount.AsGift: wire.ProductGift}

	out := wire.ProductPromotion{
		Object:         "product_promotion",
		CampaignID:     m.Campaign.ID,
		CampaignName:   m.Campaign.Name,
		Automatic:      m.Campaign.Automatic,
		State:          wire.StateRunning,
		StartDate:      wire.Time(startOf(m)),
		ExpirationDate: wire.Time(endOf(m)),
		Role:           roles[m.Best],
		Collections:    []wire.CollectionName{},
		Tier:           svc.render.Tier(v, m.Document),
	}

	if startOf(m) > now {
		out.State = wire.StateScheduled
	}

	for _, ref := range m.Collections {
		if d, ok := v.DocumentByRef(m.Campaign.Project, catalog.DocumentCollection, ref); ok {
			out.Collections = append(out.Collections, wire.CollectionName{ID: d.ID, Name: d.Key})
		}
	}

	if len(m.Items) < len(lines) {
		for _, i := range m.Items {
			out.SKUIDs = append(out.SKUIDs, lines[i].SKUID)
		}
	}

	return out
}
