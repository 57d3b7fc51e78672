package cli

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/importer/codefile"
)

// Files may be in any order, but a card that was spent, refunded and spent again has enough funds
// only in the right one. Rows are sorted:
//
//   - by date, with each redemption's refunds directly after it;
//   - for equal or missing dates: top-ups, then redemptions (most refunded first), then manual
//     deductions.
//
// If a card had enough funds originally, it does in this order too, and a card that pays as much as
// it can pays the same amount.

// reference identifies a redemption by ID, or else by order. nameless means the file has no ID for
// it.
type reference struct {
	code, id, order string
	nameless        bool
}

func (r *reconcileRow) reference() reference {
	if r.use.ID != "" {
		return reference{code: r.Code, id: r.use.ID}
	}
	return reference{code: r.Code, order: r.Order}
}

// references returns every key by which a refund can refer to r.
func (r *reconcileRow) references() []reference {
	names := []reference{{code: r.Code, order: r.Order}}
	for _, id := range [...]string{r.use.ID, r.use.Stack} {
		if id != "" {
			names = append(names, reference{code: r.Code, id: id})
		}
	}
	if r.use.ID == "" {
		names = append(names, reference{code: r.Code, order: r.Order, nameless: true})
	}
	return names
}

// sortRows sorts the rows into replay order.
func (r *reconciliation) sortRows() {
	r.readDates()
	r.markOldest()
	redemptions := map[reference]*reconcileRow{}
	for _, row := range r.all {
		if row.Kind != kindRedemption || row.State == stateFailed {
			continue
		}
		for _, name := range row.references() {
			if redemptions[name] == nil {
				redemptions[name] = row
			}
		}
	}
	var rows []*reconcileRow
	for _, row := range r.all {
		if row.Kind == kindRefund {
			row.parent = redemptions[row.reference()]
			if row.parent == nil && row.Order != "" {
				row.parent = redemptions[reference{code: row.Code, order: row.Order, nameless: true}]
			}
			if row.parent != nil && row.State != stateFailed {
				row.parent.refunds, row.parent.use.BackLater = append(row.parent.refunds, row), true
				continue
			}
		}
		rows = append(rows, row)
	}
	slices.SortStableFunc(rows, func(a, b *reconcileRow) int {
		return cmp.Or(cmp.Compare(a.at, b.at), cmp.Compare(a.sortRank(), b.sortRank()), cmp.Compare(b.returned(), a.returned()))
	})
	r.all = make([]*reconcileRow, 0, len(r.all))
	for _, row := range rows {
		slices.SortStableFunc(row.refunds, func(a, b *reconcileRow) int { return cmp.Compare(a.at, b.at) })
		r.all = append(append(r.all, row), row.refunds...)
	}
	r.sumRefunds()
}

// sumRefunds sets each refund's total across its redemption.
func (r *reconciliation) sumRefunds() {
	sums := refundTotals{}
	for _, row := range r.all {
		if name := sums.name(row); row.Kind == kindRefund {
			sums[name] += min(cmp.Or(row.refundAmount, math.MaxInt64), math.MaxInt64-sums[name])
		}
	}
	for _, row := range r.all {
		if row.Kind == kindRefund {
			row.use.BackInAll = sums[sums.name(row)]
		}
	}
}

// markOldest marks each card's oldest ledger entry, which may be its initial balance.
func (r *reconciliation) markOldest() {
	oldest := map[string]*reconcileRow{}
	for _, row := range r.all {
		isEntry := row.Kind == kindCredits && strings.HasPrefix(row.credits.ID, coupon.PrefixTransaction)
		if first := oldest[row.Code]; isEntry && row.at > 0 && row.at != math.MaxInt64 && (first == nil || row.at <= first.at) {
			oldest[row.Code] = row
		}
	}
	for _, row := range oldest {
		row.credits.Oldest = row.at
	}
}

// readDates parses row dates. Undated top-ups sort first, and other undated rows last.
func (r *reconciliation) readDates() {
	name := ""
	for _, c := range r.Columns.Read {
		if c.As == "date" {
			name = c.Name
		}
	}
	cells := make([]string, len(r.all))
	for i, row := range r.all {
		cells[i] = r.Columns.cell(row.cells, "date")
	}
	times, unclear := codefile.ParseDates(cells, time.UTC)
	dated := 0
	for i, at := range times {
		switch row := r.all[i]; {
		case at != 0:
			row.at = at
			dated++
		case row.sortRank() == 0:
			row.at = math.MinInt64
		default:
			row.at = math.MaxInt64
		}
	}
	switch {
	case unclear != "":
		r.Order = fmt.Sprintf("not by the dates in %s, since %s; refunded rows first", name, unclear)
	case dated == 0:
		r.Order = "the file has no dates; refunded rows first"
	case dated < len(times):
		r.Order = fmt.Sprintf("by the dates in %s, the oldest first, and %d without a date last", name, len(times)-dated)
	default:
		r.Order = fmt.Sprintf("by the dates in %s, the oldest first", name)
	}
}

func (r *reconcileRow) sortRank() int {
	switch {
	case r.Kind != kindCredits:
		return 1
	case r.credits.Amount < 0:
		return 2
	}
	return 0
}

// returned returns the refunded amount, or math.MaxInt64 for a full refund.
func (r *reconcileRow) returned() (sum int64) {
	if r.use.RolledBack || r.Kind == kindRefund {
		return math.MaxInt64
	}
	for _, refund := range r.refunds {
		if refund.refundAmount == 0 {
			return math.MaxInt64
		}
		sum += min(refund.refundAmount, math.MaxInt64-sum)
	}
	return max(sum, r.use.GivenBack)
}
