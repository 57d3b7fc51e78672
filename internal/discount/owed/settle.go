package owed

import "slices"

// Settle returns the refund that brings the books down to the price of the kept goods.
//
// Nobody is charged. What one payer owes is withheld from the refunds of the cards, last first, and
// then from the cash. The discounts cover the rest, so that no budget is credited for value that the
// shop still grants. For example, returning 9.00 of goods forfeits a discount of 15.00: the refund is
// zero, and 6.00 of the discount remain.
func Settle(books Books, price Amounts) Amounts {
	refund := books.Less(price).Amounts

	cash := Sum(refund.Cash)
	debt := max(-cash, 0)
	cash = max(cash, 0)

	for i, amount := range refund.Steps {
		if books.Kinds[i] == Card {
			debt += max(-amount, 0)
		}

		refund.Steps[i] = max(amount, 0)
	}

	withhold := func(amount *int64) {
		withheld := min(debt, *amount)
		*amount -= withheld
		debt -= withheld
	}
	withholdFrom := func(kind Kind) {
		for i := range slices.Backward(refund.Steps) {
			if books.Kinds[i] == kind {
				withhold(&refund.Steps[i])
			}
		}
	}

	withholdFrom(Card)
	withhold(&cash)
	withholdFrom(Discount)

	// A line whose price rose reduces the refund of the others.
	for line, amount := range refund.Cash {
		refund.Cash[line] = max(amount, 0)
	}

	refund.Cash = Divide(cash, refund.Cash, books.Coin)

	return refund
}

// Book lowers a repriced ledger to the books after Settle. What the return could not collect stays as
// a discount on the lines whose price rose, and that discount keeps its units. previous has the same
// units at their earlier prices, and may be modified.
//
// For example, two items at 10.00 and 50.00 cost 20.00 as a bundle. Returning the first refunds
// nothing. The second is then booked at 20.00 with 30.00 of discount, not at 50.00.
func (l *Ledger) Book(books Books, previous *Ledger) {
	lines := len(books.Cash) - 1
	price := l.Totals(lines)

	uncollected := books.Paid(price) - books.Paid(books.Amounts)
	if uncollected <= 0 {
		return
	}

	l.FoldCards(books.Kinds)
	previous.FoldCards(books.Kinds)

	rises := l.risesOver(previous.Totals(lines).Cash)
	uncovered := Divide(min(uncollected, Sum(rises)), rises, 1)

	for k, share := range uncovered {
		l.Entries[k].Paid -= share
	}

	released := difference(previous.DiscountedUnits(), l.DiscountedUnits())

	for step, granted := range difference(books.Steps, price.Steps) {
		if books.Kinds[step] == Card || granted <= 0 {
			continue
		}

		// Each discount covers what the earlier ones left, so that rounding changes no entry's list price.
		shares := Divide(granted, rises, 1)
		if granted <= Sum(uncovered) {
			shares = Divide(granted, uncovered, 1)
			uncovered = difference(uncovered, shares)
		}

		l.grant(step, shares, max(released[step], 0))
	}
}

// grant adds a share of a step to each entry, and up to units of discounted units to those that get one.
func (l *Ledger) grant(step int, shares []int64, units int64) {
	for k, share := range shares {
		if share == 0 {
			continue
		}

		entry := &l.Entries[k]
		restored := min(units, max(entry.Count-entry.Units[step], 0))

		entry.Steps[step] += share
		entry.Units[step] += restored
		units -= restored
	}
}

// risesOver returns how much more each entry costs than was paid for its line. It consumes paid.
func (l *Ledger) risesOver(paid []int64) []int64 {
	rises := make([]int64, len(l.Entries))

	for k, entry := range l.Entries {
		covered := min(paid[entry.Line], entry.Paid)
		paid[entry.Line] -= covered
		rises[k] = entry.Paid - covered
	}

	return rises
}
