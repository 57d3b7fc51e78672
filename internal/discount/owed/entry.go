package owed

// Entry holds the totals of units that are refunded alike.
type Entry struct {
	Line  int
	Count int64
	Paid  int64   // what no step deducted
	Steps []int64 // the amount of each step
	Units []int64 // the units that each step discounted
}

// NewEntry returns an entry without units.
func NewEntry(line, steps int) Entry {
	return Entry{Line: line, Steps: make([]int64, steps), Units: make([]int64, steps)}
}

// Cut removes some units from the entry, and returns them with their share of its amounts.
func (e *Entry) Cut(kinds []Kind, count int64) Entry {
	part := e.share(kinds, Fraction{count, e.Count})
	part.Line, part.Count = e.Line, count

	for _, discounted := range e.Units {
		part.Units = append(part.Units, max(discounted-(e.Count-count), 0))
	}

	e.Subtract(&part)

	return part
}

// Subtract removes a part of the entry.
func (e *Entry) Subtract(part *Entry) {
	e.Count -= part.Count
	e.Paid -= part.Paid

	for i := range e.Steps {
		e.Steps[i] -= part.Steps[i]
		e.Units[i] = max(e.Units[i]-part.Units[i], 0)
	}
}

// share prorates the entry's amounts. The price is rounded once and then divided, so the shares add up
// to it. Of two units at 5.00 that cash paid with 5.01 and a card with 4.99, one gets 2.51 and 2.49. No
// share shrinks as the fraction grows.
func (e *Entry) share(kinds []Kind, of Fraction) Entry {
	payments, discounts := Portion{Of: e.Paid}, Portion{}
	poolOf := func(step int) *Portion {
		if kinds[step] == Card {
			return &payments
		}

		return &discounts
	}

	for i := range kinds {
		poolOf(i).Of += at(e.Steps, i)
	}

	price := Portion{Of: payments.Of + discounts.Of}
	price.Amount = Prorate(price.Of, of.Part, of.Whole)
	payments.Amount = price.Take(payments.Of)
	discounts.Amount = price.Take(discounts.Of)

	share := Entry{Paid: payments.Take(e.Paid), Steps: make([]int64, len(kinds))}
	for i := range kinds {
		share.Steps[i] = poolOf(i).Take(at(e.Steps, i))
	}

	return share
}

// roundedShares is share for Ledger.RoundsEachShare.
func (e *Entry) roundedShares(kinds []Kind, of Fraction) Entry {
	share := Entry{Paid: Prorate(e.Paid, of.Part, of.Whole), Steps: make([]int64, len(kinds))}
	for i := range kinds {
		share.Steps[i] = Prorate(at(e.Steps, i), of.Part, of.Whole)
	}

	return share
}

// Deduct books an amount of a step on the entries, in proportion to what was paid for them. It returns
// the part that exceeds their payments.
func Deduct(entries []*Entry, step int, amount int64) (excess int64) {
	paid := make([]int64, len(entries))
	for i, entry := range entries {
		paid[i] = entry.Paid
	}

	booked := min(amount, Sum(paid))

	for i, share := range Divide(booked, paid, 1) {
		entries[i].Paid -= share
		entries[i].Steps[step] += share
	}

	return amount - booked
}
