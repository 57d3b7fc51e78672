package orders

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/internal/importer/fieldnames"
	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/internal/text/spelling"
	"github.com/scrip-engine/scrip/wire"
)

// Order is a parsed order, with amounts in minor units. Jobs persist it as JSON, so fields may only
// be added.
type Order struct {
	Line     int         `json:"line"` // first line in the file
	Number   string      `json:"source_id"`
	Placed   wire.Time   `json:"created_at,omitzero"`
	Status   string      `json:"status,omitempty"`
	Customer wire.Person `json:"customer,omitzero"`
	Currency string      `json:"currency,omitempty"`
	// Amount is the total before Discount and card payments.
	Amount   int64 `json:"amount"`
	Discount int64 `json:"discount_amount,omitempty"`
	// Refunded is the amount refunded. Files do not attribute it to items.
	Refunded int64 `json:"refunded_amount,omitempty"`
	// Unclear is set if the refundable amount is unknown.
	Unclear bool             `json:"unclear,omitempty"`
	Items   []wire.OrderItem `json:"items,omitempty"`
	Codes   []Code           `json:"vouchers,omitempty"`
	// TooLong reports that the order exceeds coupon.OrderItemsMax lines, so Items is empty.
	TooLong bool `json:"too_long,omitempty"`
	// Bad is the parse error, if any.
	Bad string `json:"bad,omitempty"`

	lineSum int64     // of all lines, even if TooLong
	latest  wire.Time // of its rows; see addTime
}

// Code is a code redeemed on an order.
type Code struct {
	Code   string `json:"code"`
	Amount int64  `json:"amount,omitempty"`
	// Card marks Code.Amount as a payment rather than part of Discount.
	Card   bool  `json:"card,omitempty"`
	Points int64 `json:"points,omitempty"`
}

// fail records only the first error.
func (o *Order) fail(line int, reason string) {
	if o.Bad == "" {
		o.Bad = fmt.Sprintf("line %d: %s", line, reason)
	}
}

func (r *row) rejectCell(o *Order, fld field, cell, reason string) {
	name := r.columnName(fld)
	if r.options.Carts {
		o.fail(r.line, name+describeBadCell(fld, cell))
		return
	}
	if cell == "" {
		o.fail(r.line, name+" is empty"+reason)
		return
	}
	o.fail(r.line, fmt.Sprintf("%s is %q%s", name, cell, reason))
}

// isExcluded reports whether the row is a draft, a failed payment or a redemption without a code.
func (r *row) isExcluded() bool {
	is, known := r.state()

	return known && (is.status == "" || r.has(object) && r.get(code) == "")
}

// begin reads an order's first row.
func (r *row) begin(o *Order) {
	if is := r.readHeading(o); o.Bad == "" {
		r.readMoney(o, is)
	}
}

// readHeading reads the number, status, date, customer and currency.
func (r *row) readHeading(o *Order) state {
	is, known := r.state()
	switch {
	case !known && r.get(status) == "":
		r.rejectCell(o, status, "", ". If the row is another item of an order, add the row that has the order's status")
		return is
	case !known:
		r.rejectCell(o, status, r.get(status), ", which is not a known status: use paid, pending or cancelled")
		return is
	case wire.Unnamed(o.Number):
		r.rejectCell(o, number, o.Number, ", but every order needs a number")
	}
	r.checkIdentifiers(o)
	if yes, isBool := spelling.YesNo(r.get(cancelled)); yes || !isBool && codefile.CellValue(r.get(cancelled)) != "" {
		is.status = wire.OrderCanceled
	}
	o.Status = is.status
	o.Placed, o.Customer = r.date(o), r.customer()
	o.Currency = r.currency()
	if _, err := money.ParseCurrency(o.Currency); err != nil {
		r.rejectCell(o, currency, r.get(currency), ", which is not an ISO 4217 currency code")
	}

	return is
}

// checkIdentifiers rejects identifiers that a spreadsheet has damaged. A cart needs only its number.
func (r *row) checkIdentifiers(o *Order) {
	for _, fld := range [...]field{number, sourceID, phone} {
		if r.options.Carts && fld != number {
			return
		}

		if problem := fieldnames.CheckIdentifier("source_id", r.get(fld)); problem != "" {
			r.rejectCell(o, fld, r.get(fld), ", which "+problem)
		}
	}
}

func (r *row) isIntact(fld field) bool {
	return fieldnames.CheckIdentifier("source_id", r.get(fld)) == ""
}

// cachedStatesMax bounds File.states. Real files have a few.
const cachedStatesMax = 64

// state returns the row's status. Generic files may omit it.
func (r *row) state() (s state, known bool) {
	cell := r.get(status)
	if cell == "" {
		return state{status: wire.OrderPaid}, !r.has(status)
	}

	if s, known = r.states[cell]; known {
		return s, true
	}

	s, known = r.parseState(cell)
	if known && len(r.states) < cachedStatesMax {
		r.states[strings.Clone(cell)] = s
	}

	return s, known
}

// parseState also accepts the boolean "Paid" column of a generic file.
func (r *row) parseState(cell string) (s state, known bool) {
	paid, isBool := spelling.YesNo(cell)
	switch {
	case !isBool || !vocabulary.IsName(vocabulary.PaymentNames, spelling.Fold(r.header[r.indexes[status][0]])) || !r.format.generic:
		return r.format.stateOf(cell)
	case paid:
		return state{status: wire.OrderPaid}, true
	}
	return state{status: wire.OrderCreated}, true
}

func (r *row) currency() string {
	return cmp.Or(codefile.CurrencyOf(spelling.ASCII(r.get(currency))), r.options.Currency)
}

// customer returns the row's strongest identifier (H3).
func (r *row) customer() wire.Person {
	address := fieldnames.Plain("email", r.get(email))
	switch {
	case !wire.Unnamed(r.get(sourceID)) && r.isIntact(sourceID):
		return wire.Person{SourceID: r.get(sourceID)}
	case coupon.EmailName(address, false) != "":
		return wire.Person{Email: address}
	case coupon.PhoneName(r.get(phone)) != "" && r.isIntact(phone):
		return wire.Person{Phone: r.get(phone)}
	}
	return wire.Person{}
}

func (r *row) readMoney(o *Order, is state) {
	o.Discount = r.money(o, discount, r.get(discount))
	r.readCodes(o)
	r.readLists(o)
	var discounts, cards int64
	for _, c := range o.Codes {
		if c.Card {
			cards += c.Amount
		} else {
			discounts += c.Amount
		}
	}
	o.Discount = max(o.Discount, discounts) // rounded independently
	if !r.has(total) {
		o.Amount = max(r.money(o, gross, r.get(gross)), o.Discount+cards)
	} else if o.Amount = r.money(o, total, r.get(total)) + o.Discount + cards; r.get(total) == "" {
		r.rejectCell(o, total, "", "")
	}
	paid := o.Amount - o.Discount - cards
	refundCell := r.get(refunded)
	if all, isBool := spelling.YesNo(refundCell); isBool && !strings.ContainsAny(refundCell, spelling.Digits) {
		refundCell, is.refunded = "", is.refunded || all
	}
	if o.Refunded = min(o.Refunded+r.money(o, refunded, refundCell), paid); is.refunded {
		o.Refunded = paid
	}
	// The sum of the lines is not known yet, so a refund cannot be deducted from it.
	summed := r.sumsLines() && !is.refunded && r.money(o, refunded, refundCell) == 0
	o.Unclear = o.Unclear || r.format.generic && !r.has(total, gross) && !summed || o.Refunded == 0 && (is.partly || is.refunded)
}
