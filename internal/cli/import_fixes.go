package cli

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/server"
	"github.com/scrip-engine/scrip/wire"
)

// Per-row corrections, entered interactively or with --fix.

// correction is a menu entry. One with a prompt takes a value for its column.
type correction struct{ text, fix, prompt string }

// Submenus, needed because there are more corrections than letters.
const (
	forProducts  = "products and quantities"
	forOneFree   = "one free of several"
	forCustomers = "customers and stores"
)

var corrections = []correction{
	{text: "keep unchanged"},
	{text: "disabled", fix: wire.FixOff},
	{text: "enabled", fix: wire.FixOn},
	{text: "skip this row", fix: wire.FixSkip},
	{"minimum order", "minimum_order_amount", "Minimum order amount, such as 20.00"},
	{"maximum discount", "discount_amount_limit", "Maximum discount, such as 40.00"},
	{"total uses", "redemption_quantity", "Redemption limit: a number, or unlimited"},
	{text: "once per customer", fix: "redemption_per_customer=1"},
	{text: "first order only", fix: "first_order=yes"},
	{"first day", "start_date", "Start date, such as 2027-01-31"},
	{"last day", "expiration_date", "Last valid day, such as 2027-01-31, or 12 months after it was issued; leave empty for no expiration"},
	{"remaining balance", "gift_balance", "Remaining balance, such as 12.50"},
	{"discount", "value", "Discount, such as 10%, or 5.00 with your currency"},
	{text: forProducts},
	{"another cell", "", "Column and value, such as Status=active; omit the value to clear the cell"},
	{text: "free shipping", fix: wire.FixShipping},
	{"a free item", "free_item", "Product ID, as used in your orders"},
	{text: forOneFree},
	{"days of the week", "validity_day_of_week", "Valid days, such as Tuesday, Mon-Fri or weekends"},
	{"hours", "validity_hours", "Valid hours, such as 15:00-17:30"},
	{text: forCustomers},
	{"uses so far", "redeemed_quantity", "Number of uses before the import"},
	{text: "undo corrections", fix: wire.FixUndo},
	{"uses per customer", "redemption_per_customer", "Redemption limit per customer"},
	{text: "not with other discounts", fix: "exclusive=yes"},
}

const (
	productsPrompt    = "Product IDs as used in your orders, separated by |"
	collectionsPrompt = "Comma-separated names. The import creates any missing collections"
	itemsPrompt       = "Number of items, including the free one: 2 for 2x1, 3 for 3 for 2, 6 for buy 5 get the 6th. For the second at half price: 2 50%"
)

var correctionSubmenus = map[string][]correction{
	forProducts: {
		{"only for these products", "applicable_to", productsPrompt},
		{"only for these categories or collections", "collections", collectionsPrompt},
		{"for all but these products", "except", productsPrompt},
		{"for all but these categories or collections", "except_collections", collectionsPrompt},
		{"minimum quantity", "minimum_items", "Minimum number of eligible items in the order"},
		{"only if the order has one of these products", "with_products", productsPrompt},
		{"not at all if the order has one of these products", "without_products", productsPrompt},
	},
	forCustomers: {
		{"one customer", "holder", "Email address, phone number starting with +, or customer ID as used in your orders"},
		{"a group, such as members", "segments", "Segment name. The import creates the segment if it is missing"},
		{text: "anybody", fix: "holder="},
		{"only in some stores", "campaign", "Name of an existing campaign restricted to these stores; see docs/guides/point-of-sale.md"},
	},
	forOneFree: {
		{"the cheapest is free or reduced, once per order", "one_free_of", itemsPrompt},
		{"repeatedly: with six items, 3 for 2 makes two free", "one_free_in_every", itemsPrompt},
	},
}

// correct prompts for corrections to each row.
func (a *app) correct(rows []wire.ImportRow) (fixes []string, err error) {
	a.notef("\nEnter one or more letters for each row: a keeps the row unchanged, and z keeps all remaining rows. A later correction replaces an earlier one.")
	rows = rejectedFirst(rows)
	for i := 0; i < len(rows); i++ {
		if i%10 == 0 {
			a.printCorrections()
		}
		row := rows[i]
		a.notef("\n%s", server.OneLine(formatRow(&row)))
		values, last, err := a.promptCorrections(fmt.Sprintf("Row %d of %d", i+1, len(rows)))
		if last || err != nil {
			return fixes, err
		}
		isAlike := func(other wire.ImportRow) bool {
			return other.Line > row.Line && row.Remark+row.Rejected != "" && other.Remark == row.Remark && reasonOf(&other) == reasonOf(&row)
		}
		these := []wire.ImportRow{row}
		if alike := slices.DeleteFunc(slices.Clone(rows), func(other wire.ImportRow) bool { return !isAlike(other) }); values != nil && len(alike) > 0 {
			if line, _ := a.prompt(fmt.Sprintf("  Matching rows: %d. Apply to them too? (yes or no): ", len(alike))); line == "yes" || line == "y" {
				these, rows = append(these, alike...), slices.DeleteFunc(rows, isAlike)
			}
		}
		for _, entry := range these {
			for _, value := range values {
				fixes = append(fixes, wire.FixOfLine(entry.Line)+value)
			}
		}
	}
	return fixes, nil
}

