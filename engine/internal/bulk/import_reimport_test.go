package bulk

import (
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

// Without this next month's changes are missed, or lost among codes that somebody corrected; and nobody knows which import to undo.
func TestReimportReportsDifferences(t *testing.T) {
	w := newWorld(t, 1)
	bring := func(name, file string, fixes ...string) string {
		job, _, err := w.ImportFile(w.Context(), w.Call, &ImportRequest{Name: name, Format: jobs.FormatCSV, ImportHints: wire.ImportHints{Fix: fixes}}, strings.NewReader(file))
		w.OK(err)
		w.awaitJobs()
		return job.AsyncActionID
	}
	job := func(id string) *wire.AsyncAction {
		found, err := w.AsyncAction(w.Context(), w.Call, id)
		w.OK(err)
		return found
	}
	const file = "Code,Discount,Limit\nFIVER,$5.00,9\nLEAKED,50%,9\n"
	first := bring("December.csv", file, "line 3:off")
	w.hasAll(w.dryWith(file), "!differ", `"row":1,"line":2`)
	differs := `"differing":{"rows_count":1,"first":[{"code":"FIVER","what":"gives","row":"7.50 USD off","stays":"5.00 USD off","voucher_id":"` + w.Voucher("FIVER").ID + `"}]}`
	later := strings.Replace(file, "5.00", "7.50", 1)
	w.hasAll(w.dryWith(later), differs)
	w.hasAll(w.dryWith(strings.Replace(file, "50%", "40%", 1)), `"row":"40% off"`)
	w.hasAll(w.dryWith("Code,Discount,Limit,applicable_to\nFIVER,$5.00,9,tea\n"), `"row":"5.00 USD off, on 1 of the products"`)
	w.hasAll(w.dryWith("Code,Discount,Limit,discount_amount_limit\nLEAKED,50%,9,$20.00\n"), `"row":"50% off, at most 20.00 USD"`)
	second := bring("January.csv", later)
	w.hasAll(job(second), differs)
	w.hasAll(job(first), `"file":{"name":"December.csv","code":"FIVER"}`, "!undone_at")
	_, err := w.UndoJob(w.Context(), w.Call, first)
	w.OK(err)
	w.awaitJobs()
	w.hasAll(job(first), "undone_at")
	w.hasAll(job(second), "!undone_at")
}

// Without this one correction in a shop's export silences all its later changes, and its codes are asked about each time.
func TestShopReimportReportsDifferences(t *testing.T) {
	w := newWorld(t, 1)
	const file = "Name,Value,Value Type,Type,Discount Class,Times Used In Total,Applies Once Per Customer,Usage Limit Per Code\n" +
		"WINTER,-15.0,percentage,Amount Off,order,37,false,100\nVIP,-20.00,fixed_amount,Amount Off,order,3,true,10\nTEA,-10.0,percentage,Amount Off,product,9,false,\n"
	if got := w.importedAs("", jobs.FormatCSV, file, wire.ImportHints{Drop: []string{"Redeemed By"}, Fix: []string{"TEA:applicable_to=tea"}}); !strings.HasPrefix(got, "3 created") {
		t.Fatal(got)
	}
	w.hasAll(w.dryWith(file), "!differ", `"refused":[]`, "!--from none")
	w.hasAll(w.dryWith(strings.NewReplacer("37", "52", "-20", "-25", ",9,", ",11,").Replace(file)), `"row":"52"`, `"row":"25.00 USD off"`, `"row":"11"`, `!"row":"10% off"`)
}

// Without this a code that has ended in the old system goes on here, since it had no end to compare with.
func TestReimportComparesEachTerm(t *testing.T) {
	w := newWorld(t, 1)
	w.TenPercent("offers", "", "")
	w.importedAs("offers", jobs.FormatCSV, "Code\nOURS\n", wire.ImportHints{})
	w.importedAs("", jobs.FormatJSON, `[{"code":"PLAIN","discount":{"type":"AMOUNT","amount_off":500}},{"code":"POINTS","loyalty_card":{"points":7}},
		{"code":"TEA","holder_id":"ann","discount":{"type":"PERCENT","percent_off":5,"effect":"APPLY_TO_ITEMS","applicable_to":[{"source_id":"tea"}]}}]`, wire.ImportHints{})
	f := func(campaign, row, want string) {
		t.Helper()
		req := &ImportRequest{Campaign: campaign, Format: jobs.FormatJSON, DryRun: true}
		_, r, err := w.ImportFile(w.Context(), w.Call, req, strings.NewReader("["+row+"]"))
		w.OK(err)
		w.hasAll(r.Differing, want)
		req.DryRun = false
		job, _, err := w.ImportFile(w.Context(), w.Call, req, strings.NewReader("["+row+"]"))
		w.OK(err)
		w.awaitJobs()
		done, err := w.AsyncAction(w.Context(), w.Call, job.AsyncActionID)
		w.OK(err)
		w.hasAll(done.File, want)
	}
	f("", `{"code":"PLAIN","expiration_date":"2001-01-31"}`, `"last_day","row":"2001-01-31","stays":"∞"`)
	f("", `{"code":"PLAIN","start_date":"2099-01-31"}`, `"first_day","row":"2099-01-31","stays":"∞"`)
	f("", `{"code":"PLAIN","redemption":{"quantity":null}}`, `"limit","row":"∞","stays":"1"`)
	f("", `{"code":"PLAIN","redemption":{"per_customer":2}}`, `"per_customer","row":"2","stays":"∞"`)
	f("", `{"code":"PLAIN","holder_id":"ann"}`, `"holder","row":"one","stays":"∞"`)
	f("", `{"code":"PLAIN","holder_only":true}`, `"holder_only"`)
	f("", `{"code":"PLAIN","validity_day_of_week":[1]}`, `"schedule"`)
	f("", `{"code":"PLAIN","campaign":"offers"}`, `"campaign","row":"offers","stays":"∞"`)
	f("", `{"code":"PLAIN","discount":{"type":"AMOUNT","amount_off":500,"effect":"APPLY_TO_ITEMS"}}`, "5.00 USD off, on other terms")
	f("", `{"code":"PLAIN","discount":{"type":"AMOUNT","amount_off":500},"redemption":{"quantity":1}}`, "!what")
	f("", `{"code":"POINTS","loyalty_card":{"points":9}}`, `"row":"9 points","stays":"7 points"`)
	f("", `{"code":"TEA","holder_id":"bob"}`, `"stays":"another"`)
	f("", `{"code":"TEA","holder_id":"ann"}`, "!what")
	f("", `{"code":"TEA","discount":{"type":"PERCENT","percent_off":5,"effect":"APPLY_TO_ITEMS","applicable_to":[{"source_id":"cup"}]}}`, "on other terms")
	f("", `{"code":"OURS","discount":{"type":"PERCENT","percent_off":20}}`, `"row":"20% off","stays":"10% off"`)
	f("", `{"code":"OURS","discount":{"type":"PERCENT","percent_off":10}}`, "!what")
	f("offers", `{"code":"OURS","expiration_date":"2001-01-31"}`, `"last_day"`)
	if got := w.importedAs("", jobs.FormatCSV, "Code,Discount,Limit\nPLAIN,150%,1\n", wire.ImportHints{}); !strings.Contains(got, "line 2: The code already exists") {
		t.Errorf("the row has no line: %s", got)
	}
}

// Without this a higher least order of a later list is missed, and leaves a rule that no code follows.
func TestReimportComparesConditions(t *testing.T) {
	w := newWorld(t, 1)
	const file = "Code,Discount,Limit,Minimum order\nFIVER,$5.00,9,$40.00\n"
	w.importedAs("", jobs.FormatCSV, file, wire.ImportHints{})
	w.hasAll(w.dryWith(file), "!differ")
	later := strings.Replace(file, "40", "60", 1)
	w.hasAll(w.dryWith(later), `"what":"conditions","row":"Order from 60.00 on","stays":"Order from 40.00 on"`)
	w.importedAs("", jobs.FormatCSV, later, wire.ImportHints{})
	rules := 0
	w.Core.Catalog.View().EachValidationRule(w.Call.Caller.Project, func(*catalog.ValidationRule) { rules++ })
	if rules != 1 {
		t.Errorf("there are %d rules", rules)
	}
}

// Without this a code that names its product as people do is for no order.
func TestACorrectionNamesAProduct(t *testing.T) {
	w := newWorld(t, 1)
	const file = "Code,Discount,Limit\nTEA,10%,9\n"
	w.hasAll(w.dryWith(file, "TEA:applicable_to=Matcha"), `"source_id":"Matcha"`, "!no product has")
	_, err := w.ImportRows(w.Context(), w.Call, wire.AsyncProductsImport, jobs.FormatCSV, strings.NewReader("source_id,name\nm-1,Matcha Bio\nc-1,Cup\nc-2,Cup\n"))
	w.OK(err)
	w.awaitJobs()
	for _, column := range []string{"applicable_to", "except", "with_products", "without_products", "free_item"} {
		w.hasAll(w.dryWith(file, "TEA:"+column+"=matcha bio").Review, `"m-1"`, "!doubt")
		w.hasAll(w.dryWith(file, "TEA:"+column+"=Sencha").Review, `"doubt":"no product has`)
	}
	w.hasAll(w.dryWith(file, "TEA:applicable_to=m-1|Cup").Review, `"doubt":"several products`)
}

// Without this a shop's free shipping and its 3 for 2 cannot move in.
func TestShopImportsKeepFreeShippingAndItems(t *testing.T) {
	w := newWorld(t, 1)
	const file = "Name,Value,Value Type,Type,Discount Class,Times Used In Total,Usage Limit Per Code\nSHIP,-100.0,percentage,Free Shipping,shipping,4,\nTHREE,-100.0,percentage,Buy X Get Y,product,0,\n"
	w.hasAll(w.dryWith(file), "limited by country", "correct the row")
	if got := w.importedAs("", jobs.FormatCSV, file, wire.ImportHints{Drop: []string{"Type"}, Fix: []string{"line 3:one_free_of=3", "THREE:applicable_to=tea"}}); !strings.HasPrefix(got, "2 created") {
		t.Fatal(got)
	}
	w.hasAll(w.Voucher("SHIP"), `"unit_type":"prod_5h1pp1ng"`, `"unit_off":1,`)
	w.hasAll(w.Voucher("THREE"), "APPLY_TO_CHEAPEST", `"source_id":"tea"`)
}

// Without this a full card of somebody's list counts as sold here, or one of a program no longer does.
func TestCardImportedWithAnswers(t *testing.T) {
	w := newWorld(t, 1)
	const file = "Code,Gift amount\nFULL-1,$25.00\n"
	w.hasAll(w.dryWith(file).First, "!"+wire.OriginBrought)
	w.hasAll(w.dryWith(file, "FULL-1:on").First, wire.OriginBrought)
}
