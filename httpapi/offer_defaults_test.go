package httpapi

import (
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

const threeCoats = `"items":[{"product_id":"coat","price":9000,"quantity":3}]`

func codesOf(codes ...string) (list string) {
	for _, code := range codes {
		list += `,{"object":"voucher","id":"` + code + `"}`
	}

	return list[1:]
}

func (s recommendedShop) wantCoatsTotal(total string, codes ...string) {
	s.t.Helper()
	s.post("/v1/validations", checkoutOf(codesOf(codes...), threeCoats), jsonFields{"order.total_amount": total})
}

func TestEmptyProductListIsRejected(t *testing.T) {
	s := startRecommendedShop(t)
	s.admin(post, "/v1/vouchers/HATS", `{"discount":{"type":"PERCENT","percent_off":50,"applicable_to":[{"id":"hat"}]}}`)

	for _, c := range []struct{ method, code, terms, field string }{
		{post, "NEW", `"applicable_to":[]`, "discount.applicable_to"},
		{post, "NEW", `"buy":{"quantity":2,"of":[]}`, "discount.buy.of"},
		{put, "HATS", `"applicable_to":[]`, "discount.applicable_to"},
	} {
		body := `{"discount":{"type":"PERCENT","percent_off":50,` + c.terms + `}}`
		s.has(s.call("first", c.method, "/v1/vouchers/"+c.code, body), jsonFields{"key": wire.KeyInvalidPayload, "field": c.field})
	}

	s.admin(put, "/v1/vouchers/HATS", `{"discount":{"applicable_to":null}}`)
	s.wantCoatsTotal("13500", "HATS")
}

func TestEmptiedCollectionDiscountsNothing(t *testing.T) {
	n := startTeaShop(t)

	n.want(200, "first", put, teasPath, `{"products":[]}`)
	n.wantTeaTotal(1800)

	n.want(200, "first", put, teasPath, `{"products":[{"id":"TEA"}]}`)
	n.wantTeaTotal(1600)
}

func TestDiscountByPriceCoversOneUnit(t *testing.T) {
	for _, effect := range []string{wire.EffectApplyToCheapest, wire.EffectApplyToMostExpensive} {
		s := startRecommendedShop(t)

		s.admin(post, "/v1/vouchers/FREE", `{"discount":{"type":"PERCENT","percent_off":100,"effect":"`+effect+`"}}`)
		s.wantCoatsTotal("18000", "FREE")

		// This is also how earlier releases stored the default.
		s.admin(put, "/v1/vouchers/FREE", `{"discount":{"aggregated_quantity_limit":null}}`)
		s.wantCoatsTotal("0", "FREE")

		s.admin(put, "/v1/vouchers/FREE", `{"discount":{"percent_off":50,"effect":"`+effect+`"}}`)
		s.wantCoatsTotal("13500", "FREE")
	}
}

func TestProductCapNeedsATotal(t *testing.T) {
	const (
		capped = `"type":"PERCENT","percent_off":50,"effect":"APPLY_TO_ITEMS","amount_limit":1000`
		field  = "discount.aggregated_amount_limit"
	)

	s := startRecommendedShop(t)

	for _, c := range []struct{ method, path, body, field string }{
		{post, "/v1/vouchers/A", `{"discount":{` + capped + `}}`, field},
		{post, "/v1/campaigns", `{"name":"A","voucher":{"type":"DISCOUNT_VOUCHER","discount":{` + capped + `}}}`, "voucher." + field},
		{post, "/v1/campaigns", `{"name":"A","campaign_type":"PROMOTION","promotion":{"tiers":[{"name":"A","action":{"discount":{` + capped + `}}}]}}`, "promotion.tiers[0].action." + field},
		{put, "/v1/vouchers/TEN", `{"discount":{"amount_limit":1000}}`, ""}, // on the order
		{put, "/v1/vouchers/TEN", `{"discount":{"effect":"APPLY_TO_ITEMS"}}`, field},
		{put, "/v1/vouchers/TEN", `{"discount":{"effect":"APPLY_TO_ITEMS","aggregated_amount_limit":null}}`, ""},
		{put, "/v1/vouchers/TEN", `{"discount":{"percent_off":20}}`, ""},
		{post, "/v1/vouchers/B", `{"discount":{` + capped + `,"aggregated_amount_limit":2000}}`, ""},
		{put, "/v1/project", `{"defaults":"voucherify"}`, ""},
		{post, "/v1/vouchers/C", `{"discount":{` + capped + `}}`, ""},
	} {
		s.has(s.call("first", c.method, c.path, c.body), jsonFields{"field": c.field})
	}
}

func TestBudgetNeedsAnOrder(t *testing.T) {
	for name, discount := range map[string]string{"percent": `"type":"PERCENT","percent_off":50`, "amount": `"type":"AMOUNT","amount_off":700`} {
		t.Run(name, func(t *testing.T) {
			s := startRecommendedShop(t)
			s.admin(post, "/v1/campaigns", `{"name":"Half","voucher":{"type":"DISCOUNT_VOUCHER","discount":{`+discount+`},"redemption":{"quantity":null}},"limits":[{"scope":"per_campaign","discount_amount":700}]}`)
			s.admin(post, "/v1/campaigns/Half/vouchers/HALF", "")
			s.post("/v1/redemptions", checkoutOf(codesOf("HALF"), `"source_id":"o","amount":1400`), jsonFields{"order.total_amount": "700"})

			s.post("/v1/vouchers/HALF/redemption", "", jsonFields{"key": wire.KeyMissingOrder})
			s.post("/v1/vouchers/TEN/redemption", "", jsonFields{"result": wire.ResultSuccess})
		})
	}
}
