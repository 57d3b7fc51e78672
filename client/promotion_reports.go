package client

import (
	"context"
	"net/url"
	"strings"

	"github.com/scrip-engine/scrip/wire"
)

// PromotionResults returns the uses, units, item sales and cost of a promotion, by campaign ID or name.
func (c *Client) PromotionResults(ctx context.Context, campaign string) (*wire.PromotionResults, error) {
	return get[wire.PromotionResults](ctx, c, readCall("campaigns", campaign, "results"))
}

// ListPromotionResults is PromotionResults for up to 100 campaign IDs. It omits those of no promotion.
func (c *Client) ListPromotionResults(ctx context.Context, ids ...string) (*wire.List[wire.PromotionResults], error) {
	query := url.Values{"campaign_ids": {strings.Join(ids, ",")}}

	return get[wire.List[wire.PromotionResults]](ctx, c, readCall("promotions", "results").withQuery(query))
}

// ProductPromotions lists the running and scheduled tiers that cover a product or any of its SKUs.
func (c *Client) ProductPromotions(ctx context.Context, product string, p Page) (*wire.List[wire.ProductPromotion], error) {
	return get[wire.List[wire.ProductPromotion]](ctx, c, readCall("products", product, "promotions").withQuery(p.values()))
}

// SKUPromotions is ProductPromotions for one SKU.
func (c *Client) SKUPromotions(ctx context.Context, sku string, p Page) (*wire.List[wire.ProductPromotion], error) {
	return get[wire.List[wire.ProductPromotion]](ctx, c, readCall("skus", sku, "promotions").withQuery(p.values()))
}
