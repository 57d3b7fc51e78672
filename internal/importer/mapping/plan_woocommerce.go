package mapping

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/internal/importer/planfile"
	"github.com/scrip-engine/scrip/internal/text/spelling"
)

// wooCommerceFields has the columns of WooCommerce's product export that make a price list, by folded header.
var wooCommerceFields = map[string]string{
	"id": planfile.Products, "saleprice": planfile.SalePrice, "regularprice": planfile.RegularPrice,
	"datesalepricestarts": planfile.Start, "datesalepriceends": planfile.End,
}

// wooCommerceColumns returns the field of each column, or nil for another file. The export's ID, Name and Type
// are those of a product, and no column restricts a sale.
func wooCommerceColumns(header []string) []string {
	names := make([]string, len(header))
	for i, name := range header {
		names[i] = spelling.Fold(name)
	}

	isOwnColumn := func(name string) bool { return name == "datesalepricestarts" || name == "taxstatus" }
	if !slices.Contains(names, "saleprice") || !slices.ContainsFunc(names, isOwnColumn) {
		return nil
	}

	fields := make([]string, len(names))
	for i, name := range names {
		fields[i] = cmp.Or(wooCommerceFields[name], ignore)
	}

	if sku := slices.Index(names, "sku"); sku >= 0 && !slices.Contains(names, "id") {
		fields[sku] = planfile.Products
	}

	return fields
}
