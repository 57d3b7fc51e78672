package httpapi

import (
	"strconv"
	"sync"
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/wire"
)

const (
	presentLine     = `{"product_id":"present","price":5000,"metadata":{"gift_card":{"code":"SOLD"}}}`
	shirtLine       = `{"product_id":"shirt","price":2000}`
	returnOfPresent = `{"items":[{"product_id":"present"}]}`
	keepingCodes    = `{"status":"CANCELED","keep_codes":true}`

	presentCheckout = `{"redeemables":[{"object":"voucher","id":"TEN"}],"customer":{"source_id":"ann"},
		"order":{"source_id":"o","status":"PAID","items":[` + shirtLine + `,` + presentLine + `]}}`
)

// sellPresent sells the card SOLD for 50.00 and a shirt for 18.00 in the order o. It returns the redemption.
func (s recommendedShop) sellPresent() string {
	s.t.Helper()

	s.admin(put, "/v1/project", `{"card_sales_a_day":100000}`)
	s.admin(post, "/v1/campaigns", `{"name":"Presents","voucher":{"type":"GIFT_VOUCHER","gift":{"amount":0}}}`)
	s.admin(post, "/v1/campaigns/Presents/vouchers/SOLD", `{}`)
	s.admin(post, "/v1/products", `{"source_id":"present","gift_card":{"campaign":"Presents","min_amount":1,"max_amount":5000}}`)

	sale := s.post("/v1/redemptions", presentCheckout, jsonFields{"order.total_amount": "6800"})
	s.await("/v1/vouchers/SOLD", "gift.balance", "5000")

	return sale["redemptions.0.id"]
}

func (s recommendedShop) spendPresent(amount int) jsonFields {
	return s.call("SHOP", post, "/v1/vouchers/SOLD/redemption", `{"order":{"amount":`+strconv.Itoa(amount)+`}}`)
}

func (s recommendedShop) await(path, field, want string) {
	s.t.Helper()

	await.Until(s.t, path+" has "+field+" "+want, func() bool { return s.call("first", get, path, "")[field] == want })
}

// undoPresent lists the ways to take back the card of sellPresent, with the refund if nothing was spent.
var undoPresent = map[string]struct {
	method, path, body string
	refund             int
}{
	"return":       {post, "/v1/orders/o/returns", returnOfPresent, 5000},
	"change":       {post, "/v1/orders/o/changes", `{"order":{"items":[` + shirtLine + `]}}`, 5000},
	"cancellation": {post, "/v1/orders", `{"source_id":"o","status":"CANCELED"}`, 6800},
	"keep_codes":   {post, "/v1/orders", `{"source_id":"o","status":"CANCELED","keep_codes":true}`, 6800},
	"rollback":     {post, "/v1/orders/o/rollbacks", `{}`, 6800},
}

func TestPartlySpentCardRefundsItsBalance(t *testing.T) {
	tests := map[string]func(recommendedShop){}

	for name, undo := range undoPresent {
		tests[name] = func(s recommendedShop) {
			s.sellPresent()
			s.spendPresent(3000)

			want := jsonFields{"refund_amount": strconv.Itoa(undo.refund - 3000), "spent_card_amount": "3000", "notice": ""}
			for range 2 {
				s.has(s.call("SHOP", undo.method, undo.path, undo.body, "Idempotency-Key", "undo"), want)
			}

			s.get("/v1/vouchers/SOLD", jsonFields{"gift.balance": "0"})
			s.wantSums(6800, undo.refund-3000)

			s.cancels(jsonFields{"refund_amount": strconv.Itoa(6800 - undo.refund), "spent_card_amount": ""})
			s.wantSums(6800, 3800)
		}
	}

	eachShop(t, tests)
}

func TestSpentOfCardsIsNotSubtractedTwice(t *testing.T) {
	s := startRecommendedShop(t)
	s.sellPresent()
	s.spendPresent(3000)

	s.post("/v1/orders/o/changes", `{"dry":true,"order":{"items":[`+shirtLine+`,{"product_id":"cap","price":4000}]}}`,
		jsonFields{"difference_due": "1600", "refund_amount": "0", "spent_card_amount": "3000", "spent_of_cards": "0"})

	const both = `"items":[{"product_id":"shirt"},{"product_id":"present"}]`

	want := jsonFields{
		"amount": "3800", "items.0.amount": "1800", "items.1.amount": "2000", "refundable_amount": "0",
		"spent_card_amount": "3000", "spent_of_cards": "0",
	}
	s.post("/v1/orders/o/returns", `{"dry":true,`+both+`}`, want)
	s.get("/v1/redemptions/"+s.post("/v1/orders/o/returns", `{`+both+`}`, want)["id"], want)
}

