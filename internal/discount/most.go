package discount

import (
	"github.com/scrip-engine/scrip/internal/money"
)

// Most returns the maximum discount per use for any order in the home currency. It returns false if
// that is unbounded or the discount is only for other currencies.
func (d *Discount) Most(home money.Currency) (limit int64, bounded bool) {
	in, ok := d.In(home, home)
	if !ok {
		return 0, false
	}
	limit = in.traits().orderCap
	return limit, limit > 0
}

// MinCost returns the budget that one use is assumed to need: the full amount of an Amount
// discount, and otherwise 1.
func (d *Discount) MinCost() int64 { return max(d.traits().minCost, 1) }

// minLimit returns the smaller limit, where 0 is unlimited.
func minLimit(a, b int64) int64 {
	if a == 0 || b != 0 && b < a {
		return b
	}
	return a
}
