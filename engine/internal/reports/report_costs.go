package reports

import (
	"cmp"
	"context"
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/wire"
)

// DiscountCosts reports discount costs by campaign for a date range, including all previously
// acknowledged writes.
func (svc *Service) DiscountCosts(ctx context.Context, c core.Call, q ReportQuery) (*wire.DiscountCosts, error) {
	v, p, err := svc.lists.BeginList(ctx, &c)
	if err != nil {
		return nil, err
	}
	zone := svc.domain.ZoneOf(p, new(catalog.Campaign))
	edges, err := svc.daysOf(&c, &q, zone)
	if err != nil {
		return nil, err
	}
	for _, g := range svc.core.Shards {
		if _, err := svc.domain.AwaitViewsUntil(ctx, &c, g, 0); err != nil {
			return nil, err
		}
	}
	var ordinals []uint32
	for m := range v.Campaigns(p.Ordinal) {
		ordinals = append(ordinals, m.Ordinal)
	}
	rest, each, asOf, err := svc.domain.Views.ByCampaign(p.Ordinal, ordinals, edges[0], edges[len(edges)-1])
	if err != nil {
		return nil, domain.ViewError(&c, err)
	}
	out := &wire.DiscountCosts{Object: "discount_costs", From: q.From, To: q.To, TimeZone: zone.String(), Currency: p.Currency,
		Data: []wire.CampaignCost{}, Total: discountSums(rest.Discount, rest.DiscountBack), AsOf: wire.Time(asOf)}
	for i := range each {
		if b := &each[i]; b.Discount != 0 || b.DiscountBack != 0 {
			m := v.Campaign(ordinals[i])
			out.Data = append(out.Data, wire.CampaignCost{CampaignID: m.ID, Campaign: m.Name, DiscountSums: discountSums(b.Discount, b.DiscountBack)})
			rest.Discount, rest.DiscountBack = rest.Discount-b.Discount, rest.DiscountBack-b.DiscountBack
		}
	}
	slices.SortFunc(out.Data, func(a, b wire.CampaignCost) int {
		return cmp.Or(cmp.Compare(b.Cost, a.Cost), cmp.Compare(a.Campaign, b.Campaign))
	})
	if rest.Discount != 0 || rest.DiscountBack != 0 {
		out.Data = append(out.Data, wire.CampaignCost{DiscountSums: discountSums(rest.Discount, rest.DiscountBack)})
	}
	return out, nil
}

func discountSums(given, refunded int64) wire.DiscountSums {
	return wire.DiscountSums{DiscountAmount: given, DiscountReturned: refunded, Cost: given - refunded}
}
