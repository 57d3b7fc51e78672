package httpapi

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/auth"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/wire"
)

// startStore returns a shop whose cashiers tim and tina share the register "one".
func startStore(t *testing.T) recommendedShop {
	t.Helper()

	s := startRecommendedShop(t)

	for _, name := range []string{"tim", "tina"} {
		entry, err := s.e.Access.EnterStaff(t.Context(), engine.Call{}, auth.Visitor{}, &auth.Identity{Email: name + "@shop.example", Role: staff.Till})
		if err != nil {
			t.Fatal(err)
		}

		s.sessions[name] = entry.Token
		s.ids[name] = s.call(name, get, "/staff/v1/session", "")["member.id"]
	}

	s.ids["NORTH"] = s.admin(post, "/v1/branches", `{"source_id":"north","name":"North"}`)["id"]
	s.admin(post, "/v1/tills", `{"source_id":"one","name":"One","branch_id":"north","member_ids":["{tim}","{tina}"]}`)

	return s
}

// ringUp has tim sell wholeCart with some redeemables, and returns the order's ID.
func (s recommendedShop) ringUp(redeemables string) string {
	s.t.Helper()

	sale := `{"redeemables":[` + redeemables + `],"options":{"automatic_promotions":true,"in_store":true},"order":{"status":"PAID","items":[` + wholeCart + `]}}`

	return s.has(s.call("tim", post, "/v1/redemptions", sale), jsonFields{"key": ""})["order.id"]
}

func (s recommendedShop) wantReceipt(order string, want jsonFields) jsonFields {
	s.t.Helper()

	return s.has(s.call("tina", get, "/v1/till/sales/"+order, ""), want)
}

func (s recommendedShop) wantDay(want jsonFields) {
	s.t.Helper()

	s.has(s.call("first", get, "/v1/day-sums", ""), want)
}

const (
	redeemTen  = `{"object":"voucher","id":"TEN"}`
	redeemCard = `{"object":"voucher","id":"CARD"}`
)

func TestReceiptFollowsItsOrder(t *testing.T) {
	s := startStore(t)
	order := s.ringUp(redeemTen + "," + redeemCard)

	s.wantReceipt(order, jsonFields{"state": "PAID", "branch_id": s.ids["NORTH"], "amount": "10000", "discount_amount": "1000",
		"card_amount": "2500", "total_amount": "6500", "paid_amount": "6500", "refundable_amount": "6500"})

	s.has(s.call("tina", post, "/v1/orders/"+order+"/returns", returnOfShirt), jsonFields{"refund_amount": "1300"})
	s.wantReceipt(order, jsonFields{"returned_amount": "2000", "discount_amount": "800", "card_amount": "2000", "total_amount": "5200",
		"paid_amount": "6500", "refunded_amount": "1300", "refundable_amount": "5200"})

	s.has(s.call("tim", post, "/v1/orders/"+order+"/rollbacks", ""), jsonFields{"refund_amount": "5200"})
	s.wantReceipt(order, jsonFields{"state": "REVERSED", "total_amount": "0", "refunded_amount": "6500", "refundable_amount": "0"})
	s.wantDay(jsonFields{"tills.0.till": "One", "tills.0.refund_amount": "1300"})
}

func TestReceiptSeparatesGoodwill(t *testing.T) {
	s := startStore(t)
	order := s.ringUp(redeemTen)

	s.want(200, "olga", post, "/v1/orders/"+order+"/returns", `{"amount":900}`)
	s.wantReceipt(order, jsonFields{"discount_amount": "1000", "goodwill_amount": "900", "total_amount": "8100"})

	s.has(s.call("tina", post, "/v1/orders/"+order+"/returns", returnOfShirt), jsonFields{"refund_amount": "1620"})
	s.wantReceipt(order, jsonFields{"returned_amount": "2000", "discount_amount": "800", "goodwill_amount": "720", "total_amount": "6480"})
}

func TestCashierNeedsTheSaleNumber(t *testing.T) {
	s := startStore(t)
	order := s.record("")["id"]

	s.want(404, "tim", get, "/v1/till/sales/o", "")
	s.want(404, "tim", post, "/v1/orders/o/returns", returnOfShirt)
	s.want(404, "tim", post, "/v1/orders/o/changes", `{"order":{"amount":1}}`)
	s.want(400, "tim", post, "/v1/orders/"+order+"/rollbacks", "")

	s.has(s.call("tim", post, "/v1/orders/"+order+"/returns", returnOfShirt), jsonFields{"refund_amount": "2000"})
	s.want(403, "tim", post, "/v1/orders/"+order+"/rollbacks", "")
	s.want(403, "tim", post, "/v1/orders/"+order+"/cancellation", "{}")
}

