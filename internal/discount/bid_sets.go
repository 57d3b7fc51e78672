package discount

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount/units"
	"github.com/scrip-engine/scrip/internal/money"
)

// countSets returns how often the qualifying units meet the purchase condition, or 1 without one.
func (b *Bid) countSets(qualifying units.Runs) int64 {
	switch buy := &b.discount.Buy; {
	case buy.Amount > 0:
		return min(b.spend(qualifying)/buy.Amount, buy.Repeat)
	case buy.Quantity > 0:
		return min(qualifying.Count()/buy.Quantity, buy.Repeat)
	}

	return 1
}

// spend returns what the qualifying units cost after earlier discounts. An amount without priced lines counts
// as merchandise, once for each benefit.
func (b *Bid) spend(qualifying units.Runs) int64 {
	_, unitemized, base := b.stack.merchandise()
	if len(b.discount.Buy.Of) > 0 || b.sameBenefit != "" {
		unitemized = 0
	}

	return min(qualifying.Cost()+unitemized, base)
}

// requiredUnits returns how many of the qualifying units a number of sets use up. An amount uses all.
func (b *Buy) requiredUnits(qualifying units.Runs, sets int64) int64 {
	if b.Amount > 0 {
		return qualifying.Count()
	}

	return sets * b.Quantity
}

// forSets returns the discount with the amount that a number of sets earn.
func (d *Discount) forSets(sets int64) *Discount {
	if sets <= 1 || !d.repeatsAmount() {
		return d
	}

	all := *d
	all.AmountOff = multiply(d.AmountOff, sets)

	return &all
}

// multiply saturates at money.AmountMax.
func multiply(a, b int64) int64 {
	product, ok := money.MulAmount(a, b)
	if !ok {
		return money.AmountMax
	}

	return product
}

// grantFurtherUnits applies a discount with Buy.Get. Each set takes its paid units, and then its discounted ones,
// from the most expensive that remain. With one and one, shoes at 100, 80, 60 and 40 form two sets:
//
//	100 paid, 80 discounted    60 paid, 40 discounted
func (b *Bid) grantFurtherUnits(pool units.Runs) (grant, coupon.Outcome) {
	d, buy := b.discount, &b.discount.Buy
	stock := newSetStock(b.qualifying(pool), b.discountable(pool).NotIn(b.promised))

	// Units that cost no more than a fixed price get nothing, and use up no limit.
	savesNothing := func(run units.Run) bool { return run.Price <= d.FixedAmount }
	stock.onlyDiscounted = slices.DeleteFunc(stock.onlyDiscounted, savesNothing)

	allowed := int64(money.AmountMax)
	if d.limitsUnits {
		allowed = d.unitsMax
	}

	if allowed == 0 {
		return grant{}, coupon.OK
	}

	var g grant

	for left := buy.Repeat; left > 0 && allowed > 0; {
		sets := max(min(stock.identicalSets(buy), left, allowed/buy.Get), 1)

		paid := stock.take(&stock.onlyPaid, sets*buy.Quantity)
		further := slices.DeleteFunc(stock.take(&stock.onlyDiscounted, min(sets*buy.Get, allowed)), savesNothing)

		if paid.Count() < sets*buy.Quantity || len(further) == 0 {
			break
		}

		g.discounted, g.required = append(g.discounted, further...), append(append(g.required, paid...), further...)
		left, allowed = left-sets, allowed-further.Count()
	}

	if len(g.discounted) == 0 {
		return grant{}, coupon.OrderRules
	}

	g.discounted = b.priceAs(d, g.discounted)

	return g, coupon.OK
}

// setStock holds the units that are in no set yet, by the parts that they can take, and most expensive first.
type setStock struct{ onlyPaid, onlyDiscounted, either units.Runs }

func newSetStock(qualifying, discountable units.Runs) setStock {
	counted := qualifying.Set()

	return setStock{
		onlyPaid:       qualifying.AppendNotIn(nil, discountable.Set()).Sort(units.DearestFirst),
		onlyDiscounted: discountable.AppendNotIn(nil, counted).Sort(units.DearestFirst),
		either:         discountable.In(counted).Sort(units.DearestFirst),
	}
}

// take removes up to count units, starting with those that can take no other part.
func (s *setStock) take(only *units.Runs, count int64) units.Runs {
	taken := only.MoveTo(nil, count)

	return s.either.MoveTo(taken, count-taken.Count())
}

// identicalSets returns how many of the next sets consist of the same runs, so that their number does not affect the cost.
func (s *setStock) identicalSets(buy *Buy) int64 {
	next := func(only units.Runs) int64 {
		switch {
		case len(only) > 0:
			return only[0].Count
		case len(s.either) > 0:
			return s.either[0].Count
		}

		return 0
	}

	if len(s.onlyPaid)+len(s.onlyDiscounted) == 0 {
		return next(nil) / (buy.Quantity + buy.Get)
	}

	return min(next(s.onlyPaid)/buy.Quantity, next(s.onlyDiscounted)/buy.Get)
}
