package orders

import (
	"cmp"

	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

// readLineList reads WooCommerce's lines. Older exports have only each line's total after discounts,
// so the order's discount is added back.
func (r *row) readLineList(o *Order, orderDiscount int64) {
	discounted := Order{Currency: o.Currency}

	for _, at := range r.indexes[lineList] {
		entry := r.cell(at)
		subtotal := cmp.Or(member(entry, "sub_total"), member(entry, "subtotal"))

		switch {
		case member(entry, "giftcard-name") != "":
			o.addCode(Code{Code: member(entry, "giftcard-name"), Amount: r.money(o, lineList, member(entry, "used_balance")), Card: true})
		case member(entry, "quantity") == "":
		case subtotal != "":
			r.addListedLine(o, entry, subtotal)
		case member(entry, "total") != "":
			r.addListedLine(&discounted, entry, member(entry, "total"))
		}
	}

	// The order's totals are valid without these lines.
	hasSubtotals := len(o.Items) > 0 || o.TooLong
	if hasSubtotals || discounted.Bad != "" || len(discounted.Items) == 0 {
		return
	}

	restoreDiscount(discounted.Items, orderDiscount, discounted.lineSum == 0)
	o.Items, o.lineSum = discounted.Items, discounted.lineSum+orderDiscount
}

func (r *row) addListedLine(o *Order, entry, amount string) {
	units, _ := r.units(o, lineList, member(entry, "quantity"))
	o.addItem(cmp.Or(member(entry, "sku"), member(entry, "product_id")), member(entry, "name"), units, r.money(o, lineList, amount))
}

// restoreDiscount spreads a discount over lines by their amounts: after 4.00 off, lines of 9.00 and
// 27.00 were 10.00 and 30.00. If all were free, it is spread by their quantities.
func restoreDiscount(items []wire.OrderItem, amount int64, allFree bool) {
	weights := make([]int64, len(items))
	var remaining int64
	for i := range items {
		weights[i] = items[i].Amount.Value
		if allFree {
			weights[i] = items[i].Quantity.Value
		}
		remaining += weights[i]
	}

	for i := 0; remaining > 0; i++ {
		share, _ := money.MulDivHalfUp(amount, weights[i], remaining) // at most amount, so it cannot overflow
		items[i].Amount.Value += share
		amount -= share
		remaining -= weights[i]
	}
}