func TestSpendingDuringARefundIsNotRefunded(t *testing.T) {
	tests := map[string]func(recommendedShop){}

	for name, undo := range undoPresent {
		tests[name] = func(s recommendedShop) {
			s.sellPresent()

			var spenders sync.WaitGroup
			for range 20 {
				spenders.Go(func() { s.spendPresent(100) })
			}

			refund := s.call("SHOP", undo.method, undo.path, undo.body)
			spenders.Wait()

			takenBack, err := strconv.Atoi(s.get("/v1/orders/o/gift-cards", nil)["data.0.taken_back"])
			if err != nil {
				s.t.Fatal(err)
			}

			s.has(refund, jsonFields{"refund_amount": strconv.Itoa(undo.refund - 5000 + takenBack)})
		}
	}

	eachShop(t, tests)
}

func TestRollbackTakesBackCardsAndPoints(t *testing.T) {
	start := func(s recommendedShop) (redemption, member string) {
		s.admin(post, "/v1/loyalties", `{"name":"Club","type":"AUTO_UPDATE","voucher":{"type":"LOYALTY_CARD","loyalty_card":{"points":0}}}`)
		s.admin(post, "/v1/loyalties/Club/earning-rules", `[{"loyalty":{"type":"FIXED","points":7}}]`)
		member = "/v1/vouchers/" + s.admin(post, "/v1/loyalties/Club/members", `{"customer":{"source_id":"ann"}}`)["code"]

		redemption = s.sellPresent()
		s.await(member, "loyalty_card.balance", "7")

		return redemption, member
	}

	undo := func(s recommendedShop, path, member string) {
		s.post(path, "", jsonFields{"refund_amount": "6800"})
		s.get("/v1/vouchers/SOLD", jsonFields{"gift.balance": "0"})
		s.await(member, "loyalty_card.balance", "0")
	}

	isRestored := func(s recommendedShop, member string) {
		s.await("/v1/vouchers/SOLD", "gift.balance", "5000")
		s.await(member, "loyalty_card.balance", "7")
	}

	eachShop(t, map[string]func(recommendedShop){
		"a resent status restores nothing": func(s recommendedShop) {
			redemption, member := start(s)
			undo(s, "/v1/redemptions/"+redemption+"/rollbacks", member)

			s.admin(put, "/v1/orders/o", `{"status":"FULFILLED"}`)
			s.get("/v1/orders/o/gift-cards", jsonFields{"data.0.status": wire.CardEnded, "total": "1"})

			// The member's orders earn in sequence, so this one follows the write.
			s.admin(post, "/v1/orders", `{"source_id":"next","status":"PAID","amount":100,"customer":{"source_id":"ann"}}`)
			s.await(member+"/transactions", "data.2.details.balance.points", "7")
			s.get(member, jsonFields{"loyalty_card.balance": "7"})
		},
		"the next attempt to pay restores both": func(s recommendedShop) {
			_, member := start(s)
			undo(s, "/v1/orders/o/rollbacks", member)

			s.post("/v1/redemptions", presentCheckout, jsonFields{"paid": "true"}, "Idempotency-Key", "second-attempt")
			isRestored(s, member)
			undo(s, "/v1/orders/o/rollbacks", member)
		},
		"a payment after an unpaid status restores both": func(s recommendedShop) {
			_, member := start(s)
			undo(s, "/v1/orders/o/rollbacks", member)

			s.admin(put, "/v1/orders/o", `{"status":"CREATED"}`)
			s.admin(put, "/v1/orders/o", `{"status":"PAID"}`)
			isRestored(s, member)
		},
		"the rollback of a code keeps the card": func(s recommendedShop) {
			redemption, _ := start(s)

			s.post("/v1/redemptions/"+redemption+"/rollback", "", jsonFields{"refund_amount": "0"})
			s.get("/v1/orders/o/gift-cards", jsonFields{"data.0.taken_back": ""})
			s.get("/v1/vouchers/SOLD", jsonFields{"gift.balance": "5000"})
		},
	})
}

func TestCancellationKeepsCodesOnRequest(t *testing.T) {
	s := startRecommendedShop(t)
	s.pay(true, "TEN", "CARD")

	s.post("/v1/orders", `{"source_id":"o","keep_codes":true}`, jsonFields{"field": "keep_codes"})
	s.has(s.call("SHOP", put, "/v1/orders/o", keepingCodes), jsonFields{"refund_amount": "6500"})
	s.cancels(jsonFields{"refund_amount": "0"})

	s.get("/v1/vouchers/TEN", jsonFields{"redemption.redeemed_quantity": "1"})
	s.get("/v1/vouchers/CARD", jsonFields{"gift.balance": "2500"})

	s.record("") // a delayed order sync
	s.post("/v1/orders/o/returns", returnOfJacket, jsonFields{"key": wire.KeyAlreadyRolledBack})
	s.post("/v1/orders/o/changes", `{"order":{"items":[`+jacketLine+`]}}`, jsonFields{"key": wire.KeyAlreadyRolledBack})

	s.post("/v1/orders/o/rollbacks", "", jsonFields{"refund_amount": "0", "cancellation_refund_amount": "6500"})
	s.get("/v1/vouchers/TEN", jsonFields{"redemption.redeemed_quantity": "0"})
	s.wantSums(6500, 6500)
}

