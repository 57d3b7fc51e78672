package discount

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount/owed"
)

// Evaluate applies one discount to o, which may be nil. After a decline r is empty.
func (d *Discount) Evaluate(o *Order, r *Result) coupon.Outcome {
	var s Stack
	s.Start(o)

	outcome := s.Discount(d)
	if *r = s.result; outcome != coupon.OK {
		r.reset()
	}

	return outcome
}

// refundUnder returns goods under a policy. With Recompute, the other goods keep their discounts.
func (s *Sale) refundUnder(units []int64, rest bool, policy Policy) (Refund, coupon.Outcome) {
	if policy == Keep || s.Order == nil {
		return s.Refund(units, rest)
	}

	return s.RefundAt(units, rest, slices.Repeat([]owed.Kept{{AsPaid: true}}, len(s.Steps)))
}
