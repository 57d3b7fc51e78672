package promo

// KEEP returns in the legacy arithmetic; see legacy_items.go.

// prorateRetained prorates each line and each code's share to the retained units.
func (s *Sale) prorateRetained(sold *Result, returned *Refund) retainedAmounts {
	retained := retainedAmounts{lines: sold.amountsDue(), steps: make([]int64, len(s.Steps))}
	for i := range sold.Lines {
		retained.lines[i] -= partOf(retained.lines[i], returned.Units[i], &sold.Lines[i])
	}
	last := len(sold.Lines)
	kept, all := s.retainedUnitemized(sold, returned)
	if returned.Rest {
		all = max(all, 1) // a payment without an order is refunded too
	}
	retained.lines[last] = prorate(retained.lines[last], kept, all)
	for i := range s.Steps {
		step := &s.Steps[i]
		rest := step.Taken()
		for j, off := range step.Lines {
			rest -= off
			retained.steps[i] += off - partOf(off, returned.Units[j], &sold.Lines[j])
		}
		retained.steps[i] += prorate(rest, kept, all)
	}
	return retained
}
