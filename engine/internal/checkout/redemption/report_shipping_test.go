package redemption_test

import "testing"

func TestReportCountsFreeShippingWithoutAPrice(t *testing.T) {
	t.Parallel()

	const shipping = `{"type":"UNIT","unit_off":1,"unit_type":"` + shippingProduct + `","effect":"ADD_MISSING_ITEMS"}`

	s := newStorefront(t)
	s.promotion("shipping", shipping)

	tier, code := s.promotion("tenth", percentOffOrder(10)), s.offer(shipping, campaignLimit("units", 5))

	s.report("1*pot@2000 1*"+shippingProduct+"@0",
		`{"object":"promotion_tier","id":"`+tier.ID+`","given":{"amount":200}}`,
		`{"object":"voucher","id":"`+code+`","given":{"amount":0}}`)
	s.wantUsed(code, 1)
}
