package reports

import (
	"cmp"
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/wire"
)

// PromotionResults returns the uses, units, item sales and cost of a promotion, by campaign ID or name.
func (svc *Service) PromotionResults(ctx context.Context, c core.Call, ref string) (*wire.PromotionResults, error) {
	campaign, err := svc.domain.FindCampaign(ctx, &c, ref, core.RoleViewer)
	if err != nil {
		return nil, err
	}

	if !offerterms.IsPromotion(campaign) {
		return nil, core.Fail(&c, wire.KeyInvalidCampaignParams, "Only promotions have results: use the report of this campaign")
	}

	results, err := svc.ResultsOf(ctx, &c, domain.ProjectOf(&c, svc.core.Catalog.View()), []*catalog.Campaign{campaign})
	if err != nil {
		return nil, err
	}

	return &results[0], nil
}

// ListPromotionResults is PromotionResults for a page of campaign IDs, in their order. It omits those that
// identify no promotion, such as one that was just deleted.
func (svc *Service) ListPromotionResults(ctx context.Context, c core.Call, ids []string) (*wire.List[wire.PromotionResults], error) {
	v, p, err := svc.lists.BeginList(ctx, &c)
	if err != nil {
		return nil, err
	}

	if len(ids) == 0 || len(ids) > coupon.ListLimitMax {
		return nil, core.Field(&c, wire.KeyInvalidQueryParams, "campaign_ids", "must have 1 to 100 campaign IDs, separated by commas")
	}

	var promotions []*catalog.Campaign

	for _, id := range ids {
		if campaign, ok := v.CampaignByID(p.Ordinal, id); ok && campaign.Deleted == 0 && offerterms.IsPromotion(campaign) {
			promotions = append(promotions, campaign)
		}
	}

	results, err := svc.ResultsOf(ctx, &c, p, promotions)
	if err != nil {
		return nil, err
	}

	return &wire.List[wire.PromotionResults]{DataRef: wire.ListData, Data: results, Total: int64(len(results))}, nil
}

// ResultsOf returns the results of each promotion, including all writes that this node has applied. The
// caller must have authorized the request.
func (svc *Service) ResultsOf(ctx context.Context, c *core.Call, p *catalog.Project, promotions []*catalog.Campaign) ([]wire.PromotionResults, error) {
	if err := svc.customers.AwaitViews(ctx); err != nil {
		return nil, domain.ViewError(c, err)
	}

	results, ordinals := make([]wire.PromotionResults, len(promotions)), make([]uint32, len(promotions))

	for i, campaign := range promotions {
		ordinals[i] = campaign.Ordinal
		results[i] = wire.PromotionResults{
			Object: "promotion_results", CampaignID: campaign.ID, Currencies: []wire.CurrencyResults{{Currency: p.Currency}},
		}
	}

	err := svc.domain.Views.EachResult(ordinals, func(i int, currency money.Currency, sums views.Results) {
		addResults(&results[i], cmp.Or(currency.String(), p.Currency), sums)
	})
	if err != nil {
		return nil, domain.ViewError(c, err)
	}

	for i := range results {
		slices.SortFunc(results[i].Currencies[1:], func(a, b wire.CurrencyResults) int { return cmp.Compare(a.Currency, b.Currency) })
	}

	return results, nil
}

func addResults(out *wire.PromotionResults, currency string, sums views.Results) {
	out.Uses += sums.Uses
	out.Units += sums.Items.Units

	at := slices.IndexFunc(out.Currencies, func(row wire.CurrencyResults) bool { return row.Currency == currency })
	if at < 0 {
		at = len(out.Currencies)
		out.Currencies = append(out.Currencies, wire.CurrencyResults{Currency: currency})
	}

	row := &out.Currencies[at]
	row.Uses += sums.Uses
	row.Units += sums.Items.Units
	row.ItemSalesAmount += sums.Items.Amount
	row.CostAmount += sums.Cost
}
