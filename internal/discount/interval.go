package discount

import "github.com/scrip-engine/scrip/internal/coupon"

// Interval is the half-open range [From, Until) of replicated time in Unix milliseconds, so
// adjacent intervals neither overlap nor leave gaps. Unbounded ends are coupon.SinceEver and
// coupon.ForEver.
type Interval struct {
	From, Until int64
}

// Always returns the unbounded interval. It excludes the largest int64, which the log never uses as
// a timestamp.
func Always() Interval { return Interval{From: coupon.SinceEver, Until: coupon.ForEver} }

// Contains reports whether at is in v.
func (v Interval) Contains(at int64) bool { return v.From <= at && at < v.Until }

// Empty reports whether v contains no instant.
func (v Interval) Empty() bool { return v.From >= v.Until }

// Intersect returns the possibly empty intersection of v and w.
func (v Interval) Intersect(w Interval) Interval {
	return Interval{From: max(v.From, w.From), Until: min(v.Until, w.Until)}
}

// Judge returns OK, VoucherNotActive or VoucherExpired for at (in P6 precedence), and the interval
// over which that outcome is constant. Commands carry the interval so that Apply can check the
// entry's timestamp against it (P9).
func (v Interval) Judge(at int64) (coupon.Outcome, Interval) {
	switch {
	case at < v.From:
		return coupon.VoucherNotActive, Interval{From: coupon.SinceEver, Until: v.From}
	case at >= v.Until:
		// If Until precedes From, VoucherNotActive wins until From.
		return coupon.VoucherExpired, Interval{From: max(v.From, v.Until), Until: coupon.ForEver}
	}
	return coupon.OK, v
}