func rejectedFirst(rows []wire.ImportRow) []wire.ImportRow {
	return slices.Concat(slices.DeleteFunc(slices.Clone(rows), func(row wire.ImportRow) bool { return row.Rejected == "" }),
		slices.DeleteFunc(slices.Clone(rows), func(row wire.ImportRow) bool { return row.Rejected != "" }))
}

// correctOne prompts for corrections to one row, given as a code or "line N".
func (a *app) correctOne(which string) (fixes []string, err error) {
	a.printCorrections()
	values, _, err := a.promptCorrections(server.OneLine(which))
	for _, value := range values {
		fixes = append(fixes, which+":"+value)
	}
	return fixes, err
}

// promptCorrections returns a row's corrections without the row prefix. last means stop prompting.
func (a *app) promptCorrections(which string) (values []string, last bool, err error) {
	letters := ""
	for letters == "" || strings.ContainsFunc(letters, func(c rune) bool { return c < 'a' || int(c-'a') >= len(corrections) }) {
		line, ok := a.prompt(fmt.Sprintf("%s (a to %c, or z to stop): ", which, 'a'+len(corrections)-1))
		if !ok {
			return nil, true, errUnanswered
		}
		if letters = strings.NewReplacer(" ", "", ",", "", "+", "").Replace(line); letters == "z" {
			return nil, true, nil
		}
	}
	for _, letter := range letters {
		entry, ok := a.promptSubmenu(corrections[letter-'a'])
		if !ok {
			return nil, true, errUnanswered
		}
		if entry.prompt != "" {
			cell, ok := a.promptAsTyped("  " + entry.prompt + ": ")
			if !ok {
				return nil, true, errUnanswered
			}
			entry.fix = strings.TrimPrefix(entry.fix+"="+cell, "=")
		}
		if entry.fix != "" {
			values = append(values, entry.fix)
		}
	}
	return values, false, nil
}

// promptSubmenu prompts with the entry's submenu, if any.
func (a *app) promptSubmenu(entry correction) (_ correction, ok bool) {
	options := correctionSubmenus[entry.text]
	if options == nil {
		return entry, true
	}
	for i, option := range options {
		a.notef("      %c  %s", 'a'+i, option.text)
	}
	for {
		line, ok := a.prompt(fmt.Sprintf("  Which (a to %c): ", 'a'+len(options)-1))
		if !ok {
			return entry, false
		}
		if len(line) == 1 && int(line[0]-'a') < len(options) {
			return options[line[0]-'a'], true
		}
	}
}

// reasonOf returns the rejection reason without its line prefix.
func reasonOf(row *wire.ImportRow) string {
	return strings.TrimPrefix(row.Rejected, wire.FixOfLine(row.Line)+" ")
}

func (a *app) printCorrections() {
	const perLine = 4
	for i := 0; i < len(corrections); i += perLine {
		text := ""
		for n, entry := range corrections[i:min(i+perLine, len(corrections))] {
			text += fmt.Sprintf("  %c  %-24s", 'a'+i+n, entry.text)
		}
		a.notef("  %s", strings.TrimRight(text, " "))
	}
}

// formatRow formats a row with its note and expected result.
func formatRow(row *wire.ImportRow) string {
	text := strings.TrimSpace(fmt.Sprintf("line %d  %s", row.Line, row.Code))
	if row.Remark != "" {
		text += fmt.Sprintf("  %q", row.Remark)
	}
	if row.As == nil {
		return text + "  → no code: " + reasonOf(row)
	}
	if text += "  → " + formatTerms(row); row.Doubt != "" {
		text += " (" + row.Doubt + ")"
	}
	for _, l := range row.Loses {
		text += fmt.Sprintf(" (without %s: %s)", l.Column, l.Reason)
	}
	return text
}

