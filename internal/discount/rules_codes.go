package discount

import (
	"encoding/json"

	"github.com/scrip-engine/scrip/internal/coupon"
)

// The condition order.applied_campaigns lets a promotion on shipping follow a discount code.

// AppliedCodes provides the discount codes of an order.
type AppliedCodes interface {
	// HasCodeOf reports whether a code of the campaign with an ID applies and counts a use.
	HasCodeOf(campaignID string) bool
}

// CodeCampaigns returns the IDs in the conditions on order.applied_campaigns. r may be nil.
func (r *Rules) CodeCampaigns() []string {
	if r == nil {
		return nil
	}

	return r.codeCampaigns
}

// parseCampaigns accepts no names, because renaming a campaign would then alter refunds.
func (r *rulesReader) parseCampaigns(field string, c *condition, o operator, values []json.RawMessage) error {
	if o != opIs || len(values) == 0 || len(c.campaigns) > 0 {
		return badRule(field, "is not supported for campaigns: use $in with their IDs")
	}

	for _, raw := range values {
		var id string
		if json.Unmarshal(raw, &id) != nil || !coupon.HasIDForm(coupon.PrefixCampaign, id) {
			return badRule(field, "must have the IDs of campaigns, not their names")
		}

		c.campaigns = append(c.campaigns, id)
	}

	r.rules.codeCampaigns = append(r.rules.codeCampaigns, c.campaigns...)

	return nil
}

func (c *condition) hasCode(q *RuleRequest) bool {
	for _, id := range c.campaigns {
		if q.Codes != nil && q.Codes.HasCodeOf(id) {
			return true
		}
	}

	return false
}

func (c *condition) describeCodes(q *RuleRequest) string {
	if c.hasCode(q) {
		return "applied"
	}

	return "not applied"
}

// StillApplies reports whether a discount applies to a repriced order, where it is s and has met its
// conditions. One that has lost its whole effect does not. before is what it deducted until then.
func (s *Step) StillApplies(before int64) bool {
	return s.Taken() > 0 || len(s.Units) > 0 || before == 0
}
