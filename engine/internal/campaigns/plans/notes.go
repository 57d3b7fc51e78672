package plans

import (
	"fmt"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// namedRowsMax bounds the rows that a note names.
const namedRowsMax = 10

// rowNotes holds the IDs of the valid rows that may not do what their author expects. For their effect on
// prices, see comparePrices.
type rowNotes struct {
	tiny, homeOnly          []string
	reopened, resumed, idle []string
	overridden, prioritized []string
	unchecked, otherTerms   []string

	parents, mispriced []string // products, not rows

	// Promotions of earlier price lists.
	outlasting, fallbacks []string
	replaced, restored    []string
}

func (n *rowNotes) add(e *edit, now int64) {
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
func (n *rowNotes) addDiscount(id string, e *edit) {
	const onePercent = 100

	d := discountOf(&e.after)
	if d == nil || isRegularPrice(&e.after) {
		return
	}

	if gainsBudget := hasBudget(&e.after) && !hasBudget(&e.terms); gainsBudget && !d.HasAmounts() {
		n.homeOnly = append(n.homeOnly, id)
	}

	isEdited := !slices.Equal(e.after.Tier.Discount, e.terms.Tier.Discount)
	if isEdited && d.PercentOff.Set && d.PercentOff.Value < onePercent {
		n.tiny = append(n.tiny, id)
	}
}

func hasBudget(t *terms) bool {
	return slices.ContainsFunc(t.Limits, func(l catalog.Limit) bool { return l.Measure == wire.MeasureDiscountAmount })
}

func (n *rowNotes) list() (notes noteList) {
	notes.add(n.mispriced, "Products whose regular price in the file differs from that in the catalog: %s")
	notes.add(n.unchecked, "Rows whose regular price could not be compared with the catalog: %s")
	notes.add(n.otherTerms, "Rows whose other terms differ from the promotion: %s. A file cannot change those")
	notes.add(n.outlasting, "Earlier prices that apply again when rows of this list have ended: %s. End them if they are wrong")
	notes.add(n.fallbacks, "Earlier prices that apply once a budget of this list is spent, or if its conditions are not met: %s. End them if they are wrong")
	notes.add(n.replaced, "Earlier prices that this list ends or shortens: %s")
	notes.add(n.restored, "Earlier prices that apply again: %s")
	notes.add(n.reopened, "Rows that reopen an ended promotion: %s")
	notes.add(n.resumed, "Rows that resume a paused promotion: %s")
	notes.add(n.tiny, "Rows with less than one percent off: %s. Write 20 for twenty percent, not 0.2")
	notes.add(n.homeOnly, "Rows with a percentage and a budget: %s. They do not apply in other currencies")
	notes.add(n.parents, "Products whose variants are separate products: %s. List the variants to reduce their prices")
	notes.add(n.idle, "Rows that will not run, because they have ended or are paused: %s")
	notes.add(n.overridden, "Rows whose tier is disabled or has narrower dates: %s. Edit the tier in the console")
	notes.add(n.prioritized, "Rows with a new priority: %s. It orders lists only; checkout selects the largest saving")

	return notes
}

// noteList holds notes that name rows.
type noteList []string

// add adds a note unless it would name no row.
func (l *noteList) add(ids []string, format string) {
	if len(ids) > 0 {
		*l = append(*l, fmt.Sprintf(format, formatRows(ids)))
	}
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
