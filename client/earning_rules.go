package client

import (
	"context"
	"net/http"

	"github.com/scrip-engine/scrip/wire"
)

// CreateEarningRules adds rules to a loyalty program: orders that are paid from then on earn points
// by them. Options: Key.
func (c *Client) CreateEarningRules(ctx context.Context, program string, rules []wire.EarningRuleCreate, opts ...Option) ([]wire.EarningRule, error) {
	made, err := send[[]wire.EarningRule](ctx, c, changing(http.MethodPost, opts, "loyalties", program, "earning-rules"), rules)
	if err != nil {
		return nil, err
	}
	return *made, nil
}

// EarningRule reads a rule of a program.
func (c *Client) EarningRule(ctx context.Context, program, id string) (*wire.EarningRule, error) {
	return get[wire.EarningRule](ctx, c, reading("loyalties", program, "earning-rules", id))
}

// EarningRules lists the rules of a program.
func (c *Client) EarningRules(ctx context.Context, program string, p Page) (*wire.List[wire.EarningRule], error) {
	return get[wire.List[wire.EarningRule]](ctx, c, reading("loyalties", program, "earning-rules").ask(p.values()))
}

// UpdateEarningRule changes the fields that are set. What orders have earned stays.
func (c *Client) UpdateEarningRule(ctx context.Context, program, id string, req *wire.EarningRuleUpdate) (*wire.EarningRule, error) {
	return send[wire.EarningRule](ctx, c, changing(http.MethodPut, nil, "loyalties", program, "earning-rules", id), req)
}

// EnableEarningRule switches a rule on. Options: Key.
func (c *Client) EnableEarningRule(ctx context.Context, program, id string, opts ...Option) (*wire.EarningRule, error) {
	return send[wire.EarningRule](ctx, c, changing(http.MethodPost, opts, "loyalties", program, "earning-rules", id, "enable"), nil)
}

// DisableEarningRule switches a rule off. Options: Key.
func (c *Client) DisableEarningRule(ctx context.Context, program, id string, opts ...Option) (*wire.EarningRule, error) {
	return send[wire.EarningRule](ctx, c, changing(http.MethodPost, opts, "loyalties", program, "earning-rules", id, "disable"), nil)
}

// DeleteEarningRule ends a rule. What orders have earned by it goes back with them as before.
func (c *Client) DeleteEarningRule(ctx context.Context, program, id string) error {
	return c.do(ctx, changing(http.MethodDelete, nil, "loyalties", program, "earning-rules", id), nil)
}

// EstimatePoints says what an order would earn in a program if it were paid now.
func (c *Client) EstimatePoints(ctx context.Context, program string, req *wire.PointsEstimateRequest) (*wire.PointsEstimate, error) {
	return send[wire.PointsEstimate](ctx, c, asking(nil, "loyalties", program, "qualifications"), req)
}