func TestCancellationThatKeepsCodesRefundsPoints(t *testing.T) {
	s := startRecommendedShop(t)
	s.admin(post, "/v1/loyalties", `{"name":"Club","voucher":{"type":"LOYALTY_CARD","loyalty_card":{"points":500}}}`)
	s.admin(post, "/v1/campaigns/Club/vouchers/MEMBER", `{}`)
	s.admin(post, "/v1/loyalties/Club/members", `{"voucher":"MEMBER","customer":{"source_id":"ann"}}`)

	reward := s.admin(post, "/v1/rewards", `{"name":"Pay","type":"COIN","parameters":{"coin":{"exchange_ratio":"0.1","points_ratio":"1"}}}`)["id"]
	s.admin(post, "/v1/loyalties/Club/rewards", `[{"reward":"`+reward+`"}]`)

	s.post("/v1/redemptions", `{"redeemables":[{"object":"voucher","id":"TEN"},{"object":"voucher","id":"MEMBER","reward":{"id":"`+reward+`","points":200}}],
		"customer":{"source_id":"ann"},"order":{"source_id":"o","status":"PAID","items":[`+wholeCart+`]}}`, jsonFields{"paid": "true"})
	s.get("/v1/vouchers/MEMBER", jsonFields{"loyalty_card.balance": "300"})

	s.has(s.call("SHOP", put, "/v1/orders/o", keepingCodes), jsonFields{"status": "CANCELED"})
	s.get("/v1/vouchers/MEMBER", jsonFields{"loyalty_card.balance": "500"})
	s.get("/v1/vouchers/TEN", jsonFields{"redemption.redeemed_quantity": "1"})
}

func TestRollbackAfterACancellationSucceeds(t *testing.T) {
	want := jsonFields{"key": "", "refund_amount": "0", "cancellation_refund_amount": "6500"}

	eachShop(t, map[string]func(recommendedShop){
		"redeemed": func(s recommendedShop) {
			sale := s.pay(true, "TEN", "CARD")
			s.cancels(jsonFields{"refund_amount": "6500"})
			s.cancels(jsonFields{"refund_amount": "0"})

			s.post("/v1/orders/o/rollbacks", "", want)

			for _, id := range []string{sale["parent_redemption.id"], sale["redemptions.0.id"], sale["redemptions.1.id"]} {
				s.post("/v1/redemptions/"+id+"/rollback", "", want)
				s.post("/v1/redemptions/"+id+"/rollbacks", "", want)
			}

			s.get("/v1/vouchers/CARD", jsonFields{"gift.balance": "2500"})
			s.wantSums(6500, 6500)
		},
		"only written": func(s recommendedShop) {
			s.record(`,"discount_amount":3500`)
			s.cancels(jsonFields{"refund_amount": "6500"})
			s.post("/v1/orders/o/rollbacks", "", want)
		},
		"a code that was rolled back before": func(s recommendedShop) {
			path := "/v1/redemptions/" + s.pay(true, "TEN", "CARD")["redemptions.0.id"] + "/rollback"

			s.post(path, "", jsonFields{"key": ""})
			s.cancels(nil)
			s.post(path, "", jsonFields{"key": wire.KeyAlreadyRolledBack})
		},
	})
}

func TestPaymentWithoutAnOrderNumberIsRecorded(t *testing.T) {
	s := startRecommendedShop(t)

	const sneaker = `"items":[{"source_id":"sneaker","price":1000}]`

	for name, c := range map[string]struct{ body, status, total string }{
		"paid":      {`{"redeemables":[{"object":"voucher","id":"TEN"}],"order":{"status":"PAID",` + sneaker + `}}`, "PAID", "900"},
		"automatic": {`{"options":{"automatic_promotions":true},"order":{` + sneaker + `}}`, "CREATED", "700"},
		"sold":      {`{"sold":true,"redeemables":[{"object":"voucher","id":"TEN","given":{"amount":150}}],"order":{"status":"PAID",` + sneaker + `}}`, "PAID", "850"},
	} {
		number := s.post("/v1/redemptions", c.body, jsonFields{"key": ""}, "Idempotency-Key", name)["order.source_id"]
		s.post("/v1/redemptions", c.body, jsonFields{"order.source_id": number}, "Idempotency-Key", name)
		s.get("/v1/orders/"+number, jsonFields{"status": c.status, "total_amount": c.total})

		if other := s.post("/v1/redemptions", c.body, jsonFields{"key": ""})["order.source_id"]; other == number {
			t.Errorf("%s: two orders have the number %s", name, number)
		}
	}

	s.get("/v1/vouchers/TEN", jsonFields{"redemption.redeemed_quantity": "4"})
}