func TestCashierExchangesItems(t *testing.T) {
	for name, c := range map[string]struct{ redeemables, due, paid, vest string }{
		"with a code":    {redeemTen, "-2700", "9000", "2700"},
		"without a code": {"", "-3000", "10000", "3000"},
	} {
		t.Run(name, func(t *testing.T) {
			s := startStore(t)
			order := s.ringUp(c.redeemables)
			path, version := "/v1/orders/"+order+"/changes", s.wantReceipt(order, nil)["version"]

			exchange := func(key, returned string) jsonFields {
				body := fmt.Sprintf(`{"order_version":%q,"returned_items":[%s],"order":{"items":[{"product_id":"vest","price":3000}]}}`, version, returned)

				return s.call("tina", post, path, body, "Idempotency-Key", key)
			}

			s.has(exchange("too-many", `{"line":1,"quantity":3}`), jsonFields{"field": "returned_items[0]"})
			s.has(exchange("no-line", `{}`), jsonFields{"field": "returned_items[0]"})

			for range 2 {
				s.has(exchange("once", `{"line":0}`), jsonFields{"difference_due": c.due, "order.amount": "7000", "order.id": order})
			}

			s.has(exchange("again", `{"line":0}`), jsonFields{"key": wire.KeyOutdatedCopy})
			s.wantReceipt(order, jsonFields{"state": "PAID", "paid_amount": c.paid, "refunded_amount": c.due[1:]})
			s.wantDay(jsonFields{"tills.0.till": "One", "tills.0.refund_amount": c.due[1:]})
			s.has(s.admin(get, "/v1/orders?status=PAID", ""), jsonFields{"orders.0.id": order, "orders.0.status": "PAID"})

			s.has(s.call("tim", post, "/v1/orders/"+order+"/returns", `{"items":[{"product_id":"vest"}]}`), jsonFields{"refund_amount": c.vest})
		})
	}
}

// enrollAnn gives ann the card ANNS, which earns a point for every 1.00.
func (s recommendedShop) enrollAnn() {
	s.t.Helper()

	s.admin(post, "/v1/loyalties", `{"name":"Points","voucher":{"type":"LOYALTY_CARD","loyalty_card":{"points":0}}}`)
	s.admin(post, "/v1/loyalties/Points/earning-rules",
		`[{"loyalty":{"type":"PROPORTIONAL","calculation_type":"ORDER_AMOUNT","order":{"amount":{"every":100,"points":1}}}}]`)
	s.admin(post, "/v1/campaigns/Points/vouchers/ANNS", `{}`)
	s.admin(post, "/v1/publications", `{"voucher":"ANNS","customer":{"source_id":"ann"}}`)
}

func TestExchangeKeepsThePointsOfGoodwillDeducted(t *testing.T) {
	s := startStore(t)
	s.enrollAnn()
	s.record("")
	s.await("/v1/vouchers/ANNS", "loyalty_card.balance", "100")

	s.want(200, "olga", post, "/v1/orders/o/returns", `{"amount":1000}`)
	s.await("/v1/vouchers/ANNS", "loyalty_card.balance", "90")

	s.want(200, "olga", post, "/v1/orders/o/changes", `{"returned_items":[{"line":0}],"order":{"items":[{"product_id":"sock","price":500}]}}`)
	s.await("/v1/vouchers/ANNS", "loyalty_card.balance", "40")
}

// Such an order has no source ID, so the views do not list its first record with the later ones.
func TestPointsFollowTheExchangesOfARegistersSale(t *testing.T) {
	for name, redeemables := range map[string]string{"code": redeemTen, "code and card": redeemTen + "," + redeemCard, "no code": ""} {
		t.Run(name, func(t *testing.T) {
			s := startStore(t)
			s.enrollAnn()

			sale := `{"redeemables":[` + redeemables + `],"options":{"automatic_promotions":true},"customer":{"source_id":"ann"},
				"order":{"status":"PAID","items":[` + wholeCart + `]}}`
			order := "/v1/orders/" + s.call("tim", post, "/v1/redemptions", sale)["order.id"]

			for _, step := range []struct{ action, body, points string }{
				{"", "", "100"},
				{"/changes", `{"returned_items":[{"line":0}],"order":{"items":[{"product_id":"coat","price":8000}]}}`, "120"},
				{"/changes", `{"returned_items":[{"product_id":"coat"}],"order":{"items":[{"product_id":"vest","price":3000}]}}`, "70"},
				{"/returns", returnOfShirt, "50"},
				{"/cancellation", `{}`, "0"},
			} {
				if step.action != "" {
					s.want(200, "olga", post, order+step.action, step.body)
				}

				s.await("/v1/vouchers/ANNS", "loyalty_card.balance", step.points)
			}
		})
	}
}

