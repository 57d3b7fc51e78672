package redemption_test

import (
	"testing"
)

func TestOrderWithoutTermsKeepsItsDiscount(t *testing.T) {
	t.Parallel()

	s := newTermsShop(t)
	code := s.offer(percentOffOrder(20))

	s.sell(8000, withCodes(code), `"order":{"source_id":"o","amount":10000}`)
	s.editCode(code, `"discount":`+percentOffOrder(5))

	s.wantDue(-800, `"order":{"amount":9000}`)
	s.wantDue(8800, `"order":{"amount":20000}`)
}
