package httpapi

import (
	"fmt"
	"strconv"
	"strings"
	"sync"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

const (
	jacketLine = `{"product_id":"jacket","sku_id":"m","price":6000}`
	largerLine = `{"product_id":"jacket","sku_id":"l","price":6000}`
	shirtsLine = `{"product_id":"shirt","price":2000,"quantity":2}`
	wholeCart  = jacketLine + "," + shirtsLine

	returnOfJacket = `{"items":[{"product_id":"jacket"}]}`
	returnOfShirt  = `{"items":[{"product_id":"shirt"}]}`
	returnOfShirts = `{"items":[{"product_id":"shirt","quantity":2}]}`
	cancellation   = `{"status":"CANCELED"}`
)

// pay redeems codes on the paid order o, which has a jacket and two shirts for 100.00.
func (s recommendedShop) pay(isAutomatic bool, codes ...string) jsonFields {
	s.t.Helper()

	var redeemables []string
	for _, code := range codes {
		redeemables = append(redeemables, fmt.Sprintf(`{"object":"voucher","id":%q}`, code))
	}

	body := fmt.Sprintf(`{"options":{"automatic_promotions":%t},"redeemables":[%s],"customer":{"source_id":"ann"},
		"order":{"source_id":"o","status":"PAID","items":[%s]}}`, isAutomatic, strings.Join(redeemables, ","), wholeCart)

	return s.post("/v1/redemptions", body, jsonFields{"paid": "true"})
}

// record writes the paid order o, with further fields.
func (s recommendedShop) record(fields string) jsonFields {
	s.t.Helper()

	return s.post("/v1/orders", `{"source_id":"o","status":"PAID","customer":{"source_id":"ann"},"items":[`+wholeCart+`]`+fields+`}`, jsonFields{"status": "PAID"})
}

func (s recommendedShop) refunds(body string, amount int) jsonFields {
	s.t.Helper()

	return s.post("/v1/orders/o/returns", body, jsonFields{"amount": strconv.Itoa(amount), "refund_amount": strconv.Itoa(amount)})
}

func (s recommendedShop) changes(lines string, due int) {
	s.t.Helper()

	want := jsonFields{"difference_due": strconv.Itoa(due), "refund_amount": strconv.Itoa(max(-due, 0))}
	s.post("/v1/orders/o/changes", `{"dry":true,"order":{"items":[`+lines+`]}}`, want)
	s.post("/v1/orders/o/changes", `{"order":{"items":[`+lines+`]}}`, want)
}

func (s recommendedShop) cancels(want jsonFields) jsonFields {
	s.t.Helper()

	return s.has(s.call("SHOP", put, "/v1/orders/o", cancellation), want)
}

// wantSums requires the sums of the order o, and that the refunds in its events add up to them.
func (s recommendedShop) wantSums(paid, refunded int) {
	s.t.Helper()

	s.get("/v1/orders/o", jsonFields{"paid_amount": strconv.Itoa(paid), "refunded_amount": strconv.Itoa(refunded)})

	inEvents := 0

	for path, value := range s.get("/v1/events?limit=100", jsonFields{"has_more": "false"}) {
		if strings.HasSuffix(path, ".data.refund_amount") {
			amount, err := strconv.Atoi(value)
			if err != nil {
				s.t.Fatal(err)
			}

			inEvents += amount
		}
	}

	if inEvents != refunded {
		s.t.Errorf("refunds in events = %d, want %d", inEvents, refunded)
	}
}

// eachShop runs subtests with a shop of their own.
func eachShop(t *testing.T, tests map[string]func(s recommendedShop)) {
	t.Helper()

	for name, test := range tests {
		t.Run(name, func(t *testing.T) { test(startRecommendedShop(t)) })
	}
}

func TestRecordedOrderIsASale(t *testing.T) {
	eachShop(t, map[string]func(recommendedShop){
		"returns and changes": func(s recommendedShop) {
			s.record("")
			s.wantSums(10000, 0)

			s.refunds(returnOfShirt, 2000)
			s.changes(largerLine+`,{"product_id":"shirt","price":2000}`, 0)
			s.changes(largerLine, -2000)
			s.post("/v1/orders/o/returns", withFields(returnOfJacket, `"policy":"RECOMPUTE"`), jsonFields{"amount": "6000", "refundable_amount": "0"})

			s.wantSums(10000, 10000)
			s.wantEvents("o", wire.EventRedemptionSucceeded, 0)
			s.get("/v1/orders", jsonFields{"total": "1"})
			s.get("/v1/customers/ann", jsonFields{"summary.orders.total_count": "1", "summary.redemptions.total_redeemed": "0"})
		},
		"previews and rejections store nothing": func(s recommendedShop) {
			s.record("")

			s.post("/v1/orders/o/returns", withFields(returnOfJacket, `"dry":true`), jsonFields{"amount": "6000", "redemption": ""})
			s.post("/v1/orders/o/changes", `{"dry":true,"order":{"items":[`+jacketLine+`]}}`, jsonFields{"difference_due": "-4000"})
			s.post("/v1/orders/o/returns", returnOfCap, jsonFields{"key": wire.KeyInvalidRollbackParams})
			s.post("/v1/orders/o/changes", `{"difference_due":1,"order":{"items":[`+jacketLine+`]}}`, jsonFields{"key": wire.KeyOutdatedCopy})

			for path := range s.get("/v1/orders/o", nil) {
				if strings.HasPrefix(path, "redemptions") {
					s.t.Errorf("the order has %s", path)
				}
			}
		},
		"the shop's own discount is not refunded": func(s recommendedShop) {
			s.record(`,"discount_amount":1000`)
			s.wantSums(9000, 0)

			s.refunds(returnOfShirt, 1800)
			s.changes(largerLine, -1800)
			s.refunds(returnOfJacket, 5400)
			s.wantSums(9000, 9000)
		},
		"without a source ID": func(s recommendedShop) {
			path := "/v1/orders/" + s.post("/v1/orders", `{"status":"PAID","discount_amount":1000,"items":[`+wholeCart+`]}`, nil)["id"]

			s.post(path+"/returns", returnOfJacket, jsonFields{"amount": "5400"})
			s.post(path+"/changes", `{"order":{"items":[{"product_id":"shirt","price":2000}]}}`, jsonFields{"difference_due": "-1800"})
			s.post(path+"/returns", returnOfShirt, jsonFields{"amount": "1800"})

			s.get(path, jsonFields{"paid_amount": "9000", "refunded_amount": "9000"})
			s.get("/v1/orders", jsonFields{"total": "1"})
		},
		"a retry replays": func(s recommendedShop) {
			s.record("")

			first := s.post("/v1/orders/o/returns", returnOfShirt, nil, "Idempotency-Key", "return")
			s.post("/v1/orders/o/returns", returnOfShirt, jsonFields{"id": first["id"], "replayed": "true"}, "Idempotency-Key", "return")
		},
		"paid after a failed attempt": func(s recommendedShop) {
			s.post("/v1/redemptions", sneakerCart("o", "CREATED", "TEN"), nil)
			s.post("/v1/orders/o/rollbacks", "", jsonFields{"refund_amount": ""})
			s.record("")

			s.refunds(returnOfJacket, 6000)
			s.wantSums(10000, 6000)
		},
		"after the rollback window": func(s recommendedShop) {
			s.admin(put, "/v1/project", `{"rollback_window_seconds":3600}`)
			s.record(`,"past":true,"created_at":"2020-01-01T00:00:00Z"`)

			s.post("/v1/orders/o/returns", returnOfJacket, jsonFields{"key": wire.KeyInvalidRollbackParams})
		},
	})
}

func TestOrderStaysASaleWithoutItsCodes(t *testing.T) {
	for _, isAutomatic := range []bool{true, false} {
		rollBack := func(s recommendedShop, sale jsonFields) string {
			path := "/v1/redemptions/" + sale["redemptions.0.id"]
			s.post(path+"/rollback", "", jsonFields{"refund_amount": "0"})

			return path
		}

		t.Run(fmt.Sprint("automatic=", isAutomatic), func(t *testing.T) {
			eachShop(t, map[string]func(recommendedShop){
				"returns": func(s recommendedShop) {
					redemption := rollBack(s, s.pay(isAutomatic, "TEN"))
					s.wantSums(9000, 0)

					s.post(redemption+"/returns", withFields(returnOfJacket, `"dry":true`), jsonFields{"amount": "5400"})
					s.post(redemption+"/returns", returnOfJacket, jsonFields{"amount": "5400"})
					s.post(redemption+"/returns", returnOfShirt, jsonFields{"amount": "1800"})
					s.refunds(returnOfShirt, 1800)
					s.wantSums(9000, 9000)
				},
				"earlier returns count": func(s recommendedShop) {
					sale := s.pay(isAutomatic, "TEN")
					s.refunds(returnOfJacket, 5400)
					rollBack(s, sale)

					s.post("/v1/orders/o/returns", returnOfJacket, jsonFields{"key": wire.KeyInvalidRollbackParams})
					s.refunds(returnOfShirts, 3600)
					s.wantSums(9000, 9000)
				},
				"a change charges the discount": func(s recommendedShop) {
					rollBack(s, s.pay(isAutomatic, "TEN"))

					s.changes(largerLine+","+shirtsLine, 1000)
					s.refunds(returnOfJacket, 6000)
					s.wantSums(10000, 6000)
				},
				"an earlier request does not restore its goods": func(s recommendedShop) {
					s.pay(isAutomatic, "TEN")
					s.post("/v1/redemptions/"+s.pay(false, "CARD")["redemptions.0.id"]+"/rollbacks", "", jsonFields{"refund_amount": "0"})
					rollBack(s, s.post("/v1/orders/o/changes", `{"order":{"items":[`+jacketLine+`]}}`, nil))

					s.post("/v1/orders/o/returns", returnOfJacket, jsonFields{"amount": "5400", "refundable_amount": "0"})
				},
				"the rollback of the order ends it": func(s recommendedShop) {
					rollBack(s, s.pay(isAutomatic, "TEN"))

					s.post("/v1/orders/o/rollbacks", "", jsonFields{"refund_amount": "9000"})
					s.post("/v1/orders/o/returns", returnOfJacket, jsonFields{"key": wire.KeyAlreadyRolledBack})
					s.wantSums(9000, 9000)
				},
				"a change removes them": func(s recommendedShop) {
					s.pay(isAutomatic, "TEN")
					s.post("/v1/orders/o/changes", `{"redeemables":[]}`, jsonFields{"difference_due": "1000"})

					s.changes(jacketLine, -4000)
					s.refunds(returnOfJacket, 6000)
					s.wantSums(10000, 10000)
				},
			})
		})
	}
}

func TestUndoingAnOrderStatesItsRefundOnce(t *testing.T) {
	undone := func(s recommendedShop, paid int) {
		s.post("/v1/orders/o/returns", returnOfJacket, jsonFields{"outcome": "not_done"})
		s.cancels(jsonFields{"refund_amount": "0"})

		s.record("") // a delayed order sync
		s.post("/v1/orders/o/returns", returnOfJacket, jsonFields{"outcome": "not_done"})
		s.cancels(jsonFields{"refund_amount": "0"})

		s.get("/v1/vouchers/CARD", jsonFields{"gift.balance": "2500"})
		s.wantSums(paid, paid)
	}

	eachShop(t, map[string]func(recommendedShop){
		"cancellation": func(s recommendedShop) {
			s.pay(true, "TEN", "CARD")
			s.refunds(returnOfShirt, 1300)
			s.cancels(jsonFields{"refund_amount": "5200"})
			undone(s, 6500)
		},
		"cancellation after the only code is rolled back": func(s recommendedShop) {
			s.post("/v1/redemptions/"+s.pay(true, "TEN")["redemptions.0.id"]+"/rollback", "", nil)
			s.cancels(jsonFields{"refund_amount": "9000"})
			undone(s, 9000)
		},
		"cancellation after a return and a write of the charged total": func(s recommendedShop) {
			s.pay(true, "TEN")
			s.refunds(returnOfShirt, 1800)
			s.post("/v1/orders", `{"source_id":"o","amount":9000}`, jsonFields{"amount": "10000"})
			s.cancels(jsonFields{"refund_amount": "7200"})
			undone(s, 9000)
		},
		"cancellation of a recorded order": func(s recommendedShop) {
			s.record(`,"discount_amount":1000`)
			s.cancels(jsonFields{"refund_amount": "9000"})
			undone(s, 9000)
		},
		"rollback of the parent": func(s recommendedShop) {
			path := "/v1/redemptions/" + s.pay(true, "TEN", "CARD")["parent_redemption.id"] + "/rollbacks"
			want := jsonFields{"refund_amount": "6500", "parent_rollback.refund_amount": "6500", "rollbacks.0.refund_amount": ""}

			s.post(path, "", want, "Idempotency-Key", "undo")
			s.post(path, "", want, "Idempotency-Key", "undo")
			undone(s, 6500)
		},
		"rollback of a single redemption as a request": func(s recommendedShop) {
			s.post("/v1/redemptions/"+s.pay(false, "TEN")["redemptions.0.id"]+"/rollbacks", "", jsonFields{"refund_amount": "9000"})
			undone(s, 9000)
		},
		"rollback of two requests": func(s recommendedShop) {
			s.pay(false, "TEN")
			s.pay(false, "CARD")
			s.post("/v1/orders/o/rollbacks", "", jsonFields{"refund_amount": "6500"})
			undone(s, 6500)
		},
	})
}

func TestCancellationWithoutPaymentStatesNoRefund(t *testing.T) {
	s := startRecommendedShop(t)

	s.post("/v1/redemptions", sneakerCart("o", "CREATED", "TEN"), nil)
	s.get("/v1/orders/o", jsonFields{"paid_amount": "", "refunded_amount": ""})
	s.cancels(jsonFields{"refund_amount": ""})
}

func TestConcurrentRefundsAddUpToThePayment(t *testing.T) {
	s := startRecommendedShop(t)

	for round := range 12 {
		path := fmt.Sprint("/v1/orders/race-", round)
		s.post("/v1/orders", fmt.Sprintf(`{"source_id":"race-%d","status":"PAID","items":[%s]}`, round, wholeCart), nil)

		requests := [][3]string{
			{post, path + "/returns", returnOfShirt}, {post, path + "/returns", returnOfJacket}, {post, path + "/rollbacks", ""}, {put, path, cancellation},
		}
		refunds := make([]string, len(requests))

		var running sync.WaitGroup
		for i, request := range requests {
			running.Go(func() { refunds[i] = "0" + s.call("SHOP", request[0], request[1], request[2])["refund_amount"] })
		}
		running.Wait()

		total := 0

		for _, refund := range refunds {
			amount, err := strconv.Atoi(refund)
			if err != nil {
				t.Fatal(err)
			}

			total += amount
		}

		if total != 10000 {
			t.Errorf("refunds of %s = %v, want a sum of 10000", path, refunds)
		}

		s.get(path, jsonFields{"paid_amount": "10000", "refunded_amount": "10000"})
	}
}

func TestResentOrderChangesNeitherGoodsNorMoney(t *testing.T) {
	for name, fields := range map[string]string{
		"the same lines":  `"items":[` + wholeCart + `]`,
		"another layout":  `"items":[{"product_id":"shirt","price":2000},` + jacketLine + `,{"product_id":"shirt","amount":2000}]`,
		"other IDs":       `"items":[{"product_id":"jacket","price":6000},{"product_id":"shirt","sku_id":"s","source_id":"line-2","price":2000,"quantity":2}]`,
		"only the amount": `"amount":10000`,
		"the amount paid": `"amount":9000`,
		"the kept lines":  `"amount":10000,"items":[` + jacketLine + `]`,
	} {
		t.Run(name, func(t *testing.T) {
			s := startRecommendedShop(t)
			s.pay(true, "TEN")
			s.changes(jacketLine, -3600)

			resent := s.post("/v1/orders", `{"source_id":"o","status":"FULFILLED","metadata":{"parcel":1},`+fields+`}`,
				jsonFields{"status": "FULFILLED", "metadata.parcel": "1", "amount": "6000", "items.1.product_id": ""})
			if resent["notice"] == "" {
				t.Error("the response has no notice")
			}

			s.changes(largerLine, 0)
			s.refunds(returnOfJacket, 5400)
			s.wantSums(9000, 9000)
		})
	}
}

func TestWriteOfTheKeptItemsChangesNoCash(t *testing.T) {
	for _, amount := range []string{"8000", "7200", "9000", "10000"} {
		t.Run(amount, func(t *testing.T) {
			s := startRecommendedShop(t)
			s.pay(true, "TEN")
			s.refunds(returnOfShirt, 1800)

			s.post("/v1/orders", `{"source_id":"o","amount":`+amount+`,"items":[`+jacketLine+`,{"product_id":"shirt","price":2000}]}`, nil)
			s.cancels(jsonFields{"refund_amount": "7200"})
		})
	}
}

func TestWrittenGiftIsNoPayment(t *testing.T) {
	sellWithGift := func(t *testing.T) recommendedShop {
		s := startRecommendedShop(t)
		s.admin(post, "/v1/products", `{"source_id":"cap","price":1500}`)
		s.admin(post, "/v1/vouchers/GIFT", `{"discount":{"type":"UNIT","unit_off":1,"unit_type":"cap","effect":"ADD_MISSING_ITEMS"}}`)
		s.pay(true, "GIFT")

		return s
	}

	for _, field := range []string{"source_id", "product_id", "sku_id"} {
		t.Run("listed by "+field, func(t *testing.T) {
			s := sellWithGift(t)

			s.post("/v1/orders", `{"source_id":"o","items":[`+wholeCart+`,{"`+field+`":"cap","price":1500}]}`, jsonFields{"total_amount": "10000"})
			s.refunds(`{"items":[{"line":2}]}`, 0)
			s.cancels(jsonFields{"refund_amount": "10000"})
		})
	}

	for name, fields := range map[string]string{
		"the quote's amount":           `"amount":11500`,
		"the quote's amount, and cart": `"amount":11500,"items":[` + wholeCart + `]`,
	} {
		t.Run(name, func(t *testing.T) {
			s := sellWithGift(t)

			for range 2 { // the second write meets the lines of the first
				s.post("/v1/orders", `{"source_id":"o",`+fields+`}`, jsonFields{"total_amount": "10000"})
			}

			s.cancels(jsonFields{"refund_amount": "10000"})
		})
	}
}

func TestPaidWriteAfterAReturnIsNoNewPayment(t *testing.T) {
	returnUnpaid := func(s recommendedShop) (redemption string) {
		sale := s.post("/v1/redemptions", `{"redeemables":[{"object":"voucher","id":"TEN"}],"order":{"source_id":"o","items":[`+wholeCart+`]}}`, nil)
		s.refunds(returnOfShirt, 1800)

		return "/v1/redemptions/" + sale["redemptions.0.id"]
	}

	eachShop(t, map[string]func(recommendedShop){
		"rollback of the code": func(s recommendedShop) {
			s.post(returnUnpaid(s)+"/rollback", "", nil)
			s.record("")

			s.refunds(returnOfJacket, 5400)
			s.wantSums(9000, 7200)
		},
		"rollback of the request": func(s recommendedShop) {
			s.post(returnUnpaid(s)+"/rollbacks", "", jsonFields{"refund_amount": "7200"})
			s.record("")

			s.post("/v1/orders/o/returns", returnOfJacket, jsonFields{"key": wire.KeyAlreadyRolledBack})
			s.wantSums(9000, 9000)
		},
	})
}

func TestRecordedOrderKeepsItsRepricingThroughAChange(t *testing.T) {
	s := startRecommendedShop(t)
	s.post("/v1/orders", `{"source_id":"o","status":"PAID","items":[{"product_id":"sneaker","sku_id":"s","price":10000}]}`, nil)

	s.changes(`{"product_id":"sneaker","sku_id":"m","price":10000}`, 0)
	s.post("/v1/orders/o/changes", `{"options":{"automatic_promotions":true},"order":{"items":[{"product_id":"sneaker","sku_id":"l","price":10000}]}}`,
		jsonFields{"difference_due": "0"})
}

func TestShopSettlesANewAmountItself(t *testing.T) {
	eachShop(t, map[string]func(recommendedShop){
		"after a change": func(s recommendedShop) {
			s.pay(true)
			s.changes(jacketLine, -4000)
			s.post("/v1/orders", `{"source_id":"o","items":[`+jacketLine+`,{"product_id":"cap","price":500}]}`, jsonFields{"amount": "6500"})

			s.changes(largerLine, -500)
		},
		"but not by resending it after its code is rolled back": func(s recommendedShop) {
			s.pay(true, "TEN")
			change := s.post("/v1/orders/o/changes", `{"order":{"items":[`+jacketLine+`]}}`, nil)
			s.post("/v1/redemptions/"+change["redemptions.0.id"]+"/rollback", "", nil)

			s.post("/v1/orders", `{"source_id":"o","items":[`+wholeCart+`]}`, jsonFields{"amount": "6000"})
			s.wantSums(9000, 3600)
		},
		"after a change that overstates it to keep a card's payment": func(s recommendedShop) {
			s.admin(post, "/v1/vouchers/FULL", `{"gift":{"amount":10000}}`)
			s.pay(false, "FULL")
			s.post("/v1/orders/o/changes", `{"sold":true,"order":{"amount":11000},"redeemables":[{"object":"voucher","id":"TEN","given":{"amount":1000}},
				{"object":"voucher","id":"FULL","gift":{"credits":10000}}]}`, jsonFields{"order.amount": "11000"})

			s.post("/v1/orders", `{"source_id":"o","amount":10000,"items":[`+wholeCart+`]}`, jsonFields{"amount": "10000"})
		},
		"and is not refunded again by a return": func(s recommendedShop) {
			s.pay(true)
			s.post("/v1/orders", `{"source_id":"o","items":[`+jacketLine+`]}`, jsonFields{"amount": "6000", "refund_amount": "4000"})
			s.post("/v1/orders/o/returns", returnOfShirts, jsonFields{"key": wire.KeyInvalidRollbackParams})

			s.cancels(jsonFields{"refund_amount": "6000"})
			s.wantSums(10000, 10000)
		},
	})
}

func TestCardRollbackIsAnAdvanceOnReturns(t *testing.T) {
	s := startRecommendedShop(t)
	s.admin(post, "/v1/vouchers/FULL", `{"gift":{"amount":10000}}`)
	s.post("/v1/redemptions/"+s.pay(true, "FULL")["redemptions.0.id"]+"/rollback", `{"amount":3000}`, jsonFields{"refund_amount": "0"})

	for _, step := range []struct{ returned, balance string }{{returnOfShirt, "3000"}, {returnOfShirt, "4000"}, {returnOfJacket, "10000"}} {
		s.refunds(step.returned, 0)
		s.get("/v1/vouchers/FULL", jsonFields{"gift.balance": step.balance})
	}
}

func TestLinesKeepTheirDiscountsAfterAReturn(t *testing.T) {
	s := startRecommendedShop(t)

	s.post("/v1/redemptions", strings.Replace(sneakerCart("o", "PAID", "TEN", "CARD"), `"price":10000`, `"price":10000,"quantity":2`, 1), nil)
	s.post("/v1/orders/o/returns", `{"items":[{"product_id":"sneaker"}]}`, nil)

	s.get("/v1/orders/o", jsonFields{
		"items.0.returned_quantity": "1", "items.0.discount_amount": "3000", "items.0.applied_payment_amount": "1094",
		"items.1.total_applied_discount_amount": "513", "total_discount_amount": "5307",
	})
}

func TestGiftStaysReturnableAfterAnotherCodeReplacesADiscount(t *testing.T) {
	s := startRecommendedShop(t)
	s.admin(post, "/v1/vouchers/HALF", `{"discount":{"type":"PERCENT","percent_off":50,"effect":"APPLY_TO_ITEMS","applicable_to":[{"source_id":"jacket"}]}}`)
	s.admin(post, "/v1/vouchers/GIFTS", `{"discount":{"type":"UNIT","effect":"ADD_MANY_ITEMS","units":[
		{"effect":"ADD_NEW_ITEMS","unit_off":1,"unit_type":"jacket"},{"effect":"ADD_MISSING_ITEMS","unit_off":2,"unit_type":"shirt"}]}}`)

	sale := s.post("/v1/redemptions", `{"redeemables":[{"object":"voucher","id":"HALF"},{"object":"voucher","id":"GIFTS"}],
		"order":{"source_id":"o","status":"PAID","items":[{"product_id":"jacket","price":6000,"quantity":2},`+shirtsLine+`]}}`,
		jsonFields{"order.total_amount": "6000", "order.items.0.quantity": "3"})

	s.post("/v1/orders/o/returns", returnOfJacket, jsonFields{"outcome": ""})
	s.post("/v1/redemptions/"+sale["redemptions.0.id"]+"/rollback", "", nil)
	s.post("/v1/redemptions", `{"redeemables":[{"object":"voucher","id":"TEN"}],"order":{"source_id":"o"}}`, jsonFields{"outcome": ""})

	s.post("/v1/orders/o/returns", `{"items":[{"product_id":"jacket","quantity":2},{"product_id":"shirt","quantity":2}]}`, jsonFields{"refundable_amount": "0"})
	s.wantSums(6000, 6000)
}
