package bulk

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

func TestPreviewCountsProductsThatEnterPromotions(t *testing.T) {
	const catalog = "SKU,Name,Price,Brand\nPEN,Pen,2.00,Acme\nINK,Ink,2.00,Other\nLAMP,Lamp,20.00,Acme\n"

	w := newWorld(t, 1)
	w.importCatalog(catalog)

	cheap, err := w.Collection(`{"name":"Cheap","type":"AUTO_UPDATE","filter":{"junction":"and",
		"metadata.Brand":{"conditions":{"$is":["Acme"]}},"price":{"conditions":{"$less_than":[1000]}}}}`)
	w.OK(err)

	for name, terms := range map[string]string{"Running": `"active":true`, "Paused": `"active":false`, "Later": `"start_date":"2035-01-01T00:00:00Z"`} {
		w.Campaign(fmt.Sprintf(`{"name":%q,%s,"campaign_type":"PROMOTION","automatic":true,"promotion":{"tiers":[{"name":"tier","action":{"discount":
			{"type":"PERCENT","percent_off":20,"applicable_to":[{"object":"products_collection","id":%q}]}}}]}}`, name, terms, cheap.ID))
	}

	// The pen is in already. The ink enters by its brand, the lamp by its price, and the cap is new.
	const edited = "SKU,Name,Price,Brand\nPEN,Pen,3.00,Acme\nINK,Ink,2.00,Acme\nLAMP,Lamp,9.00,\nCAP,Cap,5.00,Acme\nRUG,Rug,5.00,Other\n"

	w.hasAll(w.dry(wire.AsyncProductsImport, edited, ""), `enter running promotions: 3, in Running"`)
	w.hasAll(w.dry(wire.AsyncProductsImport, catalog, ""), "!enter running")
	w.hasAll(w.dry(wire.AsyncSKUsImport, "product_id,source_id,price\nLAMP,MINI,9.00\nLAMP,MAXI,30.00\n", ""), "promotions: 1,")
}
