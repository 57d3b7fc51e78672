package redemption_test

import (
	"testing"
)

// Connectors report a gift as a line, and omit it when they preview an edit.
func TestChangeKeepsAReportedGift(t *testing.T) {
	t.Parallel()

	for _, effect := range []string{"ADD_NEW_ITEMS", "ADD_MISSING_ITEMS"} {
		for lines, want := range map[string]struct{ due, gift int64 }{
			"4*pot@1000": {1000, 700},
			"3*pot@1000": {0, 700},
			"2*pot@1000": {-1000, 700},
			"1*pot@1000": {-2000, 0},
		} {
			t.Run(effect+"/"+lines, func(t *testing.T) {
				s := newTermsShop(t)
				s.Product(`{"source_id":"mug","price":700}`)

				code := s.offer(`{"type":"UNIT","unit_off":1,"unit_type":"mug","effect":"`+effect+`"}`, s.minimum(2000))
				s.report("3*pot@1000 1*mug@700", `{"object":"voucher","id":"`+code+`","given":{"amount":700,"items":[0,700]}}`)

				if got := s.wantDue(want.due, orderOf("o", lines)).Order.TotalDiscountAmount; got != want.gift {
					t.Errorf("value of the gift = %d, want %d", got, want.gift)
				}
			})
		}
	}
}

func TestOmittedGiftAltersNoOtherDiscount(t *testing.T) {
	t.Parallel()

	for name, tc := range map[string]struct {
		bought, changed string
		due             int64
	}{
		"unchanged":          {"2*pot@2000 1*tea@700", "2*pot@2000 1*tea@700", 0},
		"another pot":        {"2*pot@2000 1*tea@700", "3*pot@2000 1*tea@700", 1800},
		"one pot less":       {"2*pot@2000 1*tea@700", "1*pot@2000 1*tea@700", -1800},
		"beside a paid unit": {"2*pot@2000 1*mug@700", "3*pot@2000 1*mug@700", 1800},
	} {
		t.Run(name, func(t *testing.T) {
			s := newTermsShop(t)
			s.Product(`{"source_id":"mug","price":700}`)

			s.report(tc.bought+" 1*mug@700",
				`{"object":"voucher","id":"`+s.offer(percentOffOrder(10))+`","given":{"amount":470,"items":[400,70,0]}}`,
				`{"object":"voucher","id":"`+s.offer(giftOf("mug"))+`","given":{"amount":700,"items":[0,0,700]}}`)

			s.wantDue(tc.due, orderOf("o", tc.changed))
		})
	}
}
