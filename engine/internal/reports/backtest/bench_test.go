package backtest

import (
	"fmt"
	"strings"
	"testing"
	"time"
)

// BenchmarkFile is for profiling; make bench-backtest measures a real server.
func BenchmarkFile(b *testing.B) {
	const orders = 200_000
	w := newWorld(b)
	campaign := w.draft(tenPercent, `,"limits":[{"scope":"per_campaign","discount_amount":100000000000},{"scope":"per_customer_per_campaign","redemptions":1000}]`)
	var file strings.Builder
	file.WriteString(fileHeader)
	for i := range orders {
		at := time.Date(2025, 1, 1, 0, i, 0, 0, time.UTC).Format(time.DateTime)
		fmt.Fprintf(&file, "A%[1]d,%[2]s,C%[3]d,47.48,tea,2,14.99\nA%[1]d,,,,cup,1,5.00\nA%[1]d,,,,pot,1,12.50\n", i, at, i*7919%(orders/10))
	}
	b.ReportAllocs()
	for b.Loop() {
		w.equal("uses", w.backtest(campaign, `{}`, file.String()).Report.Uses, orders)
	}
	b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(b.N*orders), "ns/order")
}
