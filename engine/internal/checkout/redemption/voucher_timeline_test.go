package redemption_test

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/wire"
)

// Without it the timeline of a code says that goods came back, but neither which nor why.
func TestTheTimelineNamesAReturnAndItsReason(t *testing.T) {
	w := newWorld(t, 1)
	w.Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10}}`)
	w.Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":20000}}`)
	sold := w.mustRedeem(naming("TEN", "CARD"), cartOf("1", 5000, 3000))
	for line, reason := range []string{"too small", "torn"} {
		req := bootstraptest.Decode[wire.ReturnRequest](t, fmt.Sprintf(`{"items":[{"line":%d}],"reason":%q}`, line, reason))
		back, err := w.Orders.Return(t.Context(), w.Call, sold.Redemptions[0].ID, req)
		w.OK(err)
		for _, code := range []string{"TEN", "CARD"} {
			life, err := w.Reports.Timeline(t.Context(), w.Call, code, queries.Page{Limit: 10})
			w.OK(err)
			if why := life.Data[0].Why; why == nil || why.Reason != reason || why.ReturnID != back.ID {
				t.Errorf("%s says %+v, want %q and %s", code, why, reason, back.ID)
			}
		}
	}
}
