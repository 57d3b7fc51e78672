package plans

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/internal/importer/planfile"
	"github.com/scrip-engine/scrip/wire"
)

func TestPlanCreatesAndUpdatesPromotions(t *testing.T) {
	s := newTeaShop(t)

	before := s.Core.Catalog.View().Index()
	s.wantCounts(s.preview(teaWeek), wire.PlanCounts{New: 3})

	if after := s.Core.Catalog.View().Index(); after != before {
		t.Errorf("the preview moved the catalog from index %d to %d", before, after)
	}

	s.wantTotal("TEA MUG", 1400)
	s.apply(teaWeek)
	s.wantTotal("TEA MUG", 1000)
	s.wantTotal("TEA TEA TEA", 1000)
	s.wantTotal("TEA TEA TEA TEA MINT", 1720)
	s.sell("first", "TEA TEA BISCUIT MINT")

	const edit = "id,value\nP-101,25\nP-102,6\n"

	plan := s.preview(edit)
	s.wantCounts(plan, wire.PlanCounts{Changed: 1, Unchanged: 1})

	if want := []wire.PlanField{{Field: "value", Before: "20", After: "25"}}; !slices.Equal(plan.Changes[0].Fields, want) {
		t.Errorf("fields = %v, want %v", plan.Changes[0].Fields, want)
	}

	s.apply(edit)
	s.wantTotal("TEA TEA TEA TEA MINT", 1675)

	const row = "P-101,Tea week,percent_off,25,,TEA|MINT,,2027-01-05,2027-01-31,yes,,1,,no,no,no,,,1,1,4.00,0.80\n"
	if file := s.export(); !strings.Contains(file, row) {
		t.Errorf("export = %s, want the row %s", file, row)
	}
}

func TestTypes(t *testing.T) {
	for _, tc := range []struct {
		row, cart string
		want      int64
	}{
		{"amount_off,1.00,,TEA,,", "TEA TEA MUG", 1700},
		{"amount_off,1.50,2,TEA,,", "TEA TEA TEA", 1350},
		{"percent_off,10%,1,*,,", "TEA MUG", 1260},
		{"percent_off,30,2,,Drinks,", "TEA MINT MUG", 1530},
		{"free_units,1,3,MUG,Drinks,", "TEA MINT MUG", 1400},
		{"free_units,1,2,,Drinks,product", "TEA TEA TEA MINT", 1400},
	} {
		t.Run(tc.row, func(t *testing.T) {
			s := newTeaShop(t)
			s.apply("id,type,value,quantity,products,collections,same\nP," + tc.row + "\n")
			s.wantTotal(tc.cart, tc.want)

			other := newTeaShop(t)
			other.apply(s.export())
			other.wantTotal(tc.cart, tc.want)
		})
	}
}

func TestSaleColumns(t *testing.T) {
	const file = "id,type,value,quantity,products,sale,exclude_sale_items\nS,percent_off,20,,TEA,yes,\nM,free_units,1,3,TEA,,\n"

	s := newTeaShop(t)
	s.wantOverlaps(s.preview(file), "TEA: S at 1, M at 3")
	s.apply(file)
	s.wantTotal("TEA TEA TEA", 800)

	s.apply("id,exclude_sale_items\nM,yes\n")
	s.wantTotal("TEA TEA TEA", 1200)

	for _, edit := range []string{"id,sale\nM,yes\n", "id,quantity\nS,2\n"} {
		if plan := s.preview(edit); len(plan.Errors) != 1 {
			t.Errorf("%q: errors = %v, want one for a sale with a bundle", edit, plan.Errors)
		}
	}
}

