package client

import (
	"context"
	"net/http"

	"github.com/scrip-engine/scrip/wire"
)

// CreateLoyaltyTiers adds tiers to a program. Members are in them at once. Options: Key.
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

// DeleteLoyaltyTier takes a tier out of its program. What its members have earned stays.
func (c *Client) DeleteLoyaltyTier(ctx context.Context, program, id string) error {
	return c.do(ctx, changing(http.MethodDelete, nil, "loyalties", program, "tiers", id), nil)
}

// MemberTiers lists the tier that a member is in, or none.
func (c *Client) MemberTiers(ctx context.Context, codeOrID string) (*wire.List[wire.LoyaltyTier], error) {
	return get[wire.List[wire.LoyaltyTier]](ctx, c, reading("loyalties", "members", codeOrID, "tiers"))
}

// TierEarningRules lists the earning rules of a program as they are for the members of a tier.
func (c *Client) TierEarningRules(ctx context.Context, program, id string, p Page) (*wire.List[wire.EarningRule], error) {
	return get[wire.List[wire.EarningRule]](ctx, c, reading("loyalties", program, "tiers", id, "earning-rules").ask(p.values()))
}

// TierRewards lists the rewards of a program with what they cost the members of a tier.
func (c *Client) TierRewards(ctx context.Context, program, id string, p Page) (*wire.List[wire.MemberReward], error) {
	return get[wire.List[wire.MemberReward]](ctx, c, reading("loyalties", program, "tiers", id, "rewards").ask(p.values()))
}
