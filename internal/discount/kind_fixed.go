package discount

import (
	"github.com/scrip-engine/scrip/internal/discount/units"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

var fixedSpec = kindSpec{
	name:    wire.DiscountFixed,
	effects: priceEffects,
	fields: [numericFields]fieldRange{
		fieldFixedAmount:             {0, money.AmountMax, "must be from 0 to 9007199254740991"},
		fieldAggregatedQuantityLimit: optionalLimit,
	},
	noEffect: "The fixed price is not below the current price.",
}

func fixedTraits(d *Discount) traits { return traits{waives: d.FixedAmount == 0} }

// fixedOnTotal leaves a total below the fixed amount unchanged.
func fixedOnTotal(d *Discount, base int64) int64 { return max(0, base-d.FixedAmount) }

func fixedOnRuns(d *Discount, s *Stack, runs units.Runs) units.Runs {
	for i := range runs {
		runs[i].Off = max(0, runs[i].Price-s.scaledTo(&runs[i], d.FixedAmount))
	}

	return runs
}

func encodeFixed(dst []byte, d *Discount) []byte { return appendNumber(dst, d.FixedAmount) }

func decodeFixed(r *reader, d *Discount) { d.FixedAmount = r.number() }

func renderFixed(d *Discount, out *wire.Discount) { out.FixedAmount = wire.Some(d.FixedAmount) }

func describeFixed(d *Discount, currency string) string {
	return wire.Money(d.FixedAmount, currency) + " as the price"
}