func TestBadRowChangesNothing(t *testing.T) {
	s := newTeaShop(t)
	codes := s.TenPercent("Codes", "", "")
	before := s.Core.Catalog.View().Index()

	for row, field := range map[string]string{
		",X,percent_off,20,,TEA,,,":                      "id",
		"P-101,X,percent_off,20,,TEA,,,":                 "id",
		"1.23457E+12,X,percent_off,20,,TEA,,,":           "id",
		codes.ID + ",X,percent_off,20,,TEA,,,":           "id",
		"X,X,,20,,TEA,,,":                                "type",
		"X,X,custom,,,,,,":                               "type",
		"X,X,percent_off,101,,TEA,,,":                    "value",
		"X,X,percent_off,$5,,TEA,,,":                     "value",
		"X,X,unit_price,,,TEA,,,":                        "value",
		"X,X,unit_price,20%,,TEA,,,":                     "value",
		"X,X,amount_off,-1,,TEA,,,":                      "value",
		"X,X,free_units,3,3,TEA,,,":                      "value",
		"X,X,unit_price,3,2,TEA,,,":                      "quantity",
		"X,X,bundle_price,10,,TEA,,,":                    "quantity",
		"X,X,percent_off,20,,,,,":                        "products",
		"X,X,percent_off,20,,TEA|COFFEE,,,":              "products",
		"X,X,percent_off,20,,,Food,,":                    "collections",
		"X,X,percent_off,20,,TEA,,n/a,":                  "start_date",
		"X,X,percent_off,20,,TEA,,2027-03-02,2027-03-01": "expiration_date",
		"X,X,percent_off,20,,TEA,,,2027-03-01,in stores": "",
	} {
		plan := s.preview(teaWeek + row + "\n")
		if len(plan.Errors) != 1 || plan.Errors[0].Line != 5 || plan.Errors[0].Field != field || plan.Selection != "" {
			t.Errorf("%s: errors = %+v, want one for %q in line 5", row, plan.Errors, field)
		}

		_, err := s.plans.ApplyFile(t.Context(), &s.Call, upload(teaWeek+row+"\n"))
		s.Wants(err, wire.KeyInvalidPayload)
	}

	if after := s.Core.Catalog.View().Index(); after != before {
		t.Errorf("catalog index = %d, want %d", after, before)
	}
}

func TestMapping(t *testing.T) {
	const file = "Nr;Type;Value;Products;Valid until;Region\r\n7;PR;12,5;MINT;01/02/2027;North\r\n"

	s := newTeaShop(t)
	entries := []string{"Nr=id", "Type[PR]=percent_off", "Region=ignore", "@dates=dmy"}

	for i, entry := range entries {
		plan := s.preview(file, slices.Delete(slices.Clone(entries), i, i+1)...)

		isOpen := func(row wire.ImportMapping) bool {
			return row.State == "open" && strings.EqualFold(row.Key, strings.Split(entry, "=")[0])
		}

		if plan.Selection != "" || !slices.ContainsFunc(plan.File.Mapping, isOpen) {
			t.Errorf("without %s: selection %q, mapping %+v", entry, plan.Selection, plan.File.Mapping)
		}
	}

	s.apply(file, entries...)
	s.wantTotal("MINT", 350)
}

func TestExportKeepsOtherTerms(t *testing.T) {
	s := newTeaShop(t, bootstraptest.InZone("Europe/Berlin"))
	s.apply(teaWeek)
	s.promote("=Ladder", `,"start_date":"2027-02-01T10:30:00.123Z"`, `{"type":"AMOUNT","amount_off":1}`, `{"type":"AMOUNT","amount_off":2}`)
	s.promote("0012", `,"active":false`, `{"type":"PERCENT","percent_off":5,"applicable_to":[{"source_id":"not|stored"}]}`)
	capped := s.promote("Capped", `,"limits":[{"scope":"per_campaign","redemptions":1}]`,
		`{"type":"PERCENT","percent_off":10,"aggregated_amount_limit":150,"applicable_to":[{"source_id":"BISCUIT"}]}`)

	var forSpreadsheet strings.Builder
	s.OK(s.plans.ExportPromotions(t.Context(), s.Call, 0, 0, codefile.NewSheetWriter(&forSpreadsheet)))

	s.wantCounts(s.preview(s.export()), wire.PlanCounts{Unchanged: 6})
	s.wantCounts(s.preview(forSpreadsheet.String()), wire.PlanCounts{Unchanged: 6})

	if errs := newTeaShop(t).preview(s.export()).Errors; len(errs) != 3 || errs[2].Field != "other_terms" {
		t.Errorf("errors in another shop = %+v, want three, the last for other_terms", errs)
	}

	s.apply("id,value,budget\n" + capped.ID + ",50,100\n")
	s.wantTotal("BISCUIT", 250)
	s.sell("only", "BISCUIT")
	s.wantTotal("BISCUIT", 400)
}

func TestEarlierDateEndsPromotion(t *testing.T) {
	const ending = "id,start_date,expiration_date\nP-101,2027-01-05,2027-01-14\nLATER,2027-02-01,2027-01-14\nP-102,2027-01-05,2027-01-15\n"

	s := newTeaShop(t)
	s.apply(teaWeek + "LATER,,percent_off,50,,TEA,,2027-02-01,\n")
	s.wantCounts(s.preview(ending), wire.PlanCounts{Ended: 2, Changed: 1})
	s.apply(ending)
	s.wantCounts(s.preview(ending), wire.PlanCounts{Unchanged: 3})

	s.Advance(16*time.Hour - time.Millisecond)
	s.wantTotal("TEA MUG", 1100)
	s.Advance(time.Millisecond)
	s.wantTotal("TEA MUG", 1400)
}

