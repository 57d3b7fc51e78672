package discount

import (
	"github.com/scrip-engine/scrip/internal/discount/units"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

const percentRange = "must be above 0 and at most 100"

var percentSpec = kindSpec{
	name:    wire.DiscountPercent,
	effects: priceEffects,
	fields: [numericFields]fieldRange{
		fieldPercentOff:              {0, int64(money.PercentMax), percentRange}, // see Validate
		fieldAmountLimit:             optionalLimit,
		fieldAggregatedAmountLimit:   optionalLimit,
		fieldAggregatedQuantityLimit: optionalLimit,
	},
	noEffect: "The discount rounds to zero.",
}

func percentTraits(d *Discount) traits {
	t := traits{
		orderCap:    d.AggregatedAmountLimit,
		productCap:  d.AmountLimit,
		anyCurrency: d.AmountLimit == 0 && d.AggregatedAmountLimit == 0,
		waives:      d.PercentOff == money.PercentMax,
	}
	if !d.Effect.onItems() {
		t.orderCap = minLimit(t.orderCap, d.AmountLimit)
	}
	return t
}

// capPercent caps a rounded percentage of base. Rounding must come first (M4).
func capPercent(d *Discount, off, base int64) int64 {
	if d.AmountLimit > 0 {
		off = min(off, d.AmountLimit)
	}
	return min(off, base)
}

// percentOnRuns rounds once and then allocates, since per-line rounding would skew the total.
func percentOnRuns(d *Discount, runs units.Runs, coin int64) units.Runs {
	rounding := Result{coin: coin}

	return runs.Spread(rounding.percent(d.PercentOff, runs.Cost()), coin)
}

func encodePercent(dst []byte, d *Discount) []byte {
	return appendNumber(appendNumber(dst, int64(d.PercentOff)), d.AmountLimit)
}

func decodePercent(r *reader, d *Discount) { d.PercentOff, d.AmountLimit = r.percent(), r.number() }

func renderPercent(d *Discount, out *wire.Discount) {
	out.PercentOff = wire.Some(wire.Percent(d.PercentOff))
}

func describePercent(d *Discount, currency string) string {
	return string(wire.AppendPercent(nil, wire.Percent(d.PercentOff))) + "% off" + d.describeLimits(currency)
}
