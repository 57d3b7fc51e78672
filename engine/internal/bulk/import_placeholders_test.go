package bulk

import (
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

func (w *world) dryInto(campaign, file string, mapping ...string) *wire.ImportReport {
	w.Helper()
	req := &ImportRequest{Campaign: campaign, Format: jobs.FormatCSV, DryRun: true, ImportHints: wire.ImportHints{Map: mapping}}
	_, report, err := w.ImportFile(w.Context(), w.Call, req, strings.NewReader(file))
	w.OK(err)

	return report
}

func TestUnknownLimitIsUnlimitedOnlyByAnswer(t *testing.T) {
	w := newWorld(t, 1)
	w.TenPercent("ten", "", "")

	for _, tc := range []struct{ campaign, file string }{
		{"ten", "Coupon code,Max uses\nLIMIT-1,n/a\nLIMIT-2,1\n"},
		{"ten", "code,uses left\nLIMIT-1,k.A.\n"},
		{"ten", "code,times used\nLIMIT-1,0 / n/a\n"},
		{"ten", "code,coupon,max_redemptions,times_redeemed\nLIMIT-1,co_1,n/a,0\n"},
		{"", "code,campaign,max_uses\nLIMIT-1,ten,n/a\n"},
		{"", "code,discount,max_uses\nLIMIT-1,10%,undefined\n"},
		{"", "code,discount,max_uses,Wave\nLIMIT-1,10%,n/a,7\n"},
	} {
		w.hasAll(w.dryInto(tc.campaign, tc.file), `!"refused":[]`, "--map", "@limit", `"unlimited_count":0`)
		w.hasAll(w.dryInto(tc.campaign, tc.file, "@limit=once"), `"quantity":1`, `"unlimited_count":0`)
		w.hasAll(w.dryInto(tc.campaign, tc.file, "@limit=once_each"), `"per_customer":1`)
		w.hasAll(w.dryInto(tc.campaign, tc.file, "@limit=unlimited"), `"unlimited_count":1`)
	}

	w.hasAll(w.dryInto("ten", "Coupon code,Max uses\nLIMIT-1,1\nLIMIT-2,n/a\n").Mapping, `"key":"@limit","kind":"setting","column":"Max uses","example":"n/a"`)

	w.hasAll(w.dryInto("", "code,gift_balance,max_uses\nCARD-1,25.50,n/a\n"), `!"kind":"limit"`, `"quantity":null`)
}

func TestPlaceholdersDoNotLiftRestrictionsSilently(t *testing.T) {
	w := newWorld(t, 1)
	file := func(column, cell string) string {
		return "code,discount,max_uses," + column + "\nTEN-1,10%,5," + cell + "\n"
	}

	for _, column := range []string{"expiration_date", "start_date", "discount_amount_limit", "minimum_order_amount", "active", "first_order"} {
		w.hasAll(w.dryInto("", file(column, "?")).Refused, column, "line 2")
		w.hasAll(w.dryInto("", file(column, "n/a")), `"refused":[]`, "are read as empty")
		w.hasAll(w.dryInto("", file(column, "null")), `"refused":[]`, "!are read as empty")
	}

	w.hasAll(w.dryInto("", file("per_customer", "n/a")).Refused, "per_customer", "line 2")
	w.hasAll(w.dryInto("", "code,discount,max_uses,per_customer\nTEN-1,10%,1,n/a\n"), `"refused":[]`)
}
