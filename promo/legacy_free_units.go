package promo

import "github.com/scrip-engine/scrip/coupon"

// UNIT discounts in the legacy arithmetic; see legacy_items.go.

// freeUnits applies a Unit discount. Added units raise the amount and discount equally, leaving the
// total unchanged.
func (d *Discount) freeUnits(o *Order, r *Result) coupon.Outcome {
	var one [1]FreeUnits
	units := d.free(&one)
	times, spare := d.earnedRounds(o, r, units)
	if times == 0 {
		return coupon.OrderRules
	}
	left, freeBefore := d.unitsMax, r.freeUnitCount()
	lacksParcels := false
	for i := range units {
		wanted, ok := coupon.MulAmount(units[i].UnitOff, times)
		if d.limitsUnits {
			wanted = min(wanted, left)
			left -= wanted
		}
		if ok {
			wanted, spare = d.freeOrderedUnits(&units[i], o, r, wanted, spare)
		}

		switch {
		case !ok:
			return coupon.InvalidAmount
		case wanted == 0, units[i].isUnitemizedShipping(o, r):
		case d.waivesLines(&units[i], o, r):
			lacksParcels = true
		case !units[i].add(o, r, wanted):
			return coupon.InvalidAmount
		}
	}

	if lacksParcels && r.freeUnitCount() == freeBefore {
		return coupon.NoEffect
	}

	return coupon.OK
}

func (r *Result) freeUnitCount() (count int64) {
	for i := range r.Lines {
		count += r.Lines[i].DiscountQuantity
	}

	return count
}

// freeOrderedUnits makes up to wanted ordered units free and returns the number still wanted (all, for
// ADD_NEW_ITEMS). At most spare qualifying units are used. Lines are taken in order or, with
// OfGoods, cheapest first. The discount is capped at the remaining total, which may be below the
// sum of the lines (M1).
func (d *Discount) freeOrderedUnits(u *FreeUnits, o *Order, r *Result, wanted, spare int64) (still, stillSpare int64) {
	if u.Effect != AddMissingItems {
		return wanted, spare
	}
	r.parts = r.parts[:0]
	for i := range r.Lines {
		line, it := &r.Lines[i], r.item(o, i)
		if payable := line.Quantity - line.DiscountQuantity; payable > 0 && u.matches(it) {
			r.parts = append(r.parts, part{line: i, units: payable})
		}
	}
	if d.OfGoods {
		r.sortParts(o)
		r.sortByUnitPrice(false)
	}
	everyParcel := d.mergesLines && isShipping(u.UnitType) && !d.limitsUnits
	for i := range r.parts {
		line, it := &r.Lines[r.parts[i].line], r.item(o, r.parts[i].line)
		units := r.parts[i].units
		if !everyParcel {
			units = min(units, wanted)
		}
		if units == 0 {
			break
		}
		if d.countsTowardBuy(it) && d.paidUnits(o, r, r.parts[i].line) > 0 {
			units = min(units, spare)
			spare -= units
		}
		off := min(r.costOf(line, units), r.TotalAmount)
		line.DiscountQuantity += units
		line.DiscountAmount += off
		r.addDiscount(0, off)
		wanted = max(wanted-units, 0)
	}
	return wanted, spare
}

// costOf prorates a line's remaining amount to some of its non-free units, rounding half up.
func (r *Result) costOf(line *Line, units int64) int64 {
	coin := int64(1)
	if r.coin > 1 && line.TotalAmount()%r.coin == 0 {
		coin = r.coin
	}
	cost, ok := coupon.MulDivHalfUp(line.TotalAmount()/coin, units, line.Quantity-line.DiscountQuantity)
	if !ok {
		panic("M5: some units of a line cost more than the line")
	}
	return cost * coin
}
