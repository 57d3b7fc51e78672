package httpapi

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/wire"
)

// payment quotes lines with the code TEN, and returns the body that pays them.
func (s recommendedShop) payment(number, lines string, header ...string) string {
	s.t.Helper()

	cart := fmt.Sprintf(`{"options":{"automatic_promotions":true},"redeemables":[{"object":"voucher","id":"TEN"}],
		"session":{"paying":true},"order":{"source_id":%q,"items":[%s]}}`, number, lines)

	return fmt.Sprintf(`{"quote_token":%q}`, s.post("/v1/validations", cart, jsonFields{"valid": "true"}, header...)["quote_token"])
}

func TestPaymentByTokenIsBriefUnlessExpanded(t *testing.T) {
	s := startRecommendedShop(t)
	payment := s.payment("o", `{"source_id":"cap","price":1000}`, "Prefer", "return=minimal")

	brief := jsonFields{"paid": "true", "order.source_id": "o", "order.status": "PAID", "order.total_amount": "900", "order.items.0.amount": ""}
	brief["redemptions.0.voucher.code"], brief["order.total_applied_discount_amount"] = "TEN", "100"

	sale := s.post("/v1/redemptions", payment, brief)

	for _, field := range []string{"parent_redemption.id", "order.id"} {
		brief[field] = sale[field]
	}

	brief["parent_redemption.replayed"] = "true"
	s.post("/v1/redemptions", payment, brief)

	s.get("/v1/orders/"+sale["order.id"], jsonFields{"source_id": "o", "paid_amount": "900"})
	s.post("/v1/redemptions", withFields(payment, `"options":{"expand":["order"]}`),
		jsonFields{"redemptions.0.voucher.code": "TEN", "order.items.0.total_applied_discount_amount": "100"})
}

func TestPaymentByTokenCannotDescribeACart(t *testing.T) {
	s := startRecommendedShop(t)
	payment := s.payment("o", `{"source_id":"cap","price":1000}`)

	for field, body := range map[string]string{
		"redeemables":  withFields(payment, `"redeemables":[{"object":"voucher","id":"CARD"}]`),
		"customer":     withFields(payment, `"customer":{"source_id":"bob"}`),
		"order.items":  withFields(payment, `"order":{"items":[{"source_id":"coat","price":9000}]}`),
		"order.amount": withFields(payment, `"order":{"amount":1}`),
		"order.status": withFields(payment, `"order":{"status":"CREATED"}`),
		"quote_token":  `{"quote_token":null}`,
	} {
		s.post("/v1/redemptions", body, jsonFields{"key": wire.KeyInvalidPayload, "field": field})
	}

	s.get("/v1/orders/o", jsonFields{"code": "404"})
}

func TestRevocationEndsEarlierTokens(t *testing.T) {
	s := startRecommendedShop(t)

	before := s.payment("before", `{"source_id":"cap","price":1000}`)
	s.admin(put, "/v1/project", `{"revoke_quote_tokens":true}`)
	after := s.payment("after", `{"source_id":"cap","price":1000}`)

	s.post("/v1/redemptions", before, jsonFields{"key": wire.KeyInvalidQuoteToken})
	s.post("/v1/redemptions", after, jsonFields{"paid": "true"})
}

func TestTokenIsPaidAtItsStore(t *testing.T) {
	s := startRecommendedShop(t)

	for _, store := range []string{"north", "south"} {
		s.admin(post, "/v1/branches", `{"source_id":"`+store+`","name":"`+store+`"}`)
	}

	payment := s.payment("o", `{"source_id":"cap","price":1000}`, "X-Scrip-Branch", "north")

	s.post("/v1/redemptions", payment, jsonFields{"key": wire.KeyInvalidQuoteToken})
	s.post("/v1/redemptions", payment, jsonFields{"key": wire.KeyInvalidQuoteToken}, "X-Scrip-Branch", "south")
	s.post("/v1/redemptions", payment, jsonFields{"paid": "true"}, "X-Scrip-Branch", "north")
}

func TestTokenOfTheLargestCart(t *testing.T) {
	for _, isLate := range []bool{false, true} {
		t.Run(fmt.Sprint("late=", isLate), func(t *testing.T) {
			s := startRecommendedShop(t)

			line := fmt.Sprintf(`{"source_id":"sneaker","price":1000,"quantity":1,"metadata":{"text":"%0300d"}}`, 0)
			payment := s.payment("o", strings.Join(slices.Repeat([]string{line}, wire.OrderItemsMax), ","))

			if isLate {
				s.admin(post, "/v1/campaigns/Sneakers/disable", "{}")
			}

			s.post("/v1/redemptions", payment, jsonFields{"paid": "true", "order.total_amount": "315000"})
		})
	}
}

func TestTokenSellsACardThatHasLeftTheSale(t *testing.T) {
	for name, change := range map[string]struct{ method, path, body string }{
		"narrower range": {post, "/v1/products", `{"source_id":"present","gift_card":{"campaign":"Gifts","min_amount":1,"max_amount":100}}`},
		"ended campaign": {put, "/v1/campaigns/Gifts", `{"end_now":true}`},
	} {
		t.Run(name, func(t *testing.T) {
			s := startRecommendedShop(t)
			s.admin(post, "/v1/products", `{"source_id":"present","gift_card":{"campaign":"Gifts","min_amount":1,"max_amount":5000}}`)
			s.admin(put, "/v1/project", `{"card_sales_a_day":30000}`)

			const lines = `{"product_id":"present","price":5000},{"product_id":"cap","price":1000}`

			payments := map[string]string{"on-time": s.payment("on-time", lines), "late": s.payment("late", lines)}
			s.admin(change.method, change.path, change.body)

			for _, order := range []string{"on-time", "late"} {
				s.post("/v1/redemptions", payments[order], jsonFields{"paid": "true", "order.total_amount": "5900"})
				s.admin(post, "/v1/vouchers/TEN/disable", "")

				cards := "/v1/orders/" + order + "/gift-cards"
				await.Until(t, "the sold card", func() bool { return s.get(cards, nil)["data.0.status"] != wire.CardPending })
				s.get(cards, jsonFields{"data.0.amount": "5000", "data.0.status": wire.CardDelivered})
			}

			unquoted := `{"source_id":"other","status":"PAID","items":[` + lines + `]}`
			s.post("/v1/orders", unquoted, jsonFields{"key": wire.KeyInvalidOrder})
		})
	}
}