// formatTerms formats a code's value, limits and validity.
func formatTerms(row *wire.ImportRow) string {
	v := row.As
	var values []string
	add := func(when bool, format string, args ...any) {
		if when {
			values = append(values, fmt.Sprintf(format, args...))
		}
	}
	add(!v.Active.Or(true), "disabled")
	add(v.Gift != nil, "a card with %s", row.Money)
	if card := v.LoyaltyCard; card != nil {
		add(true, "a card with %d points", card.Balance.Or(card.Points.Value))
	}
	if d := v.Discount; d != nil {
		add(d.FixedAmount.Set, "a fixed price")
		add(d.AmountOff.Set, "%s off", row.Money)
		oneFree := d.PercentOff.Value == 100_00 && d.AggregatedQuantityLimit.Or(0) == 1
		add(d.PercentOff.Set && !oneFree, "%g %% off", float64(d.PercentOff.Value)/100)
		add(!oneFree && d.Effect == wire.EffectApplyToCheapest, "the cheapest item only")
		add(oneFree, "the cheapest item is free")
		if d.Buy != nil {
			add(d.Buy.Repeat.Or(1) == 1, "in an order of %d or more", d.Buy.Quantity.Value)
			add(d.Buy.Repeat.Or(1) == 1 && d.AggregatedQuantityLimit.Set, "once per order")
			add(d.Buy.Repeat.Or(1) > 1, "one in every %d", d.Buy.Quantity.Value)
		}
		add(d.UnitType == discount.ShippingUnit, "free shipping")
		add(d.UnitType != discount.ShippingUnit && d.UnitOff.Set, "%d free of the product %q", d.UnitOff.Value, d.UnitType)
		add(d.ApplicableTo != nil, "for %s", formatTargets(d.ApplicableTo))
	}
	if holder := v.Holder; holder != nil {
		add(true, "only by %s", cmp.Or(holder.Email, holder.Phone, holder.SourceID))
	}
	for _, day := range v.ValidityDayOfWeek {
		add(true, "on %ss", time.Weekday(day))
	}
	if v.ValidityHours != nil {
		for _, hours := range v.ValidityHours.Daily {
			add(true, "from %s to %s", hours.StartTime, hours.ExpirationTime)
		}
	}
	r := &v.Redemption
	uses, limited := r.Quantity.Get()
	add(limited || v.Discount != nil && !r.Quantity.Set, "uses left: %d", max(uses, 1)-r.RedeemedQuantity.Or(0))
	add(r.Quantity.Null && v.Discount != nil, "no total limit")
	add(r.PerCustomer.Set, "%d per customer", r.PerCustomer.Value)
	add(row.Least != "", "for orders from %s", row.Least)
	add(row.Except != nil, "not for %s", strings.Join(row.Except, " and "))
	add(row.Segments != nil, "only by customers in %s", strings.Join(row.Segments, " or "))
	add(row.Only != nil, "for an order containing only %s", strings.Join(row.Only, " and "))
	add(v.Campaign == wire.ExclusiveCampaign, "with no other discount")
	add(v.Campaign != wire.ExclusiveCampaign && v.Campaign != "", "in the campaign %s", v.Campaign)
	add(row.With != nil, "in an order with %s", strings.Join(row.With, " or "))
	add(row.Without != nil, "in an order without %s", strings.Join(row.Without, " and "))
	add(row.FirstOrder, "for a first order")
	add(row.Most != "", "at most %s", row.Most)
	add(row.FirstDay != "", "first day %s", row.FirstDay)
	add(row.LastDay != "", "last day %s", row.LastDay)
	return cmp.Or(strings.Join(values, ", "), "a code")
}

func formatTargets(targets []wire.DiscountTarget) string {
	var names []string
	for _, entry := range targets {
		if entry.SourceID != "" {
			names = append(names, "the product "+entry.SourceID)
		} else {
			names = append(names, fmt.Sprintf("the category %q", entry.ID))
		}
	}
	return strings.Join(names, " and ")
}

// invalidateShown forces corrected rows to be displayed again, even if unchanged.
func invalidateShown(shown map[string]bool, fixes []string) {
	for _, fix := range fixes {
		row, _, _ := strings.Cut(strings.ToLower(fix), ":")
		maps.DeleteFunc(shown, func(line string, _ bool) bool { return strings.Contains(strings.ToLower(line), "  "+row+"  ") })
	}
	shown[""] = true // something was shown
}

// printChanges prints the summary and review rows, omitting lines already shown.
func (a *app) printChanges(summary []string, rows []wire.ImportRow, shown map[string]bool) {
	before, title := maps.Clone(shown), "\nRows to review. Scrip does not interpret notes:"
	if len(before) > 0 {
		title = "\nCorrected or changed rows. Enter rows to show all again:"
	}
	clear(shown)
	section := func(title string, lines []string) {
		for _, line := range lines {
			if shown[line] = true; !before[line] {
				a.notef("%s%s", title, line)
				title = ""
			}
		}
	}
	notes, listed := make([]string, len(summary)), make([]string, len(rows))
	for i := range summary {
		notes[i] = server.OneLine(summary[i])
	}
	for i := range rows {
		listed[i] = "  " + server.OneLine(formatRow(&rows[i]))
	}
	section("\n", notes)
	section(title+"\n", listed)
}

// printReview lists rows to review and explains --fix.
func (a *app) printReview(rows []wire.ImportRow) {
	if len(rows) == 0 || a.json {
		return
	}
	a.printChanges(nil, rows, map[string]bool{})
	code := cmp.Or(rows[max(0, slices.IndexFunc(rows, func(row wire.ImportRow) bool { return row.As != nil && row.As.Discount != nil }))].Code, "CODE")
	a.notef("To correct a row without changing the file, add flags like --fix %s or --fix %s.", quoted(code+":minimum_order_amount=20.00"), quoted(wire.FixOfLine(rows[0].Line)+wire.FixOff))
	var known []string
	for _, entry := range slices.Concat(corrections, correctionSubmenus[forProducts], correctionSubmenus[forOneFree], correctionSubmenus[forCustomers]) {
		if entry.prompt != "" && entry.fix != "" {
			entry.fix += "=…"
		}
		if entry.fix != "" {
			known = append(known, entry.fix)
		}
	}
	a.notef("After the colon, use column=value or one of: %s", strings.Join(known, ", "))
}