func TestScheduledPromotionNeverStartsEarly(t *testing.T) {
	s := newTeaShop(t)
	job := s.apply(columns + "LATER,,percent_off,50,,TEA,,2027-02-01,2027-02-07\n")

	wantInvalid := func(file, column string) {
		if problems := s.preview(file).Errors; len(problems) != 1 || problems[0].Field != column {
			t.Errorf("errors of %q = %v, want one for %s", file, problems, column)
		}
	}

	wantInvalid("id,start_date,expiration_date\nLATER,2027-02-02,2026-02-07\n", "expiration_date")

	if fields := s.undo(job).Changes[0].Fields; !slices.Contains(fields, wire.PlanField{Field: "start_date", Before: "2027-02-01"}) {
		t.Errorf("fields = %v, want the removed start", fields)
	}

	wantInvalid("id,expiration_date\nLATER,2027-02-07\n", "start_date")

	s.apply("id,start_date,expiration_date\nLATER,,2027-02-07\n")
	s.wantTotal("TEA", 250)
}

func TestPreviewShowsWhatColumnsOmit(t *testing.T) {
	s := newTeaShop(t)
	s.promote("Ladder", `,"source_id":"L"`, `{"type":"PERCENT","percent_off":20}`, `{"type":"PERCENT","percent_off":95}`)
	s.promote("Short", `,"source_id":"S"`, `{"type":"PERCENT","percent_off":5}},"expiration_date":"2027-01-20T00:00:00Z","metadata":{`)
	s.apply("id,active\nL,no\n")

	plan := s.preview("id,active,expiration_date\nL,yes,2027-03-01\nS,yes,2027-03-01\n")

	if shown := fmt.Sprintf("%s", plan.Changes[0].Offer); !strings.Contains(shown, `"percent_off":95`) {
		t.Errorf("offer = %s, want the discount of each tier", shown)
	}

	if len(plan.Notes) != 2 || !strings.Contains(plan.Notes[1], "narrower dates: 1") {
		t.Errorf("notes = %q, want one about resuming and one about the tier's dates", plan.Notes)
	}
}

func TestSelectionAndRetry(t *testing.T) {
	const edit = "id,value\nP-101,25\n"

	s := newTeaShop(t)
	send := func(file, selection, key string) (*wire.Accepted, error) {
		u := upload(file)
		u.Selection = selection

		return s.plans.ApplyFile(t.Context(), new(s.Keyed(key)), u)
	}

	selection := s.preview(teaWeek).Selection
	s.Advance(time.Minute)

	first, err := send(teaWeek, selection, "week")
	s.OK(err)

	stale := s.preview(edit).Selection
	s.apply("id,value\nP-101,10\n")

	_, err = send(edit, stale, "edit")
	s.Wants(err, wire.KeyOutdatedCopy)

	retry, err := send(teaWeek, selection, "week")
	s.OK(err)

	if retry.AsyncActionID != first.AsyncActionID || !retry.Replayed {
		t.Errorf("retry = %+v, want a replay of %s", retry, first.AsyncActionID)
	}

	s.wantTotal("TEA", 450)
}

//test:norace
func TestLimitsOfAFile(t *testing.T) {
	s := newTeaShop(t)
	rows := func(count int) string {
		file := []byte("id,type,value,products,active\n")
		for i := range count {
			file = fmt.Appendf(file, "P%d,percent_off,5,TEA,no\n", i)
		}

		return string(file)
	}

	for file, key := range map[string]string{
		rows(catalog.PlanChangesMax + 1):         wire.KeyPayloadTooLarge,
		rows(planfile.RowsMax + 1):               wire.KeyInvalidPayload,
		strings.Repeat("x", planfile.BytesMax+1): wire.KeyPayloadTooLarge,
		"":                                       wire.KeyInvalidPayload,
	} {
		_, err := s.plans.ApplyFile(t.Context(), &s.Call, upload(file))
		s.Wants(err, key)
	}

	if job := s.job(s.apply(rows(catalog.PlanChangesMax))); job.Total != catalog.PlanChangesMax {
		t.Errorf("changes = %d, want %d", job.Total, catalog.PlanChangesMax)
	}
}

func TestPreviewWarnsThatABudgetExcludesOtherCurrencies(t *testing.T) {
	const file = "id,name,type,value,products,budget\n" +
		"A,Tea,percent_off,20,TEA,500.00\nB,Mug,unit_price,6.00,MUG,500.00\nC,Mint,percent_off,20,MINT,\n"

	notes := newTeaShop(t).preview(file).Notes
	if !slices.ContainsFunc(notes, func(note string) bool { return strings.Contains(note, "percentage and a budget: 1 (A).") }) {
		t.Errorf("notes = %q, want one about the first row", notes)
	}
}
