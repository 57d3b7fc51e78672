package plans

import (
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/xlsxtest"
	"github.com/scrip-engine/scrip/wire"
)

func newBarcodeShop(t *testing.T) *teaShop {
	s := newTeaShop(t)
	s.Product(`{"source_id":"TEA","name":"Green tea","metadata":{"Variant Barcode":"012345678905","SKU":"THÉ"}}`)
	s.Product(`{"source_id":"MUG","metadata":{"EAN":"96385074"}}`)
	s.Product(`{"source_id":"BISCUIT","metadata":{"GTIN":"00000096385074"}}`)

	return s
}

func TestLayoutsOfShops(t *testing.T) {
	const priceList, ownLayout = "SKU,Sale price\nTEA,3.992", "id,type,value,products\nP,percent_off,20,TEA"

	for name, tc := range map[string]struct {
		file, entry string
		want        int64 // for tea at 5.00 and mint at 4.00
	}{
		"price list":      {"SKU,Product,Brand,Price,Sale price\nTEA,Tea,Acme,5.00,3.99\nMINT,Mint,Acme,4.00,\nTotal,,,9.00,3.99", "", 799},
		"German":          {"KW 2\nArtikelnr.;Bezeichnung;Aktionspreis;gültig bis\nTEA;Tee;3,99;31.01.2027", "", 799},
		"barcode":         {"EAN,Discount\n12345678905,20%", "", 800},
		"decomposed":      {"SKU,Sale price\nTHE\u0301,4", "", 800},
		"either column":   {"SKU,% off,Amount off\nTEA,20,\nMINT,,0.50", "", 750},
		"fractions":       {"SKU,Discount %\nTEA,0.2", "Discount %=percent_fraction", 800},
		"row per product": {"Promo ID,Discount type,Discount,SKU\nP,Percentage,20,TEA\nP,Percentage,20,MINT", "", 720},
		"formula":         {xlsxtest.Workbook(t, priceList), "", 799},
		"percent formula": {xlsxtest.Workbook(t, "SKU,Discount %\nTEA,19.999999"), "", 800},
		"after a catalog": {xlsxtest.Workbook(t, "SKU,Price\nTEA,5", priceList), "", 799},
		"selected sheet":  {xlsxtest.Workbook(t, ownLayout, priceList), "@sheet=week 2", 799},
		"sheet with IDs":  {xlsxtest.Workbook(t, priceList, ownLayout), "", 800},
	} {
		t.Run(name, func(t *testing.T) {
			s := newBarcodeShop(t)
			s.apply(tc.file, strings.FieldsFunc(tc.entry, func(c rune) bool { return c == '\n' })...)
			s.wantTotal("TEA MINT", tc.want)
		})
	}
}

func TestPriceListIsReadHoweverItWasSaved(t *testing.T) {
	const plain = "SKU,Was,Now,To,Notes\nTEA,5.00,3.99,2027-01-31,Café\nMUG,9.00,-,2027-01-31,"

	s := newTeaShop(t)
	want := s.preview(plain)

	for name, file := range map[string]string{
		"Windows":    "Week 2;;;;\r\n\r\nSKU;Was;Now;To;Notes\r\nTEA;5,00;3,99;31.01.2027;Caf\xe9\r\nMUG;9,00;\x96;-;\r\n;;;;\r\n",
		"accounting": "\ufeffSKU,WAS ,NOW ,To,Notes\nTEA, $5.00 , $3.99 ,1/31/2027,Café\nMUG, $9.00 , $-   ,,\n",
		"tabs":       strings.ReplaceAll(plain, ",", "\t"),
		"total":      plain + "\nTotal,14.00,3.99,,",
		"workbook":   xlsxtest.Workbook(t, "Week 2\n"+plain),
	} {
		plan := s.preview(file)
		if plan.Selection != want.Selection || len(plan.Changes) != 1 || len(plan.Notes) > 0 || !strings.Contains(notesOf(plan), `"Café"`) {
			t.Errorf("%s: changes = %v, want %v; refused %q, errors %v, notes %q", name, plan.Changes, want.Changes, plan.File.Refused, plan.Errors, notesOf(plan))
		}
	}
}

