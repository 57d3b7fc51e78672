package discount

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount/units"
	"github.com/scrip-engine/scrip/internal/money"
)

// grantItems applies a discount that is neither a bundle nor a UNIT discount.
//
// Its purchase condition includes the discounted units: "buy three, the cheapest is free" discounts
// one unit, and requires that one and two more.
func (b *Bid) grantItems(pool units.Runs) (grant, coupon.Outcome) {
	d := b.discount
	if d.Buy.Get > 0 {
		return b.grantFurtherUnits(pool)
	}

	qualifying := b.qualifying(pool)
	if d.Same != 0 {
		qualifying = b.largestGroup(qualifying)
	}

	rounds := b.countSets(qualifying)
	if rounds == 0 {
		return grant{}, coupon.OrderRules
	}

	if d.coversWholeOrder() {
		return grant{required: b.require(qualifying, d.Buy.requiredUnits(qualifying, rounds)), sets: rounds}, coupon.OK
	}

	g := grant{discounted: b.priceAs(d.forSets(rounds), b.choose(b.discountable(pool), rounds))}
	if len(g.discounted) == 0 || !d.Buy.exists() {
		return g, coupon.OK
	}

	if perRound := d.AggregatedQuantityLimit; perRound > 0 {
		rounds = (g.discounted.Count() + perRound - 1) / perRound
	}

	wanted, discounted := d.Buy.requiredUnits(qualifying, rounds), g.discounted.Set()
	g.required = b.require(qualifying.In(discounted), wanted)
	g.required = append(g.required, b.require(qualifying.NotIn(discounted), wanted-g.required.Count())...)

	return g, coupon.OK
}

// discountable returns the units of pool that have a price and are within the discount's targets
// and scopes.
func (b *Bid) discountable(pool units.Runs) units.Runs {
	// A bundle may still require a unit that has a discount; see bundleLots.
	skipsDiscounted := b.use.Once && b.discount.Effect.onItems() && len(b.discount.bundle) == 0

	runs := pool.AppendWhere(b.newRuns(len(pool)), func(run *units.Run) bool {
		taken := skipsDiscounted && run.Is(units.Discounted)
		return b.lines[run.Line].discountable && run.Price > 0 && !taken && !b.discount.skipsSaleItem(run)
	})

	// A unit at its minimum price uses up no limit. A bundle may still require it.
	if b.stack.order.Floors != nil && len(b.discount.bundle) == 0 && b.discount.Effect.onItems() {
		runs = runs.Where(func(run *units.Run) bool { return b.stack.room(run) > 0 })
	}

	for i := range b.discount.Scopes {
		runs = b.withinScope(&b.discount.Scopes[i], runs)
	}

	return runs.NotIn(b.unselected)
}

// choose applies the discount's limits on the number of units.
func (b *Bid) choose(runs units.Runs, rounds int64) units.Runs {
	d := b.discount

	order := units.CheapestFirst
	if d.Effect == ApplyToMostExpensive {
		order = units.DearestFirst
	}

	switch {
	case d.AggregatedQuantityLimit > 0:
		runs = runs.Sort(order).First(multiply(d.AggregatedQuantityLimit, rounds))
	case d.Effect.choosesByPrice():
		runs = b.tiedWithFirst(runs.Sort(order))
	}

	// Units that already cost no more than a fixed price get nothing, and use up no limit.
	if d.Effect.onItems() && d.FixedAmount > 0 {
		runs = runs.Where(func(run *units.Run) bool { return run.Price > b.stack.scaledTo(run, d.FixedAmount) })
	}

	// A unit limit prefers the most expensive, so that adding a cheaper item does not shrink the
	// discount.
	if d.limitsUnits {
		runs = runs.Sort(units.DearestFirst).First(d.unitsMax)
	}

	return runs
}

// tiedWithFirst returns the runs at the price of the first, and those of the same articles that
// differ from it only by rounding.
func (b *Bid) tiedWithFirst(runs units.Runs) units.Runs {
	tied := make([]bool, len(b.lines))
	for _, run := range runs {
		if run.Price == runs[0].Price {
			tied[run.Article] = true
		}
	}

	return runs.Where(func(run *units.Run) bool {
		difference := run.Price - runs[0].Price
		return tied[run.Article] && max(difference, -difference) <= b.coin
	})
}

// priceAs computes the discount on the chosen units, and applies its caps (M4). d is the bid's discount, with the
// amount of all its sets.
func (b *Bid) priceAs(d *Discount, runs units.Runs) units.Runs {
	if d.isSale {
		return b.capTotal(b.priceSale(runs))
	}

	if d.Effect == ApplyToOrder {
		return b.capTotal(runs.Spread(d.amountOff(&Result{coin: b.coin}, runs.Cost()), b.coin))
	}

	runs = d.priceRuns(b.stack, runs, b.coin)

	if limit := d.traits().productCap; limit > 0 {
		runs = b.capEach(runs, limit, units.SameArticle)
		runs = b.capEach(runs, limit, units.SameProduct)
	}

	return b.capTotal(runs)
}

// capEach limits the discount on each group of runs. Lines without an ID are separate products.
func (b *Bid) capEach(runs units.Runs, limit int64, together func(a, b *units.Run) bool) (capped units.Runs) {
	for group := range runs.Sort(units.Compare).Groups(together) {
		if compareNames(&b.stack.order.Items[group[0].Line], &Item{}) != 0 {
			capped = append(capped, group.Scale(limit, b.coin)...)
			continue
		}

		for line := range group.Sort(units.ByPosition).Groups(units.SameLine) {
			capped = append(capped, line.Scale(limit, b.coin)...)
		}
	}

	return capped
}

// capTotal limits the discount to the minimum prices, to its aggregate cap and to the order's remaining total (M1).
// It leaves out the articles that get nothing.
func (b *Bid) capTotal(runs units.Runs) units.Runs {
	if b.stack.order.Floors != nil {
		runs = b.stack.aboveFloors(runs)
	}

	limit := min(cmp.Or(b.discount.AggregatedAmountLimit, money.AmountMax), b.stack.result.TotalAmount)
	runs = runs.Scale(limit, b.coin)

	if !slices.ContainsFunc(runs, func(run units.Run) bool { return run.Off == 0 }) {
		return runs
	}

	var discounted units.Runs
	for article := range runs.Sort(units.Compare).Groups(units.SameArticle) {
		if article.Off() > 0 {
			discounted = append(discounted, article...)
		}
	}

	return discounted
}
