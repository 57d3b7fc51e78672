package plans

import (
	"maps"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/xlsxtest"
	"github.com/scrip-engine/scrip/wire"
)

func TestConstantsEqualAColumn(t *testing.T) {
	s := newTeaShop(t)

	for name, test := range map[string]struct{ file, entries, spelledOut string }{
		"in stores":   {"SKU,Sale price\nTEA,4", "@in_store=YES", "SKU,Sale price,in_store\nTEA,4,yes"},
		"empty cells": {"SKU,Sale price,in_store\nTEA,4,no\nMUG,4,", "@in_store=yes", "SKU,Sale price,in_store\nTEA,4,no\nMUG,4,yes"},
		"sale":        {"SKU,Discount %\nTEA,20", "@sale=yes", "SKU,Discount %,sale\nTEA,20,yes"},
		"no sale":     {"SKU,Sale price\nTEA,4", "@sale=no", "SKU,Sale price,sale\nTEA,4,no"},
		"storewide":   {"Name,Discount %\nWinter,20", "@products=*", "Name,Discount %,products\nWinter,20,*"},
		"collection":  {"Name,Discount %\nWinter,20", "@collections=Drinks", "Name,Discount %,collections\nWinter,20,Drinks"},
		"dates":       {"SKU,Now\nTEA,4", "@start_date=22.01.2027;@expiration_date=2027-01-28", "SKU,Now,From,To\nTEA,4,2027-01-22,2027-01-28"},
		"value":       {"SKU\nTEA\nMUG", "@percent_off=20", "SKU,Discount %\nTEA,20\nMUG,20"},
		"default":     {"SKU,Now\nTEA,4\nMUG,\nMINT,-", "@percent_off=20", "SKU,Now,Discount %\nTEA,4,\nMUG,,20"},
		"type":        {"SKU,Discount\nTEA,2\nMUG,", "@type=amount_off", "SKU,Amount off\nTEA,2"},
		"one ID":      {"SKU\nTEA\nMUG", "@id=P;@name=2 = 1;@amount_off=1", "id,name,products,Amount off\nP,2 = 1,TEA|MUG,1"},
		"removed":     {"SKU,Now\nTEA,4", "@budget=5;@budget=auto", "SKU,Now\nTEA,4"},
	} {
		got, want := s.preview(test.file, strings.Split(test.entries, ";")...), s.preview(test.spelledOut)
		if got.Selection != want.Selection || len(got.Changes) == 0 {
			t.Errorf("%s: changes = %v, want %v; refused %q, errors %v", name, got.Changes, want.Changes, got.File.Refused, got.Errors)
		}
	}
}

func TestInvalidConstantsNameTheirCause(t *testing.T) {
	s := newTeaShop(t)

	for entry, want := range map[string]string{
		"@sale=maybe":      "use one of yes, no",
		"@stores=":         "needs a value",
		"@stores=north":    `"north", which does not exist`,
		"@budget=much":     `"much"`,
		"@other_terms=any": "matches no column or setting",
	} {
		_, err := s.plans.ApplyFile(t.Context(), &s.Call, upload("SKU,Sale price\nTEA,4", entry))
		s.Wants(err, wire.KeyInvalidPayload)

		if details := err.(*wire.Error).Details; !strings.Contains(details, want) {
			t.Errorf("%s: details = %q, want %s", entry, details, want)
		}
	}
}

func mappingRow(plan *wire.PromotionPlan, key string) wire.ImportMapping {
	for _, row := range plan.File.Mapping {
		if row.Key == key {
			return row
		}
	}

	return wire.ImportMapping{}
}

func TestStorewideListOffersAllProducts(t *testing.T) {
	plan := newTeaShop(t).preview("Name,Discount %,From\nWinter,20,2027-01-22")

	if row := mappingRow(plan, "@products"); plan.Selection != "" || row.State != "open" || strings.Join(row.Options, " ") != "*" {
		t.Errorf("selection = %q, row = %+v, want an open row with the option *", plan.Selection, row)
	}
}

