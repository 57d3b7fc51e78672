package client

import (
	"context"
	"net/http"

	"github.com/scrip-engine/scrip/wire"
)

// CreateEarningRules adds earning rules, which apply to orders paid afterward. Options: Key.
func (c *Client) CreateEarningRules(ctx context.Context, program string, rules []wire.EarningRuleCreate, opts ...Option) ([]wire.EarningRule, error) {
	created, err := send[[]wire.EarningRule](ctx, c, writeCall(http.MethodPost, opts, "loyalties", program, "earning-rules"), rules)
	if err != nil {
		return nil, err
	}
	return *created, nil
}

// EarningRule reads a rule of a program.
func (c *Client) EarningRule(ctx context.Context, program, id string) (*wire.EarningRule, error) {
	return get[wire.EarningRule](ctx, c, readCall("loyalties", program, "earning-rules", id))
}

// EarningRules lists the rules of a program.
func (c *Client) EarningRules(ctx context.Context, program string, p Page) (*wire.List[wire.EarningRule], error) {
	return get[wire.List[wire.EarningRule]](ctx, c, readCall("loyalties", program, "earning-rules").withQuery(p.values()))
}

// UpdateEarningRule changes the fields that are set. Points already earned are unaffected.
func (c *Client) UpdateEarningRule(ctx context.Context, program, id string, req *wire.EarningRuleUpdate) (*wire.EarningRule, error) {
	return send[wire.EarningRule](ctx, c, writeCall(http.MethodPut, nil, "loyalties", program, "earning-rules", id), req)
}

// EnableEarningRule enables a rule. Options: Key.
func (c *Client) EnableEarningRule(ctx context.Context, program, id string, opts ...Option) (*wire.EarningRule, error) {
	return send[wire.EarningRule](ctx, c, writeCall(http.MethodPost, opts, "loyalties", program, "earning-rules", id, "enable"), nil)
}

// DisableEarningRule disables a rule. Options: Key.
func (c *Client) DisableEarningRule(ctx context.Context, program, id string, opts ...Option) (*wire.EarningRule, error) {
	return send[wire.EarningRule](ctx, c, writeCall(http.MethodPost, opts, "loyalties", program, "earning-rules", id, "disable"), nil)
}

// DeleteEarningRule deletes a rule. Refunds still reverse the points it awarded.
func (c *Client) DeleteEarningRule(ctx context.Context, program, id string) error {
	return c.do(ctx, writeCall(http.MethodDelete, nil, "loyalties", program, "earning-rules", id), nil)
}

// EstimatePoints calculates the points an order would earn if paid now.
func (c *Client) EstimatePoints(ctx context.Context, program string, req *wire.PointsEstimateRequest) (*wire.PointsEstimate, error) {
	return send[wire.PointsEstimate](ctx, c, queryCall(nil, "loyalties", program, "qualifications"), req)
}
