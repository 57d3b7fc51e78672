package bulk

import (
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/xlsxtest"
	"github.com/scrip-engine/scrip/wire"
)

func TestCatalogsOfShops(t *testing.T) {
	for name, tc := range map[string]struct {
		file    string
		entries []string
		want    []string // in the response or the product
	}{
		"spaces":            {"SKU,Name,Price,Brand\nP-1 ,Pen,2.00, Acme\n", nil, []string{`"Brand":"Acme"`}},
		"truncated barcode": {"SKU,Name,Price,EAN\nP-1,Pen,2.00,4.00638E+12\n", nil, []string{"a spreadsheet replaced", `"metadata":{}`}},
		"mapped barcode":    {"SKU,Name,Price,Scan\nP-1,Pen,2.00,96385074\n", []string{"Scan=barcode"}, []string{`"barcodes":["96385074"]`}},
		"empty duplicate":   {"SKU,Name,Price,class,class\nP-1,Pen,2.00,A,\n", nil, []string{`"class":"A"`}},
		"ignored duplicate": {"SKU,Name,Price,class,class\nP-1,Pen,2.00,A,B\n", []string{"class=ignore"}, []string{`"metadata":{}`}},
		"French":            {"Référence;Désignation;Prix de vente\nP-1;Stylo;2,50\n", nil, []string{`"name":"Stylo"`, `"price":250`}},
		"released header":   {"Référence,SKU,Name,Price\nR-1,P-1,Pen,2.00\n", nil, []string{`"Référence":"R-1"`}},
		"formula":           {xlsxtest.Workbook(t, "SKU,Name,Price,kg\nP-1,Pen,3.992,0.125"), nil, []string{"rounded", `"price":399`, `"kg":"0.125"`}},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, 1)
			accepted := w.importCatalog(tc.file, tc.entries...)
			w.hasAll([]any{accepted, w.storedProduct("P-1")}, tc.want...)
		})
	}
}

func TestStoredIDKeepsItsSpaces(t *testing.T) {
	w := newWorld(t, 1)
	w.Product(`{"source_id":"PEN ","price":100}`)

	w.importCatalog("SKU,Name,Price\nPEN ,Pen,2.00\n")
	w.hasAll(w.storedProduct("PEN "), `"price":200`)
}

func TestFilledDuplicateColumnsAreRejected(t *testing.T) {
	w := newWorld(t, 1)
	w.hasAll(w.dry(wire.AsyncProductsImport, "SKU,Name,Price,class,class\nP-1,Pen,2.00,A,B\n", ""), "Duplicate column")
}

func TestProductsOfCodesAreNoStatus(t *testing.T) {
	const file = "code,product_id,discount_percentage\nALL10,ALL,10\nTEA20,TEA,20\nMINT15,MINT,15\nALL5,ALL,5\n"

	w := newWorld(t, 1)

	if row := w.dry("", file, "").Mapping[1]; row.Means != "applicable_to" || row.State != "open" {
		t.Errorf("%s is %s as %s, want open as applicable_to", row.Key, row.State, row.Means)
	}
}
