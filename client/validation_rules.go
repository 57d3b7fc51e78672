package client

import (
	"context"
	"net/http"

	"github.com/scrip-engine/scrip/wire"
)

// CreateValidationRule creates a validation rule, to be assigned to campaigns at their creation or
// later. Options: Key.
func (c *Client) CreateValidationRule(ctx context.Context, req *wire.ValidationRuleCreate, opts ...Option) (*wire.ValidationRule, error) {
	return send[wire.ValidationRule](ctx, c, writeCall(http.MethodPost, opts, "validation-rules"), req)
}

// ValidationRule reads a validation rule.
func (c *Client) ValidationRule(ctx context.Context, id string) (*wire.ValidationRule, error) {
	return get[wire.ValidationRule](ctx, c, readCall("validation-rules", id))
}

// UpdateValidationRule changes the fields that are set, for all later redemptions (P7).
func (c *Client) UpdateValidationRule(ctx context.Context, id string, req *wire.ValidationRuleUpdate) (*wire.ValidationRule, error) {
	return send[wire.ValidationRule](ctx, c, writeCall(http.MethodPut, nil, "validation-rules", id), req)
}

// DeleteValidationRule deletes a rule that is not assigned to any campaign.
func (c *Client) DeleteValidationRule(ctx context.Context, id string) error {
	return c.do(ctx, writeCall(http.MethodDelete, nil, "validation-rules", id), nil)
}

// ValidationRules lists validation rules.
func (c *Client) ValidationRules(ctx context.Context, p Page) (*wire.List[wire.ValidationRule], error) {
	return get[wire.List[wire.ValidationRule]](ctx, c, readCall("validation-rules").withQuery(p.values()))
}

// AssignValidationRuleTo assigns a rule to a campaign, voucher or promotion tier (P7). Options:
// Key.
func (c *Client) AssignValidationRuleTo(ctx context.Context, id string, to *wire.ValidationRuleAssign, opts ...Option) (*wire.RuleAssignment, error) {
	return send[wire.RuleAssignment](ctx, c, writeCall(http.MethodPost, opts, "validation-rules", id, "assignments"), to)
}

// AssignValidationRule assigns a rule to a campaign, given by name or ID (P7). Options: Key.
func (c *Client) AssignValidationRule(ctx context.Context, id, campaign string, opts ...Option) (*wire.RuleAssignment, error) {
	req := &wire.ValidationRuleAssign{RelatedObjectType: wire.ObjectCampaign, RelatedObjectID: campaign}
	return send[wire.RuleAssignment](ctx, c, writeCall(http.MethodPost, opts, "validation-rules", id, "assignments"), req)
}

// UnassignValidationRule removes a rule assignment.
func (c *Client) UnassignValidationRule(ctx context.Context, id, assignment string) error {
	return c.do(ctx, writeCall(http.MethodDelete, nil, "validation-rules", id, "assignments", assignment), nil)
}

// ValidationRuleAssignments lists a rule's assignments.
func (c *Client) ValidationRuleAssignments(ctx context.Context, id string, p Page) (*wire.List[wire.RuleAssignment], error) {
	return get[wire.List[wire.RuleAssignment]](ctx, c, readCall("validation-rules", id, "assignments").withQuery(p.values()))
}

// RuleAssignments lists rule assignments, optionally filtered by rule and by the ID of a related
// campaign, voucher or promotion tier.
func (c *Client) RuleAssignments(ctx context.Context, rule, related string, p Page) (*wire.List[wire.RuleAssignment], error) {
	values := p.values()
	for name, value := range map[string]string{"rule": rule, "related_object_id": related} {
		if value != "" {
			values.Set(name, value)
		}
	}
	return get[wire.List[wire.RuleAssignment]](ctx, c, readCall("validation-rules-assignments").withQuery(values))
}

// TestValidationRule evaluates a rule or draft against orders. It writes nothing.
func (c *Client) TestValidationRule(ctx context.Context, id string, req *wire.ValidationRuleTest) (*wire.ValidationRuleTested, error) {
	return send[wire.ValidationRuleTested](ctx, c, queryCall(nil, "validation-rules", id, "test"), req)
}
