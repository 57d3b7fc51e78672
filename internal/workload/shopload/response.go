package shopload

import (
	"bytes"
	"fmt"

	"github.com/go-faster/jx"
)

// Responses are searched rather than decoded, because the generator shares cores with the server.

const (
	totalField = `"total_amount":`
	tokenField = `"quote_token":"`
	orderField = `"order":`
)

// KeepQuote appends what a payment needs of a valid response to ReserveForPayment: the member with its token.
// From v1.7.0, which benchmarks measure as their baseline, it takes the order, as that release's guide does.
func KeepQuote(dst, body []byte) []byte {
	if start := bytes.LastIndex(body, []byte(tokenField)); start >= 0 {
		length := bytes.IndexByte(body[start+len(tokenField):], '"')

		return append(dst, body[start:start+len(tokenField)+length+1]...)
	}

	start := max(bytes.LastIndex(body, []byte(orderField+"{")), 0) + len(orderField)
	order, _ := jx.DecodeBytes(body[start:]).Raw() // the server rejects a payment without one

	return append(dst, order...)
}

// Succeeded reports whether the body of a 200 response shows that the call succeeded.
func (c Call) Succeeded(body []byte) bool {
	switch {
	case c == MarkPaid:
		return bytes.Contains(body, []byte(`"status":"PAID"`))
	case c == RedeemPaid:
		return bytes.Contains(body, []byte(`"paid":true`))
	case c.isList():
		return bytes.Contains(body, []byte(`"object":"list"`))
	case c.Redeems():
		return bytes.Contains(body, []byte(`"result":"SUCCESS"`))
	}

	return bytes.Contains(body, []byte(`"valid":true`))
}

// TotalOf returns the order's total in a response. The code is listed first and applied last, so
// the first total is the final one.
func TotalOf(body []byte) (total int64, ok bool) {
	_, rest, _ := bytes.Cut(body, []byte(totalField))
	for _, c := range rest {
		if c < '0' || c > '9' {
			break
		}
		total, ok = 10*total+int64(c-'0'), true
	}

	return total, ok
}

// FinalTotal is TotalOf for any shop. A source's offers, such as free shipping, may apply after the
// code, so it reads the order that ends the response.
func (s *Shop) FinalTotal(body []byte) (total int64, ok bool) {
	if s.source != nil {
		body = body[max(0, bytes.LastIndex(body, []byte(totalField))):]
	}

	return TotalOf(body)
}

// CheckVisit is Check for the consecutive calls of a visit. It stores the quote in v. If the shop has a source,
// it verifies that the order is paid as quoted.
func (s *Shop) CheckVisit(call Call, v *Visit, body []byte) error {
	if err := s.Check(call, v.Number, body); err != nil {
		return err
	}

	if call == ReserveForPayment {
		v.Payment = KeepQuote(v.Payment[:0], body)
	}

	if s.source == nil {
		return nil
	}

	if call == ReserveForPayment {
		v.Quote, _ = s.FinalTotal(body)
	}
	if call != MarkPaid && call != RedeemPaid {
		return nil
	}

	if total, ok := s.FinalTotal(body); !ok || total != v.Quote {
		return fmt.Errorf("%s of visit %d: total = %d, and %d was quoted", call, v.Number, total, v.Quote)
	}

	return nil
}

// Check verifies that a visit's call succeeded with the total that the shop calculates, if any.
func (s *Shop) Check(call Call, visit uint64, body []byte) error {
	if !call.Succeeded(body) {
		return fmt.Errorf("%s did not succeed: %.400s", call, body)
	}
	if call.isList() || s.source != nil {
		return nil
	}

	if total, _ := TotalOf(body); total != s.Total(visit) {
		return fmt.Errorf("%s of visit %d: total = %d, want %d", call, visit, total, s.Total(visit))
	}

	return nil
}

// HasForeignPromotion reports whether a validation applied a promotion that is not the shop's.
func (s *Shop) HasForeignPromotion(body []byte) bool {
	start := bytes.LastIndex(body, []byte(`"offers":[`))
	if start < 0 {
		return false
	}

	offers := body[start:]
	own := bytes.Count(offers, []byte(`"name":"`+s.prefix+"promotion-"))

	return bytes.Count(offers, []byte(`"object":"promotion_tier"`)) > own
}
