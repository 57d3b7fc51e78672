package promo

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/coupon"
)

// The choice of lines and units in the legacy arithmetic; see legacy_items.go.

// sortParts sorts the parts canonically, so that rounding does not depend on line order.
func (r *Result) sortParts(o *Order) {
	if len(r.parts) < 2 {
		return
	}
	slices.SortStableFunc(r.parts, func(a, b part) int {
		return cmp.Or(compareNames(r.item(o, a.line), r.item(o, b.line)),
			cmp.Compare(r.Lines[a.line].TotalAmount(), r.Lines[b.line].TotalAmount()), cmp.Compare(a.units, b.units))
	})
}

// selectByPrice selects the parts for the cheapest or most expensive effects and quantity limits, by
// remaining unit price. A limit alone selects the cheapest.
func (d *Discount) selectByPrice(o *Order, r *Result) {
	r.sortParts(o)
	descending := d.Effect == ApplyToMostExpensive
	if d.AggregatedQuantityLimit > 0 || descending || d.Effect == ApplyToCheapest {
		r.sortByUnitPrice(descending)
	}
	if d.AggregatedQuantityLimit == 0 && (descending || d.Effect == ApplyToCheapest) {
		same := slices.IndexFunc(r.parts, func(p part) bool { return r.compareUnitPrice(&p, &r.parts[0]) != 0 })
		if same > 0 {
			r.parts = r.parts[:same]
		}
	}
	r.limitUnits(d.unitsLimit(o, r))
}

func (r *Result) sortByUnitPrice(descending bool) {
	slices.SortStableFunc(r.parts, func(a, b part) int {
		if descending {
			return r.compareUnitPrice(&b, &a)
		}
		return r.compareUnitPrice(&a, &b)
	})
}

// compareUnitPrice compares remaining unit prices.
func (r *Result) compareUnitPrice(a, b *part) int {
	return comparePrices(&Line{Amount: r.Lines[a.line].TotalAmount(), Quantity: a.units}, &Line{Amount: r.Lines[b.line].TotalAmount(), Quantity: b.units})
}

// capProportionally scales the parts' discounts down proportionally to fit limit and the remaining total.
func (r *Result) capProportionally(limit int64) {
	if limit == 0 {
		limit = r.TotalAmount
	}
	var total int64
	for i := range r.parts {
		r.parts[i].weight = r.parts[i].off
		total += r.parts[i].off
	}
	if limit = min(limit, r.TotalAmount); total <= limit {
		return
	}
	for i := range r.parts {
		r.parts[i].off = 0
	}
	r.allocate(limit)
}

// narrow restricts the parts to the selected units.
func (s *Scope) narrow(o *Order, r *Result) {
	units := make([]int64, len(r.parts))
	for i, p := range r.parts {
		if !s.names(r.item(o, p.line)) {
			units[i] = p.units
		}
	}
	for i := range s.Included {
		s.Included[i].take(o, r, units)
	}
	for i := range r.parts {
		r.parts[i].units = units[i]
	}
	r.parts = slices.DeleteFunc(r.parts, func(p part) bool { return p.units == 0 })
}

// take raises each entry of units to the number that s selects.
func (s *Selection) take(o *Order, r *Result, units []int64) {
	var indexes []int
	for i, p := range r.parts {
		if anyMatches(s.Of, r.item(o, p.line)) {
			indexes = append(indexes, i)
		}
	}
	if s.Order != SelectEvery {
		slices.SortStableFunc(indexes, func(a, b int) int {
			if s.Order == SelectDearest || s.Order == SelectDearestFirst {
				a, b = b, a
			}
			return comparePrices(&r.Lines[r.parts[a].line], &r.Lines[r.parts[b].line])
		})
	}
	if s.Order == SelectCheapest || s.Order == SelectDearest {
		indexes = indexes[:min(len(indexes), 1)]
	}
	left := s.Units
	for _, i := range indexes {
		n := minLimit(r.parts[i].units, s.LineUnits)
		if s.Units != 0 {
			n = min(n, left)
			left -= n
		}
		units[i] = max(units[i], n)
	}
}

// asPartsDiscount converts a whole-order discount to an amount over the selected parts, as if they were the
// entire order.
func (d *Discount) asPartsDiscount(r *Result) *Discount {
	return &Discount{Kind: Amount, Effect: ApplyToItemsProportionally, AmountOff: d.amountOff(r, r.partsCost()), OfGoods: d.OfGoods}
}

// capParts reduces the selected parts to unitsMax units. It prefers the most expensive, so that
// adding a cheaper item does not shrink the discount.
// Units that already cost no more than a fixed price do not consume the limit.
func (d *Discount) capParts(r *Result) {
	r.parts = slices.DeleteFunc(r.parts, func(p part) bool {
		return d.unitsMax == 0 || p.units == 0 || d.Effect.onItems() && p.cost == p.costAt(d.FixedAmount)
	})
	slices.SortStableFunc(r.parts, func(a, b part) int {
		return comparePrices(&Line{Amount: b.cost, Quantity: b.units}, &Line{Amount: a.cost, Quantity: a.units})
	})
	r.limitUnits(d.unitsMax)
}

func (s *Stack) unitsByLine(d *Discount) []int64 {
	if !d.limitsUnits || s.order == nil || s.outcome != coupon.OK {
		return nil
	}
	before, r := s.begin(), &s.result
	defer s.restore(&before)
	r.earlier = s.steps
	if d.forOrder(s.order, &s.names).apply(s.order, r) != coupon.OK {
		return nil
	}
	var step Step
	step.record(&before, r, s.lines)
	units := make([]int64, len(r.Lines))
	if d.Kind == Unit {
		for _, u := range step.Units {
			units[u.Line] = u.Free
		}
		return units
	}
	for _, p := range r.parts {
		if step.Lines[p.line] > 0 {
			units[p.line] += p.units
		}
	}
	return units
}

// meetsBuy reports whether the order meets the purchase requirement.
func (d *Discount) meetsBuy(o *Order, r *Result) bool {
	times, _ := d.earnedRounds(o, r, nil)
	return times > 0
}

// unitsLimit returns the maximum discounted units for this order, or 0 for no limit.
func (d *Discount) unitsLimit(o *Order, r *Result) int64 {
	if d.Buy.Repeat <= 1 {
		return d.AggregatedQuantityLimit
	}
	times, _ := d.earnedRounds(o, r, nil)
	if units, ok := coupon.MulAmount(d.AggregatedQuantityLimit, times); ok {
		return units
	}
	return coupon.AmountMax
}
