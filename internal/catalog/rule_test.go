package catalog

import (
	"encoding/json"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
)

// Without this a changed rule is followed by some campaigns only, a rule disappears under a
// campaign that follows it, or a deleted campaign keeps a rule for ever.
func TestRulesAndTheirCampaigns(t *testing.T) {
	h := newShop(t)
	f := func(b Body, outcome coupon.Outcome, scope FenceScope) Reply {
		t.Helper()
		r := h.do(b)
		if r.Outcome != outcome || r.Fence.Scope != scope {
			t.Fatalf("%T: %v with a fence of scope %d; want %v, %d", b, r.Outcome, r.Fence.Scope, outcome, scope)
		}
		return r
	}
	definition := json.RawMessage(`{"rules":{}}`)
	update := func() Body {
		return &UpdateRule{Project: 1, Rule: 1, Basis: h.c.View().ValidationRule(1).Version, Definition: definition}
	}
	f(&CreateRule{Project: 1, Definition: definition}, coupon.OK, NoFence)
	one, two := newCampaign("one"), newCampaign("two")
	one.Rule = 1
	f(one, coupon.OK, NoFence)
	f(two, coupon.OK, NoFence)
	f(update(), coupon.OK, CampaignFence)
	f(&UpdateRule{Project: 1, Rule: 1, Basis: 1, Definition: definition}, coupon.Reevaluate, NoFence)
	assigned := f(&AssignRule{Project: 1, Rule: 1, Campaign: 2}, coupon.OK, CampaignFence)
	if again := f(&AssignRule{Project: 1, Rule: 1, Campaign: 2}, coupon.OK, CampaignFence); again.ID != assigned.ID {
		t.Errorf("assigned twice: %s and %s", assigned.ID, again.ID)
	}
	f(update(), coupon.OK, ProjectFence)
	f(&DeleteRule{Project: 1, Rule: 1}, coupon.Reevaluate, NoFence)
	f(&UnassignRule{Project: 1, Campaign: 2, Assignment: assigned.ID}, coupon.OK, CampaignFence)
	f(&UnassignRule{Project: 1, Campaign: 2, Assignment: assigned.ID}, coupon.ResourceNotFound, NoFence)
	f(&DeleteCampaign{Project: 1, Campaign: 1}, coupon.OK, CampaignFence)
	if n := h.c.View().AssignmentsOf(1); n != 0 {
		t.Errorf("%d campaigns follow the rule", n)
	}
	f(&DeleteRule{Project: 1, Rule: 1}, coupon.OK, NoFence)
	f(&AssignRule{Project: 1, Rule: 1, Campaign: 2}, coupon.ResourceNotFound, NoFence)
	three := newCampaign("three")
	three.Rule = 1
	f(three, coupon.ResourceNotFound, NoFence)
	if _, found := h.c.View().ValidationRuleByID(1, h.c.View().ValidationRule(1).ID); found {
		t.Error("a deleted rule is found")
	}
}