// No write records the payment of such a sale.
func TestRegistersSaleOutlastsItsCodes(t *testing.T) {
	const exchange = `{"returned_items":[{"line":0}],"order":{"items":[{"product_id":"coat","price":8000}]}}`

	for name, c := range map[string]struct{ number, code, change, paid, shirt, rest string }{
		"code":             {"", redeemTen, "", "9000", "1800", "7200"},
		"code with number": {`"source_id":"o",`, redeemTen, "", "9000", "1800", "7200"},
		"card":             {"", redeemCard, "", "7500", "1500", "6000"},
		"exchanged":        {"", redeemTen, exchange, "10800", "1800", "9000"},
	} {
		t.Run(name, func(t *testing.T) {
			s := startStore(t)

			sale := s.call("tim", post, "/v1/redemptions", `{"redeemables":[`+c.code+`],"order":{`+c.number+`"status":"PAID","items":[`+wholeCart+`]}}`)
			order, code := sale["order.id"], sale["redemptions.0.id"]

			if c.change != "" {
				s.want(200, "tim", post, "/v1/orders/"+order+"/changes", c.change)
			}

			s.has(s.call("sue", post, "/v1/redemptions/"+code+"/rollback", "{}"), jsonFields{"refund_amount": "0"})
			s.wantReceipt(order, jsonFields{"state": "PAID", "paid_amount": c.paid, "refundable_amount": c.paid})

			s.has(s.call("tina", post, "/v1/orders/"+order+"/returns", returnOfShirt), jsonFields{"refund_amount": c.shirt})
			s.has(s.call("sue", post, "/v1/orders/"+order+"/cancellation", "{}"), jsonFields{"refund_amount": c.rest})

			s.wantReceipt(order, jsonFields{"paid_amount": c.paid, "refunded_amount": c.paid})
			s.has(s.admin(get, "/v1/vouchers/CARD", ""), jsonFields{"gift.balance": "2500"})
		})
	}
}

func TestRequestsRollbackFollowsItsExchanges(t *testing.T) {
	const (
		addCoat    = `{"returned_items":[{"line":0}],"order":{"items":[{"product_id":"coat","price":8000}]}}`
		addSock    = `{"returned_items":[{"product_id":"shirt"}],"order":{"items":[{"product_id":"sock","price":1000}]}}`
		removeCode = `{"redeemables":[]}`
	)

	for name, c := range map[string]struct {
		changes []string
		refund  string
	}{
		"no change":     {nil, "9000"},
		"one exchange":  {[]string{addCoat}, "10800"},
		"two exchanges": {[]string{addCoat, addSock}, "9900"},
		"code removed":  {[]string{removeCode}, "10000"},
	} {
		t.Run(name, func(t *testing.T) {
			s := startStore(t)

			sale := s.admin(post, "/v1/redemptions", `{"redeemables":[`+redeemTen+`],"order":{"source_id":"o","status":"PAID","items":[`+wholeCart+`]}}`)
			s.has(sale, jsonFields{"parent_redemption.id": ""})

			for _, change := range c.changes {
				s.admin(post, "/v1/orders/o/changes", change)
			}

			for range 2 {
				undone := s.call("olga", post, "/v1/redemptions/"+sale["redemptions.0.id"]+"/rollbacks", "{}", "Idempotency-Key", "once")
				s.has(undone, jsonFields{"refund_amount": c.refund})
			}

			s.wantReceipt(sale["order.id"], jsonFields{"state": "REVERSED", "refundable_amount": "0"})
			s.has(s.admin(get, "/v1/vouchers/TEN", ""), jsonFields{"redemption.redeemed_quantity": "0"})
		})
	}
}

