package bulk

import (
	"bytes"
	"context"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap"
	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

// Without this prices are a hundred times as high after somebody has exported a few columns, worked on
// them in a spreadsheet, and imported the file. Columns that programs read stay where they are.
func TestExportedPricesAreReadAsTheyWere(t *testing.T) {
	for _, currency := range []string{"EUR", "HUF", "JPY", "KWD"} {
		w, ctx := newWorld(t, 1, func(c *bootstrap.Config) { c.Currency = currency }), context.Background()
		w.rows(wire.AsyncProductsImport, jobs.FormatCSV, "source_id,name,price,attributes\nboot,Boot,90,\"size,colour\"\n")
		boot, err := w.Campaigns.Product(ctx, w.Call, "boot")
		w.OK(err)
		w.rows(wire.AsyncSKUsImport, jobs.FormatCSV, "product_id,source_id,price\nboot,boot-44,95\n")
		sku, err := w.Campaigns.SKU(ctx, w.Call, "boot-44")
		w.OK(err)
		f := func(object, columns string) {
			t.Helper()
			fields := `"parameters":{}`
			if columns != "" {
				fields = `"parameters":{"fields":["` + strings.ReplaceAll(columns, ",", `","`) + `"]}`
			}
			for _, sheet := range []bool{false, true} {
				file := w.export(object, fields)
				if !strings.HasPrefix(file, columns) {
					t.Errorf("the columns %s are not where they were asked for: %s", columns, file)
				}
				if sheet {
					var changed bytes.Buffer
					if _, err := codefile.NewSheetWriter(&changed).Write([]byte(file)); err != nil {
						t.Fatal(err)
					}
					file = changed.String()
				}
				kind := map[string]string{"product": wire.AsyncProductsImport, "sku": wire.AsyncSKUsImport}[object]
				if done := w.rows(kind, jobs.FormatCSV, file); done.Result.DoneCount != 1 {
					t.Errorf("%s: %+v", file, done.Result)
				}
				b, err := w.Campaigns.Product(ctx, w.Call, "boot")
				w.OK(err)
				s, err := w.Campaigns.SKU(ctx, w.Call, "boot-44")
				w.OK(err)
				if b.Price != boot.Price || s.Price != sku.Price || !slices.Equal(b.Attributes, boot.Attributes) {
					t.Errorf("%s: a boot costs %d and not %d, its SKU %d and not %d, %q: %s", currency, b.Price.Value, boot.Price.Value, s.Price.Value, sku.Price.Value, b.Attributes, file)
				}
			}
		}
		f("product", "")
		f("product", "source_id,name,price")
		f("product", "price,source_id,attributes")
		f("product", "source_id,attributes")
		f("sku", "")
		f("sku", "product_id,source_id,price")
	}
}

// Without this a list that has such a column for something else loses it.
func TestFreeFormPriceUnitIsMetadata(t *testing.T) {
	w, ctx := newWorld(t, 1), context.Background()
	w.rows(wire.AsyncProductsImport, jobs.FormatCSV, "source_id,price,price_unit\ntea,4.50,kg\nrice,450,minor\noat,450,major\n")
	f := func(id string, price int64, metadata string) {
		t.Helper()
		p, err := w.Campaigns.Product(ctx, w.Call, id)
		w.OK(err)
		if p.Price.Value != price || string(p.Metadata) != metadata {
			t.Errorf("%s: %d %s", id, p.Price.Value, p.Metadata)
		}
	}
	f("tea", 450, `{"price_unit":"kg"}`)
	f("rice", 450, `{}`)
	f("oat", 45000, `{}`)
}
