package access

import (
	"testing"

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