func TestAmbiguousLayoutsNameTheirCause(t *testing.T) {
	s := newBarcodeShop(t)

	for file, want := range map[string]string{
		"SKU,Discount\nTEA,2":                                 `"Discount" may hold percentages`,
		"SKU,Price\nTEA,2":                                    `"Price" may hold regular`,
		"SKU,Discount %\nTEA,0.2":                             `"Discount %" has no value above 1`,
		"SKU,Sale price,Discount %\nTEA,4,20":                 `"Discount %" and "Sale price"`,
		"SKU,Discount %,Qty\nTEA,20,12":                       `"Qty" may hold the stock`,
		"SKU,Brand,Discount %\n*,Acme,20":                     `"Brand" is unknown`,
		"SKU,Sale price (GBP)\nTEA,4":                         `"4 GBP"`,
		"SKU,Sale price\nTEA,3.992":                           `"3.992"`,
		"SKU,Sale price\nTEA,":                                "no sale price",
		"SKU,Sale price\nTEA,-":                               "no sale price",
		"SKU,Sale price\nTEA,4\nMUG,0":                        "price of 0 in line 3",
		"SKU,Amount off\nTEA,0":                               "no sale price",
		"ID,SKU,Amount off\nP,TEA,0":                          "must be more than 0",
		"Name,Discount %\nWinter,20":                          "no column for IDs or products",
		"SKU,Sale price,Now\nTEA,4,3":                         `"Now" and "Sale price"`,
		"SKU,Sale price\nTEA,4\n012345678905,3":               "line 2, where the column value differs",
		"EAN,Sale price\n96385074,1":                          `both "MUG" and "BISCUIT"`,
		"SKU,Type,Discount\nTEA,Fixed,2":                      `"Fixed"`,
		"SKU,Type,Amount off\nTEA,Percent,2":                  "column for amount_off",
		"Promo ID,SKU,Discount %\nP,TEA,20\nP,COFFEE,20":      `3: `,
		"Promo ID,SKU,Discount %\nP,TEA,20\nP,,20":            "column products differs",
		xlsxtest.Workbook(t, "SKU,Sale price\nTEA,0.0000001"): `"0.0000001"`,
		xlsxtest.Workbook(t, "SKU,Sale price\nTEA,=5*0.8"):    "the cell B2 has a formula without a result",
	} {
		plan := s.preview(file)

		causes := plan.File.Refused
		for _, problem := range plan.Errors {
			causes = append(causes, fmt.Sprintf("%d: %s", problem.Line, problem.Details))
		}

		if plan.Selection != "" || len(causes) != 1 || !strings.Contains(causes[0], want) {
			t.Errorf("%.60q: causes = %q, want one with %s", file, causes, want)
		}
	}
}

func TestPriceListExportsAsPromotionsAndIsCorrectedByNewRows(t *testing.T) {
	s := newBarcodeShop(t)
	s.apply("SKU,Sale price,Start date\nTEA,3.99,2027-01-14\n", "@in_store=yes")

	const row = "price:TEA:2027-01-14,Green tea,unit_price,3.99,,TEA,,2027-01-14,,yes,,1,,yes,yes,"
	if file := s.export(); !strings.Contains(file, row) {
		t.Errorf("export = %s, want the row %s", file, row)
	}

	s.wantCounts(s.preview(s.export()), wire.PlanCounts{Unchanged: 1})
	s.wantCounts(s.preview("UPC,Promo price,From\n012345678905,4.49,14.01.2027\nTEA,3.49,21.01.2027\n"), wire.PlanCounts{New: 2})
}

func TestOwnLayoutKeepsItsMeaning(t *testing.T) {
	s := newTeaShop(t)
	s.apply(teaWeek)
	s.wantCounts(s.preview("id,value,SKU,Expires,Sale price\nP-101,20,,,\n"), wire.PlanCounts{Unchanged: 1})

	const file = "id,value,SKU\nP-101,20,MUG\n"

	first, second := upload(file, "SKU=ignore"), upload(file)
	_, err := s.plans.PreviewFile(t.Context(), &s.Call, first)
	s.OK(err)

	second.Saved = first.Learned
	plan, err := s.plans.PreviewFile(t.Context(), &s.Call, second)
	s.OK(err)
	s.wantCounts(plan, wire.PlanCounts{Unchanged: 1})
}

func TestSharedBarcodeIsLookedUpOnceAndNotInFull(t *testing.T) {
	const placeholder = "1111111111116"

	s := newTeaShop(t)
	for i := range 20 {
		s.Product(fmt.Sprintf(`{"source_id":"P%d","metadata":{"EAN":%q}}`, i, placeholder))
	}

	s.SKU("P0", `{"source_id":"P0-S","metadata":{"EAN":"`+placeholder+`"}}`)

	items, err := s.Lists.ItemResolver(t.Context(), s.Core.Catalog.View(), s.Call.Caller.Project)
	s.OK(err)

	first, second := items.Resolve(placeholder), items.Resolve(placeholder)
	if len(first) != 3 {
		t.Fatalf("matches = %d, want 3", len(first))
	}

	if &first[0] != &second[0] {
		t.Error("the second lookup searched the index again")
	}

	problems := s.preview("EAN,Sale price\n" + placeholder + ",1").Errors
	if want := `both "P1" and "P2"`; len(problems) != 1 || !strings.Contains(problems[0].Details, want) {
		t.Errorf("errors = %v, want one with %s", problems, want)
	}
}
