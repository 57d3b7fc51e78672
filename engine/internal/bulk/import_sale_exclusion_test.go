package bulk

import (
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

const wooWithSaleExclusion = "post_title,discount_type,coupon_amount,exclude_sale_items,usage_count\nFULL,percent,10,yes,0\nALL,percent,10,no,0\n"

func TestImportKeepsTheExclusionOfSaleItems(t *testing.T) {
	w := newWorld(t, 1)
	w.Campaign(`{"name":"shoes","campaign_type":"PROMOTION","automatic":true,"sale":true,"promotion":{"tiers":[{"name":"shoes",
"action":{"discount":{"type":"PERCENT","percent_off":30,"effect":"APPLY_TO_ITEMS","applicable_to":[{"source_id":"shoe"}]}}}]}}`)

	w.hasAll(w.dryWith(wooWithSaleExclusion), "--keep-sale-exclusion", "cannot be carried over")

	hints := wire.ImportHints{KeepSaleExclusion: true}
	if got := w.importedAs("", jobs.FormatCSV, wooWithSaleExclusion, hints); !strings.HasPrefix(got, "2 created") {
		t.Fatalf("import = %s, want 2 created", got)
	}

	const cart = `,"options":{"automatic_promotions":true},"order":{"items":[{"source_id":"shoe","price":10000},{"source_id":"cap","price":2000}]}`

	for code, want := range map[string]int64{"FULL": 8800, "ALL": 8100} {
		if got := w.Validate(code, cart).Order.TotalAmount; got != want {
			t.Errorf("total with %s = %d, want %d", code, got, want)
		}
	}

	// A card cannot leave out items, so that condition is still a loss.
	withCredit := strings.NewReader(wooWithSaleExclusion + "CREDIT,smart_coupon,10,yes,0\n")
	_, report, err := w.ImportFile(w.Context(), w.Call, &ImportRequest{Format: jobs.FormatCSV, ImportHints: hints, DryRun: true}, withCredit)
	w.OK(err)
	w.hasAll(report.Losses, "CREDIT")
}
