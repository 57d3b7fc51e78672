package bulk

import (
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

func TestHistoryOfItemSales(t *testing.T) {
	w := newWorld(t, 1)
	const file = `Date,Time,Item,Qty,Gross Sales,Discounts,Net Sales,Transaction ID,Customer ID,City,State
2025-03-01,12:30:00,Tea,2,$10.00,-$1.00,$9.00,T1,ann,Reno,Nevada
2025-03-01,12:30:00,Cake,1,$30.00,-$3.00,$27.00,T1,ann,Reno,Nevada
`

	report, err := w.TryHistory(w.Context(), w.Call, wire.ImportHints{}, strings.NewReader(file))
	w.OK(err)
	w.hasAll(report, `!"open"`, `"rejected_count":0`)

	w.history(file)
	w.hasAll(w.pastOrder("T1"), `"amount":4000`, `"total_amount":3600`, "2025-03-01T12:30")
}
