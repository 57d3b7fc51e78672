package redemption_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/wire"
)

func (s storefront) wantCash(number string, paid, refunded int64) {
	s.Helper()

	order, err := s.Orders.Order(s.Context(), s.Call, number)
	s.OK(err)

	if order.PaidAmount.Value != paid || order.RefundedAmount.Value != refunded {
		s.Errorf("paid %d and refunded %d, want %d and %d", order.PaidAmount.Value, order.RefundedAmount.Value, paid, refunded)
	}
}

func TestPaymentAfterARefundingRollbackStartsAfresh(t *testing.T) {
	for name, test := range map[string]struct {
		percent  int
		isLapsed bool
	}{"smaller code": {5, false}, "larger code": {30, false}, "lapsed code": {10, true}} {
		t.Run(name, func(t *testing.T) {
			s := newPayingShop(t)
			order := orderOf("o", jacketAndShirts)
			s.rollBack(s.payToken(9000, s.token(9000, automatically, withCodes(s.offer(percentOffOrder(10))), order), ""))

			code, total := s.offer(percentOffOrder(test.percent)), int64(10000-100*test.percent)
			token := s.token(total, automatically, withCodes(code), order)

			var beyond string

			if test.isLapsed {
				s.editCode(code, `"active":false`)
				beyond = code + " 1000 voucher_disabled"
			}

			sale := s.payToken(total, token, beyond)
			s.wantCash("o", 9000+total, 9000)
			s.takeBack(total*6/10, sale, "jacket", wire.PolicyKeep)
		})
	}
}

func TestQuoteReplacesTheAmountOfADraft(t *testing.T) {
	eachTiming(t, func(s storefront, options string, wait func()) {
		for _, amount := range []int{9000, 11000} {
			number := fmt.Sprint("o", amount)
			s.PutOrder(fmt.Sprintf(`{"source_id":%q,"amount":%d}`, number, amount))

			token := s.token(9000, options, withCodes(s.offer(percentOffOrder(10))), orderOf(number, jacketAndShirts))
			wait()

			s.payToken(9000, token, "")
			s.wantCash(number, 9000, 0)
		}
	})
}

func TestLapsedCardPaysWhatALapsedSaleHasLeft(t *testing.T) {
	s := newPayingShop(t)
	s.Create("HALF", `{"discount":`+percentOffItems(50, "jacket")+`}`)
	s.Create("CARD", `{"gift":{"amount":3500}}`)

	token := s.token(3500, automatically, withCodes("HALF", "CARD"), orderOf("o", jacketAndShirts))

	s.Advance(time.Hour)
	s.editCode("HALF", `"active":false`)
	s.editCode("CARD", `"active":false`)

	// The jacket costs 30.00 of 70.00, and the card has paid half.
	sale := s.payToken(3500, token, "HALF 3000 voucher_disabled, CARD 3500 voucher_disabled")
	s.takeBack(1500, sale, "jacket", wire.PolicyKeep)
}
