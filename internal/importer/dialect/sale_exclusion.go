package dialect

import "slices"

// SaleExclusionColumn is WooCommerce's column for codes that leave out sale items. Keeping it is a choice,
// because Scrip cannot tell which prices the shop itself has reduced.
const SaleExclusionColumn = "exclude_sale_items"

// KeepingSaleExclusion returns a translator that imports SaleExclusionColumn, or o if its format has none.
// Call it before Skip and Drop.
func (o *Origin) KeepingSaleExclusion() *Origin {
	position := slices.IndexFunc(o.sys.columns, func(c column) bool { return c.name == SaleExclusionColumn })
	if position < 0 {
		return o
	}

	s := *o.sys
	s.columns = slices.Clone(s.columns)
	s.columns[position].to, s.columns[position].parse = excludeSaleItems, onlyYes

	return open(&s, o.header)
}

// loseSaleExclusion reports the loss of a kept exclusion on a code that discounts no items.
func (r *row) loseSaleExclusion() {
	if r.out[excludeSaleItems] != "" {
		r.out[excludeSaleItems] = ""
		r.addLoss(SaleExclusionColumn, "the exclusion of sale items")
	}
}
