package client

import (
	"context"
	"net/http"

	"github.com/scrip-engine/scrip/wire"
)

// CreateLoyaltyTiers adds tiers to a program, effective immediately. Options: Key.
func (c *Client) CreateLoyaltyTiers(ctx context.Context, program string, tiers []wire.LoyaltyTierCreate, opts ...Option) ([]wire.LoyaltyTier, error) {
	created, err := send[[]wire.LoyaltyTier](ctx, c, writeCall(http.MethodPost, opts, "loyalties", program, "tiers"), tiers)
	if err != nil {
		return nil, err
	}
	return *created, nil
}

// LoyaltyTier reads a tier of a program.
func (c *Client) LoyaltyTier(ctx context.Context, program, id string) (*wire.LoyaltyTier, error) {
	return get[wire.LoyaltyTier](ctx, c, readCall("loyalties", program, "tiers", id))
}

// LoyaltyTiers lists the tiers of a program.
func (c *Client) LoyaltyTiers(ctx context.Context, program string, p Page) (*wire.List[wire.LoyaltyTier], error) {
	return get[wire.List[wire.LoyaltyTier]](ctx, c, readCall("loyalties", program, "tiers").withQuery(p.values()))
}

// DeleteLoyaltyTier deletes a tier. Members keep their points.
func (c *Client) DeleteLoyaltyTier(ctx context.Context, program, id string) error {
	return c.do(ctx, writeCall(http.MethodDelete, nil, "loyalties", program, "tiers", id), nil)
}

// MemberTiers lists the tier that a member is in, or none.
func (c *Client) MemberTiers(ctx context.Context, codeOrID string) (*wire.List[wire.LoyaltyTier], error) {
	return get[wire.List[wire.LoyaltyTier]](ctx, c, readCall("loyalties", "members", codeOrID, "tiers"))
}

// TierEarningRules lists a program's earning rules as applied to a tier.
func (c *Client) TierEarningRules(ctx context.Context, program, id string, p Page) (*wire.List[wire.EarningRule], error) {
	return get[wire.List[wire.EarningRule]](ctx, c, readCall("loyalties", program, "tiers", id, "earning-rules").withQuery(p.values()))
}

// TierRewards lists a program's rewards at a tier's prices.
func (c *Client) TierRewards(ctx context.Context, program, id string, p Page) (*wire.List[wire.MemberReward], error) {
	return get[wire.List[wire.MemberReward]](ctx, c, readCall("loyalties", program, "tiers", id, "rewards").withQuery(p.values()))
}
