package jobs

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/dialect"
	"github.com/scrip-engine/scrip/wire"
)

// addNotes adds notes on implicit behavior that would otherwise surface only at redemption.
func (t *tally) addNotes() {
	r := &t.report
	limited := slices.ContainsFunc(r.Columns, func(c wire.ImportColumn) bool { return c.Field == "redemption_quantity" })
	each := slices.ContainsFunc(r.Columns, func(c wire.ImportColumn) bool {
		return c.Field == "redemption_per_customer" || c.Field == "once_per_customer"
	})
	if t.singleUse > 0 && r.From == "" && (limited || each || len(r.Columns) > 0 && t.q.Reading.Type == "") {
		where := ""
		if !limited {
			where = ", in a column named limit,"
		}
		which := strings.Join(t.firstSingleUse, ", ")
		if t.singleUse > firstRows {
			which += ", …"
		}
		r.Notes = append(r.Notes, fmt.Sprintf("codes imported as single-use because the file gives no limit: %d (%s). Write unlimited%s to remove the limit", t.singleUse, which, where))
	}
	if isPreset(r.Columns) {
		r.Notes = append(r.Notes, "the file has no status, expiration date, usage limit or usage count, so all codes are imported as new. From Scrip, export with scrip export "+
			"codes; from other systems, include active, start_date, expiration_date, redemption_quantity, redemption_count, gift_balance and customer_source_id")
	}
	if r.From != "" && r.Codes == 0 && r.Rejected > 0 && !slices.ContainsFunc(r.Rejects, wasRead) {
		r.Notes = append(r.Notes, "no row matches this format. If the file comes from another system, use --from none")
	}
	if t.unlisted > 0 {
		r.Notes = append(r.Notes, fmt.Sprintf("additional rows to review: %d. See their remarks in the file", t.unlisted))
	}
	if t.expired > 0 {
		r.Notes = append(r.Notes, fmt.Sprintf("codes that have already expired: %d. They cannot be redeemed", t.expired))
	}
	if t.fixedPrices > 0 {
		r.Notes = append(r.Notes, fmt.Sprintf("codes that set a fixed price: %d. With the first, the order or item costs %s", t.fixedPrices, t.fixedExample))
	}
	if t.limitedCards > 0 {
		r.Notes = append(r.Notes, fmt.Sprintf("cards with a usage limit: %d. Any balance left after the last use cannot be spent", t.limitedCards))
	}
	if len(r.Refused) > 0 { // amounts are unreliable
		return
	}
	t.noteDifferences()
	t.noteLosses()
	if t.check == nil {
		r.Notes = append(r.Notes, t.warnings...)
		t.noteSums()
	}
	for _, key := range slices.SortedFunc(maps.Keys(t.money), func(a, b moneyKind) int { return strings.Compare(a.currency, b.currency) }) {
		if s := t.money[key]; key.of == "gift_cards" && s.live < s.count {
			r.Notes = append(r.Notes, fmt.Sprintf("active gift cards: %d, with %s to spend", s.live, wire.Money(s.spendable, key.currency)))
		}
	}
}

func (t *tally) noteSums() {
	r := &t.report
	if r.Inactive > 0 {
		r.Notes = append(r.Notes, fmt.Sprintf("disabled codes: %d", r.Inactive))
	}
	for _, m := range r.Money {
		text := fmt.Sprintf("%s: %d, from %s to %s", m.Kind(), m.Count, m.Smallest, m.Largest)
		if m.Sum != "" {
			text += ", together " + m.Sum
		}
		r.Notes = append(r.Notes, text)
	}
}

// isPreset recognizes the default export columns of Scrip and Voucherify, which hand-written files
// also use.
func isPreset(columns []wire.ImportColumn) bool {
	if n := len(columns); n > 0 && dialect.SameName(columns[n-1].Name, "currency") {
		columns = columns[:n-1]
	}
	return slices.EqualFunc(columns, []string{"code", "voucher_type", "value", "discount_type"}, func(c wire.ImportColumn, name string) bool {
		return dialect.SameName(c.Name, name)
	})
}

// wasRead reports whether the rejected rows were well formed.
func wasRead(rejection wire.ImportReject) bool {
	return rejection.Reason == wire.KeyDuplicateFound || rejection.Reason == wire.ReasonLeftOut
}
