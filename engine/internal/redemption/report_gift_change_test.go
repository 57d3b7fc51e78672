package redemption_test

import (
	"testing"

	"github.com/scrip-engine/scrip/wire"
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
				s := newTermsShop(t, wire.RepricingAsSold)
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
