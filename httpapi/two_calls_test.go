package httpapi

import (
	"fmt"
	"strings"
	"sync"
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/wire"
)

const (
	payingSession = `"session":{"key":"cart","paying":true}`
	returnOfCap   = `{"items":[{"product_id":"cap"}]}`
)

func TestQuoteThenRedeemAsPaid(t *testing.T) {
	s := startRecommendedShop(t)

	s.post("/v1/validations", withFields(sneakerCart("o", "CREATED", "CARD", "TEN"), payingSession), jsonFields{"order.total_amount": "5600"})
	s.admin(put, "/v1/vouchers/TEN", `{"discount":{"type":"PERCENT","percent_off":1}}`)

	paid := withFields(sneakerCart("o", "PAID", "CARD", "TEN"), payingSession+`,"expected_total":5600`)
	s.post("/v1/redemptions?dry=true", paid, jsonFields{"paid": "", "order.total_amount": "5600"})
	s.get("/v1/orders/o", jsonFields{"code": "404"})

	var retries sync.WaitGroup
	for i := range 6 {
		retries.Go(func() {
			s.post("/v1/redemptions", paid, jsonFields{"paid": "true", "order.total_amount": "5600"}, "Idempotency-Key", fmt.Sprint("key-", i%2))
		})
	}
	retries.Wait()

	s.get("/v1/orders/o", jsonFields{"status": "PAID", "total_amount": "5600", "items.0.metadata.note": "for Bo"})
	s.post("/v1/orders/o/returns", returnOfCap, jsonFields{"amount": "1244", "refundable_amount": "4356"})
	s.wantEvents("o", "order.paid", 1)
	s.wantEvents("o", "order.updated", 0)

	s.admin(post, "/v1/customers/ann/permanent-deletion", "")
	if note := s.get("/v1/orders/o", jsonFields{"status": "PAID"})["items.0.metadata.note"]; note == "for Bo" {
		t.Error("the order's metadata survived the erasure of its customer")
	}
}

func TestEveryKindOfRedemptionCanPay(t *testing.T) {
	s := startRecommendedShop(t)

	const order = `"order":{"source_id":"%s","status":"PAID","amount":1000}`

	for name, c := range map[string]struct{ path, body, total string }{
		"one-code":   {"/v1/redemptions", `{"redeemables":[{"object":"voucher","id":"TEN"}],` + order + `}`, "900"},
		"card":       {"/v1/vouchers/CARD/redemption", `{"gift":{"credits":300},` + order + `}`, "700"},
		"no-offer":   {"/v1/redemptions", `{"options":{"automatic_promotions":true},` + order + `}`, "1000"},
		"batch":      {"/v1/redemptions/batch", `{"redemptions":[{"redeemables":[{"object":"voucher","id":"TEN"}],"customer":"bo",` + order + `}]}`, "900"},
		"sold":       {"/v1/redemptions", `{"sold":true,"redeemables":[{"object":"voucher","id":"TEN","given":{"amount":150}}],` + order + `}`, "850"},
		"over-limit": {"/v1/redemptions", `{"sold":true,"redeemables":[{"object":"voucher","id":"GONE","given":{"amount":150}}],` + order + `}`, "850"},
	} {
		for range 2 {
			s.admin(post, c.path, fmt.Sprintf(c.body, name))
			s.get("/v1/orders/"+name, jsonFields{"source_id": name, "status": "PAID", "total_amount": c.total})
			s.wantEvents(name, "order.paid", 1)
		}
	}
}

func TestPaidStatusOnARedeemedOrder(t *testing.T) {
	s := startRecommendedShop(t)
	paid := sneakerCart("o", "PAID", "TEN")

	first := s.post("/v1/redemptions", sneakerCart("o", "CREATED", "TEN"), jsonFields{"paid": ""})
	s.post("/v1/redemptions", paid, jsonFields{"paid": "true", "order.status": "PAID", "parent_redemption.id": first["parent_redemption.id"]})

	// A late retry keeps what the shop has set since.

	for _, status := range []string{"FULFILLED", "CREATED"} {
		s.admin(put, "/v1/orders/o", `{"status":"`+status+`"}`)
		s.call("SHOP", post, "/v1/redemptions", paid)
		s.get("/v1/orders/o", jsonFields{"status": status})
	}

	s.wantEvents("o", "order.paid", 1)
}

func TestPaidStatusNeedsPermission(t *testing.T) {
	s := startRecommendedShop(t)
	unpaid := jsonFields{"paid": "", "order.total_amount": "8100"}

	s.has(s.call("CHECKOUT", post, "/v1/redemptions", sneakerCart("weak-key", "PAID", "TEN")), unpaid)
	s.has(s.admin(put, "/v1/orders/weak-key", `{"metadata":{"seen":true}}`), jsonFields{"status": "CREATED"})
	s.wantEvents("weak-key", "order.paid", 0)

	s.has(s.call("olga", post, "/v1/redemptions", sneakerCart("register", "PAID", "TEN")), unpaid)
	s.wantEvents("register", "order.paid", 0)
}

