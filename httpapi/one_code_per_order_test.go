package httpapi

import (
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// startCouponShop has a campaign whose codes A and B give 10.00 off, and C 15.00.
func startCouponShop(t *testing.T, defaults, fields string) recommendedShop {
	t.Helper()

	s := startRecommendedShop(t)
	s.admin(put, "/v1/project", `{"defaults":"`+defaults+`"}`)
	s.admin(post, "/v1/campaigns", `{`+fields+`"name":"Coupons","voucher":{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":1000}}}`)

	for _, code := range []string{"A", "B", "C"} {
		s.admin(post, "/v1/campaigns/Coupons/vouchers/"+code, "")
	}

	s.admin(put, "/v1/vouchers/C", `{"discount":{"amount_off":1500}}`)

	return s
}

func TestOrderGetsOneCodeOfACampaign(t *testing.T) {
	s := startCouponShop(t, wire.Defaults202701, "")
	s.get("/v1/campaigns/Coupons", jsonFields{"one_code_per_order": "true"})

	s.wantCoatsTotal("26000", "A", "B")
	s.wantCoatsTotal("25500", "A", "C", "B") // the best one
	s.wantCoatsTotal("20900", "A", "B", "TEN", "CARD")

	automatic := withFields(checkoutOf(codesOf("A", "B"), threeCoats), `"options":{"automatic_promotions":true}`)
	s.post("/v1/validations", automatic, jsonFields{"order.total_amount": "26000", "skipped_redeemables.0.result.details.key": wire.SkipExclusion})

	// Separate requests count together.
	s.post("/v1/redemptions", checkoutOf(codesOf("A"), `"source_id":"o",`+threeCoats), jsonFields{"order.total_amount": "26000"}, "Idempotency-Key", "a")
	s.post("/v1/redemptions", checkoutOf(codesOf("B"), `"source_id":"o",`+threeCoats), jsonFields{"outcome": "not_done"}, "Idempotency-Key", "b")
	s.get("/v1/vouchers/B", jsonFields{"redemption.redeemed_quantity": "0"})

	s.admin(put, "/v1/campaigns/Coupons", `{"one_code_per_order":false}`)
	s.wantCoatsTotal("24500", "B", "C")
}

func TestCampaignCanCombineItsCodes(t *testing.T) {
	startCouponShop(t, wire.Defaults202701, `"one_code_per_order":false,`).wantCoatsTotal("25000", "A", "B")
	startCouponShop(t, wire.DefaultsVoucherify, "").wantCoatsTotal("25000", "A", "B")
}
