package bulk

import (
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

func TestPreviewWarnsOfTheResultingPrices(t *testing.T) {
	const header = "SKU,Price,Brand\n"

	w := newWorld(t, 1)
	w.importCatalog(header + "TEA,10.00,Other\nMUG,10.00,Other\nPEN,10.00,Acme\nINK,10.00,Other\nGIFT,2.00,Acme\n")

	_, err := w.Collection(`{"name":"Acme","type":"AUTO_UPDATE","filter":{"metadata.Brand":{"conditions":{"$is":["Acme"]}}}}`)
	w.OK(err)

	const plan = "id,Amount off,products,collections,start\nA,4.00,TEA,,\nB,4.00,MUG,,2035-01-01\nC,3.00,,Acme,\n"

	_, err = w.ImportPromotions(t.Context(), w.Call, new(wire.PlanImport), strings.NewReader(plan))
	w.OK(err)

	for name, test := range map[string]struct{ rows, want string }{
		"free":              {"TEA,3.50,Other", "free: 1 (TEA)"},
		"harmless":          {"TEA,9.50,Other", ""},
		"steep":             {"TEA,5.00,Other", "or more: 1 (TEA)"},
		"nearly steep":      {"TEA,5.01,Other", ""},
		"free later":        {"MUG,4.00,Other", "free: 1 (MUG)"},
		"no promotion":      {"INK,1.00,Other", "or more: 1 (INK)"},
		"price of 0":        {"INK,0,Other", "free: 1 (INK)"},
		"new product":       {"CAP,3.00,Acme\nRUG,3.00,Other\nBAG,0,Other", "free: 1 (CAP)"},
		"already free":      {"GIFT,2.50,Acme", ""},
		"leaves":            {"PEN,10.00,Other", "product or store: 1 (PEN)"},
		"corrected in time": {"TEA,3.50,Other\nTEA,10.00,Other", ""},
	} {
		var warnings []string

		for _, note := range w.dry(wire.AsyncProductsImport, header+test.rows+"\n", "").Notes {
			if strings.HasSuffix(note, ")") {
				warnings = append(warnings, note)
			}
		}

		if got := strings.Join(warnings, "\n"); !strings.HasSuffix(got, test.want) || len(warnings) != min(len(test.want), 1) {
			t.Errorf("%s: warnings = %q, want %q", name, warnings, test.want)
		}
	}

	w.hasAll(w.dry(wire.AsyncSKUsImport, "product_id,source_id,price\nTEA,MINI,4.00\nTEA,MAXI,30.00\n", ""), "free: 1 (MINI)")

	if price := w.storedProduct("TEA").Price.Value; price != 1000 {
		t.Errorf("price after the dry runs = %d, want 1000", price)
	}
}
