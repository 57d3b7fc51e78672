package discount

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount/units"
	"github.com/scrip-engine/scrip/internal/money"
)

// Claim is what a discount would take from some units.
type Claim struct {
	Saving int64     // including the price of the free units that it adds
	Count  int64     // discounted units, including those that it adds
	Units  units.Set // the units that it discounts or requires
}

// HasEffect reports whether the discount gives anything. A free item counts at any price.
func (c Claim) HasEffect() bool { return c.Saving > 0 || c.Count > 0 }

// Claim applies the discount to pool, a part of the stack's runs. It returns false if the units do
// not meet the discount's conditions. An order-level discount always has the whole order as its base.
func (b *Bid) Claim(pool units.Runs) (Claim, bool) {
	b.stack.runs.grants.Reset()

	g, outcome := b.grant(pool)
	if outcome != coupon.OK {
		return Claim{}, false
	}

	if b.discount.coversWholeOrder() {
		return Claim{Saving: b.stack.wholeOrderSaving(b.discount.forSets(g.sets))}, true
	}

	claim := Claim{Saving: g.discounted.Off(), Count: g.count(), Units: g.involved()}

	for i, count := range g.missing {
		gift := &b.discount.free(new([1]FreeUnits))[i]
		if isShipping(gift.UnitType) { // shipping that the order does not have is worth nothing
			claim.Count -= count
			continue
		}

		price, _ := gift.price(b.stack.order, &b.stack.result)

		value, ok := money.MulAmount(price, count)
		if !ok {
			return Claim{}, false
		}
		claim.Saving += value
	}

	return claim, true
}

// IsIndependent reports whether the discount on each unit depends on that unit alone.
func (b *Bid) IsIndependent() bool {
	d := b.discount
	if !d.IsPerUnit() {
		return false
	}

	return !d.limitsUnits || d.unitsMax >= b.available(b.stack.Runs()).Count()
}

// IsPerUnit is Bid.IsIndependent for any order, and ignores AtMostUnits.
func (d *Discount) IsPerUnit() bool {
	traits := d.traits()

	perUnit := d.Effect == ApplyToItems || d.Effect == ApplyToEvery || d.Effect == ApplyToItemsByQuantity
	capped := traits.productCap > 0 || traits.orderCap > 0
	selects := d.countsUnits() || slices.ContainsFunc(d.Scopes, func(scope Scope) bool { return scope.selectsUnits() })

	return perUnit && !capped && !selects && !d.Buy.exists()
}

// Saving is an unrounded amount. Its parts need not be normalized.
type Saving struct {
	Amount   int64 // in minor units
	Fraction int64 // in ten-thousandths of a minor unit
}

// Plus returns the sum of two savings.
func (s Saving) Plus(other Saving) Saving {
	return Saving{s.Amount + other.Amount, s.Fraction + other.Fraction}
}

// Minus returns the difference of two savings.
func (s Saving) Minus(other Saving) Saving {
	return Saving{s.Amount - other.Amount, s.Fraction - other.Fraction}
}

// Compare returns -1, 0 or +1 if s is less than, equal to or greater than other.
func (s Saving) Compare(other Saving) int {
	const one = int64(money.PercentMax)

	difference := s.Minus(other)

	return cmp.Or(cmp.Compare(difference.Amount+difference.Fraction/one, 0), cmp.Compare(difference.Fraction%one, 0))
}

// SavingOn returns what an independent discount saves on a run, which must lie entirely inside or
// outside Use.Excluded.
func (b *Bid) SavingOn(run units.Run) Saving {
	saving := b.savingByTerms(&run)
	if b.stack.order.Floors == nil {
		return saving
	}

	if room := (Saving{Amount: run.Count * b.stack.room(&run)}); saving.Compare(room) > 0 {
		return room
	}

	return saving
}

// savingByTerms is SavingOn without minimum prices.
func (b *Bid) savingByTerms(run *units.Run) Saving {
	if b.use.savings != nil {
		return b.savingWithStated(*run)
	}

	taken := b.use.Once && run.Is(units.Discounted)
	excluded := len(b.use.Excluded) > 0 && len(units.Runs{*run}.In(b.use.Excluded)) > 0

	if !b.lines[run.Line].discountable || taken || excluded || b.discount.skipsSaleItem(run) {
		return Saving{}
	}

	if b.discount.isSale {
		return Saving{Amount: run.Count * b.saleSaving(run)}
	}

	if percent := b.discount.PercentOff; percent > 0 || b.discount.IsZeroPercent() {
		amount, fraction := mustDiv(money.MulDiv(run.Count*run.Price, int64(percent), int64(money.PercentMax)))
		return Saving{amount, fraction}
	}

	return Saving{Amount: run.Count * b.stack.unitOff(b.discount, run, b.coin)}
}

// Try is Discount for a step that is not stored, such as one that will be rewound. Its discount does not
// record the matching lines, and the stack reuses that memory for the next step in its place.
func (s *Stack) Try(d *Discount, use Use) coupon.Outcome {
	for len(s.trials) <= len(s.steps) {
		s.trials = append(s.trials, new(discountInUse))
	}

	use.trial = true

	return s.Discount(s.trials[len(s.steps)].set(d, use))
}

// Rewind removes all but the first n steps.
func (s *Stack) Rewind(n int) {
	if n < len(s.steps) {
		s.steps = s.steps[:n+1]
		s.Undo()
	}
}
