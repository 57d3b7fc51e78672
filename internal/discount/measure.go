package discount

import (
	"github.com/scrip-engine/scrip/internal/discount/units"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

// A measured line is priced as one unit that costs the line's amount. Amounts per unit scale with its measure, and
// it is returned in thousandths (docs/adr/0115-measured-and-negative-lines.md). For 2.5 kg at 24.00:
//
//	a sale price of 18.00   45.00
//	2.00 off each unit      55.00
//	10% off                 54.00

// Portions returns the number of parts in which the line can be returned: its units, or its Measure.
func (it *Item) Portions() int64 {
	if it.Measure != 0 {
		return int64(it.Measure)
	}

	return it.Quantity
}

// Portions is Item.Portions with the added units.
func (l *Line) Portions() int64 {
	if l.Measure != 0 {
		return int64(l.Measure)
	}

	return l.Quantity
}

// isCountedAt reports whether the line consists of whole units at a price.
func (l *Line) isCountedAt(price int64) bool {
	amount, ok := money.MulAmount(price, l.Quantity)

	return ok && amount == l.Amount && l.Measure == 0
}

func (it *Item) setPortions(portions int64) {
	it.Quantity = it.UnitsIn(portions)

	if it.Measure != 0 {
		it.Measure = int32(portions)
	}
}

// UnitsIn returns the units that some of the line's portions count as.
func (it *Item) UnitsIn(portions int64) int64 {
	if it.Measure != 0 {
		return min(portions, 1)
	}

	return portions
}

// IsRemeasured reports whether two measured lines have the same price per unit of measure, apart from rounding.
func (it *Item) IsRemeasured(as *Item) bool {
	if it.Measure == 0 || as.Measure == 0 {
		return false
	}

	larger, smaller := it, as
	if larger.Measure < smaller.Measure {
		larger, smaller = as, it
	}

	difference := smaller.Amount - partOf(larger.Amount, smaller.Portions(), &Line{Quantity: larger.Portions()})

	return max(difference, -difference) <= 1
}

// unitSize returns how many of the units that prices refer to are in one unit of the line, as a fraction. An amount
// above price times quantity means that there is more of the product than the quantity states. A lower one is the
// shop's own reduction.
func (it *Item) unitSize() (size, per int64) {
	if it.Measure != 0 {
		return int64(it.Measure), int64(wire.MeasureUnit)
	}

	if it.HasAmount && it.Price > 0 {
		// A rounded price differs by less than one minor unit.
		if listed, ok := money.MulAmount(it.Price, it.Quantity); ok && listed > 0 && it.Amount-listed > it.Quantity {
			return it.Amount, listed
		}
	}

	return 1, 1
}

// scaled returns an amount per unit for one unit of the line, in whole coins if it was.
func (it *Item) scaled(perUnit, coin int64) int64 {
	size, per := it.unitSize()
	if size == per {
		return perUnit
	}

	if perUnit%coin != 0 {
		coin = 1
	}

	coins, ok := money.MulDivHalfUp(perUnit/coin, size, per)
	if !ok {
		return money.AmountMax
	}

	return multiply(coins, coin)
}

// scaledTo is Item.scaled for the units of a run.
func (s *Stack) scaledTo(run *units.Run, perUnit int64) int64 {
	return s.order.Items[run.Line].scaled(perUnit, s.coinFor(run.Price))
}

// unitOff returns what a discount that applies to each unit takes off one of a run.
func (s *Stack) unitOff(d *Discount, run *units.Run, coin int64) int64 {
	if size, per := s.order.Items[run.Line].unitSize(); size != per {
		scaled := *d
		scaled.AmountOff, scaled.FixedAmount = s.scaledTo(run, d.AmountOff), s.scaledTo(run, d.FixedAmount)

		return scaled.amountOff(&Result{coin: coin}, run.Price)
	}

	return d.amountOff(&Result{coin: coin}, run.Price)
}

// withoutSets keeps a measured line out of the offers that count units. Otherwise 5 kg would be one of "three
// for 10.00", and an onion the free item of "three for two".
func (d *Discount) withoutSets(match *lineMatch) {
	picksFromSet := d.Buy.Quantity > 0 && (d.AggregatedQuantityLimit > 0 || d.Buy.Get > 0 || d.Effect.choosesByPrice())
	if picksFromSet || d.Kind == Unit || len(d.bundle) > 0 {
		match.discountable, match.fits = false, 0
	}

	match.qualifies = match.qualifies && d.Buy.Amount > 0
}
