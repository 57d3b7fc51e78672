package httpapi

import (
	"context"
	"strings"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/staff"
	"github.com/scrip-engine/scrip/wire"
)

// promotionReporter is optional, because adding methods to Engine would break its implementations.
type promotionReporter interface {
	PromotionResults(ctx context.Context, c engine.Call, campaign string) (*wire.PromotionResults, error)
	ListPromotionResults(ctx context.Context, c engine.Call, ids []string) (*wire.List[wire.PromotionResults], error)
	ProductPromotions(ctx context.Context, c engine.Call, product string, p engine.Page) (*wire.List[wire.ProductPromotion], error)
	SKUPromotions(ctx context.Context, c engine.Call, sku string, p engine.Page) (*wire.List[wire.ProductPromotion], error)
}

var _ promotionReporter = (*engine.Engine)(nil)

func promotionReportRoutes() []route {
	return []route{
		{method: get, path: "/v1/campaigns/{campaignId}/results", name: "campaigns.results", access: accessRead, area: staff.Offers, data: dataNone, priority: priorityReport, body: bodyNone, handle: getPromotionResults},
		{method: get, path: "/v1/promotions/results", name: "promotions.results", access: accessRead, area: staff.Offers, data: dataNone, priority: priorityReport, body: bodyNone, handle: listPromotionResults, idList: "campaign_ids"},
		{method: get, path: "/v1/products/{productId}/promotions", name: "products.promotions", access: accessRead, area: staff.Offers, data: dataNone, priority: priorityReport, body: bodyNone, handle: listProductPromotions},
		{method: get, path: "/v1/skus/{skuId}/promotions", name: "skus.promotions", access: accessRead, area: staff.Offers, data: dataNone, priority: priorityReport, body: bodyNone, handle: listSKUPromotions},
	}
}

func (x *exchange) promotionReporter() (promotionReporter, error) {
	reporter, ok := x.server.engine.(promotionReporter)
	if !ok {
		return nil, reject(wire.KeyNotSupported, "This engine does not report on promotions")
	}

	return reporter, nil
}

func getPromotionResults(x *exchange) error {
	r, err := x.promotionReporter()
	if err != nil {
		return err
	}

	return readOne(x, r.PromotionResults)
}

func listPromotionResults(x *exchange) error {
	r, err := x.promotionReporter()
	if err != nil {
		return err
	}

	q := x.query()
	ids := strings.FieldsFunc(q.text("campaign_ids"), func(c rune) bool { return c == ',' || c == ' ' })

	return handleQuery(x, q, ids, r.ListPromotionResults)
}

func listProductPromotions(x *exchange) error {
	r, err := x.promotionReporter()
	if err != nil {
		return err
	}

	q := x.query()

	return handleNestedQuery(x, q, q.numberedPage(), r.ProductPromotions)
}

func listSKUPromotions(x *exchange) error {
	r, err := x.promotionReporter()
	if err != nil {
		return err
	}

	q := x.query()

	return handleNestedQuery(x, q, q.numberedPage(), r.SKUPromotions)
}

// numberedPage is page for a list without cursors, orders or filters.
func (q *query) numberedPage() engine.Page {
	return engine.Page{
		Limit:  int(q.number("limit", 1, coupon.ListLimitMax, coupon.ListLimitDefault)),
		Number: int(q.number("page", 1, pageNumberMax, 1)),
	}
}
