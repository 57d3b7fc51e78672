package orders

import (
	"cmp"
	"strings"

	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

// Cart is an order as it entered the checkout, before any discount. It has no Discount or Refunded,
// and Items is either complete or empty. Bad names a line and a column, but quotes no cell.
type Cart struct {
	Order
	// Goods is the part of Amount that is not shipping, tax or a fee.
	Goods int64
	// Shipping is unset if the file does not state it.
	Shipping wire.Opt[int64]
	// BadLines explains, as Bad does, why the cart has none of its lines.
	BadLines string
}

// EachCart visits the orders of a file that was opened with Options.Carts. A cart and its items are
// valid until yield returns. Call it only once.
func (f *File) EachCart(yield func(*Cart) error) error {
	carts := cartAssembler{File: f, yield: yield}
	if err := f.eachGroupedRow(carts.add); err != nil {
		return explainSortError(err)
	}

	return carts.finish()
}

// cartAssembler builds carts from grouped rows.
type cartAssembler struct {
	*File
	yield func(*Cart) error

	cart  Cart
	first row
	rows  int // of the cart

	// Each part is read on its own, so that a bad cell invalidates only its part (H6).
	lines, totals, goods, shipping, tax, fee Order
}

func (a *cartAssembler) add(r *row) error {
	if !r.continues(&a.first) {
		if err := a.finish(); err != nil {
			return err
		}

		a.cart, a.rows = Cart{Order: Order{Number: r.number, Line: r.line}}, 0
		r.copyTo(&a.first)
	}

	a.rows++
	switch {
	case r.problem != "":
		a.cart.fail(r.line, WithoutCells(r.problem))
	case a.rows == 1:
		a.readFirstRow(r)
	case a.cart.Bad == "":
		a.readLaterRow(r)
	}

	if a.cart.Bad == "" {
		r.addCartLine(&a.lines)
	}

	return nil
}

func (a *cartAssembler) readFirstRow(r *row) {
	is := r.readHeading(&a.cart.Order)
	if isNegative(r.get(total)) || isNegative(r.get(gross)) {
		a.cart.fail(r.line, r.columnName(total, gross)+creditNote)
	}
	if a.cart.Bad != "" {
		return
	}

	empty, items := a.cart.Order, a.lines.Items[:0]
	a.lines, a.totals, a.goods, a.shipping, a.tax, a.fee = empty, empty, empty, empty, empty, empty
	a.lines.Items = items

	r.readMoney(&a.totals, is)
	r.readLineList(&a.lines, a.totals.Discount)
	for _, fld := range cartFields {
		if cell := r.get(fld); cell != "" {
			part := a.partOf(fld)
			part.Amount = r.money(part, fld, cell)
		}
	}
}

func (a *cartAssembler) readLaterRow(r *row) {
	for _, c := range r.shared {
		if !c.differs(&a.first, r) || a.mayDiffer(r, c.field) {
			continue
		}

		if part := a.partOf(c.field); !r.agrees(part, &a.first, c) {
			part.fail(r.line, r.header[c.index]+" differs from the order's first row")
		}
	}

	if r.isPerLine(tax) {
		a.tax.Amount += r.money(&a.tax, tax, r.get(tax))
	}

	if r.has(object) {
		r.addRedemption(&a.totals)
		a.totals.Bad = WithoutCells(a.totals.Bad)
		a.cart.Placed = a.totals.Placed
	}
}

// mayDiffer reports whether a row can contradict the first one without changing the cart.
func (a *cartAssembler) mayDiffer(r *row, fld field) bool {
	if fld != status {
		return fld == code
	}

	is, known := r.state()
	isSold := func(status string) bool { return status == wire.OrderPaid || status == wire.OrderFulfilled }

	return known && isSold(is.status) && isSold(a.cart.Status)
}

// partOf returns the part that depends on a shared field.
func (a *cartAssembler) partOf(fld field) *Order {
	switch fld {
	case total, gross, discount, couponList:
		return &a.totals
	case lineList:
		return &a.lines
	case goods:
		return &a.goods
	case shipping:
		return &a.shipping
	case tax:
		return &a.tax
	case fee:
		return &a.fee
	}

	return &a.cart.Order
}

func (a *cartAssembler) finish() error {
	if a.rows == 0 {
		return nil
	}

	if a.cart.Bad == "" {
		a.settleAmounts()
	}
	if money.CheckAmount(a.cart.Amount) != nil {
		a.cart.fail(a.cart.Line, "the order total is outside the allowed range for amounts")
	}

	return a.yield(&a.cart)
}

// settleAmounts takes the goods from the lines, or else from their own column, or else from the
// total: 31.90 after a discount of 5.00, with 4.50 shipping and 2.40 tax, has goods of 30.00.
func (a *cartAssembler) settleAmounts() {
	c := &a.cart
	if a.lines.lineSum < 0 {
		a.lines.fail(c.Line, a.columnName(lineTotal, price)+creditNote)
	}

	c.Codes, c.BadLines = a.totals.Codes, a.lines.Bad
	if a.has(shipping) && a.shipping.Bad == "" {
		c.Shipping = wire.Some(a.shipping.Amount)
	}

	charges := c.Shipping.Value
	if a.tax.Bad == "" {
		charges += a.tax.Amount
	}
	if a.fee.Bad == "" {
		charges += a.fee.Amount
	}

	hasTotal := a.has(total, gross) && a.totals.Bad == ""
	switch {
	case a.hasLines():
		if hasTotal {
			a.lines.Amount = a.totals.Amount
			a.resolveRepeatedLines(&a.lines, a.rows)
		}
		c.Goods, c.Items = a.lines.lineSum, a.lines.Items
	case a.goods.Bad == "" && a.first.get(goods) != "":
		c.Goods = a.goods.Amount
	case hasTotal:
		c.Goods = max(a.totals.Amount-charges, 0)
	default:
		c.Bad = cmp.Or(a.goods.Bad, a.lineOrTotalError())
		c.fail(c.Line, a.columnName(goods, lineTotal, price)+" is empty")
		return
	}

	c.Amount = c.Goods + charges
	if hasTotal { // it also shows whether prices include the tax
		c.Amount = max(a.totals.Amount, min(c.Goods, a.totals.Amount)+c.Shipping.Value)
	}
	if len(c.Items) == 0 {
		c.Amount = max(c.Amount, c.Goods+c.Shipping.Value)
	}
}

func (a *cartAssembler) hasLines() bool {
	return a.lines.Bad == "" && (len(a.lines.Items) > 0 || a.lines.TooLong)
}

func (a *cartAssembler) lineOrTotalError() string {
	if a.has(total, gross) {
		return a.totals.Bad
	}

	return a.lines.Bad
}

const creditNote = " is negative, as in a credit note"

func isNegative(cell string) bool {
	return strings.ContainsAny(cell, "-−(") && strings.ContainsAny(cell, "123456789")
}

// addCartLine adds the row's line, if it has one. A line total needs no quantity.
func (r *row) addCartLine(lines *Order) {
	count, amount, unitPrice := r.get(quantity), r.get(lineTotal), r.get(price)
	if lines.Bad != "" || count == "" && amount == "" && unitPrice == "" {
		return
	}

	sign := int64(1)
	if isNegative(cmp.Or(amount, unitPrice)) { // such as a returned deposit
		sign, amount, unitPrice = -1, withoutMinus(amount), withoutMinus(unitPrice)
	}

	switch {
	case isNegative(count):
		lines.fail(r.line, r.columnName(quantity)+creditNote)
	case amount != "":
		r.addCartItem(lines, cmp.Or(count, "1"), sign*r.money(lines, lineTotal, amount))
	case unitPrice != "":
		r.addCartItem(lines, count, sign*r.lineAmount(lines, count, unitPrice))
	default:
		lines.fail(r.line, r.columnName(lineTotal, price)+" is empty")
	}
}

func (r *row) addCartItem(lines *Order, count string, amount int64) {
	units, _ := r.units(lines, quantity, count)
	if units > 0 {
		lines.addItem(r.get(itemID), r.get(itemName), units, amount)
	}

	if units == 1 && len(lines.Items) > 0 {
		lines.Items[len(lines.Items)-1].Measure = r.measure(count)
	}

	if money.CheckAmount(max(lines.lineSum, -lines.lineSum)) != nil {
		lines.fail(r.line, "the order total is outside the allowed range for amounts")
	}
}
