package client

import (
	"context"
	"net/http"
	"strconv"

	"github.com/scrip-engine/scrip/wire"
)

// CreatePromotionTier adds a tier, an offer without a code, to a campaign of the type PROMOTION,
// which is named by its name or id. Options: Key.
func (c *Client) CreatePromotionTier(ctx context.Context, campaign string, req *wire.PromotionTierCreate, opts ...Option) (*wire.PromotionTier, error) {
	return send[wire.PromotionTier](ctx, c, writeCall(http.MethodPost, opts, "promotions", campaign, "tiers"), req)
}

// PromotionTier reads a tier.
func (c *Client) PromotionTier(ctx context.Context, id string) (*wire.PromotionTier, error) {
	return get[wire.PromotionTier](ctx, c, readCall("promotions", "tiers", id))
}

// UpdatePromotionTier changes the fields that are set, for all later redemptions (P7).
func (c *Client) UpdatePromotionTier(ctx context.Context, id string, req *wire.PromotionTierUpdate) (*wire.PromotionTier, error) {
	return send[wire.PromotionTier](ctx, c, writeCall(http.MethodPut, nil, "promotions", "tiers", id), req)
}

// EnablePromotionTier enables a tier.
func (c *Client) EnablePromotionTier(ctx context.Context, id string) (*wire.PromotionTier, error) {
	return send[wire.PromotionTier](ctx, c, writeCall(http.MethodPost, nil, "promotions", "tiers", id, "enable"), nil)
}

// DisablePromotionTier disables a tier for all later redemptions (P7).
func (c *Client) DisablePromotionTier(ctx context.Context, id string) (*wire.PromotionTier, error) {
	return send[wire.PromotionTier](ctx, c, writeCall(http.MethodPost, nil, "promotions", "tiers", id, "disable"), nil)
}

// DeletePromotionTier deletes a tier. Its redemptions stay.
func (c *Client) DeletePromotionTier(ctx context.Context, id string) error {
	return c.do(ctx, writeCall(http.MethodDelete, nil, "promotions", "tiers", id), nil)
}

// TierQuery filters promotion tiers.
type TierQuery struct {
	Page
	// Available filters by whether a tier is enabled and within its dates.
	Available wire.Opt[bool]
}

// PromotionTiers lists the tiers of all campaigns.
func (c *Client) PromotionTiers(ctx context.Context, q TierQuery) (*wire.List[wire.PromotionTier], error) {
	values := q.Page.values()
	if available, ok := q.Available.Get(); ok {
		values.Set("is_available", strconv.FormatBool(available))
	}
	return get[wire.List[wire.PromotionTier]](ctx, c, readCall("promotions", "tiers").withQuery(values))
}

// CampaignTiers lists the tiers of a campaign in their hierarchy.
func (c *Client) CampaignTiers(ctx context.Context, campaign string) (*wire.List[wire.PromotionTier], error) {
	return get[wire.List[wire.PromotionTier]](ctx, c, readCall("promotions", campaign, "tiers"))
}

// ValidatePromotions finds the tiers that apply to the order of the request, the best first.
func (c *Client) ValidatePromotions(ctx context.Context, req *wire.ValidateRequest) (*wire.PromotionValidation, error) {
	q := queryCall(nil, "promotions", "validation")
	q.pricing = req.Session == nil
	q.body = req.AppendJSON(nil)
	return get[wire.PromotionValidation](ctx, c, q)
}

// CreatePromotionStack groups a campaign's tiers for redemption under one ID. Options: Key.
func (c *Client) CreatePromotionStack(ctx context.Context, campaign string, req *wire.PromotionStackCreate, opts ...Option) (*wire.PromotionStack, error) {
	return send[wire.PromotionStack](ctx, c, writeCall(http.MethodPost, opts, "promotions", campaign, "stacks"), req)
}

// PromotionStack reads a stack.
func (c *Client) PromotionStack(ctx context.Context, campaign, id string) (*wire.PromotionStack, error) {
	return get[wire.PromotionStack](ctx, c, readCall("promotions", campaign, "stacks", id))
}

// UpdatePromotionStack changes the fields that are set.
func (c *Client) UpdatePromotionStack(ctx context.Context, campaign, id string, req *wire.PromotionStackUpdate) (*wire.PromotionStack, error) {
	return send[wire.PromotionStack](ctx, c, writeCall(http.MethodPut, nil, "promotions", campaign, "stacks", id), req)
}

// DeletePromotionStack deletes a stack. Its tiers stay.
func (c *Client) DeletePromotionStack(ctx context.Context, campaign, id string) error {
	return c.do(ctx, writeCall(http.MethodDelete, nil, "promotions", campaign, "stacks", id), nil)
}

// PromotionStacks lists the stacks of all campaigns.
func (c *Client) PromotionStacks(ctx context.Context, p Page) (*wire.List[wire.PromotionStack], error) {
	return get[wire.List[wire.PromotionStack]](ctx, c, readCall("promotions", "stacks").withQuery(p.values()))
}

// CampaignStacks lists the stacks of a campaign.
func (c *Client) CampaignStacks(ctx context.Context, campaign string) (*wire.List[wire.PromotionStack], error) {
	return get[wire.List[wire.PromotionStack]](ctx, c, readCall("promotions", campaign, "stacks"))
}
