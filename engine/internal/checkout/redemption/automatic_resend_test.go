package redemption_test

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

const freeMug = `{"type":"UNIT","unit_off":1,"unit_type":"mug","effect":"ADD_MISSING_ITEMS"}`

// newGiftShop returns a storefront whose catalog has the product a, and a mug at 8.00.
func newGiftShop(t *testing.T) storefront {
	s := newStorefront(t)
	s.Product(`{"source_id":"mug","name":"Mug","price":800}`)
	s.Product(`{"source_id":"a","name":"Apron","metadata":{"color":"red"}}`)

	return s
}

// echoOf returns the order field of a shop that sends a response back.
func echoOf(order *wire.OrderCalculated) string { return `"order":` + string(order.AppendJSON(nil)) }

// resend redeems without an idempotency key, and checks the total.
func (s storefront) resend(want int64, fields ...string) *wire.RedeemResponse {
	s.Helper()

	out := new(wire.RedeemResponse)
	s.OK(s.Redemption.Redeem(s.Context(), s.Call, s.request(fields...), out))

	if out.Order.TotalAmount != want {
		s.Errorf("resent total = %d, want %d", out.Order.TotalAmount, want)
	}

	return out
}

// conflicts checks that both a validation and a redemption reject the request.
func (s storefront) conflicts(fields ...string) {
	s.Helper()
	s.rejects(coupon.KeyConflict.Key(), fields...)
	s.Wants(s.Redemption.Validate(s.Context(), s.Call, s.request(fields...), new(wire.ValidationResponse)), coupon.KeyConflict.Key())
}

func TestResentCardPaysOnce(t *testing.T) {
	const giftCard = `{"type":"GIFT_VOUCHER","gift":{"amount":5000}}`

	for name, tc := range map[string]struct {
		card, entry string
		pays        int64
	}{
		"credits": {giftCard, `,"gift":{"credits":1000}`, 1000},
		"emptied": {giftCard, "", 5000},
		"points":  {`{"type":"LOYALTY_CARD","loyalty_card":{"points":5000}}`, `,"reward":{"points":1000}`, 0},
	} {
		t.Run(name, func(t *testing.T) {
			s := newGiftShop(t)
			s.promotion("fifth", percentOffItems(20, "a"))
			s.promotion("mug", freeMug)
			s.Create("CARD", tc.card)

			entries := `"redeemables":[{"object":"voucher","id":"CARD"` + tc.entry + `}`
			card, both := entries+`]`, entries+`,{"object":"voucher","id":"`+s.offer(amountOffOrder(100))+`"}]`
			order, total := orderOf("o", "1*a@10000"), 8000-tc.pays

			sale := s.resend(total, automatically, order, card)
			s.price(total, automatically, echoOf(sale.Order), card)
			s.resend(total, automatically, echoOf(sale.Order), card)
			s.sell(total, automatically, echoOf(sale.Order), card)

			s.resend(total-100, automatically, echoOf(sale.Order), both)
			s.resend(total-100, automatically, order, both)
			s.conflicts(automatically, order, `"redeemables":[{"object":"voucher","id":"CARD","gift":{"credits":7}}]`)

			s.uses("CARD", 1)
			s.takeBack(total-100, sale, "a", wire.PolicyKeep)
		})
	}
}

func TestRedeemedOrderRejectsOtherGoods(t *testing.T) {
	s := newStorefront(t)
	s.promotion("half", percentOffItems(50, "a"))
	code := withCodes(s.offer(amountOffOrder(100)))

	underKey := func(lines string) error {
		return s.Redemption.Redeem(s.Context(), s.Keyed("sale"), s.request(automatically, orderOf("o", lines)), new(wire.RedeemResponse))
	}

	s.OK(underKey("2*a@5000"))
	s.OK(underKey("1*a@5000 1*a@5000"))
	s.Wants(underKey("2*z@5000"), coupon.KeyConflict.Key())

	for _, lines := range []string{"2*z@5000", "1*a@5000", "1*a@5000 3*z@5000"} {
		s.conflicts(automatically, orderOf("o", lines))
		s.conflicts(automatically, orderOf("o", lines), code)
	}

	s.conflicts(automatically, orderOf("o", "3*a@5000"))
	s.conflicts(automatically, `"order":{"source_id":"o","amount":10000,"currency":"EUR"}`)
	s.sell(5000, automatically, `"order":{"source_id":"o"}`)
	s.sell(9900, automatically, orderOf("o", "3*a@5000"), code)
}

