package shopload

import (
	"bytes"
	"strconv"
	"time"
)

// Call is a type of request.
type Call uint8

// ReserveForPayment and RedeemPaid are the two calls of docs/guides/checkout.md. Reserve to MarkPaid are the
// longest checkout: it reserves on the cart page, and captures later.
const (
	Price Call = iota
	Reserve
	ReserveForPayment
	Redeem
	MarkPaid
	RedeemCart // without a reservation
	Qualify
	PricePage // the sale prices of a product list
	RedeemPaid
	Release // the reservation, after a failed payment
	Return  // one unit of the first line
)

// String returns the name in reports.
func (c Call) String() string {
	return [...]string{
		"price", "reserve", "reserve-for-payment", "redeem", "mark-paid", "redeem-cart", "qualify", "price-page",
		"redeem-paid", "release", "return",
	}[c]
}

// Redeems reports whether the call creates a redemption.
func (c Call) Redeems() bool { return c == Redeem || c == RedeemCart || c == RedeemPaid }

// isList reports whether the call names no code, and returns a list instead of a total.
func (c Call) isList() bool { return c == Qualify || c == PricePage }

// Checkout returns the calls of a checkout, in order.
func Checkout() []Call { return []Call{Reserve, ReserveForPayment, Redeem, MarkPaid} }

// Visit holds the values that differ between visits. None of its texts may need escaping.
type Visit struct {
	// Number selects the cart.
	Number uint64
	// ID is the order's source ID, the session key and the idempotency key.
	ID       []byte
	Customer []byte
	Code     []byte // may be empty
	// Quote is sent as the expected total of a reserved redemption, unless it is 0.
	Quote int64
	// Payment is what RedeemPaid sends of its quote; see KeepQuote.
	Payment []byte
	// Reservation is the duration of the session, in whole seconds. Zero selects the default.
	Reservation time.Duration
}

// AppendBody appends a request's JSON. It requests automatic promotions if the shop has any.
func (s *Shop) AppendBody(dst []byte, call Call, v *Visit) []byte {
	switch call {
	case MarkPaid:
		return append(dst, `{"status":"PAID"}`...)
	case Release:
		return dst
	case Return:
		return append(dst, `{"items":[{"line":0,"quantity":1}]}`...)
	case RedeemPaid:
		if bytes.HasPrefix(v.Payment, []byte(tokenField)) {
			return append(append(append(dst, '{'), v.Payment...), '}')
		}
	}

	dst = s.appendCart(append(dst, '{'), v)
	if call.isList() {
		return append(dst, '}')
	}

	if call == RedeemPaid {
		dst = append(append(dst[:len(dst)-1], `,"status":"PAID"},"sold":true,"quote":`...), v.Payment...)
	}

	if len(v.Code) > 0 {
		dst = append(append(append(dst, `,"redeemables":[{"object":"voucher","id":"`...), v.Code...), `"}]`...)
	}

	if len(s.Promotions) > 0 || s.source != nil {
		dst = append(dst, `,"options":{"automatic_promotions":true}`...)
	}
	if call == Price || call == RedeemCart {
		return append(dst, '}')
	}

	if call == Redeem && v.Quote != 0 {
		dst = strconv.AppendInt(append(dst, `,"expected_total":`...), v.Quote, 10)
	}

	return append(appendSession(dst, v, call == ReserveForPayment), '}')
}

func appendSession(dst []byte, v *Visit, isPaying bool) []byte {
	dst = append(append(dst, `,"session":{"type":"LOCK","key":"`...), v.ID...)
	dst = strconv.AppendBool(append(dst, `","paying":`...), isPaying)

	if v.Reservation > 0 {
		dst = strconv.AppendInt(append(dst, `,"ttl_unit":"SECONDS","ttl":`...), int64(v.Reservation/time.Second), 10)
	}

	return append(dst, '}')
}

func (s *Shop) appendCart(dst []byte, v *Visit) []byte {
	if s.source != nil {
		return s.source.AppendCart(dst, v)
	}

	dst = append(append(dst, `"customer":{"source_id":"`...), v.Customer...)
	dst = append(append(dst, `","email":"`...), v.Customer...)
	dst = append(append(dst, `@shop.example"},"order":{"source_id":"`...), v.ID...)
	dst = append(append(dst, `","items":[`...), s.cart(v.Number).items...)

	return append(dst, `]}`...)
}

// Encoder renders HTTP/1.1 requests without allocating. It is not safe for concurrent use.
type Encoder struct {
	shop    *Shop
	headers string
	body    []byte
}

// NewEncoder returns an encoder for a server and API key.
func (s *Shop) NewEncoder(host, appID, appToken string) *Encoder {
	headers := "Host: " + host + "\r\nX-App-Id: " + appID + "\r\nX-App-Token: " + appToken + "\r\nContent-Type: application/json"
	return &Encoder{shop: s, headers: headers}
}

// Append appends a request.
func (e *Encoder) Append(dst []byte, call Call, v *Visit) []byte {
	switch {
	case call == MarkPaid:
		dst = append(append(dst, "PUT /v1/orders/"...), v.ID...)
	case call == Release:
		dst = append(append(dst, "DELETE /v1/sessions/"...), v.ID...)
	case call == Return:
		dst = append(append(append(dst, "POST /v1/orders/"...), v.ID...), "/returns"...)
	case call == PricePage:
		dst = append(dst, "POST /v1/prices"...)
	case call == Qualify:
		dst = append(dst, "POST /v1/qualifications"...)
	case call.Redeems():
		dst = append(dst, "POST /v1/redemptions"...)
	default:
		dst = append(dst, "POST /v1/validations"...)
	}

	dst = append(append(dst, " HTTP/1.1\r\n"...), e.headers...)
	if call.Redeems() {
		dst = append(append(dst, "\r\nIdempotency-Key: "...), v.ID...)
	}
	if call == Return {
		dst = append(append(dst, "\r\nIdempotency-Key: return-"...), v.ID...)
	}

	e.body = e.shop.AppendBody(e.body[:0], call, v)
	dst = strconv.AppendInt(append(dst, "\r\nContent-Length: "...), int64(len(e.body)), 10)

	return append(append(dst, "\r\n\r\n"...), e.body...)
}
