package promo

import "github.com/scrip-engine/scrip/coupon"

// The legacy_ files hold the arithmetic of orders without Order.ByUnit, which averages each discount
// over its line. Stored sales and older evaluations depend on its exact results, so do not change it.

// discountItems discounts individual lines. It returns MissingAmount if an eligible line is
// unpriced, and OrderRules if there is none, so that the code is not wasted.
func (d *Discount) discountItems(o *Order, r *Result) coupon.Outcome {
	if outcome := d.collectParts(o, r); outcome != coupon.OK {
		return outcome
	}
	if len(d.bundle) > 0 {
		return d.discountBundles(o, r)
	}
	if !d.meetsBuy(o, r) {
		return coupon.OrderRules
	}
	if d.OfGoods {
		d.selectByPrice(o, r)
	} else {
		if d.Effect == ApplyToCheapest || d.Effect == ApplyToMostExpensive {
			r.keepExtreme(d.Effect == ApplyToCheapest)
		}
		r.limitUnits(d.AggregatedQuantityLimit)
	}
	if d.limitsUnits {
		d.capParts(r)
	}
	if d.Effect == ApplyToOrder {
		d = d.asPartsDiscount(r)
	}
	d.computePartDiscounts(r)
	if d.mergesLines {
		d.capPerProduct(o, r)
	}
	if d.OfGoods {
		r.capProportionally(d.AggregatedAmountLimit)
	}
	r.applyParts(d.AggregatedAmountLimit)
	return coupon.OK
}

// collectParts collects the eligible lines with a remaining amount.
func (d *Discount) collectParts(o *Order, r *Result) coupon.Outcome {
	r.parts = r.parts[:0]
	found := false
	for i := range r.Lines {
		line, it := &r.Lines[i], r.item(o, i)
		if !d.inScope(it) {
			continue
		}
		if !it.HasAmount && !it.HasPrice && line.Quantity > 0 {
			return coupon.MissingAmount
		}
		found = true
		if units := line.Quantity - line.DiscountQuantity; units > 0 && line.TotalAmount() > 0 {
			r.parts = append(r.parts, part{line: i, units: units})
		}
	}
	// exclusion by a rule alone means no effect, not a decline
	if !found && (!d.IsNarrowed() || len(d.ApplicableTo) > 0) {
		return coupon.OrderRules
	}
	for i := range d.Scopes {
		d.Scopes[i].narrow(o, r)
	}
	return coupon.OK
}

// keepExtreme keeps the parts with the lowest or highest original unit price. Ties are all kept, as
// in Voucherify, subject to AggregatedQuantityLimit. OfGoods discounts use Discount.selectByPrice instead.
func (r *Result) keepExtreme(cheapest bool) {
	selected := r.parts[:0]
	for _, p := range r.parts {
		if len(selected) > 0 {
			order := comparePrices(&r.Lines[p.line], &r.Lines[selected[0].line])
			if !cheapest {
				order = -order
			}
			if order > 0 {
				continue
			}
			if order < 0 {
				selected = selected[:0]
			}
		}
		selected = append(selected, p)
	}
	r.parts = selected
}

// limitUnits keeps the first limit units (0 for all) and computes their cost.
func (r *Result) limitUnits(limit int64) {
	if limit == 0 {
		limit = coupon.AmountMax
	}
	for i := range r.parts {
		p := &r.parts[i]
		p.units = min(p.units, limit)
		limit -= p.units
		p.cost = r.costOf(&r.Lines[p.line], p.units)
		p.weight = p.cost
	}
}

// capPerProduct makes the lines of one product share a per-line amount or cap, so that splitting a
// line does not multiply the discount.
func (d *Discount) capPerProduct(o *Order, r *Result) {
	limit := d.traits().productCap
	if limit == 0 {
		return
	}
	r.sortParts(o)
	all := r.parts
	for rest := all; len(rest) > 0; {
		first, n := r.item(o, rest[0].line), 1
		for n < len(rest) && compareNames(first, r.item(o, rest[n].line)) == 0 {
			n++
		}
		if n > 1 && compareNames(first, &Item{}) != 0 { // lines without an id are separate products
			r.parts = rest[:n]
			r.capProportionally(limit)
		}
		rest = rest[n:]
	}
	r.parts = all
}

// applyParts applies the parts' discounts in order, up to limit (0 for none) and the remaining total.
func (r *Result) applyParts(limit int64) {
	left := r.TotalAmount
	if limit > 0 {
		left = min(left, limit)
	}
	var total int64
	for i := range r.parts {
		p := &r.parts[i]
		off := min(p.off, left-total)
		r.Lines[p.line].DiscountAmount += off
		total += off
	}
	r.addDiscount(0, total)
}
