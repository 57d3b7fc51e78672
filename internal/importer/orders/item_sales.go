package orders

// A sales report by item, such as Square's, has Gross Sales, Discounts, Net Sales and Tax for each
// line, and no amount for the order.

// detectItemSales reads Gross Sales as the line total if the file has no other amount.
func detectItemSales(header []string, indexes map[field][]int) {
	if isItemSales(header, indexes) && indexes[lineTotal] == nil && indexes[price] == nil {
		indexes[lineTotal] = findName(header, "grosssales")
	}
}

func isItemSales(header []string, indexes map[field][]int) bool {
	hasOnlyLines := indexes[quantity] != nil && indexes[total] == nil && indexes[gross] == nil

	return hasOnlyLines && findName(header, "grosssales") != nil && findName(header, "netsales") != nil
}

// isPerLine reports whether an amount that usually describes the order must be summed over its rows.
func (f *File) isPerLine(fld field) bool { return f.itemSales && (fld == discount || fld == tax) }

// addLineDiscount adds the discount of a later row, which belongs to the first code as in readCodes.
func (r *row) addLineDiscount(o *Order) {
	if !r.isPerLine(discount) {
		return
	}

	amount := r.money(o, discount, r.get(discount))
	o.Discount += amount
	if len(o.Codes) > 0 {
		o.Codes[0].Amount += amount
	}
}
