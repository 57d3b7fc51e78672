package httpapi

import (
	"strings"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/coupon"
)

func promotionReportRoutes(e *engine.Services) []route {
	return []route{
		{method: get, path: "/v1/campaigns/{campaignId}/results", name: "campaigns.results", access: accessRead, area: staff.Offers, data: dataNone, priority: priorityReport, body: bodyNone, handle: byID(e.Reports.PromotionResults)},
		{method: get, path: "/v1/promotions/results", name: "promotions.results", access: accessRead, area: staff.Offers, data: dataNone, priority: priorityReport, body: bodyNone, handle: listPromotionResults, idList: "campaign_ids"},
		{method: get, path: "/v1/products/{productId}/promotions", name: "products.promotions", access: accessRead, area: staff.Offers, data: dataNone, priority: priorityReport, body: bodyNone, handle: listProductPromotions},
		{method: get, path: "/v1/skus/{skuId}/promotions", name: "skus.promotions", access: accessRead, area: staff.Offers, data: dataNone, priority: priorityReport, body: bodyNone, handle: listSKUPromotions},
	}
}

func listPromotionResults(x *exchange) error {
	q := x.query()
	ids := strings.FieldsFunc(q.text("campaign_ids"), func(c rune) bool { return c == ',' || c == ' ' })

	return handleQuery(x, q, ids, x.server.engine.Reports.ListPromotionResults)
}

func listProductPromotions(x *exchange) error {
	q := x.query()

	return handleNestedQuery(x, q, q.numberedPage(), x.server.engine.Reports.ProductPromotions)
}

func listSKUPromotions(x *exchange) error {
	q := x.query()

	return handleNestedQuery(x, q, q.numberedPage(), x.server.engine.Reports.SKUPromotions)
}

// numberedPage is page for a list without cursors, orders or filters.
func (q *query) numberedPage() queries.Page {
	return queries.Page{
		Limit:  int(q.number("limit", 1, coupon.ListLimitMax, coupon.ListLimitDefault)),
		Number: int(q.number("page", 1, pageNumberMax, 1)),
	}
}
