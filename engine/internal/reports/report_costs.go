package reports

import (
	"cmp"
	"context"
	"strings"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/views"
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
	compare, err := costOrder(&c, q.Order)
	if err != nil {
		return nil, err
	}

	for _, g := range svc.core.Shards {
		if _, err := svc.domain.AwaitViewsUntil(ctx, &c, g, 0); err != nil {
			return nil, err
		}
	}

	search := strings.TrimSpace(q.Search)
	inName := lists.FoldAccents(search).IsIn

	var rows []campaignCost
	whole, asOf, err := svc.domain.Views.EachCampaign(p.Ordinal, edges[0], edges[len(edges)-1], func(ordinal uint32, sum *views.Bucket) {
		row := campaignCost{campaign: v.Campaign(ordinal), given: sum.Discount, refunded: sum.DiscountBack}
		if row.isListed() && (search == "" || search == row.campaign.ID || inName(row.campaign.Name)) {
			rows = appendDoubling(rows, row)
		}
	})
	if err != nil {
		return nil, domain.ViewError(&c, err)
	}

	out := &wire.DiscountCosts{Object: "discount_costs", From: q.From, To: q.To, TimeZone: zone.String(), Currency: p.Currency,
		Data: []wire.CampaignCost{}, Total: discountSums(whole.Discount, whole.DiscountBack), AsOf: wire.Time(asOf)}

	var rest wire.DiscountSums
	if search == "" {
		rest = unlistedCost(&whole, rows)
	}
	addCostPage(out, &q, rows, rest, compare)

	return out, nil
}

// campaignCost is a row before rendering. Amounts are in minor units.
type campaignCost struct {
	campaign        *catalog.Campaign
	given, refunded int64
}

func (r campaignCost) isListed() bool {
	exists := r.campaign != nil && r.campaign.Deleted == 0

	return exists && (r.given != 0 || r.refunded != 0)
}

// costOrder returns the comparison for ReportQuery.Order. Ties sort by name.
func costOrder(c *core.Call, order string) (func(a, b campaignCost) int, error) {
	var key func(campaignCost) int64

	switch order {
	case "", "-cost_amount":
		key = func(r campaignCost) int64 { return r.refunded - r.given }
	case "cost_amount":
		key = func(r campaignCost) int64 { return r.given - r.refunded }
	case "-discount_amount":
		key = func(r campaignCost) int64 { return -r.given }
	case "-discount_returned_amount":
		key = func(r campaignCost) int64 { return -r.refunded }
	case "campaign":
		key = func(campaignCost) int64 { return 0 }
	default:
		return nil, core.Field(c, wire.KeyInvalidQueryParams, "order",
			"must be one of -cost_amount, cost_amount, -discount_amount, -discount_returned_amount, campaign")
	}

	return func(a, b campaignCost) int {
		if byKey := cmp.Compare(key(a), key(b)); byKey != 0 {
			return byKey
		}

		return strings.Compare(a.campaign.Name, b.campaign.Name)
	}, nil
}

// unlistedCost returns the cost of standalone codes and deleted campaigns.
func unlistedCost(whole *views.Bucket, rows []campaignCost) wire.DiscountSums {
	given, refunded := whole.Discount, whole.DiscountBack
	for _, row := range rows {
		given -= row.given
		refunded -= row.refunded
	}

	return discountSums(given, refunded)
}

// addCostPage renders the requested rows. Unless rest is zero, it follows the last campaign.
func addCostPage(out *wire.DiscountCosts, q *ReportQuery, rows []campaignCost, rest wire.DiscountSums, compare func(a, b campaignCost) int) {
	count := len(rows)
	if rest != (wire.DiscountSums{}) {
		count++
	}

	from, until := 0, count
	if q.Limit > 0 {
		from, until = pageBounds(q.Number, q.Limit, count)
		out.RowCount, out.HasMore = int64(count), until < count
	}
	if from == until {
		return
	}

	for _, row := range firstSorted(rows, until, compare)[from:] {
		sums := discountSums(row.given, row.refunded)
		out.Data = append(out.Data, wire.CampaignCost{CampaignID: row.campaign.ID, Campaign: row.campaign.Name, DiscountSums: sums})
	}
	if until > len(rows) {
		out.Data = append(out.Data, wire.CampaignCost{DiscountSums: rest})
	}
}

func discountSums(given, refunded int64) wire.DiscountSums {
	return wire.DiscountSums{DiscountAmount: given, DiscountReturned: refunded, Cost: given - refunded}
}
