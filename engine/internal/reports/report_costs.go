package reports

import (
	"cmp"
	"context"
	"math"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists/listindex"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/wire"
)

// DiscountCosts reports discount costs by campaign for a date range, including all previously
// acknowledged writes.
func (svc *Service) DiscountCosts(ctx context.Context, c core.Call, q queries.ReportQuery) (*wire.DiscountCosts, error) {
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

	search := strings.TrimSpace(q.Search)
	listed, err := svc.campaignsInCosts(ctx, v, p, search)
	if err != nil {
		return nil, domain.ViewError(&c, err)
	}

	rows := &leadingRows[campaignCost]{limit: math.MaxInt, compare: costOrder(v, q.Order)}
	if q.Limit > 0 {
		rows.limit = max(q.Number, 1) * q.Limit
	}

	var given, refunded int64 // in all rows

	whole, asOf, err := svc.domain.Views.EachCampaign(p.Ordinal, edges[0], edges[len(edges)-1], func(ordinal uint32, sum *views.Bucket) {
		if hasCost := sum.Discount != 0 || sum.DiscountBack != 0; hasCost && listed.Has(ordinal) {
			rows.add(campaignCost{ordinal: ordinal, given: sum.Discount, refunded: sum.DiscountBack})
			given += sum.Discount
			refunded += sum.DiscountBack
		}
	})
	if err != nil {
		return nil, domain.ViewError(&c, err)
	}

	out := &wire.DiscountCosts{Object: "discount_costs", From: q.From, To: q.To, TimeZone: zone.String(), Currency: p.Currency,
		Data: []wire.CampaignCost{}, Total: discountSums(whole.Discount, whole.DiscountBack), AsOf: wire.Time(asOf)}

	var rest wire.DiscountSums // of standalone codes and deleted campaigns
	if search == "" {
		rest = discountSums(whole.Discount-given, whole.DiscountBack-refunded)
	}
	addCostPage(out, v, &q, rows, rest)

	return out, nil
}

// campaignCost is a row before rendering. Amounts are in minor units.
type campaignCost struct {
	ordinal         uint32
	given, refunded int64
}

// campaignsInCosts returns the undeleted campaigns that match a search, which may be empty.
func (svc *Service) campaignsInCosts(ctx context.Context, v catalog.View, p *catalog.Project, search string) (listindex.Set, error) {
	if search == "" {
		return svc.lists.CampaignOutlines(v, p.Ordinal).Ordinals(), nil
	}

	found, err := svc.lists.CampaignsNamed(ctx, v, p.Ordinal, search)
	if m, ok := v.CampaignByRef(p.Ordinal, search); ok {
		found.Add(m.Ordinal)
	}

	return found, err
}

// costOrder returns the comparison for ReportQuery.Order, and ignores an unknown one. Ties sort by name.
func costOrder(v catalog.View, order string) func(a, b campaignCost) int {
	var key func(campaignCost) int64

	switch order {
	case "cost_amount":
		key = func(r campaignCost) int64 { return r.given - r.refunded }
	case "-discount_amount":
		key = func(r campaignCost) int64 { return -r.given }
	case "-discount_returned_amount":
		key = func(r campaignCost) int64 { return -r.refunded }
	case "campaign":
		key = func(campaignCost) int64 { return 0 }
	default:
		key = func(r campaignCost) int64 { return r.refunded - r.given }
	}

	return func(a, b campaignCost) int {
		if byKey := cmp.Compare(key(a), key(b)); byKey != 0 {
			return byKey
		}

		return strings.Compare(v.Campaign(a.ordinal).Name, v.Campaign(b.ordinal).Name)
	}
}

// addCostPage renders the requested rows. Unless rest is zero, it follows the last campaign.
func addCostPage(out *wire.DiscountCosts, v catalog.View, q *queries.ReportQuery, rows *leadingRows[campaignCost], rest wire.DiscountSums) {
	count := rows.total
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

	for _, row := range rows.sorted()[from:] {
		m := v.Campaign(row.ordinal)
		sums := discountSums(row.given, row.refunded)
		out.Data = append(out.Data, wire.CampaignCost{CampaignID: m.ID, Campaign: m.Name, DiscountSums: sums})
	}
	if until > rows.total {
		out.Data = append(out.Data, wire.CampaignCost{DiscountSums: rest})
	}
}

func discountSums(given, refunded int64) wire.DiscountSums {
	return wire.DiscountSums{DiscountAmount: given, DiscountReturned: refunded, Cost: given - refunded}
}
