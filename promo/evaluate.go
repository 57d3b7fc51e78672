package promo

import "github.com/scrip-engine/scrip/coupon"

// Evaluate writes into r what the discount does to the order, and gives OK or
// the first refusal that applies: MissingOrder, InvalidAmount, MissingAmount,
// CurrencyMismatch, OrderRules. A nil order is no order. After a refusal r is
// empty.
//
// The discount has passed Validate. Evaluate reads d and o and writes r, so it
// may run in parallel as long as each goroutine has a Result of its own; it
// allocates nothing when r has been used for an order of this size before.
func (d *Discount) Evaluate(o *Order, r *Result) coupon.Outcome {
	r.reset()
	if o == nil {
		if d.NeedsOrder() {
			return coupon.MissingOrder
		}
		return coupon.OK
	}
	refusal := o.price(r)
	if refusal == coupon.OK {
		refusal = d.apply(o, r)
	}
	if refusal != coupon.OK {
		r.reset()
	}
	return refusal
}

// apply takes the discount off what is left in r, which has the order and what
// was taken off before. After a refusal r is in disorder, and the caller's to
// mend.
func (d *Discount) apply(o *Order, r *Result) coupon.Outcome {
	r.startCoins(d, o)
	refusal := d.takeOff(o, r)
	r.coin = 0
	return refusal
}

func (d *Discount) takeOff(o *Order, r *Result) coupon.Outcome {
	switch {
	case d.Kind == Unit:
		return d.freeUnits(o, r)
	case d.Effect != ApplyToOrder || len(d.Scopes) > 0:
		return d.discountItems(o, r)
	case !d.isBought(o, r):
		return coupon.OrderRules
	case d.OfGoods:
		d.takeOffGoods(o, r)
		return coupon.OK
	}
	r.takeOffOrder(d.off(r, r.TotalAmount))
	return coupon.OK
}

// off gives what the discount takes off base, 0 ≤ off ≤ base (M1). The order
// is fixed for ever: round half up, then cap, then clamp (M4).
func (d *Discount) off(r *Result, base int64) int64 {
	var off int64
	switch d.Kind {
	case Amount:
		off = d.AmountOff
	case Percent:
		off = r.percent(d.PercentOff, base)
		if d.AmountLimit > 0 {
			off = min(off, d.AmountLimit)
		}
	case Fixed:
		off = max(0, base-d.FixedAmount) // an order below the fixed amount stays as it is
	}
	return min(off, base)
}
