package plans

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/importer/planfile"
	"github.com/scrip-engine/scrip/internal/text/productkeys"
	"github.com/scrip-engine/scrip/internal/text/spelling"
	"github.com/scrip-engine/scrip/wire"
)

// A catalog from WooCommerce has numeric source IDs, and SKUs in its metadata. The SKU of one product can
// equal the source ID of another.

func keysOf(item *catalog.Document) productkeys.Keys {
	var body wire.Members
	body.Read(item.Body)

	return productkeys.Of(body.At("metadata"))
}

// resolveItemNumbers replaces the SKUs in a row that would be mistaken for source IDs.
func (r *rowReader) resolveItemNumbers(cells planfile.Cells) error {
	numbers := cells.List(planfile.Products)

	for i, number := range numbers {
		number = spelling.Whole(number)

		byID, found := r.view.DocumentByRef(r.project.Ordinal, catalog.DocumentProduct, number)
		if isNumeric := strings.Trim(number, spelling.Digits) == ""; !found || !isNumeric {
			continue
		}

		own := keysOf(byID).ItemNumber
		if own == "" || strings.EqualFold(own, number) {
			continue
		}

		others := slices.DeleteFunc(slices.Clone(r.items.Scan(number)), func(d *catalog.Document) bool { return d.Ordinal == byID.Ordinal })
		if len(others) != 1 {
			const problem = "has %s, which is the source ID of the product with the SKU %q: correct it, or map the column to products"
			return planfile.Invalid(planfile.Products, fmt.Sprintf(problem, planfile.Quote(number), own))
		}

		numbers[i] = others[0].ID
		cells[planfile.Products] = planfile.FormatList(numbers)
	}

	return nil
}

// noteParent records a product whose variants are products of their own, and so do not get its discount.
func (r *rowReader) noteParent(product *catalog.Document) {
	if keys := keysOf(product); keys.IsParent {
		r.notes.parents = append(r.notes.parents, cmp.Or(keys.ItemNumber, product.Key, product.ID))
	}
}
