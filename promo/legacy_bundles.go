package promo

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/coupon"
)

// Bundles in the legacy arithmetic; see legacy_items.go.

// discountBundles discounts every complete bundle in the parts, or returns OrderRules if there is
// none. Afterwards the parts hold the discounted units.
func (d *Discount) discountBundles(o *Order, r *Result) coupon.Outcome {
	r.sortParts(o)
	picked, _ := d.matchBundles(d.lots(o, r))
	if picked == nil {
		return coupon.OrderRules
	}
	for i := range r.parts {
		r.parts[i].units = 0
	}
	d.priceBundles(r, picked)
	r.capProportionally(d.AggregatedAmountLimit)
	r.applyParts(d.AggregatedAmountLimit)
	return coupon.OK
}

// lots returns the paid units of the parts, most expensive first. A line whose amount does not
// divide evenly yields two prices, one coin apart.
func (d *Discount) lots(o *Order, r *Result) (lots []lot) {
	for i, p := range r.parts {
		available := min(p.units, d.paidUnits(o, r, p.line))
		if available == 0 {
			continue
		}
		line, fits := &r.Lines[p.line], d.bundleFits(r.item(o, p.line))
		_, waived := o.freeUnits(r.earlier, p.line)
		charged, coin := line.Quantity-line.DiscountQuantity-waived, int64(1)
		if r.coin > 1 && line.TotalAmount()%r.coin == 0 && line.TotalAmount()%charged != 0 {
			coin = r.coin
		}
		coins := line.TotalAmount() / coin
		price, roundedUp := coins/charged*coin, min(coins%charged, available)
		lots = append(lots, lot{i, fits, price + coin, roundedUp}, lot{i, fits, price, available - roundedUp})
	}
	lots = slices.DeleteFunc(lots, func(l lot) bool { return l.units == 0 || l.price == 0 })
	slices.SortStableFunc(lots, func(a, b lot) int {
		return cmp.Or(cmp.Compare(b.price, a.price), cmp.Compare(a.fits, b.fits))
	})
	return lots
}

// priceBundles adds each bundle's discount to its parts, in proportion to their cost. Identical
// bundles are priced as one batch.
func (d *Discount) priceBundles(r *Result, picked []pick) {
	batch := Result{coin: r.coin}
	for len(picked[0].lots) > 0 {
		count := identicalBundles(picked)
		batch.parts = batch.parts[:0]
		for i := range picked {
			batch.parts = picked[i].consume(batch.parts, count)
		}
		off := d.amountOff(r, batch.partsCost()/count)
		if off == 0 {
			return // the remaining bundles cost no more than this one
		}
		batch.allocate(off * count)
		for _, p := range batch.parts {
			r.parts[p.line].units += p.units
			r.parts[p.line].off += p.off
		}
	}
}
