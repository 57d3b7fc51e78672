package ledger

import "slices"

// WithoutCredit returns the ledger as if its negative lines had been returned. Discounts stop at a total of zero, so
// goods that a deposit covers would otherwise lose theirs when they are priced again.
func (l *Ledger) WithoutCredit() *Ledger {
	if !slices.ContainsFunc(l.Lines, func(line Line) bool { return line.Cost < 0 }) {
		return l
	}

	gross := *l
	gross.Lines = slices.Clone(l.Lines)

	for i := range gross.Lines {
		if line := &gross.Lines[i]; line.Cost < 0 {
			line.Returned = max(line.Purchased, 1)
		}
	}

	return &gross
}