func TestLastChoiceOfPlacesIsReportedButNotApplied(t *testing.T) {
	const first, second = "SKU,Sale price\nTEA,4", "SKU,Discount %\nTEA,20"

	s, saved := newTeaShop(t), map[string]wire.ImportAnswer{}

	for _, step := range []struct{ file, entry, means, last string }{
		{first, "@in_store=yes", "yes", ""},
		{second, "", "no", "yes"},
		{second, "@in_store=no", "no", "yes"},
		{first, "", "yes", "no"},
		{second, "", "no", "no"},
		{"ID,SKU,Sale price\nP,TEA,4", "@in_store=yes", "yes", ""},
	} {
		u := upload(step.file, strings.Fields(step.entry)...)
		u.Saved = saved

		plan, err := s.plans.PreviewFile(t.Context(), &s.Call, u)
		s.OK(err)
		maps.Copy(saved, u.Learned)

		if row := mappingRow(plan, "@in_store"); row.Means != step.means || row.Last != step.last || plan.Prices[0].InStore != (step.means == "yes") {
			t.Errorf("%+v: means = %q, last = %q", step, row.Means, row.Last)
		}
	}
}

func TestDashesZerosAndFurtherHeaders(t *testing.T) {
	const older, newer = "SKU,Sale price\nTEA,4", "SKU,New price\nTEA,1"

	for name, test := range map[string]struct {
		file, entries string
		want          int64 // for tea at 5.00, and mint at 4.00 with an earlier price of 3.00
	}{
		"dash":             {"SKU,Sale price\nTEA,4\nMINT,-", "", 800},
		"accounting dash":  {"SKU,Sale price,To\nTEA,4,2027-01-31\nMINT, $ -   ,–", "", 800},
		"dash among signs": {"SKU,Discount\nTEA,20%\nMINT,-", "", 800},
		"no percent":       {"SKU,Discount %\nTEA,20\nMUG,0", "", 700},
		"no amount":        {"SKU,Type,Discount\nTEA,Amount off,1\nMUG,Amount off,0.00", "", 700},
		"beside a price":   {"SKU,Sale price,Discount %\nTEA,4,0\nMINT,-,0%\nMUG,-,10", "", 800},
		"with an ID":       {"ID,SKU,% off,Amount off\nP,TEA,-,1\nQ,MUG,10,0", "", 700},
		"free":             {"SKU,Sale price\nTEA,0", "@zero_price=free", 300},
		"zero is regular":  {"SKU,Sale price\nTEA,4\nMINT,0.00", "@zero_price=regular", 800},

		"new price":       {"SKU,New price,Notes\nTEA,4,Flyer", "", 700},
		"was and now":     {"Week 2\nItem,Was,Now\nTEA,5,4", "", 700},
		"discount price":  {"SKU,Discount price\nTEA,4", "", 700},
		"Spanish":         {"codigo;precio_promo\nTEA;4,00", "", 700},
		"after a catalog": {xlsxtest.Workbook(t, "SKU,Price\nTEA,5", newer), "", 400},

		// v1.6.0 loads these.
		"empty further headers": {"SKU,codigo,Sale price,Now,Notes\nTEA,,4,-,", "", 700},
		"ignored":               {"SKU,Sale price,Now\nTEA,4,1", "Now=ignore", 700},
		"mapped otherwise":      {"SKU,Now\nTEA,20", "Now=percent_off", 700},
		"later sheet":           {xlsxtest.Workbook(t, newer, older), "", 700},
		"mapped first sheet":    {xlsxtest.Workbook(t, "Thing,Deal\nTEA,4", newer), "Thing=products Deal=sale_price", 700},
	} {
		t.Run(name, func(t *testing.T) {
			s := newTeaShop(t)
			s.apply("SKU,Sale price,From\nMINT,3,2027-01-14")
			s.apply(test.file, strings.Fields(test.entries)...)
			s.wantTotal("TEA MINT", test.want)
		})
	}
}
