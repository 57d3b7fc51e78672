package plans

import (
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// fileNotes counts the valid rows that may not do what their author expects.
type fileNotes struct {
	idle, overridden, prioritized, tiny, free, homeOnly int
}

func (n *fileNotes) add(e *edit, now int64) {
	isIdle := func(t *terms) bool { return !t.Active || t.hasEndedBy(now) }
	if isIdle(&e.after) && (e.isNew() || isIdle(&e.terms)) {
		n.idle++
	}

	if !isIdle(&e.after) && e.after.isNarrowedByTier(now) {
		n.overridden++
	}

	if e.after.Tier.Hierarchy != e.terms.Tier.Hierarchy {
		n.prioritized++
	}

	n.addDiscount(e)
}

func (n *fileNotes) addDiscount(e *edit) {
	const onePercent = 100

	if gainsBudget := hasBudget(&e.after) && !hasBudget(&e.terms); gainsBudget && !discountOf(&e.after).HasAmounts() {
		n.homeOnly++
	}

	switch d := discountOf(&e.after); {
	case slices.Equal(e.after.Tier.Discount, e.terms.Tier.Discount):
	case d.PercentOff.Set && d.PercentOff.Value < onePercent:
		n.tiny++
	case d.FixedAmount == wire.Some[int64](0), d.PercentOff.Value == 100*onePercent && len(d.Bundle) < 2:
		n.free++
	}
}

func hasBudget(t *terms) bool {
	return slices.ContainsFunc(t.Limits, func(l catalog.Limit) bool { return l.Measure == wire.MeasureDiscountAmount })
}

func (n *fileNotes) appendTo(notes []string) []string {
	add := func(count int, format string) {
		if count > 0 {
			notes = append(notes, fmt.Sprintf(format, count))
		}
	}

	add(n.free, "Rows that make their products free: %d")
	add(n.tiny, "Rows with less than one percent off: %d. Write 20 for twenty percent, not 0.2")
	add(n.homeOnly, "Rows with a percentage and a budget: %d. They do not apply in other currencies")
	add(n.idle, "Rows that will not run, because they have ended or are paused: %d")
	add(n.overridden, "Rows whose tier is disabled or has narrower dates: %d. Edit the tier in the console")
	add(n.prioritized, "Rows with a new priority: %d. It orders lists only; checkout selects the largest saving")

	return notes
}