func TestRequestsRollbackAfterAnExchangeAndACancellation(t *testing.T) {
	s := startStore(t)

	sale := s.admin(post, "/v1/redemptions", `{"redeemables":[`+redeemTen+`],"order":{"source_id":"o","status":"PAID","items":[`+wholeCart+`]}}`)
	s.admin(post, "/v1/orders/o/changes", `{"returned_items":[{"line":0}],"order":{"items":[{"product_id":"coat","price":8000}]}}`)
	s.has(s.admin(put, "/v1/orders/o", `{"status":"CANCELED"}`), jsonFields{"refund_amount": "10800"})

	undone := s.admin(post, "/v1/redemptions/"+sale["redemptions.0.id"]+"/rollbacks", "{}")
	s.has(undone, jsonFields{"refund_amount": "0"})

	s.wantReceipt(sale["order.id"], jsonFields{"refundable_amount": "0"})
	s.has(s.admin(get, "/v1/vouchers/TEN", ""), jsonFields{"redemption.redeemed_quantity": "0"})
}

func TestActivationIsAuditedWithItsCashier(t *testing.T) {
	s := startStore(t)
	s.admin(put, "/v1/project", `{"card_sales_a_day":3000}`)
	s.admin(post, "/v1/products", `{"source_id":"card","gift_card":{"campaign":"Gifts","min_amount":100,"max_amount":5000}}`)
	s.admin(post, "/v1/campaigns/Gifts/vouchers/NEW", `{"gift":{"amount":0}}`)

	s.want(200, "tim", post, "/v1/vouchers/NEW/activation", `{"amount":2500,"source_id":"1"}`)
	s.await("/staff/v1/audit?event=voucher.balance_changed", "data.0.by", "tim@shop.example")
}

func TestSupportCancelsAnOrder(t *testing.T) {
	s := startStore(t)
	order := s.ringUp(redeemTen)
	path := "/v1/orders/" + order + "/cancellation"

	s.has(s.call("sue", post, path, `{"order_version":"old"}`), jsonFields{"key": wire.KeyOutdatedCopy})

	body := fmt.Sprintf(`{"order_version":%q}`, s.wantReceipt(order, nil)["version"])
	for range 2 {
		s.has(s.call("sue", post, path, body, "Idempotency-Key", "cancel", wire.HeaderBranch, "north"), jsonFields{"refund_amount": "9000"})
	}

	s.wantReceipt(order, jsonFields{"state": "CANCELED", "paid_amount": "9000", "refunded_amount": "9000"})
	s.wantDay(jsonFields{"branches.0.branch": "North", "branches.0.refund_amount": "9000", "total.0.refund_amount": "9000",
		"branches.0.discount_back_amount": "1000", "branches.1.refund_amount": ""})
	s.want(403, "sue", put, "/v1/orders/"+order, `{"status":"PAID"}`)
}

func TestTopUpsShareTheLimitOfTheirRegister(t *testing.T) {
	s := startStore(t)
	s.admin(post, "/v1/products", `{"source_id":"card","gift_card":{"campaign":"Gifts","min_amount":100,"max_amount":5000}}`)
	s.admin(post, "/v1/campaigns/Gifts/vouchers/IN-USE", `{"gift":{"amount":1000}}`)
	s.admin(post, "/v1/campaigns/Gifts/vouchers/NEW", `{"gift":{"amount":0}}`)

	topUp := func(who, code string, amount int, receipt string) jsonFields {
		return s.call(who, post, "/v1/vouchers/"+code+"/top-ups", fmt.Sprintf(`{"amount":%d,"source_id":%q}`, amount, receipt))
	}

	s.has(topUp("tim", "IN-USE", 2000, "1"), jsonFields{"key": wire.KeyForbidden})
	s.admin(put, "/v1/project", `{"card_sales_a_day":3000}`)

	s.has(topUp("tim", "NEW", 2000, "1"), jsonFields{"key": wire.KeyInvalidVoucher})
	s.has(topUp("tim", "CARD", 2000, "1"), jsonFields{"key": wire.KeyInvalidVoucher})
	s.has(topUp("tim", "IN-USE", -500, "1"), jsonFields{"key": wire.KeyInvalidAmount})

	for range 2 {
		s.has(topUp("tim", "IN-USE", 2000, "1"), jsonFields{"balance": "3000"})
	}

	s.has(topUp("tina", "IN-USE", 1001, "2"), jsonFields{"key": wire.KeyForbidden})
	s.has(topUp("tina", "IN-USE", 1000, "2"), jsonFields{"balance": "4000"})
	s.wantDay(jsonFields{"tills.0.till": "One", "tills.0.cards_sold": "2", "tills.0.sold_amount": "3000"})

	s.admin(put, "/v1/tills/one", `{"active":false}`)
	s.has(topUp("tim", "IN-USE", 100, "3"), jsonFields{"field": "branch"})
	s.has(topUp("tim", "IN-USE", 2000, "1"), jsonFields{"balance": "3000"})
}
