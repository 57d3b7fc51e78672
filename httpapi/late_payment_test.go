package httpapi

import (
	"encoding/json"
	"fmt"
	"slices"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// quoteLate quotes lines with the code ONE-OFF, then ends the reservation and edits the code. It returns
// the request that sends the quote back.
func (s *cardShop) quoteLate(lines ...string) string {
	s.t.Helper()

	cart := func(status string) string {
		return withFields(redemptionOf("ONE-OFF", "ann", orderOf("o", status, lines...)), `"options":{"automatic_promotions":true},`+payingSession)
	}

	var quote struct{ Order json.RawMessage }
	if err := json.Unmarshal([]byte(s.want(200, "SHOP", post, "/v1/validations", cart(""))), &quote); err != nil {
		s.t.Fatal(err)
	}

	s.want(200, "SHOP", del, "/v1/sessions/cart", "")
	s.admin(put, "/v1/vouchers/ONE-OFF", `{"discount":{"type":"AMOUNT","amount_off":1}}`)

	return withFields(cart("PAID"), `"sold":true,"quote":`+string(quote.Order))
}

func TestLatePaymentKeepsTheDailyCardLimit(t *testing.T) {
	s := startCardShop(t)
	payment := s.quoteLate(mugLine, cardLine)

	s.admin(put, "/v1/project", `{"card_sales_a_day":100}`)
	s.post("/v1/redemptions", payment, jsonFields{"key": wire.KeyForbidden})
	s.get("/v1/orders/o", jsonFields{"code": "404"})

	s.admin(put, "/v1/project", `{"card_sales_a_day":50000}`)
	s.post("/v1/redemptions", payment, jsonFields{"paid": "true", "order.total_amount": "50900"})
}

func TestLatePaymentOfTheLargestCart(t *testing.T) {
	s := startCardShop(t)

	line := fmt.Sprintf(`{"source_id":"mug","price":1000,"quantity":1,"metadata":{"text":"%0300d"}}`, 0)

	payment := s.quoteLate(slices.Repeat([]string{line}, wire.OrderItemsMax)...)
	if len(payment) <= coupon.BodyBytesMax {
		t.Fatalf("body = %d bytes, want more than %d", len(payment), coupon.BodyBytesMax)
	}

	s.want(413, "CHECKOUT", post, "/v1/redemptions", payment)
	s.post("/v1/redemptions", payment, jsonFields{"paid": "true", "order.total_amount": "499900"})
}

// payLateWithGift pays 90.00 for the whole cart with TEN and a gift, whose promotion ends during the payment.
func (s recommendedShop) payLateWithGift(product string) {
	s.t.Helper()

	s.admin(post, "/v1/products", `{"source_id":"socks","price":500}`)
	s.admin(post, "/v1/products", `{"source_id":"shirt","price":2000}`)
	s.payLate(`{"type":"UNIT","unit_off":1,"unit_type":"`+product+`","effect":"ADD_NEW_ITEMS"}`, `{"object":"voucher","id":"TEN"}`, "9000")
}

// payLate pays for the whole cart after a promotion with the given discount has ended.
func (s recommendedShop) payLate(discount, redeemables, total string) {
	s.t.Helper()

	s.admin(post, "/v1/campaigns", `{"name":"Ending","campaign_type":"PROMOTION","automatic":true,
		"promotion":{"tiers":[{"name":"Ending","action":{"discount":`+discount+`}}]}}`)

	cart := `{"options":{"automatic_promotions":true},"redeemables":[` + redeemables + `],
		"order":{"source_id":"o","status":"PAID","items":[` + wholeCart + `]}}`

	var quote struct{ Order json.RawMessage }
	if err := json.Unmarshal([]byte(s.want(200, "SHOP", post, "/v1/validations", cart)), &quote); err != nil {
		s.t.Fatal(err)
	}

	s.want(200, "first", post, "/v1/campaigns/Ending/disable", "")
	s.post("/v1/redemptions", withFields(cart, `"sold":true,"quote":`+string(quote.Order)), jsonFields{"paid": "true", "order.total_amount": total})
}

func TestWritesKeepTheGiftsOfALatePayment(t *testing.T) {
	const addedCap = `,{"product_id":"cap","price":500}`

	for _, gift := range []string{"socks", "shirt"} {
		listed := map[string]string{"socks": `,{"product_id":"socks","price":500}`, "shirt": `,{"product_id":"shirt","price":2000}`}[gift]

		for name, write := range map[string]struct {
			fields string
			paid   int
		}{
			"the cart":                 {`"items":[` + wholeCart + `]`, 9000},
			"the cart and its amount":  {`"amount":10000,"items":[` + wholeCart + `]`, 9000},
			"the cart and amount paid": {`"amount":9000,"items":[` + wholeCart + `]`, 9000},
			"only the amount":          {`"amount":10000`, 9000},
			"only the amount paid":     {`"amount":9000`, 9000},
			"the cart with the gift":   {`"items":[` + wholeCart + listed + `]`, 9000},
			"more goods":               {`"amount":10500,"items":[` + wholeCart + addedCap + `]`, 9500},
		} {
			t.Run(gift+"/"+name, func(t *testing.T) {
				s := startRecommendedShop(t)
				s.payLateWithGift(gift)

				s.post("/v1/orders", `{"source_id":"o","status":"FULFILLED",`+write.fields+`}`, jsonFields{"status": "FULFILLED"})
				s.wantSums(write.paid, 0)
			})
		}
	}
}

func TestCartOfALatePaymentIsSupersededByAChange(t *testing.T) {
	s := startRecommendedShop(t)
	s.payLateWithGift("socks")
	s.changes(jacketLine, -3600)

	s.post("/v1/orders", `{"source_id":"o","status":"FULFILLED","items":[`+wholeCart+`]}`, jsonFields{"amount": "6000"})
	s.wantSums(9000, 3600)
}

func TestEndedOfferOfALatePaymentStaysWithItsGoods(t *testing.T) {
	const (
		halfOffShirts = `{"type":"PERCENT","percent_off":50,"effect":"APPLY_TO_ITEMS","applicable_to":[{"source_id":"shirt"}]}`
		capLine       = `{"product_id":"cap","price":3000}`
	)

	eachShop(t, map[string]func(recommendedShop){
		"item discount": func(s recommendedShop) {
			s.payLate(halfOffShirts, "", "8000")

			s.changes(jacketLine+`,{"product_id":"shirt","sku_id":"xs","price":1800,"quantity":2}`, -200)
			s.changes(jacketLine+","+capLine, 1200)
		},
		"gift": func(s recommendedShop) {
			s.payLateWithGift("socks")
			s.changes(wholeCart+","+capLine, 2700)
		},
		"order discount": func(s recommendedShop) {
			s.payLate(`{"type":"PERCENT","percent_off":10,"effect":"APPLY_TO_ORDER"}`, "", "9000")
			s.changes(jacketLine+","+capLine, -900)
		},
	})
}
