package discount

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
)

// AtMostUnits returns a copy of d that discounts at most n units. A whole-order discount then
// applies to those units as if they were the entire order.
func (d *Discount) AtMostUnits(n int64) *Discount {
	limited := *d
	limited.limitsUnits, limited.unitsMax = true, n
	return &limited
}

// CountUnits returns the number of units that d would discount as the next step, or 0 if d does not
// come from AtMostUnits. It leaves the stack unchanged.
func (s *Stack) CountUnits(d *Discount) int64 {
	if !d.limitsUnits || !s.byUnit() {
		return 0
	}

	g, _ := s.Bid(d).grant(s.Runs()) // a decline has no units

	return g.count()
}

// RetainedUnits returns how many of a step's discounted units the customer keeps after f, a result
// of s.Refund. The step discounted redeemed units at the sale, and its discount must be limited by
// AtMostUnits to those that remained before f. A line's full-price units count as returned first.
func (s *Sale) RetainedUnits(step int, redeemed int64, f *Refund) int64 {
	returned, own := s.Refunded, &s.Steps[step]
	returned.Add(f)
	held := own.Discount.unitsMax
	if f.retainedUnits != nil {
		if own.Taken() > 0 && returned.Steps[step] >= own.Taken() {
			return 0
		}
		return min(f.retainedUnits[step], held)
	}
	var sold Result
	switch {
	case s.Order == nil || Replay(s.Order, s.Steps, &sold) != coupon.OK:
		return held
	case returned.IsAll(&sold), own.Taken() > 0 && returned.Steps[step] >= own.Taken():
		return 0
	}

	// The sale has no allocation, so its discount is evaluated again.
	order := *s.Order
	order.Items, order.IsByLine = slices.Clone(order.Items), false
	SetRoles(order.Items, own.Discount.Roles)
	var recomputed Stack
	recomputed.Start(&order)
	for i := range step {
		recomputed.Repeat(&s.Steps[i], true)
	}
	units := make([]int64, len(sold.Lines))
	granted, _ := recomputed.Bid(own.Discount.AtMostUnits(redeemed)).grant(recomputed.Runs()) // a decline has no units
	for _, run := range granted.discounted {
		units[run.Line] += run.Count
	}
	for _, gift := range own.Units {
		units[gift.Line] += gift.Added
	}
	for line := range sold.Lines {
		n := at(units, line)
		held -= min(n, s.Refunded.Left(&sold, line)) - min(n, returned.Left(&sold, line))
	}
	return max(held, 0)
}
