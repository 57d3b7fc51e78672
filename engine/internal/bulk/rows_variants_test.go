package bulk

import (
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

const shopifySocks = `Handle,Title,Vendor,Type,Tags,Option1 Value,Variant SKU,Variant Price,Variant Barcode
sock,Sock,Northpeak,Socks,Outdoor,S,SOCK-S,10.00,4001
sock,,,,,M,SOCK-M,11.00,
sock,,,,,L,,12.00,
sock,,,,,,,,
`

func (w *world) importCatalog(file string, entries ...string) *wire.Accepted {
	w.Helper()
	req := &ImportRequest{Kind: wire.AsyncProductsImport, Format: jobs.FormatCSV, ImportHints: wire.ImportHints{Map: entries}}

	return w.importJob(w.Call, req, file)
}

func (w *world) storedProduct(id string) *wire.Product {
	w.Helper()
	product, err := w.Campaigns.Product(w.Context(), w.Call, id)
	w.OK(err)

	return product
}

func TestVariantsInheritFromTheirProduct(t *testing.T) {
	for _, test := range []struct {
		name, file, id string
		want           []string
	}{
		{"Shopify", shopifySocks, "SOCK-M", []string{`"name":"Sock, M"`, `"Vendor":"Northpeak"`, `"Type":"Socks"`, `"Tags":"Outdoor"`, "!Barcode"}},
		{"no SKU", shopifySocks, "sock:L", []string{`"price":1200`, `"Vendor":"Northpeak"`}},
		{
			"Shopify template", "Title,URL handle,Vendor,SKU,Option1 value,Price\nCap,cap,Ridge,C-1,Red,5.00\n,cap,,C-2,Blue,5.00\n",
			"C-2", []string{`"name":"Cap, Blue"`, `"Vendor":"Ridge"`},
		},
		{
			"Loyverse", "Handle,SKU,Name,Category,Option 1 value,Default price\ntea,101,Tea,Drinks,Small,2.00\ntea,102,,,Large,3.00\n",
			"102", []string{`"name":"Tea, Large"`, `"Category":"Drinks"`},
		},
		{
			"WooCommerce by ID", "ID,Type,SKU,Name,Published,Regular price,Categories,Parent\n8,variation,,Hat - Red,1,9.00,,id:7\n7,variable,HAT,Hat,1,,Hats,\n",
			"8", []string{`"name":"Hat - Red"`, `"Categories":"Hats"`, `"Type":"variation"`, `!"SKU"`},
		},
		{
			"WooCommerce by SKU", "ID,Type,SKU,Name,Published,Regular price,Brands,Parent\n7,variable,HAT,Hat,1,,Ridge,\n8,variation,,Hat - Red,1,9.00,,HAT\n",
			"8", []string{`"Brands":"Ridge"`},
		},
		{
			"a handle of wood", "SKU,Name,Price,Handle,Brand\nK-1,Knife,9.00,wood,Ridge\nK-2,Fork,9.00,wood,\n",
			"K-2", []string{"!Ridge"},
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			w := newWorld(t, 1)
			w.importCatalog(test.file)
			w.hasAll(w.storedProduct(test.id), test.want...)
		})
	}
}

func TestVariantsWithAMapping(t *testing.T) {
	w := newWorld(t, 1)

	w.importCatalog(shopifySocks+"cap,Cap,Ridge,,,S,CAP-S,5.00,\ncap,,,,,M,CAP-M,5.00,\n", "Variant SKU=source_id", "Tags=ignore", "Vendor[Ridge]=skip")
	w.hasAll(w.storedProduct("SOCK-M"), `"Vendor":"Northpeak"`, "!Outdoor")
	_, err := w.Campaigns.Product(w.Context(), w.Call, "CAP-M")
	w.Wants(err, wire.KeyNotFound)

	w.importCatalog(shopifySocks, "Handle=source_id")
	w.hasAll(w.storedProduct("sock"), `"name":"Sock"`)
}

func TestConflictingVariantsAreReported(t *testing.T) {
	w := newWorld(t, 1)
	const hats = "SKU,Name,Price,Brand,Parent SKU\nHAT,Hat,9.00,Ridge,\n"

	for file, want := range map[string][]string{
		shopifySocks + "sock,,Ridge,,,XL,SOCK-XL,13.00,\n": {`"rejected_count":1`, "line 6: Vendor is", "SOCK-XL"},
		shopifySocks + "sock,,,,,L,,13.00,\n":              {`"rejected_count":1`, "line 6", "line 4"},
		shopifySocks + "sock,,,,,XL,SOCK-M,13.00,\n":       {`"rejected_count":0`, "repeat an ID", "line 6"},
		shopifySocks + "cap,,,,,M,CAP-M,5.00,\n":           {`"rejected_count":0`, "not in the file", "line 6"},
		hats + "HAT-R,Red hat,9.00,Other,HAT\n":            {`"rejected_count":0`, "differ from their parent", `"Brand":"Other"`},
		hats + "CAP-R,Red cap,9.00,,CAP\n":                 {`"rejected_count":0`, "not in the file", "line 3"},
	} {
		w.hasAll(w.dry(wire.AsyncProductsImport, file, ""), want...)
	}
}

func TestLongDescriptionsAreShortened(t *testing.T) {
	w := newWorld(t, 1)
	const header = "SKU,Name,Price,Description,Tags\n"
	long, fitting := strings.Repeat("<p>Wärme</p>", 400), strings.Repeat("<br>", 1000)+"The end"

	job := w.importCatalog(header + "LAMP,Lamp,39.00," + long + ",Light\nRUG,Rug,20.00," + fitting + ",Floor\n")
	w.hasAll(job, "shortened", "metadata: 1")
	w.hasAll(w.storedProduct("LAMP"), `"price":3900`, `"Tags":"Light"`, `…"`)
	w.hasAll(w.storedProduct("RUG"), "The end")

	w.hasAll(w.dry(wire.AsyncSKUsImport, "product_id,source_id,price,Body (HTML)\nLAMP,L-1,39.00,"+long+"\n", ""), `"rejected_count":0`)

	// Promotions can depend on every tag.
	w.hasAll(w.dry(wire.AsyncProductsImport, header+"VASE,Vase,9.00,Blue,"+long+"\n", ""), `"rejected_count":1`)
}
