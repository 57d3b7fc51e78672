package orders

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/internal/importer/headers"
	"github.com/scrip-engine/scrip/internal/importer/spelling"
	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
	"github.com/scrip-engine/scrip/wire"
)

// Order is one order of a file. Money is in the smallest unit of Currency. Jobs keep it as JSON: fields are only added.
type Order struct {
	Line     int         `json:"line"` // of the file, on which it begins
	Number   string      `json:"source_id"`
	Placed   wire.Time   `json:"created_at,omitzero"`
	Status   string      `json:"status,omitempty"`
	Customer wire.Person `json:"customer,omitzero"`
	Currency string      `json:"currency,omitempty"`
	// Amount is what it cost before Discount, and before the Codes that are cards.
	Amount   int64 `json:"amount"`
	Discount int64 `json:"discount_amount,omitempty"`
	// Refunded is the money that the customer has got back. The files do not say for which goods.
	Refunded int64 `json:"refunded_amount,omitempty"`
	// Unclear: the file does not say what is left to refund.
	Unclear bool             `json:"unclear,omitempty"`
	Items   []wire.OrderItem `json:"items,omitempty"`
	Codes   []Code           `json:"vouchers,omitempty"`
	// TooLong reports that the order exceeds coupon.OrderItemsMax lines, so Items is empty.
	TooLong bool `json:"too_long,omitempty"`
	// Bad says why the order cannot be read.
	Bad string `json:"bad,omitempty"`

	lineSum int64     // of all lines, even if TooLong
	said    [5]string // cells of its first row, for agrees
}

// Code is what was redeemed on an order.
type Code struct {
	Code string `json:"code"`
	Took int64  `json:"amount,omitempty"`
	// Card: Took was paid, and is no part of the order's Discount.
	Card   bool  `json:"card,omitempty"`
	Points int64 `json:"points,omitempty"`
}

// fail keeps the first reason.
func (o *Order) fail(line int, why string) {
	if o.Bad == "" {
		o.Bad = fmt.Sprintf("line %d: %s", line, why)
	}
}

// wrong refuses an order for a cell.
func (r *row) wrong(o *Order, what field, cell, why string) {
	name := string(what)
	if r.has(what) {
		name = r.header[r.places[what][0]]
	}
	if cell == "" {
		o.fail(r.line, name+" is empty"+why)
		return
	}
	o.fail(r.line, fmt.Sprintf("%s is %q%s", name, cell, why))
}

// begin reads the first row of an order. False: it never was one.
func (r *row) begin(o *Order) bool {
	is, known := r.state()
	switch {
	case !known && r.get(status) == "":
		r.wrong(o, status, "", ". If the row is another item of an order, keep that order's rows together")
		return true
	case !known:
		r.wrong(o, status, r.get(status), ", which is not a known status: use paid, pending or cancelled")
		return true
	case is.status == "" || r.has(object) && (r.get(code) == "" || r.rollbacks.undoes(r)):
		return false
	case wire.Unnamed(o.Number):
		r.wrong(o, number, o.Number, ", but every order needs a number")
	}
	for _, what := range [...]field{number, sourceID, phone} {
		if wrong := headers.NoName("source_id", r.get(what)); wrong != "" {
			r.wrong(o, what, r.get(what), ", which "+wrong)
		}
	}
	if yes, said := spelling.YesNo(r.get(cancelled)); yes || !said && wire.CellValue(r.get(cancelled)) != "" {
		is.status = wire.OrderCanceled
	}
	o.Status = is.status
	o.Placed, o.Customer = r.date(o), r.customer()
	o.Currency = r.currency()
	if _, err := coupon.ParseCurrency(o.Currency); err != nil {
		r.wrong(o, currency, r.get(currency), ", which is not an ISO 4217 currency code")
		return true
	}
	r.readMoney(o, is)
	return true
}

// state is what the status of a row means. A list may have none, or yes and no under Paid.
func (r *row) state() (s state, known bool) {
	cell := r.get(status)
	paid, said := spelling.YesNo(cell)
	switch {
	case !r.has(status):
		return state{status: wire.OrderPaid}, true
	case !said || !vocabulary.IsName(vocabulary.PaymentNames, spelling.Fold(r.header[r.places[status][0]])) || !r.format.list:
		return r.format.stateOf(cell)
	case paid:
		return state{status: wire.OrderPaid}, true
	}
	return state{status: wire.OrderCreated}, true
}

func (r *row) currency() string { return cmp.Or(wire.CurrencyOf(r.get(currency)), r.options.Currency) }

// customer is the strongest name that the row has (H3).
func (r *row) customer() wire.Person {
	address := headers.Plain("email", r.get(email))
	switch {
	case !wire.Unnamed(r.get(sourceID)):
		return wire.Person{SourceID: r.get(sourceID)}
	case coupon.EmailName(address, false) != "":
		return wire.Person{Email: address}
	case coupon.PhoneName(r.get(phone)) != "":
		return wire.Person{Phone: r.get(phone)}
	}
	return wire.Person{}
}

// readMoney reads what the order cost, what its codes took, and what has gone back.
func (r *row) readMoney(o *Order, is state) {
	o.Discount = r.money(o, discount, r.get(discount))
	r.readCodes(o)
	r.readLists(o)
	var discounts, cards int64
	for _, c := range o.Codes {
		if c.Card {
			cards += c.Took
		} else {
			discounts += c.Took
		}
	}
	o.Discount = max(o.Discount, discounts) // each was rounded by itself
	if !r.has(total) {
		o.Amount = max(r.money(o, gross, r.get(gross)), o.Discount+cards)
	} else if o.Amount = r.money(o, total, r.get(total)) + o.Discount + cards; r.get(total) == "" {
		r.wrong(o, total, "", "")
	}
	paid := o.Amount - o.Discount - cards
	back := r.get(refunded)
	if all, said := spelling.YesNo(back); said && !strings.ContainsAny(back, spelling.Digits) {
		back, is.refunded = "", is.refunded || all
	}
	if o.Refunded = min(o.Refunded+r.money(o, refunded, back), paid); is.refunded {
		o.Refunded = paid
	}
	// The sum of the lines is not known yet, so a refund cannot be deducted from it.
	summed := r.sumsLines() && !is.refunded && r.money(o, refunded, back) == 0
	o.Unclear = o.Unclear || r.format.list && !r.has(total, gross) && !summed || o.Refunded == 0 && (is.partly || is.refunded)
}
