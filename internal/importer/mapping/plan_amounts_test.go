package mapping

import (
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/importer/planfile"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

func readPlanIn(t *testing.T, currency, file string, entries ...string) *Plan {
	t.Helper()

	parsed, err := money.ParseCurrency(currency)
	if err != nil {
		t.Fatal(err)
	}

	var report wire.ImportReport

	plan := ReadPlan([]byte(file), PlanOptions{Currency: parsed, Map: entries}, &report)
	if len(report.Refused) > 0 {
		t.Fatalf("%q is refused: %q", file, report.Refused)
	}

	return plan
}

func TestPlanAmounts(t *testing.T) {
	t.Parallel()

	minor := []string{"@amounts=minor"}

	for name, test := range map[string]struct {
		currency, file string
		entries        []string
		column, want   string
	}{
		"a currency column":   {"EUR", "SKU,Sale price,Currency\nTEA,4.50,EUR\n", nil, planfile.SalePrice, "4.50"},
		"its symbol":          {"EUR", "SKU;Sale price;Währung\nTEA;4,50;€\n", nil, planfile.SalePrice, "4,50"},
		"in lower case":       {"EUR", "SKU,Sale price,Currency\nTEA,4.50,eur\n", nil, planfile.SalePrice, "4.50"},
		"cents in the header": {"EUR", "SKU,Sale price (cents)\nTEA,450\n", nil, planfile.SalePrice, "4.50"},
		"a discount in cents": {"EUR", "sku,discount_cents\nTEA,50\n", nil, planfile.AmountOff, "0.50"},
		"a mapped column":     {"EUR", "sku,offer_cents\nTEA,450\n", []string{"offer_cents=sale_price"}, planfile.SalePrice, "4.50"},
		"by the mapping":      {"EUR", "SKU,Sale price\nTEA,450\n", minor, planfile.SalePrice, "4.50"},
		"without decimals":    {"JPY", "SKU,Sale price\nTEA,450\n", minor, planfile.SalePrice, "450"},
		"a typed value":       {"EUR", "id,type,value,products\nP,amount_off,450,TEA\n", minor, planfile.Value, "4.50"},
		"not a percentage":    {"EUR", "id,type,value,products\nP,percent_off,20,TEA\n", minor, planfile.Value, "20"},
	} {
		plan := readPlanIn(t, test.currency, test.file, test.entries...)

		if len(plan.Rows) != 1 || plan.Rows[0].Cells[test.column] != test.want {
			t.Errorf("%s: rows = %v, want %s = %s; problems: %v", name, plan.Rows, test.column, test.want, plan.Unreadable)
		}
	}
}

func TestPlanRejectsUnclearAmounts(t *testing.T) {
	t.Parallel()

	for file, want := range map[string]string{
		"SKU,Sale price,Currency\nMUG,4,EUR\nTEA,4.50,GBP\n": `"GBP", but a plan's amounts must be in the project's, EUR`,
		"SKU,Sale price (cents)\nMUG,400\nTEA,4.50\n":        "not a whole number of minor units",
		"SKU,Sale price (cents)\nMUG,400\nTEA,45.00\n":       "not a whole number of minor units",
	} {
		plan := readPlanIn(t, "EUR", file)

		if len(plan.Unreadable) != 1 || plan.Unreadable[0].Line != 3 || !strings.Contains(plan.Unreadable[0].Details, want) {
			t.Errorf("%q: problems = %v, want %q in line 3", file, plan.Unreadable, want)
		}
	}
}

func TestWooCommerceExportIsAPriceList(t *testing.T) {
	t.Parallel()

	const export = "\ufeffID,Type,SKU,Name,Published,\"Date sale price starts\",\"Date sale price ends\",\"Tax status\",Stock,\"Sale price\",\"Regular price\"\n" +
		"11,simple,tee,Tee,1,\"2027-03-01 0:00:00\",\"2027-03-14 23:59:59\",taxable,5,17,20\n12,simple,belt,Belt,1,,,taxable,9,,65\n"

	for product, entries := range map[string][]string{"11": nil, "tee": {"SKU=products"}} {
		plan := readPlanIn(t, "EUR", export, entries...)
		if !plan.IsPriceList || len(plan.Rows) != 1 || len(plan.Blank) != 1 {
			t.Fatalf("rows = %v, blank rows = %v, want a price list with one of each", plan.Rows, plan.Blank)
		}

		cells := plan.Rows[0].Cells
		if cells[planfile.Products] != product || cells[planfile.SalePrice] != "17" || cells[planfile.End] != "2027-03-14 23:59:59" {
			t.Errorf("cells = %v, want a sale of %s", cells, product)
		}
	}
}
