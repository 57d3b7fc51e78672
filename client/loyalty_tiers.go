package client

import (
	"context"
	"net/http"

	"github.com/scrip-engine/scrip/wire"
)

// CreateLoyaltyTiers adds tiers to a program, effective immediately. Options: Key.
func (c *Client) CreateLoyaltyTiers(ctx context.Context, program string, tiers []wire.LoyaltyTierCreate, opts ...Option) ([]wire.LoyaltyTier, error) {
	made, err := send[[]wire.LoyaltyTier](ctx, c, changing(http.MethodPost, opts, "loyalties", program, "tiers"), tiers)
	if err != nil {
		return nil, err
	}
	return *made, nil
}

// LoyaltyTier reads a tier of a program.
func (c *Client) LoyaltyTier(ctx context.Context, program, id string) (*wire.LoyaltyTier, error) {
	return get[wire.LoyaltyTier](ctx, c, reading("loyalties", program, "tiers", id))
}

// LoyaltyTiers lists the tiers of a program.
func (c *Client) LoyaltyTiers(ctx context.Context, program string, p Page) (*wire.List[wire.LoyaltyTier], error) {
	return get[wire.List[wire.LoyaltyTier]](ctx, c, reading("loyalties", program, "tiers").ask(p.values()))
}

// DeleteLoyaltyTier deletes a tier. Members keep their points.
func (c *Client) DeleteLoyaltyTier(ctx context.Context, program, id string) error {
	return c.do(ctx, changing(http.MethodDelete, nil, "loyalties", program, "tiers", id), nil)
}

// MemberTiers lists the tier that a member is in, or none.
func (c *Client) MemberTiers(ctx context.Context, codeOrID string) (*wire.List[wire.LoyaltyTier], error) {
	return get[wire.List[wire.LoyaltyTier]](ctx, c, reading("loyalties", "members", codeOrID, "tiers"))
}

// TierEarningRules lists a program's earning rules as applied to a tier.
func (c *Client) TierEarningRules(ctx context.Context, program, id string, p Page) (*wire.List[wire.EarningRule], error) {
	return get[wire.List[wire.EarningRule]](ctx, c, reading("loyalties", program, "tiers", id, "earning-rules").ask(p.values()))
}

// TierRewards lists a program's rewards at a tier's prices.
func (c *Client) TierRewards(ctx context.Context, program, id string, p Page) (*wire.List[wire.MemberReward], error) {
	return get[wire.List[wire.MemberReward]](ctx, c, reading("loyalties", program, "tiers", id, "rewards").ask(p.values()))
}
