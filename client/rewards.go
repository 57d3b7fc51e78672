package client

import (
	"context"
	"net/http"

	"github.com/scrip-engine/scrip/wire"
)

// CreateReward creates a reward. Options: Key.
func (c *Client) CreateReward(ctx context.Context, req *wire.RewardPut, opts ...Option) (*wire.Reward, error) {
	return send[wire.Reward](ctx, c, writeCall(http.MethodPost, opts, "rewards"), req)
}

// Reward reads a reward.
func (c *Client) Reward(ctx context.Context, id string) (*wire.Reward, error) {
	return get[wire.Reward](ctx, c, readCall("rewards", id))
}

// Rewards lists rewards.
func (c *Client) Rewards(ctx context.Context, p Page) (*wire.List[wire.Reward], error) {
	return get[wire.List[wire.Reward]](ctx, c, readCall("rewards").withQuery(p.values()))
}

// UpdateReward changes the fields that are set.
func (c *Client) UpdateReward(ctx context.Context, id string, req *wire.RewardPut) (*wire.Reward, error) {
	return send[wire.Reward](ctx, c, writeCall(http.MethodPut, nil, "rewards", id), req)
}

// DeleteReward deletes a reward. Members keep those already redeemed.
func (c *Client) DeleteReward(ctx context.Context, id string) error {
	return c.do(ctx, writeCall(http.MethodDelete, nil, "rewards", id), nil)
}

// AssignReward adds a reward to a program at a price in points. Options: Key.
func (c *Client) AssignReward(ctx context.Context, program, reward string, points int64, opts ...Option) (*wire.RewardAssignment, error) {
	return send[wire.RewardAssignment](ctx, c, writeCall(http.MethodPost, opts, "rewards", reward, "assignments"),
		&wire.RewardAssign{Campaign: program, Parameters: priceOf(points)})
}

func priceOf(points int64) *wire.AssignmentParameters {
	return &wire.AssignmentParameters{Loyalty: wire.RewardPrice{Points: wire.Some(points)}}
}

// RewardAssignments lists a program's reward prices.
func (c *Client) RewardAssignments(ctx context.Context, program string, p Page) (*wire.List[wire.RewardAssignment], error) {
	return get[wire.List[wire.RewardAssignment]](ctx, c, readCall("loyalties", program, "rewards").withQuery(p.values()))
}

// UpdateRewardAssignment changes a reward's price in a program.
func (c *Client) UpdateRewardAssignment(ctx context.Context, program, id string, points int64) (*wire.RewardAssignment, error) {
	return send[wire.RewardAssignment](ctx, c, writeCall(http.MethodPut, nil, "loyalties", program, "rewards", id), &wire.RewardAssign{Parameters: priceOf(points)})
}

// DeleteRewardAssignment removes a reward from a program.
func (c *Client) DeleteRewardAssignment(ctx context.Context, program, id string) error {
	return c.do(ctx, writeCall(http.MethodDelete, nil, "loyalties", program, "rewards", id), nil)
}

// MemberRewards lists the rewards offered to a member.
func (c *Client) MemberRewards(ctx context.Context, codeOrID string, p Page) (*wire.List[wire.MemberReward], error) {
	return get[wire.List[wire.MemberReward]](ctx, c, readCall("loyalties", "members", codeOrID, "rewards").withQuery(p.values()))
}

// RedeemReward spends points of a card for a reward. Options: Key.
func (c *Client) RedeemReward(ctx context.Context, codeOrID, reward string, opts ...Option) (*wire.Redemption, error) {
	return send[wire.Redemption](ctx, c, writeCall(http.MethodPost, opts, "loyalties", "members", codeOrID, "redemption"),
		map[string]any{"reward": map[string]string{"id": reward}})
}
