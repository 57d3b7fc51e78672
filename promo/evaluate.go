package promo

import "github.com/scrip-engine/scrip/coupon"

// Evaluate applies the discount to o, which may be nil, and writes the result to r. It returns OK
// or the first of MissingOrder, InvalidAmount, MissingAmount, CurrencyMismatch and OrderRules.
// After a decline r is empty.
//
// d must have passed Validate. Concurrent calls are safe with separate Results. Evaluate does not
// allocate once r has held an order of this size, except for scopes and bundles.
func (d *Discount) Evaluate(o *Order, r *Result) coupon.Outcome {
	r.reset()
	if o == nil {
		if d.NeedsOrder() {
			return coupon.MissingOrder
		}
		return coupon.OK
	}
	if d.Same != 0 {
		return d.evaluateByUnit(*o, r)
	}
	outcome := o.price(r)
	if outcome == coupon.OK {
		outcome = d.forShippingLines(o, r).apply(o, r)
	}
	if outcome != coupon.OK {
		r.reset()
	}
	return outcome
}

// apply applies the discount to the remaining amounts in r. After a decline the caller must restore
// r.
func (d *Discount) apply(o *Order, r *Result) coupon.Outcome {
	r.enableCashRounding(d, o)
	outcome := d.applyEffect(o, r)
	r.coin = 0
	return outcome
}

func (d *Discount) applyEffect(o *Order, r *Result) coupon.Outcome {
	switch {
	case d.Same != 0: // only a stack that prices by unit has groups
		return coupon.OrderRules
	case d.Kind == Unit:
		return d.freeUnits(o, r)
	case !d.coversWholeOrder():
		return d.discountItems(o, r)
	case !d.meetsBuy(o, r):
		return coupon.OrderRules
	case d.OfGoods:
		d.discountMerchandise(o, r)
		return coupon.OK
	}
	r.discountOrder(d.amountOff(r, r.TotalAmount))
	return coupon.OK
}
