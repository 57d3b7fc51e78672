package access

import (
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

func TestConflictRuleSetting(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 1)
	for _, tc := range [][2]string{
		{`{"stacking_rules":{"redeemables_limit":9}}`, wire.ConflictBestDeal},
		{`{"stacking_rules":{"conflict_rule":"FIRST"}}`, ""},
		{`{"stacking_rules":{"conflict_rule":null}}`, wire.ConflictBestDeal},
		{`{"defaults":"voucherify"}`, ""},
		{`{"stacking_rules":{"conflict_rule":"BEST_DEAL"}}`, wire.ConflictBestDeal},
		{`{"stacking_rules":null}`, ""},
	} {
		if got := w.setProject(tc[0]).StackingRules.ConflictRule; got != tc[1] {
			t.Errorf("%s: got %q, want %q", tc[0], got, tc[1])
		}
	}
}

func TestBestDealBundlesAndRuleAmountsNeedFormat4(t *testing.T) {
	t.Parallel()
	for _, format := range []uint32{3, 4} {
		w := newWorld(t, 1, func(c *config) { c.Supports = format })
		w.setProject(`{"stacking_rules":null}`)
		w.setProject(`{"stacking_rules":{"conflict_rule":"FIRST"}}`)
		var errs [3]error
		_, errs[0] = w.access.UpdateProject(w.Context(), w.Call, bootstraptest.Decode[wire.ProjectUpdate](w,
			`{"stacking_rules":{"conflict_rule":"BEST_DEAL"}}`))
		_, errs[1] = w.Campaigns.CreateCampaign(w.Context(), w.Call, bootstraptest.Decode[wire.CampaignCreate](w,
			`{"name":"a","voucher":{"type":"DISCOUNT_VOUCHER","discount":{"type":"FIXED","fixed_amount":1,"bundle":[{"quantity":3}]}}}`))
		_, errs[2] = w.Campaigns.CreateValidationRule(w.Context(), w.Call, bootstraptest.Decode[wire.ValidationRuleCreate](w,
			`{"name":"a","rules":{"1":{"name":"order.amount","conditions":{"$more_than":[1]},"amounts":[]}}}`))
		for i, err := range errs {
			if (err == nil) != (format == 4) {
				t.Errorf("format %d, request %d: %v", format, i, err)
			}
		}
	}
}
