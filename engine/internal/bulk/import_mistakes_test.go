package bulk

import (
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

// Without this a card that stands among discounts comes in full, since what it has spent is taken for a number of uses.
func TestACardAmongDiscountsKeepsWhatItHasSpent(t *testing.T) {
	w := newWorld(t, 1)
	once := map[string]string{wire.QuestionLimit: wire.MeansOnce}
	list := func(column, cell string) string {
		return "Gutscheincode;Art;Wert;Nutzungslimit;" + column + "\nTEN;Prozent;10 %;100;12\nFREE;Festbetrag;5,00;;0\nGS-1;Wertgutschein;50,-;;" + cell + "\n"
	}
	f := func(column, cell, fix string, want ...string) {
		t.Helper()
		file := list(column, cell)
		w.hasAll(w.drySaying(file, wire.ImportHints{Answers: w.answerAll(file, once), Fix: strings.Fields(fix)}), want...)
	}
	const thirty, untold = `"sum":"30.00 USD"`, "remaining balance is unknown"
	f("Eingelöst", "20,00 $", "", thirty, `"rejected_count":0`, `"field":"spent"`, `"redeemed_quantity":12`)
	f("Eingelöst", "20,00", "", thirty)
	f("Eingelöst", "20,-", "", thirty)
	f("Times used", "20,00 $", "", thirty)
	f("Eingelöst", "0", "", `"sum":"50.00 USD"`)
	f("Eingelöst", "60,00 $", "", `"rejected_count":1`)
	f("Eingelöst", "20", "", untold)
	f("Times used", "2", "", untold)
	f("Eingelöst", "20,00 $", "GS-1:Eingelöst=20", untold)
	f("Eingelöst", "20", "GS-1:Eingelöst=20,00", thirty)
	f("Eingelöst", "20", "GS-1:gift_balance=30", thirty)
	f("Eingelöst", "0", "TEN:Eingelöst=5$", "must be a whole number")

	file := list("Eingelöst", "20,00 $")
	w.importedAs("", jobs.FormatCSV, file, wire.ImportHints{Answers: w.answerAll(file, once)})
	if left := w.Voucher("GS-1").Gift.Balance.Value; left != 3000 {
		t.Errorf("the card has %d", left)
	}
}

// Without this two products with a comma between them are one, which no order has.
func TestCorrectionSplitsNamesAtCommas(t *testing.T) {
	w := newWorld(t, 1)
	f := func(fix string, want ...string) {
		t.Helper()
		w.hasAll(w.dryWith("Code,Discount,Limit\nTEA,10%,9\n", "TEA:"+fix).Review, want...)
	}
	for _, column := range []string{"applicable_to", "except", "with_products", "without_products", "segments", "collections"} {
		f(column+"=boot-1, boot-2|boot-3,", `"boot-1"`, `"boot-2"`, `"boot-3"`)
	}
	f("applicable_to=boot-1; boot-2", `"boot-1"`, `"boot-2"`)
	f("free_item=coffee, tea", "must be a single product")
	_, err := w.ImportRows(w.Context(), w.Call, wire.AsyncProductsImport, jobs.FormatCSV, strings.NewReader("source_id,name\nt-1,\"Tea, green\"\n\"c,1\",Cup\n"))
	w.OK(err)
	w.awaitJobs()
	f("applicable_to=tea, green|c,1", `"t-1"`, `"c,1"`, "!doubt")
	f("applicable_to=Cup, t-1", `"t-1"`, `"c,1"`, "!doubt")
}

// Without this one word in a short column of numbers brings a question about products, and no row can be read.
func TestAWordAmongNumbersConcernsItsRowAlone(t *testing.T) {
	w := newWorld(t, 1)
	f := func(file, column, means, kind string) {
		t.Helper()
		if open := w.dry("", file, "").Questions; len(open) == 0 || open[0].Kind != kind {
			t.Fatalf("%s: %+v", file, open)
		}
		w.hasAll(w.dry("", file, w.answerAll(file, map[string]string{column: means, wire.QuestionLimit: wire.MeansOnce})), `"refused":[]`, `"rejected_count":1`, `"codes_count":2`, "zehn")
	}
	f("Code;Betrag\nA-25;25\nA-10;10\nA-X;zehn\n", "Betrag", wire.MeansPercent, wire.QuestionWorth)
	f("Code;Betrag\nA-25;25\nB-25;25\nA-X;zehn\n", "Betrag", wire.MeansPercent, wire.QuestionWorth)
	f("Code;Xyz\nA-25;25\nA-10;10\nA-X;zehn\n", "Xyz", wire.MeansPercent, wire.QuestionWorth)
	f("Code;Discount;Max x\nA-1;5%;25\nA-2;5%;10\nA-3;5%;zehn\n", "Max x", "redemption_quantity", wire.QuestionNumber)
}

// Without this a row says what its file lacks, and the import still asks whether the code may lose it.
func TestCorrectionResolvesLostTerms(t *testing.T) {
	w := newWorld(t, 1)
	shopify := func(column, cell string) string {
		return "Name,Value,Value Type,Type,Times Used In Total,Usage Limit Per Code," + column + "\nA,-15.0,percentage,Amount Off,0,100," + cell + "\n"
	}
	woo := func(column, cell string) string {
		return "post_title,discount_type,coupon_amount,usage_limit,usage_count,usage_limit_per_user," + column + "\nA,percent,15,100,0,," + cell + "\n"
	}
	f := func(file, fix string) {
		t.Helper()
		w.hasAll(w.dryWith(file, "A:on").Refused, "cannot be carried over")
		w.hasAll(w.dryWith(file, "A:"+fix), `"refused":[]`, `"codes_count":1`, `!"doubt"`)
	}
	f(shopify("Minimum Purchase Requirements", "3"), "minimum_items=3")
	f(shopify("Minimum Purchase Requirements", "3"), "minimum_order_amount=3")
	f(shopify("Customer Selection", "prerequisite"), "segments=Members")
	f(woo("exclude_product_ids", "17"), "except=17")
	f(woo("product_categories", "4"), "collections=Hats")
	f(woo("exclude_sale_items", "yes"), "except_collections=Sale")
	f(woo("individual_use", "yes"), "exclusive=yes")
}
