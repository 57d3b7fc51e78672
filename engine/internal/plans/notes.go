package plans

import (
	"fmt"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/wire"
)

const (
	// namedRowsMax bounds the rows that a note names.
	namedRowsMax = 10

	// steepPercent is the least reduction that a misplaced decimal point causes.
	steepPercent = 90
)

// fileNotes holds the IDs of the valid rows that may not do what their author expects.
type fileNotes struct {
	free, steep, tiny, homeOnly []string
	reopened, resumed, idle     []string
	overridden, prioritized     []string
	deepened                    []string

	parents              []string // products, not rows
	replaced, unreplaced []string // promotions of earlier price lists
}

func (n *fileNotes) add(e *edit, now int64) {
	id := idOf(e.campaign)

	switch {
	case e.after.isIdle(now):
		if e.isNew() || e.terms.isIdle(now) {
			n.idle = append(n.idle, id)
		}
	case e.terms.hasEndedBy(now):
		n.reopened = append(n.reopened, id)
	case !e.terms.Active:
		n.resumed = append(n.resumed, id)
	}

	if !e.after.isIdle(now) && e.after.isNarrowedByTier(now) {
		n.overridden = append(n.overridden, id)
	}

	if e.after.Tier.Hierarchy != e.terms.Tier.Hierarchy {
		n.prioritized = append(n.prioritized, id)
	}

	n.addDiscount(id, e)
}

// addDiscount notes what holds at any price, since a catalog need not have prices.
func (n *fileNotes) addDiscount(id string, e *edit) {
	const onePercent = 100

	d := discountOf(&e.after)
	if d == nil {
		return
	}

	if gainsBudget := hasBudget(&e.after) && !hasBudget(&e.terms); gainsBudget && !d.HasAmounts() {
		n.homeOnly = append(n.homeOnly, id)
	}

	switch {
	case slices.Equal(e.after.Tier.Discount, e.terms.Tier.Discount):
	case d.PercentOff.Set && d.PercentOff.Value < onePercent:
		n.tiny = append(n.tiny, id)
	case d.FixedAmount == wire.Some[int64](0), d.PercentOff.Value == 100*onePercent && len(d.Bundle) < 2:
		n.free = append(n.free, id)
	}
}

func (n *fileNotes) addPrice(price *wire.PlanPrice) {
	switch product := price.Product; {
	case product == nil:
	case product.FinalAmount == 0:
		n.free = append(n.free, price.ID)
	case product.FinalAmount*100 <= product.RegularAmount*(100-steepPercent):
		n.steep = append(n.steep, price.ID)
	}
}

func hasBudget(t *terms) bool {
	return slices.ContainsFunc(t.Limits, func(l catalog.Limit) bool { return l.Measure == wire.MeasureDiscountAmount })
}

func (n *fileNotes) appendTo(notes []string) []string {
	add := func(ids []string, format string) {
		if len(ids) > 0 {
			notes = append(notes, fmt.Sprintf(format, formatRows(ids)))
		}
	}

	add(n.deepened, "Rows that reduce a price further than when approval was requested: %s")
	add(n.free, "Rows that make their products free: %s")
	add(n.steep, "Rows that reduce a price by 90 percent or more: %s")
	add(n.replaced, "Earlier prices that this list ends or shortens: %s")
	add(n.unreplaced, "Earlier prices that still apply on the dates of this list: %s. They have other stores or conditions, or run both before and after it. End them if they are wrong")
	add(n.reopened, "Rows that reopen an ended promotion: %s")
	add(n.resumed, "Rows that resume a paused promotion: %s")
	add(n.tiny, "Rows with less than one percent off: %s. Write 20 for twenty percent, not 0.2")
	add(n.homeOnly, "Rows with a percentage and a budget: %s. They do not apply in other currencies")
	add(n.parents, "Products whose variants are separate products: %s. List the variants to reduce their prices")
	add(n.idle, "Rows that will not run, because they have ended or are paused: %s")
	add(n.overridden, "Rows whose tier is disabled or has narrower dates: %s. Edit the tier in the console")
	add(n.prioritized, "Rows with a new priority: %s. It orders lists only; checkout selects the largest saving")

	return notes
}

// formatRows returns the number of distinct rows and the first IDs, as in "2 (P-1, P-2)".
func formatRows(ids []string) string {
	ids = slices.Compact(slices.Sorted(slices.Values(ids)))

	named := strings.Join(ids[:min(len(ids), namedRowsMax)], ", ")
	if len(ids) > namedRowsMax {
		named += ", …"
	}

	return fmt.Sprintf("%d (%s)", len(ids), named)
}
