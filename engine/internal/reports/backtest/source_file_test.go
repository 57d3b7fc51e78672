package backtest

import (
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/wire"
)

func TestFileMapping(t *testing.T) {
	t.Parallel()
	const file = `Slip,Stamp,Party,SKU,Quantity,Unit price,Channel
1,03/04/2025,17.0,tea,2,10.00,web
1,03/04/2025,17.0,cup,1,5.00,web
2,04/04/2025,18,tea,1,10.00,test
3,05/04/2025,17,tea,1,10.00,web
`
	const columns = `{"dates":"dmy","map":["Slip=source_id","Stamp=created_at","Party=customer.source_id"`
	w := newWorld(t)
	campaign := w.draft(`{"type":"PERCENT","percent_off":10}`, "")
	for more, want := range map[string][2]int64{``: {450, 3}, `,"@ids=integer"`: {450, 2}, `,"Channel[test]=skip"`: {350, 2}} {
		report := w.backtest(campaign, columns+more+`]}`, file).Report
		w.equal("cost and customers"+more, [2]int64{report.GrossCost, report.Customers}, want)
	}
	for _, request := range []string{`{"dates":"dmy"}`, columns + `,"Absent=status"]}`, columns + `,"Channel=unknown"]}`} {
		if b := w.finish(w.enqueue(campaign, request, file)); b.Error == nil || b.Error.Key != wire.KeyInvalidPayload {
			t.Errorf("%s: status %s, error %v", request, b.Status, b.Error)
		}
	}
	if _, err := w.create(w.Call, campaign, columns+`]}`, ""); !core.IsKey(err, wire.KeyInvalidPayload) {
		t.Errorf("a mapping without a file: %v", err)
	}
}
