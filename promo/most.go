package promo

import "github.com/scrip-engine/scrip/coupon"

// Most returns the maximum discount per use for any order in the home currency. It returns false if
// that is unbounded or the discount is only for other currencies.
func (d *Discount) Most(home coupon.Currency) (limit int64, bounded bool) {
	in, ok := d.In(home, home)
	if !ok || in.Kind != Amount && in.Kind != Percent {
		return 0, false
	}
	limit = in.AggregatedAmountLimit
	switch {
	case in.Kind == Amount && (!in.Effect.onItems() || in.Effect.isProportional()):
		limit = minLimit(limit, in.AmountOff)
	case in.Kind == Percent && !in.Effect.onItems():
		limit = minLimit(limit, in.AmountLimit)
	}
	return limit, limit > 0
}

// minLimit returns the smaller limit, where 0 is unlimited.
func minLimit(a, b int64) int64 {
	if a == 0 || b != 0 && b < a {
		return b
	}
	return a
}
