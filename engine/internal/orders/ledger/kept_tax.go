package ledger

import (
	"slices"

	"github.com/scrip-engine/scrip/wire"
)

// followRefundedTax leaves the kept items the tax that returns have not refunded. A return prorates the
// tax of the line as it was sold, so its rounding differs from that of a shop that has split the line.
func (l *Ledger) followRefundedTax(kept *Kept) {
	if len(l.Returns) != 1 || TotalTax(l.Items) == 0 || TotalTax(l.Items) != TotalTax(l.Returns[0].Items) {
		return
	}

	last := l.Returns[0]
	correction := TotalTax(l.Items) - last.refundedTax() - TotalTax(kept.Items)
	kept.taxCorrections = map[int]int64{}

	for _, i := range l.splitFromReturned(kept, last) {
		tax := &kept.Items[i].ExclusiveTaxAmount
		if correction == 0 || !tax.Set {
			continue
		}

		kept.taxCorrections[i] = max(correction, -tax.Value)
		tax.Value += kept.taxCorrections[i]
		correction -= kept.taxCorrections[i]
	}
}

// splitFromReturned returns the indexes of the kept items that may be parts of a line with returns. Those
// with its position come first. The parts of equal lines are interchangeable, so the others follow. Lines
// that the shop has left whole round as a return does, and come last.
func (l *Ledger) splitFromReturned(kept *Kept, last *Return) []int {
	sold := lotsOf(last.Items)
	hasReturns := func(origin Origin) bool { return at(last.Refunded.Units, origin.Position) > 0 }

	var returned []lot

	for position := range sold {
		if hasReturns(Origin{Position: position}) {
			returned = append(returned, sold[position])
		}
	}

	isWhole := func(origins []Origin) bool {
		first := origins[0]

		return len(origins) == 1 && first.Position < len(sold) && first.Units == sold[first.Position].units
	}

	var own, equal, whole []int

	for i, line := range kept.Lines {
		// An item that has the tax of its sold line needs no correction.
		isOfEqualLine := func(origin Origin) bool {
			if origin.Position >= len(sold) || last.Items[origin.Position].ExclusiveTaxAmount == kept.Items[i].ExclusiveTaxAmount {
				return false
			}

			return slices.ContainsFunc(returned, func(other lot) bool { return samePrice(&other, &sold[origin.Position]) })
		}

		switch origins := l.Lines[line].Origins; {
		case slices.ContainsFunc(origins, hasReturns) && isWhole(origins):
			whole = append(whole, i)
		case slices.ContainsFunc(origins, hasReturns):
			own = append(own, i)
		case slices.ContainsFunc(origins, isOfEqualLine):
			equal = append(equal, i)
		}
	}

	return slices.Concat(own, equal, whole)
}

func (r *Return) refundedTax() (refunded int64) {
	for i, line := range r.lines() {
		units := line.Portions()

		for step := range r.Steps {
			for _, free := range r.Steps[step].Units {
				if free.Line == i {
					units += free.Added
				}
			}
		}

		refunded += prorate(r.Items[i].ExclusiveTaxAmount.Value, at(r.Refunded.Units, i), max(units, 1))
	}

	return refunded
}

// correctTax applies the same corrections to a copy of the order's lines, less their returned units.
func (k *Kept) correctTax(copied []wire.OrderItem) {
	for i := range k.Items {
		correction := k.taxCorrections[i]
		if correction == 0 {
			continue
		}

		own := newLot(&k.Items[i], 0)
		isCopy := func(item wire.OrderItem) bool {
			other := newLot(&item, 0)
			sameUnits := own.Quantity == other.Quantity && own.IsAtPriceOf(&other.Item) // in any size

			return sameUnits && item.ExclusiveTaxAmount.Value+correction == k.Items[i].ExclusiveTaxAmount.Value
		}

		if line := slices.IndexFunc(copied, isCopy); line != None {
			copied[line].ExclusiveTaxAmount = k.Items[i].ExclusiveTaxAmount
		}
	}
}
