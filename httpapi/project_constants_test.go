package httpapi

import (
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

func TestRemovedSettingsAreReadOnly(t *testing.T) {
	t.Parallel()

	s := startRecommendedShop(t)

	for _, tc := range []struct{ field, body, only, old string }{
		{"compatibility", `{"compatibility":%s}`, `"v1.2.0"`, `"v1.1.0"`},
		{"pricing_compatibility", `{"pricing_compatibility":%s}`, `"v1.6.0"`, `"v1.5.0"`},
		{"import_compatibility", `{"import_compatibility":%s}`, `"v1.6.0"`, `"v1.5.0"`},
		{"sessions_take_over", `{"sessions_take_over":%s}`, "true", "false"},
		{"questions_stop_imports", `{"questions_stop_imports":%s}`, "true", "false"},
		{"stacking_rules.gift_cards", `{"stacking_rules":{"gift_cards":%s}}`, `"LAST"`, `"REQUESTED_ORDER"`},
		{"cancel_rolls_back", `{"cancel_rolls_back":%s}`, "true", "false"},
		{"repricing", `{"repricing":%s}`, `"as_sold"`, `"fresh"`},
		{"price_lists", `{"price_lists":%s}`, `"newest"`, `"lowest"`},
		{"defaults", `{"defaults":%s}`, `"2027-01"`, `"scrip"`},
		{"evaluation", `{"evaluation":%s}`, "3", "2"},
	} {
		s.admin(put, "/v1/project", fmt.Sprintf(tc.body, tc.only))

		rejected := s.call("first", put, "/v1/project", fmt.Sprintf(tc.body, tc.old))
		if rejected["key"] != wire.KeyNotSupported || rejected["field"] != tc.field {
			t.Errorf("%s = %s: %v", tc.field, tc.old, rejected)
		}

		s.get("/v1/project", jsonFields{tc.field: strings.Trim(tc.only, `"`)})
	}
}
