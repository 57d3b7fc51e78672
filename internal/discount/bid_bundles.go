package discount

import (
	"cmp"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount/units"
	"github.com/scrip-engine/scrip/internal/money"
)

// grantBundles discounts every complete bundle, or returns OrderRules if there is none. All units of
// a bundle are required units.
func (b *Bid) grantBundles(pool units.Runs) (grant, coupon.Outcome) {
	const typicalLots = 4

	lots, sources := make([]lot, 0, typicalLots), make([]units.Runs, 0, typicalLots)
	lots, sources = b.bundleLots(lots, sources, b.discountable(pool).NotIn(b.promised))

	discounted, fullPrice := b.discount.matchBundles(lots)
	if discounted == nil {
		return grant{}, coupon.OrderRules
	}

	var (
		g       = grant{discounted: b.newRuns(2 * len(pool))}
		batch   = b.newRuns(len(pool))
		bundles int64
	)

	// Identical bundles are priced as one batch.
	for len(discounted[0].lots) > 0 {
		count := identicalBundles(discounted)
		batch = takeBundles(batch[:0], discounted, count, sources)

		off := b.amountOff(batch.Cost() / count)
		if off == 0 {
			break // the remaining bundles cost no more than this one
		}

		batch = batch.Spread(off*count, b.coin)
		g.discounted = append(g.discounted, batch...)
		bundles += count
	}

	g.required = takeBundles(append(b.newRuns(len(g.discounted)), g.discounted...), fullPrice, bundles, sources)
	g.discounted = b.capTotal(g.discounted)

	return g, coupon.OK
}

// bundleLots groups interchangeable units into lots, most expensive first. The units of a lot are
// in sources, at the index lot.part. It appends to both, which must be empty.
func (b *Bid) bundleLots(lots []lot, sources []units.Runs, runs units.Runs) ([]lot, []units.Runs) {
	fullPriceItems := 0
	for i, item := range b.discount.bundle {
		fullPriceItems |= int(flagOf(item.fullPrice)) << i
	}

	fits := func(run *units.Run) int {
		if b.use.Once && run.Is(units.Discounted) {
			return int(b.lines[run.Line].fits) & fullPriceItems
		}

		return int(b.lines[run.Line].fits)
	}

	runs.Sort(func(x, y units.Run) int {
		if x.Price == y.Price && fits(&x) != fits(&y) {
			return cmp.Compare(fits(&x), fits(&y))
		}

		return units.DearestFirst(x, y)
	})

	together := func(x, y *units.Run) bool { return units.Interchangeable(x, y) && fits(x) == fits(y) }
	for group := range runs.Groups(together) {
		lots = append(lots, lot{part: len(sources), fits: fits(&group[0]), price: group[0].Price, units: group.Count()})
		sources = append(sources, group)
	}

	return lots, sources
}

// identicalBundles returns how many of the next bundles consist of the same lots.
func identicalBundles(picks []pick) int64 {
	count := int64(money.AmountMax)
	for _, p := range picks {
		count = min(count, max(p.lots[0].units/p.quantity, 1))
	}

	return count
}

// takeBundles moves the units of the next count bundles from sources to dst.
func takeBundles(dst units.Runs, picks []pick, count int64, sources []units.Runs) units.Runs {
	var buffer [4]part

	for i := range picks {
		for _, taken := range picks[i].consume(buffer[:0], count) {
			dst = sources[taken.line].MoveTo(dst, taken.units)
		}
	}

	return dst
}