func TestPaidRedemptionSellsCardsOrRedeemsNothing(t *testing.T) {
	s := startRecommendedShop(t)
	s.admin(post, "/v1/products", `{"source_id":"cap","gift_card":{"campaign":"Gifts","min_amount":1,"max_amount":5000}}`)

	quote := withFields(sneakerCart("o", "CREATED", "TEN"), payingSession)

	s.post("/v1/validations", quote, jsonFields{"key": wire.KeyForbidden})
	s.post("/v1/redemptions", sneakerCart("o", "PAID", "TEN"), jsonFields{"key": wire.KeyForbidden})
	s.get("/v1/vouchers/TEN", jsonFields{"redemption.redeemed_quantity": "0"})

	s.admin(put, "/v1/project", `{"card_sales_a_day":3000}`)
	s.post("/v1/validations", quote, jsonFields{"valid": "true"})

	for range 2 {
		s.post("/v1/redemptions", sneakerCart("o", "PAID", "TEN"), jsonFields{"paid": "true", "order.total_amount": "8300"})
	}

	s.post("/v1/redemptions", sneakerCart("above-the-limit", "PAID", "TEN"), jsonFields{"key": wire.KeyForbidden})

	await.Until(t, "the sold card", func() bool {
		return s.get("/v1/orders/o/gift-cards", jsonFields{"data.0.amount": "2000", "data.1.amount": ""})["data.0.status"] != wire.CardPending
	})
}

func TestQuoteOfACardWithARecipientNeedsOnlyABuyer(t *testing.T) {
	s := startRecommendedShop(t)
	s.admin(post, "/v1/products", `{"source_id":"present","gift_card":{"campaign":"Gifts","min_amount":1,"max_amount":5000}}`)
	s.admin(put, "/v1/project", `{"card_sales_a_day":30000}`)

	for _, order := range []string{"of-a-new-customer", "of-the-same-customer"} {
		cart := `{"options":{"automatic_promotions":true},` + payingSession + `,"order":{"source_id":"` + order + `","status":"PAID",
			"items":[{"product_id":"present","price":5000,"metadata":{"gift_card":{"to":"Bo"}}}]}}`
		withBuyer := withFields(cart, `"customer":{"source_id":"cem"}`)

		s.post("/v1/validations", cart, jsonFields{"key": wire.KeyInvalidOrder})
		s.post("/v1/validations", withBuyer, jsonFields{"valid": "true"})
		s.post("/v1/redemptions", withBuyer, jsonFields{"paid": "true", "order.total_amount": "5000"})
	}
}

func TestDeclinedValidationHasATotal(t *testing.T) {
	s := startRecommendedShop(t)

	for cart, total := range map[string]string{
		sneakerCart("o", "CREATED", "TYPO"):                           "9000",
		sneakerCart("o", "CREATED", "TYPO", "TEN", "CARD"):            "5600",
		withoutPromotions(sneakerCart("o", "CREATED", "TYPO")):        "12000",
		withoutPromotions(sneakerCart("o", "CREATED", "TYPO", "TEN")): "10800",
	} {
		want := jsonFields{"valid": "false", "order.total_amount": total, "redeemables.0.status": "INAPPLICABLE", "session.key": ""}

		s.post("/v1/validations", withFields(cart, payingSession), want)
		s.post("/v1/redemptions", cart, jsonFields{"key": wire.KeyNotFound})
		s.has(s.admin(post, "/v1/explain", cart), jsonFields{"valid": "false"})
	}

	s.post("/v1/validations", sneakerCart("other", "CREATED", "CARD"), jsonFields{"order.total_amount": "6500"})
}

func TestMinimalResponseCanExpandItsOrder(t *testing.T) {
	s := startRecommendedShop(t)

	plain := sneakerCart("o", "PAID", "TEN")
	expanded := strings.Replace(plain, `"options":{`, `"options":{"expand":["order"],`, 1)

	want := jsonFields{
		"order.total_amount": "8100", "order.offers.0.name": "Sneaker sale", "order.offers.1.id": "TEN", "order.items.0.adjustments.0.amount": "3000",
		"redeemables.0.order.amount": "", "redemptions.0.date": "",
	}

	for _, path := range []string{"/v1/validations", "/v1/redemptions"} {
		s.post(path, expanded, want, "Prefer", "return=minimal")
		s.post(path, plain, jsonFields{"outcome": "", "order.offers.0.name": ""}, "Prefer", "return=minimal")
	}
}

func TestReservationLastsAsLongAsThePaymentPage(t *testing.T) {
	s := startRecommendedShop(t)
	s.admin(put, "/v1/campaigns/{RUNS}", `{"session_ttl_max":3600}`)

	wantMinutes := func(want string, requested int, codes ...string) {
		t.Helper()

		session := fmt.Sprintf(`"session":{"key":"cart","paying":true,"ttl":%d,"ttl_unit":"MINUTES"}`, requested)
		s.post("/v1/validations", withFields(sneakerCart("o", "CREATED", codes...), session), jsonFields{"session.ttl": want})
	}

	wantMinutes("60", 120, "RUNS-0001")
	wantMinutes("15", 120, "RUNS-0001", "CARD")
	wantMinutes("15", 120)

	s.admin(put, "/v1/campaigns/Sneakers", `{"limits":[{"scope":"per_campaign","redemptions":10}]}`)
	wantMinutes("15", 120, "RUNS-0001")

	s.admin(put, "/v1/project", `{"session_ttl_max":5400}`)
	wantMinutes("90", 120, "CARD")
	wantMinutes("60", 120, "RUNS-0001", "CARD")
	wantMinutes("15", 0, "CARD")
}
