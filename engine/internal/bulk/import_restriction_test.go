package bulk

import (
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

// codesWithColumn returns a list of 50% codes with a further column, which cycles through cells.
func codesWithColumn(header string, rows int, cells ...string) string {
	lines := []string{"code,discount_type,discount_value,max_redemptions," + header}
	for i := range rows {
		lines = append(lines, fmt.Sprintf("HALF-%d,percentage,50,100,%s", i, cells[i%len(cells)]))
	}

	return strings.Join(lines, "\n") + "\n"
}

func TestRestrictionsStopAnImport(t *testing.T) {
	w := newWorld(t, 1)

	for _, header := range []string{
		"brand_ids", "event_ids", "brandId", "BRANDIDS", "Brand name", "Vendor", "Manufacturer", "collection_handle",
		"category_id", "variant_ids", "SKU", "SKUs", "product_id", "Plan", "Ticket type", "Customer group", "Segment", "Payment method",
		"store_ids", "venue_ids", "Allowed channel", "Regions", "Hersteller", "Marque",
	} {
		for _, file := range []string{
			codesWithColumn(header, 1, "b_12"),
			codesWithColumn(header, 30, "b_12"),
			codesWithColumn(header, 30, "b_12|b_13", "", "b_14"),
			codesWithColumn(header, 30, "12", "13"),
		} {
			if refused := w.dry("", file, "").Refused; !strings.Contains(strings.Join(refused, " "), header) {
				t.Errorf("refused = %q, want %s named, for\n%.130s", refused, header, file)
			}
		}
	}
}

func TestColumnsThatRestrictNothingAreImported(t *testing.T) {
	w := newWorld(t, 1)

	for header, cell := range map[string]string{
		"Channel": "web", "Sales channel": "web", "Region": "north", "Store": "Ulm", "Group": "control",
		"Support ticket": "T-17", "batch_id": "b_12", "metadata.brand_ids": "b_12", "brand_ids": "[]", "Vendor": "all",
	} {
		if refused := w.dry("", codesWithColumn(header, 30, cell), "").Refused; len(refused) > 0 {
			t.Errorf("%s: refused = %q, want none", header, refused)
		}
	}

	mapped := &ImportRequest{Format: jobs.FormatCSV, ImportHints: wire.ImportHints{Map: []string{"brand_ids=metadata"}}}
	w.importJob(w.Call, mapped, codesWithColumn("brand_ids", 1, "b_12"))
	w.hasAll(w.Voucher("HALF-0"), `"brand_ids":"b_12"`)
}
