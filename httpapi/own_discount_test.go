package httpapi

import (
	"encoding/json"
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

const (
	twoCoats  = `"items":[{"product_id":"coat","price":5000,"quantity":2}]`
	tenCode   = `{"object":"voucher","id":"TEN"}`
	largeCard = `{"object":"voucher","id":"LARGE"}`
)

// startOwnDiscountShop has the card LARGE with 200.00, and the order o for 100.00 less an own discount.
func startOwnDiscountShop(t *testing.T, discount int) recommendedShop {
	t.Helper()

	s := startRecommendedShop(t)
	s.admin(post, "/v1/vouchers/LARGE", `{"gift":{"amount":20000}}`)
	s.admin(post, "/v1/orders", fmt.Sprintf(`{"source_id":"o",%s,"discount_amount":%d}`, twoCoats, discount))

	return s
}

func checkoutOf(redeemables, order string) string {
	return `{"redeemables":[` + redeemables + `],"order":{` + order + `}}`
}

func TestStoredOwnDiscountIsDeducted(t *testing.T) {
	const named, listed = `"source_id":"o"`, `"source_id":"o",` + twoCoats

	for name, c := range map[string]struct {
		own                int
		redeemables, order string
		total, balance     string
	}{
		"card":                {2000, largeCard, named, "0", "12000"},
		"card with the lines": {2000, largeCard, listed, "0", "12000"},
		"small card":          {2000, `{"object":"voucher","id":"CARD"}`, named, "5500", "20000"},
		"code":                {2000, tenCode, named, "7200", "20000"},
		"code and card":       {2000, tenCode + "," + largeCard, named, "0", "12800"},
		"copy of the code's":  {1000, tenCode, named, "9000", "20000"},
		"another cart":        {2000, largeCard, `"source_id":"o","items":[{"product_id":"hat","price":3000}]`, "0", "17000"},
	} {
		t.Run(name, func(t *testing.T) {
			s, body := startOwnDiscountShop(t, c.own), checkoutOf(c.redeemables, c.order)

			s.post("/v1/validations", body, jsonFields{"order.total_amount": c.total})

			for range 2 { // the second is a retry
				s.post("/v1/redemptions", body, jsonFields{"order.total_amount": c.total})
			}

			s.get("/v1/vouchers/LARGE", jsonFields{"gift.balance": c.balance})
			s.get("/v1/orders/o", jsonFields{"total_amount": c.total})
		})
	}
}

func TestOwnDiscountIsNeverRefunded(t *testing.T) {
	const oneCoat = `{"items":[{"product_id":"coat","quantity":1}]}`

	s := startOwnDiscountShop(t, 2000)
	s.post("/v1/redemptions", checkoutOf(`{"object":"voucher","id":"LARGE","gift":{"credits":3000}}`, `"source_id":"o","status":"PAID"`), jsonFields{"order.total_amount": "5000"})
	s.get("/v1/orders/o", jsonFields{"paid_amount": "5000"})

	for _, key := range []string{"first", "second"} {
		s.post("/v1/orders/o/returns", oneCoat, jsonFields{"refund_amount": "2500"}, "Idempotency-Key", key)
	}

	s.get("/v1/vouchers/LARGE", jsonFields{"gift.balance": "20000"})
}

func TestOwnDiscountCountsOnce(t *testing.T) {
	s := startOwnDiscountShop(t, 2000)

	s.post("/v1/redemptions", checkoutOf(tenCode, `"source_id":"o"`), jsonFields{"order.total_amount": "7200"})
	s.has(s.call("first", post, "/v1/orders/o/rollbacks", ""), jsonFields{"outcome": ""})

	s.post("/v1/redemptions", checkoutOf(`{"object":"voucher","id":"CARD"}`, `"source_id":"o"`), jsonFields{"order.total_amount": "5500"}, "Idempotency-Key", "small")
	s.post("/v1/redemptions", checkoutOf(largeCard, `"source_id":"o",`+twoCoats), jsonFields{"order.total_amount": "0"}, "Idempotency-Key", "large")
	s.get("/v1/vouchers/LARGE", jsonFields{"gift.balance": "14500"})
}

func TestReportOfAQuoteKeepsTheOwnDiscount(t *testing.T) {
	for name, editsCode := range map[string]bool{"in time": false, "late": true} {
		t.Run(name, func(t *testing.T) {
			s := startOwnDiscountShop(t, 2000)
			cart := withFields(checkoutOf(tenCode, `"source_id":"o","status":"PAID",`+twoCoats), `"options":{"automatic_promotions":true}`)
			quote := s.quotedOrder(cart)

			if editsCode {
				s.admin(put, "/v1/vouchers/TEN", `{"discount":{"percent_off":5}}`)
			}

			s.post("/v1/redemptions", withFields(cart, `"sold":true,"quote":`+quote), jsonFields{"order.total_amount": "7200"})
			s.get("/v1/orders/o", jsonFields{"paid_amount": "7200"})
		})
	}
}

func (s recommendedShop) quotedOrder(cart string) string {
	s.t.Helper()

	_, text := s.send("SHOP", post, "/v1/validations", cart)

	return string(decodeAs[struct{ Order json.RawMessage }](s.t, text).Order)
}

func TestOwnDiscountInACheckoutIsRejected(t *testing.T) {
	s := startRecommendedShop(t)

	for order, field := range map[string]string{
		twoCoats + `,"discount_amount":2000`:                                                 "order.discount_amount",
		twoCoats + `,"discount_amount":2000,"object":"order","total_discount_amount":1000`:   "order.discount_amount",
		`"items":[{"price":5000},{"product_id":"coat","price":5000,"discount_amount":2000}]`: "order.items[1].discount_amount",
		twoCoats + `,"discount_amount":1000`:                                                 "", // as Scrip calculates it
		`"items":[{"product_id":"coat","price":5000,"quantity":2,"discount_amount":1000}]`:   "",
	} {
		for _, path := range []string{"/v1/validations", "/v1/redemptions"} {
			s.post(path, checkoutOf(tenCode, order), jsonFields{"field": field}, "Idempotency-Key", path+order)
		}
	}

	// After payment, a rejection would lose the sale.
	cart := withFields(checkoutOf(tenCode, `"source_id":"o",`+twoCoats), `"options":{"automatic_promotions":true}`)
	report := withFields(checkoutOf(tenCode, `"source_id":"o","discount_amount":2000,`+twoCoats), `"options":{"automatic_promotions":true},"sold":true,"quote":`+s.quotedOrder(cart))
	s.post("/v1/redemptions", report, jsonFields{"order.total_amount": "9000"})
}

func TestOrderOfAResponseCanBeSentWithOtherCodes(t *testing.T) {
	s := startRecommendedShop(t)
	order := s.quotedOrder(sneakerCart("o", "CREATED", "TEN"))

	s.post("/v1/validations", `{"redeemables":[{"object":"voucher","id":"CARD"}],"order":`+order+`}`, jsonFields{"valid": "true"})
}

func TestPointsForNothingAreRejected(t *testing.T) {
	const points = `{"object":"voucher","id":"CLUB","reward":{"points":400}}`

	s := startRecommendedShop(t)
	s.admin(post, "/v1/loyalties", `{"name":"Club","voucher":{"type":"LOYALTY_CARD","loyalty_card":{"points":1000}}}`)
	s.admin(post, "/v1/campaigns/Club/vouchers/CLUB", "")

	reward := s.admin(post, "/v1/rewards", `{"name":"Pay","parameters":{"coin":{"points_ratio":100,"exchange_ratio":1}}}`)["id"]
	if status, text := s.send("first", post, "/v1/loyalties/Club/rewards", `[{"reward":"`+reward+`"}]`); status != 200 {
		t.Fatalf("status = %d: %s", status, text)
	}

	s.post("/v1/redemptions", checkoutOf(points, `"source_id":"a","amount":5000`), jsonFields{"key": wire.KeyInvalidPayload, "field": "reward.id"})
	s.post("/v1/redemptions", checkoutOf(points+","+tenCode, `"source_id":"b","amount":5000`), jsonFields{"order.total_amount": "4500"})
	s.post("/v1/redemptions", `{"redeemables":[`+points+`]}`, jsonFields{"outcome": ""}, "Idempotency-Key", "plain")
	s.get("/v1/vouchers/CLUB", jsonFields{"loyalty_card.balance": "200"})
}
