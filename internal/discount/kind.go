package discount

import (
	"fmt"

	"github.com/scrip-engine/scrip/internal/discount/units"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

// Kind is the type of a discount. Values are persisted: never renumber, only append.
//
// Each kind has a file, kind_NAME.go, with its validation, evaluation, encoding and description.
// This file dispatches to them. It uses switches because an interface would move every Discount and
// Result to the heap. CONTRIBUTING.md lists the files that a new kind needs.
type Kind uint8

const (
	Amount  Kind = 1 // subtracts AmountOff
	Percent Kind = 2 // subtracts PercentOff of the remaining total
	Fixed   Kind = 3 // lowers the remaining total to FixedAmount
	Unit    Kind = 4 // makes units of a product free
)

// kindSpec declares what a kind accepts.
type kindSpec struct {
	name     string
	effects  uint32                    // one bit per Effect
	fields   [numericFields]fieldRange // fields without a range are rejected
	noEffect string                    // see NoEffectReason
}

var kinds = [...]kindSpec{Amount: amountSpec, Percent: percentSpec, Fixed: fixedSpec, Unit: unitSpec}

// priceEffects are supported by every kind that lowers a price.
const priceEffects = 1<<ApplyToOrder | 1<<ApplyToItems | 1<<ApplyToCheapest | 1<<ApplyToMostExpensive | 1<<ApplyToEvery

func (k Kind) isValid() bool { return k > 0 && int(k) < len(kinds) }

// String returns the API name, or "UNKNOWN".
func (k Kind) String() string {
	if !k.isValid() {
		return "UNKNOWN"
	}
	return kinds[k].name
}

// ParseKind reads the API's name of a kind. Its error is a *wire.FieldError for
// "discount.type".
func ParseKind(name string) (Kind, error) {
	for k := range kinds {
		if name != "" && kinds[k].name == name {
			return Kind(k), nil
		}
	}
	if name == "" {
		return 0, invalid("discount.type", "is required: AMOUNT, PERCENT, FIXED or UNIT")
	}
	return 0, invalid("discount.type", "is not a type of discount")
}

// NoEffectReason returns a sentence on why a validated discount can deduct nothing, or "".
func (d *Discount) NoEffectReason() string { return kinds[d.Kind].noEffect }

// traits are the properties of a discount that shared code needs. Zero values are safe defaults.
type traits struct {
	minCost     int64 // see MinCost
	orderCap    int64 // maximum discount per order; 0 if unbounded
	productCap  int64 // maximum discount per product with an item effect; 0 if unbounded
	anyCurrency bool  // the discount has no amounts
	waives      bool  // it can reduce a unit's price to zero
}

// MostPerUnit bounds the average discount per discounted unit, in any order whose units cost at most
// price. A bundle of two for 100.00 takes at most 29.00 off each unit that costs 79.00.
func (d *Discount) MostPerUnit(price int64) int64 {
	var sharing int64 // the units that share one discount
	for _, item := range d.bundle {
		if !item.fullPrice {
			sharing = sumUnits(sharing, item.quantity)
		}
	}
	sharing = max(sharing, 1)

	switch {
	case d.Kind == Amount && !d.repeatsAmount():
		return min(price, (d.AmountOff+sharing-1)/sharing)
	case d.Kind == Percent: // rounded up, and split to avoid an overflow
		whole, rate := int64(money.PercentMax), int64(d.PercentOff)

		return price/whole*rate + (price%whole*rate+whole-1)/whole
	case d.Kind == Fixed && d.Effect.onItems():
		return max(price-d.FixedAmount/sharing, 0)
	}

	return price
}

func (d *Discount) traits() traits {
	switch d.Kind {
	case Amount:
		return amountTraits(d)
	case Percent:
		return percentTraits(d)
	case Fixed:
		return fixedTraits(d)
	}
	return traits{}
}

// amountOff returns the discount on base, in [0, base] (M1).
func (d *Discount) amountOff(r *Result, base int64) int64 {
	switch d.Kind {
	case Amount:
		return amountOnTotal(d, base)
	case Percent:
		return capPercent(d, r.percent(d.PercentOff, base), base)
	case Fixed:
		return fixedOnTotal(d, base)
	}
	return 0
}

// priceRuns sets the discount of each unit, before any cap. It may split and reorder the runs.
func (d *Discount) priceRuns(s *Stack, runs units.Runs, coin int64) units.Runs {
	switch d.Kind {
	case Amount:
		return amountOnRuns(d, s, runs, coin)
	case Percent:
		return percentOnRuns(d, runs, coin)
	case Fixed:
		return fixedOnRuns(d, s, runs)
	}
	return nil
}

// appendValue encodes the fields of the discount's kind.
func appendValue(dst []byte, d *Discount) []byte {
	switch d.Kind {
	case Amount:
		return encodeAmount(dst, d)
	case Percent:
		return encodePercent(dst, d)
	case Fixed:
		return encodeFixed(dst, d)
	case Unit:
		return encodeUnit(dst, d)
	}
	panic(fmt.Sprintf("M6: discount of kind %d was not validated", d.Kind))
}

// value is the inverse of appendValue.
func (r *reader) value(d *Discount) {
	switch d.Kind {
	case Amount:
		decodeAmount(r, d)
	case Percent:
		decodePercent(r, d)
	case Fixed:
		decodeFixed(r, d)
	case Unit:
		decodeUnit(r, d)
	}
}

// renderValue sets the API fields of the discount's kind.
func (d *Discount) renderValue(out *wire.Discount) {
	switch d.Kind {
	case Amount:
		renderAmount(d, out)
	case Percent:
		renderPercent(d, out)
	case Fixed:
		renderFixed(d, out)
	case Unit:
		renderUnit(d, out)
	}
}

// Describe summarizes the discount in English, with amounts in the given currency.
func (d *Discount) Describe(currency string) string {
	switch d.Kind {
	case Amount:
		return describeAmount(d, currency)
	case Percent:
		return describePercent(d, currency)
	case Fixed:
		return describeFixed(d, currency)
	case Unit:
		return describeUnit(d)
	}
	return d.Kind.String()
}

func (d *Discount) isPartialPercentage() bool {
	return d.Kind == Percent && d.PercentOff < money.PercentMax
}

// IsZeroPercent reports whether the discount takes nothing off. Only the blank row of a price list is stored that way,
// from data format 8.
func (d *Discount) IsZeroPercent() bool { return d.Kind == Percent && d.PercentOff == 0 }

// takesOneAmount reports whether the discount deducts AmountOff once from all of its units.
func (d *Discount) takesOneAmount() bool {
	return d.Kind == Amount && d.AggregatedQuantityLimit == 0 && (d.Effect == ApplyToOrder || d.Effect.isProportional())
}

// perUnitEffect returns the effect with which each unit gets the whole discount.
func (d *Discount) perUnitEffect() Effect {
	if d.Kind == Amount {
		return ApplyToItemsByQuantity
	}

	return ApplyToItems
}
