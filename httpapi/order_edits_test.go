package httpapi

import "testing"

func TestWriteNamesTheOrderVersion(t *testing.T) {
	for name, fields := range map[string]string{
		"cancellation": `"status":"CANCELED"`,
		"edit":         `"items":[` + jacketLine + `]`,
	} {
		t.Run(name, func(t *testing.T) {
			s := startRecommendedShop(t)
			s.pay(false, "TEN")

			write := func(version, key string, want jsonFields) {
				t.Helper()
				s.has(s.call("SHOP", put, "/v1/orders/o", `{"order_version":"`+version+`",`+fields+`}`, "Idempotency-Key", key), want)
			}

			stale := s.get("/v1/orders/o", nil)["version"]
			s.refunds(returnOfShirt, 1800)
			write(stale, "stale", jsonFields{"key": "outdated_copy"})
			s.wantSums(9000, 1800)

			current := s.get("/v1/orders/o", nil)["version"]
			refund := map[string]string{"cancellation": "7200", "edit": "1800"}[name]

			write(current, "current", jsonFields{"refund_amount": refund})
			write(current, "current", jsonFields{"refund_amount": refund})
		})
	}
}

func TestOrderBudgetCountsAWriteAndDeclinesAChange(t *testing.T) {
	const larger = `"items":[` + wholeCart + `,{"product_id":"cap","price":1000}]`

	s := startRecommendedShop(t)
	s.admin(post, "/v1/campaigns", `{"name":"Capped","limits":[{"scope":"per_campaign","order_amount":10500}],
		"voucher":{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":500}}}`)
	s.admin(post, "/v1/campaigns/Capped/vouchers/FIVE", `{}`)
	s.pay(false, "FIVE")

	s.post("/v1/orders/o/changes", `{"order":{`+larger+`}}`, jsonFields{"key": "budget_exceeded"})
	s.has(s.call("SHOP", put, "/v1/orders/o", `{`+larger+`}`), jsonFields{"difference_due": "1000"})
	s.get("/v1/campaigns/Capped/summary", jsonFields{"limits.0.used": "11000"})

	s.cancels(jsonFields{"refund_amount": "10500"})
	s.get("/v1/campaigns/Capped/summary", jsonFields{"limits.0.used": "0"})
}

func TestReleasedHoldIsNoCash(t *testing.T) {
	for name, place := range map[string]func(s recommendedShop){
		"paid once": func(recommendedShop) {},
		"paid again": func(s recommendedShop) {
			s.post("/v1/redemptions", sneakerCart("o", "CREATED", "TEN"), jsonFields{"order.total_amount": "8100"})
			s.cancels(jsonFields{"refund_amount": ""})
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := startRecommendedShop(t)

			place(s)
			s.record("")

			s.post("/v1/validations", `{"redeemables":[{"object":"voucher","id":"CARD"}],"order":{"source_id":"o","items":[`+wholeCart+`]},
				"session":{"key":"parcels","multi_capture":true,"type":"LOCK"}}`, jsonFields{"order.total_amount": "7500"})
			s.want(204, "SHOP", del, "/v1/sessions/parcels", "")

			s.changes(jacketLine, -1500)
		})
	}
}

func TestAddedUnitGetsTheSaleOfItsOrdersCampaign(t *testing.T) {
	const capLine = `{"product_id":"cap","price":3000}`

	s := startRecommendedShop(t)
	s.admin(post, "/v1/campaigns", `{"name":"Spring","campaign_type":"PROMOTION","automatic":true,"promotion":{"tiers":[
		{"name":"Jackets","action":{"discount":{"type":"PERCENT","percent_off":10,"effect":"APPLY_TO_ITEMS","applicable_to":[{"source_id":"jacket"}]}}},
		{"name":"Caps","action":{"discount":{"type":"PERCENT","percent_off":50,"effect":"APPLY_TO_ITEMS","applicable_to":[{"source_id":"cap"}]}}}]}}`)

	s.has(s.pay(true), jsonFields{"order.total_amount": "9400"})
	s.admin(put, "/v1/campaigns/Spring", `{"sale":true}`)

	s.post("/v1/orders/o/changes", `{"options":{"automatic_promotions":true},"order":{"items":[`+wholeCart+","+capLine+`]}}`,
		jsonFields{"difference_due": "1500"})
	s.changes(wholeCart+","+capLine, 0)
	s.refunds(`{"policy":"RECOMPUTE","items":[{"product_id":"cap"}]}`, 1500)
	s.refunds(returnOfJacket, 5400)
}
