package plans

import (
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/pricing/productindex"
	"github.com/scrip-engine/scrip/internal/importer/planfile"
)

// checkRegularPrice compares a row's regular price with the catalog. If they differ, the row names the
// wrong product, or takes another share off than its author expects.
func (r *rowReader) checkRegularPrice(cells planfile.Cells) {
	if cells[planfile.RegularPrice] == "" {
		return
	}

	stated, err := cells.Money(planfile.RegularPrice, r.currency)
	products := cells.List(planfile.Products)

	isChecked := err == nil && len(products) > 0 && cells[planfile.Collections] == ""

	for _, product := range products {
		actual, hasPrice := r.catalogPrice(product)
		isChecked = isChecked && hasPrice

		if err == nil && hasPrice && actual != stated {
			r.notes.mispriced = append(r.notes.mispriced, fmt.Sprintf("%s: %s ≠ %s", product, r.currency.Decimal(stated), r.currency.Decimal(actual)))
		}
	}

	if !isChecked {
		r.notes.unchecked = append(r.notes.unchecked, cells[planfile.ID])
	}
}

// catalogPrice also returns false for an unknown product, which parsing the row reports.
func (r *rowReader) catalogPrice(identifier string) (price int64, hasPrice bool) {
	items := r.resolveItem(identifier)
	if len(items) != 1 {
		return 0, false
	}

	item := new(productindex.Decoder).Decode(r.view, items[0])

	return item.Price(r.project, r.project.Currency)
}
