package backtest

import (
	"fmt"
	"strings"
	"testing"
)

func TestFileSortedByProduct(t *testing.T) {
	w := newWorld(t)
	campaign := w.draft(tenPercent, "")

	// The long SKUs make the second file too large to sort in memory.
	for _, tc := range []struct{ lines, skuBytes int64 }{{6, 1}, {3000, 1000}} {
		var file strings.Builder
		file.WriteString("Order,Date,Customer ID,SKU,Quantity,Unit price\n")
		for i := range tc.lines {
			fmt.Fprintf(&file, "%d,2025-03-02,C-1,P%0*d,1,1.00\n", 1+i%3, tc.skuBytes, i)
		}

		r := w.backtest(campaign, `{}`, file.String()).Report
		w.equal("cost, orders and invalid orders", [3]int64{r.GrossCost, r.Coverage.Orders, r.Coverage.Invalid}, [3]int64{10 * tc.lines, 3, 0})
	}
}
