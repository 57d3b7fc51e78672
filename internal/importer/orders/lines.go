package orders

import (
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/internal/text/spelling"
	"github.com/scrip-engine/scrip/wire"
)

// readCodes reads the code column. A discount shared by several codes is attributed to the first,
// which does not affect refunds.
func (r *row) readCodes(o *Order) {
	if r.has(object) { // a redemption
		c := Code{Code: r.get(code), Amount: r.money(o, credits, r.get(credits)), Points: r.count(o, points, r.get(points))}
		if c.Card = c.Amount > 0; !c.Card {
			c.Amount, o.Unclear = o.Discount, r.get(discount) == ""
		}
		o.Codes = append(o.Codes, c)
		return
	}
	amount := o.Discount
	for text := range strings.SplitSeq(r.get(code), ",") {
		if text = strings.TrimSpace(text); text != "" && (!r.format.generic || codefile.CellValue(text) != "") {
			o.addCode(Code{Code: text, Amount: amount})
			amount, o.Unclear = 0, r.get(discount) == ""
		}
	}
}

// addCode merges repeated codes, since a card may pay twice.
func (o *Order) addCode(c Code) {
	if i := slices.IndexFunc(o.Codes, func(had Code) bool { return had.Code == c.Code }); i >= 0 {
		o.Codes[i].Amount += c.Amount
	} else if len(o.Codes) < coupon.RedeemablesMax {
		o.Codes = append(o.Codes, c)
	} else {
		o.fail(o.Line, "the order has too many codes")
	}
}

func (r *row) addLine(o *Order) {
	if o.Bad != "" || r.get(quantity) == "" && !r.sumsLines() {
		return
	}
	if strings.HasPrefix(spelling.ASCII(r.get(quantity)), "-") && r.sumsLines() {
		r.creditNotes++
		r.rejectCell(o, quantity, r.get(quantity), ", so this is a credit note and is not imported. Record it as a refund of the original order")
		return
	}
	n, whole := r.units(o, quantity, r.get(quantity))
	switch {
	case r.get(lineTotal) != "":
		o.addItem(r.get(itemID), r.get(itemName), n, r.money(o, lineTotal, r.get(lineTotal)))
	case whole && r.get(price) != "":
		o.addItem(r.get(itemID), r.get(itemName), n, n*r.money(o, price, r.get(price)))
	case r.sumsLines():
		o.fail(r.line, "the line amount cannot be calculated: it needs a price and a whole quantity of at most 9000, or a column mapped to items.amount")
	}
	if r.sumsLines() && money.CheckAmount(o.lineSum) != nil {
		o.fail(r.line, "the order total is outside the allowed range for amounts")
	}
}

// addItem drops all lines if there are too many, since a subset would absorb the whole discount.
func (o *Order) addItem(id, name string, quantity, amount int64) {
	o.lineSum += amount
	if o.TooLong = o.TooLong || len(o.Items) == coupon.OrderItemsMax; o.TooLong {
		o.Items = nil
		return
	}
	if quantity > 0 {
		o.Items = append(o.Items, wire.OrderItem{SourceID: id, Quantity: wire.Some(quantity), Amount: wire.Some(amount), Product: wire.ItemProduct{Name: name}})
	}
}

// readLists parses WooCommerce's multi-value cells.
func (r *row) readLists(o *Order) {
	for _, entry := range entries(r.get(couponList), "code") {
		o.addCode(Code{Code: member(entry, "code"), Amount: r.money(o, couponList, member(entry, "amount"))})
	}
	for _, entry := range entries(r.get(refundList), "amount") {
		o.Refunded += r.money(o, refundList, member(entry, "amount"))
	}

	var coupons int64
	for _, c := range o.Codes {
		coupons += c.Amount
	}
	r.readLineList(o, max(o.Discount, coupons))
}

// entries splits list at its leading key, since values may contain semicolons.
func entries(list, first string) (all []string) {
	if list == "" {
		return nil
	}
	for _, rest := range strings.Split(";"+list, ";"+first+":")[1:] {
		all = append(all, first+":"+rest)
	}
	return all
}

// member returns the first value for name in a name:value list, or "".
func member(entry, name string) string {
	for part := range strings.SplitSeq(entry, "|") {
		if value, ok := strings.CutPrefix(part, name+":"); ok {
			return strings.TrimSpace(value)
		}
	}
	return ""
}