func TestGiftKeepsAnOrderWithoutLinesDiscountable(t *testing.T) {
	const order = `"order":{"source_id":"o","amount":9000}`

	s := newGiftShop(t)
	s.promotion("five", amountOffOrder(500), s.minimum(5000))
	s.promotion("mug", freeMug)
	tenth := s.offer(percentOffOrder(10), s.minimum(5000))
	codes := withCodes(s.offer(freeMug), tenth)

	s.price(8100, codes, echoOf(s.price(8100, codes, order).Order))

	priced := s.price(7650, automatically, withCodes(tenth), order)
	sale := s.sell(7650, automatically, withCodes(tenth), echoOf(priced.Order))

	s.resend(7650, automatically, withCodes(tenth), echoOf(sale.Order))
	s.takeBack(0, sale, "mug", wire.PolicyRecompute)
}

func TestEchoedOrderKeepsItsQuote(t *testing.T) {
	for name, options := range map[string]string{"automatic": automatically, "named": `"options":{}`} {
		for validations := 1; validations <= 2; validations++ {
			t.Run(fmt.Sprint(name, validations), func(t *testing.T) {
				s := newGiftShop(t)
				gift, fifth := s.offer(freeMug), s.offer(percentOffOrder(20))
				order := orderOf("o", "1*a@10000")

				for range validations {
					order = echoOf(s.price(8000, options, withCodes(gift, fifth), order, payingSession).Order)
				}

				s.editCode(gift, `"discount":`+amountOffOrder(1))
				s.editCode(fifth, `"discount":`+percentOffOrder(5))
				s.sell(8000, options, withCodes(gift, fifth), order, payingSession)
			})
		}
	}
}

func TestEchoedGiftEndsWithItsPromotion(t *testing.T) {
	s := newGiftShop(t)
	s.promotion("mug", freeMug)

	echoed := echoOf(s.price(10000, automatically, orderOf("o", "1*a@10000")).Order)
	s.disable("mug")

	if mugs := s.sell(10000, automatically, echoed).Order.Items[1].Quantity.Or(1); mugs != 0 {
		t.Errorf("mugs = %d, want 0", mugs)
	}
}

func TestEchoWithADeclinedCodeIsReplayed(t *testing.T) {
	const partial = `"options":{"automatic_promotions":true,"application_mode":"PARTIAL"}`

	s := newGiftShop(t)
	s.promotion("mug", freeMug)

	sale := s.resend(10000, partial, withCodes("UNKNOWN"), orderOf("o", "1*a@10000"))

	if again := s.resend(10000, partial, withCodes("UNKNOWN"), echoOf(sale.Order)); again.Parent.ID != sale.Parent.ID {
		t.Errorf("parent = %s, want %s", again.Parent.ID, sale.Parent.ID)
	}
}

func TestEchoOfARestatedAmountIsReplayed(t *testing.T) {
	const partial = `"options":{"automatic_promotions":true,"application_mode":"PARTIAL"}`

	for name, amount := range map[string]int{"before the return": 2000, "balance due": 900} {
		t.Run(name, func(t *testing.T) {
			s := newStorefront(t)
			s.promotion("tenth", percentOffItems(10, "a"))
			s.takeBack(900, s.sell(1800, automatically, orderOf("o", "2*a@1000")), "a", wire.PolicyKeep)

			codes := withCodes(s.offer(amountOffOrder(100)), "UNKNOWN")
			added := s.resend(800, partial, codes, fmt.Sprintf(`"order":{"source_id":"o","amount":%d}`, amount))

			s.resend(800, partial, codes, echoOf(added.Order))
		})
	}
}

func TestEchoIsReplayedWithoutTheOption(t *testing.T) {
	s := newGiftShop(t)

	for total, codes := range map[int64][]string{
		10000: {s.offer(freeMug)},
		9900:  {s.offer(amountOffOrder(100))},
		9800:  {s.offer(freeMug), s.offer(amountOffOrder(200))},
	} {
		sale := s.resend(total, withCodes(codes...), orderOf(codes[0], "1*a@10000"))

		s.resend(total, withCodes(codes...), echoOf(sale.Order))
		s.rejects(coupon.KeyConflict.Key(), withCodes(codes...), orderOf(codes[0], "1*a@10800"))
		s.uses(codes[0], 1)
	}
}

func TestEchoKeepsTheShopsOwnDiscount(t *testing.T) {
	s := newGiftShop(t)
	s.promotion("mug", freeMug)

	priced := s.price(9000, automatically, `"order":{"source_id":"o","amount":9000,"items":[{"source_id":"a","quantity":1,"price":10000}]}`)
	sale := s.sell(9000, automatically, echoOf(priced.Order))

	s.price(9000, automatically, echoOf(sale.Order))
	s.resend(9000, automatically, echoOf(sale.Order))
}
