package productkeys

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"
)

var examples = map[string]Keys{
	`{"Variant Barcode":"'012345678905"}`:                 {Barcodes: []string{"012345678905"}},
	`{"GTIN, UPC, EAN, or ISBN":96385074,"SKU":"HAT"}`:    {Barcodes: []string{"96385074"}, ItemNumber: "HAT"},
	`{"Código de barras":"96385074.0; 96385081"}`:         {Barcodes: []string{"96385074", "96385081"}},
	`{"barcodes":["A,1",null],"ean":"A,1"}`:               {Barcodes: []string{"A,1"}},
	`{"EAN":"4.00638E+12","upc":"#N/A","stock":96385074}`: {},
	`{"Handle":"Tee","Option1 Value":"S"}`:                {VariantOf: "tee"},
	`{"Handle":"mug","Option1 Value":"Default Title"}`:    {},
	`{"Handle":"wood"}`:                                   {},
	`{"Parent":"id:7","Type":"variation, virtual"}`:       {VariantOf: "7"},
	`{"parent":"Drinks"}`:                                 {},
	`{"item_group_id":"G1"}`:                              {VariantOf: "G1"},
	`{"Parent SKU":"n/a"}`:                                {},
	`[1]`:                                                 {},
}

func TestKeysOfMetadata(t *testing.T) {
	for metadata, want := range examples {
		if got := Of([]byte(metadata)); !reflect.DeepEqual(got, want) {
			t.Errorf("keys of %s = %+v, want %+v", metadata, got, want)
		}
	}
}

func TestBarcodesMatchByValue(t *testing.T) {
	const seed = 1

	random := rand.New(rand.NewPCG(seed, 0))
	pad := func(n int64) string { return fmt.Sprintf("%0*d", 8+random.IntN(7), n) }

	for range 1000 {
		n := random.Int64N(1e13) >> random.IntN(30)

		if forms := Paddings(pad(n)); !slices.Contains(forms, pad(n)) || slices.Contains(forms, pad(n+1)) {
			t.Fatalf("seed %d: paddings of %d = %q", seed, n, forms)
		}
	}

	if forms := Paddings("007", "0A1234567"); forms != nil {
		t.Errorf("paddings of item numbers = %q, want none", forms)
	}
}

func FuzzKeys(f *testing.F) {
	for metadata := range examples {
		f.Add([]byte(metadata))
	}

	f.Fuzz(func(t *testing.T, metadata []byte) {
		for _, barcode := range Of(metadata).Barcodes {
			if barcode == "" || IsDamaged(barcode) || isGTIN(barcode) && !slices.Contains(Paddings(barcode), barcode) {
				t.Errorf("barcode %q cannot be scanned", barcode)
			}
		}
	})
}
