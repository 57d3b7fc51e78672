package loyalty

import (
	"testing"
)

// Without it a typing error in an order's amount costs the customer her points for good.
func TestPointsAreRestoredWithOrderAmount(t *testing.T) {
	w := newWorld(t, 1)
	w.club(pointForEuro)
	f := func(amount string, want int64) {
		t.Helper()
		w.sell("o-1", `,"status":"PAID","amount":`+amount)
		w.points(want)
	}
	f("10000", 100)
	f("4000", 40)
	f("7000", 70)
	f("15000", 150)
	f("10000", 100)
}
