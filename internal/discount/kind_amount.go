package discount

import (
	"github.com/scrip-engine/scrip/internal/discount/units"
	"github.com/scrip-engine/scrip/wire"
)

var amountSpec = kindSpec{
	name:    wire.DiscountAmount,
	effects: priceEffects | 1<<ApplyToItemsProportionally | 1<<ApplyToItemsByQuantity | 1<<ApplyToItemsProportionallyByQuantity,
	fields: [numericFields]fieldRange{
		fieldAmountOff:               positiveAmount,
		fieldAggregatedAmountLimit:   optionalLimit,
		fieldAggregatedQuantityLimit: optionalLimit,
	},
}

func amountTraits(d *Discount) traits {
	t := traits{minCost: minLimit(d.AggregatedAmountLimit, d.AmountOff), orderCap: d.AggregatedAmountLimit, waives: true}
	switch {
	case d.Same != 0 && d.Effect.isProportional(): // each group gets the amount
	case d.repeatsAmount():
		if d.Buy.Repeat < everySet {
			t.orderCap = multiply(d.AmountOff, d.Buy.Repeat)
		}
	case !d.Effect.onItems() || d.Effect.isProportional():
		t.orderCap = t.minCost
	case d.Effect != ApplyToItemsByQuantity:
		t.productCap = d.AmountOff
	}
	return t
}

func amountOnTotal(d *Discount, base int64) int64 { return min(d.AmountOff, base) }

func amountOnRuns(d *Discount, s *Stack, runs units.Runs, coin int64) units.Runs {
	switch d.Effect {
	case ApplyToItemsProportionally:
		return runs.Spread(d.AmountOff, coin)
	case ApplyToItemsProportionallyByQuantity:
		return divideEqually(runs, d.AmountOff)
	case ApplyToItemsByQuantity:
		for i := range runs {
			runs[i].Off = min(s.scaledTo(&runs[i], d.AmountOff), runs[i].Price)
		}

		return runs
	}

	// The amount applies once per product, which traits expresses as a cap on the whole price.
	return runs.Spread(runs.Cost(), coin)
}

// divideEqually gives each unit an equal share of amount. Units that cost less than a share become
// free, and the others divide the rest.
func divideEqually(runs units.Runs, amount int64) units.Runs {
	runs.Sort(units.CheapestFirst)
	count := runs.Count()

	free := 0
	for ; free < len(runs) && runs[free].Price <= amount/count; free++ {
		run := &runs[free]
		run.Off = run.Price
		amount -= run.Count * run.Price
		count -= run.Count
	}

	rest := runs[free:]
	for i := range rest {
		rest[i].Off = amount/count + 1
	}

	return append(runs[:free], rest.Scale(amount, 1)...)
}

func encodeAmount(dst []byte, d *Discount) []byte { return appendNumber(dst, d.AmountOff) }

func decodeAmount(r *reader, d *Discount) { d.AmountOff = r.number() }

func renderAmount(d *Discount, out *wire.Discount) { out.AmountOff = wire.Some(d.AmountOff) }

func describeAmount(d *Discount, currency string) string {
	return wire.Money(d.AmountOff, currency) + " off" + d.describeLimits(currency)
}
