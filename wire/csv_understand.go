package wire

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"
)

// Format inference. A single cell is often ambiguous: 5000 may be cents or euros, and 01/02 may be
// in January or February. The analysis pass collects evidence from all rows, and
// VoucherCSV.Understood resolves it.

// understanding holds a file's parsing options and the evidence collected so far.
type understanding struct {
	ImportReading
	zone     *time.Location
	studying bool
	// the code header suggests cards, and no column suggests discounts
	ofCards                               bool
	theirs                                map[string]int // see VoucherCSV.Digits
	forms                                 map[dateKey]dateOrder
	dates                                 map[dateKey]*datesSeen
	read                                  map[string]*readDate
	amounts                               amountsSeen
	lost                                  []loss // in order of appearance
	doubts                                []Doubt
	segments, collections                 []string // named by rows
	noLimit, noBalance, noKind, zeroLimit gapSeen
	limited, minus                        gapSeen
	morning                               place // first expiration at midnight
	asked                                 struct {
		currency string
		digits   int
	}
}

// loss is a column whose data cannot be imported.
type loss struct {
	place
	rows   int
	why    string
	needed bool // dropping it would change the codes' value
}

func (u *understanding) lose(column *csvColumn, cell string, line int, why string) {
	if u.Skips(column.header) {
		return // only the row is rejected
	}
	for i := range u.lost {
		if u.lost[i].column == column.header {
			u.lost[i].rows++
			return
		}
	}
	u.lost = append(u.lost, loss{place{column.header, shown(cell), line}, 1, why, column.needed})
}

// losses describes the data loss that the user must accept.
func (u *understanding) losses() (unclear []string) {
	for _, l := range u.lost {
		rows := "1 row"
		if l.rows > 1 {
			rows = fmt.Sprintf("%d rows, first", l.rows)
		}
		text := fmt.Sprintf("%s (%s in line %d)", l.why, rows, l.line)
		if !l.needed && FormOf(l.cell).Day != 0 {
			text = text + ". If this is their expiration date, the codes will never expire without it"
		}
		if !l.needed {
			text += ". To import the codes without it, use --drop " + ShellWord(l.column)
		}
		unclear = append(unclear, text)
	}
	return unclear
}

// ShellWord single-quotes name for a shell. Double quotes would still expand variables and
// backticks.
func ShellWord(name string) string { return "'" + strings.ReplaceAll(name, "'", `'\''`) + "'" }

// UsersColumn is the header for a code's past users. Dropping it affects only rows that do not list
// them.
const UsersColumn = "Redeemed By"

// dropped reports whether a column is ignored.
func (u *understanding) dropped(header string) bool {
	return foldName(header) != foldName(UsersColumn) && u.mayLose(header)
}

// mayLose reports whether the user accepted losing a column's data.
func (u *understanding) mayLose(header string) bool {
	return u != nil && u.Drops(header)
}

type dateKey struct {
	column string
	sign   byte
}

type place struct {
	column, cell string
	line         int
}

func (p *place) note(column, cell string, line int) {
	if p.line == 0 {
		*p = place{column, shown(cell), line}
	}
}

func (p place) String() string { return fmt.Sprintf("%s is %q in line %d", p.column, p.cell, p.line) }

func newUnderstanding(how ImportReading, studying bool) (*understanding, error) {
	zone, err := time.LoadLocation(how.Zone)
	if err != nil {
		return nil, fmt.Errorf("the time zone of the file: %w", err)
	}
	u := &understanding{ImportReading: how, zone: zone, studying: studying, forms: make(map[dateKey]dateOrder), dates: make(map[dateKey]*datesSeen), read: make(map[string]*readDate)}
	for _, f := range how.Forms {
		u.forms[dateKey{f.Column, f.Sign[0]}] = orderOf(f.Order)
	}
	return u, nil
}

// datesSeen holds the evidence for one column and date separator.
type datesSeen struct {
	all  dateOrder // orders valid for every date
	open place     // first ambiguous date
	as   written   // its parsed form
	yearsSeen
}

// readDate is a cached result of parseDate.
type readDate struct {
	written
	none  bool
	wrong string
	// noted is the column for which evidence was recorded. at caches the timestamp as a start and
	// as an end.
	noted string
	at    [2]struct {
		order dateOrder
		time  Time
		known bool
	}
}

// readDatesMax limits the date cache. Even large files have few distinct dates.
const readDatesMax = 1024

func (u *understanding) readDate(cell string) *readDate {
	if d := u.read[cell]; d != nil {
		return d
	}
	d := new(readDate)
	d.written, d.none, d.wrong = parseDate(cell)
	if len(u.read) < readDatesMax {
		u.read[strings.Clone(cell)] = d // cell aliases the row buffer
	}
	return d
}

func (u *understanding) date(column, cell string, line int, end bool) (t Time, wrong string) {
	read := u.readDate(cell)
	if read.none || read.wrong != "" {
		return 0, read.wrong
	}
	w := &read.written
	if end && w.timed && w.clock == 0 && w.zone == nil {
		u.morning.note(column, cell, line)
	}
	key := dateKey{column, w.sign}
	order := orderOf(u.Dates)
	if order == 0 && len(u.forms) > 0 {
		order = u.forms[key]
	}
	if u.studying && read.noted != column && w.instant.IsZero() && w.sign != 0 {
		read.noted = column
		seen := u.dates[key]
		if seen == nil {
			seen = &datesSeen{all: w.orders, yearsSeen: yearsSeen{either: yearMonthDay | dayMonthYear}}
			u.dates[key] = seen
		}
		seen.all &= w.orders
		seen.noteYears(w, place{column, shown(cell), line}, end)
		if seen.open.line == 0 && w.several() {
			seen.open.note(column, cell, line)
			seen.as = *w
		}
	}
	if w.turned && w.orders == 0 && order != yearMonthDay {
		return 0, noDay
	}
	if order&w.orders == 0 && w.several() {
		return 0, twoDays
	}
	as := &read.at[0]
	if end {
		as = &read.at[1]
	}
	if !as.known || as.order != order {
		as.order, as.time, as.known = order, w.at(order, u.zone, end), true
	}
	if end && (as.time == 0 || w.instant.IsZero() && as.time < firstDays) { // Scrip exports have nonzero timestamps
		return 0, "is a placeholder date: leave the cell empty for a code that never expires"
	}
	return as.time, ""
}

const twoDays = "is an ambiguous date: write it like 2026-11-23"

// firstDays covers the Unix epoch in any time zone. Programs write it, or 1900, for a missing date.
const firstDays = Time(48 * time.Hour / time.Millisecond)

// settleDates resolves each column's date order. An ambiguous column inherits the order of another
// with the same separator.
func (u *understanding) settleDates() (unclear []string) {
	if u.Dates != "" {
		return nil
	}
	settled := make(map[byte]dateOrder) // orders of unambiguous columns
	for key, seen := range u.dates {
		if seen.all != 0 && seen.all&(seen.all-1) == 0 {
			settled[key.sign] |= seen.all
		}
	}
	for key, seen := range u.dates {
		if seen.open.line == 0 {
			continue
		}
		order := seen.all
		if other := settled[key.sign]; order&(order-1) != 0 && other&(other-1) == 0 && other&order != 0 {
			order = other
		}
		if order == 0 || order&(order-1) != 0 {
			unclear = append(unclear, u.askOrder(seen))
			continue
		}
		u.Forms = append(u.Forms, DateForm{Column: key.column, Sign: string(key.sign), Order: order.name()})
	}
	unclear = append(unclear, u.settleYears()...)
	sortForms(u.Forms)
	return unclear
}

// amountsSeen holds the evidence about amounts. Arrays are indexed by decimal separator: 0 for
// point, 1 for comma.
type amountsSeen struct {
	point, comma bool     // some number requires this separator
	open         place    // first amount valid with either
	thousands    [2]place // likewise without cents, by thousands separator
	short        [2]bool  // a fraction has one or two digits
	three        [2]place // first with three, which may be a thousands group
	units        [2]unitsSeen
	supposed     unitsSeen // basis of an assumed unit
	small        place     // first percentage below 1
	large        bool      // some percentage is above 1
}

// unitsSeen holds the first nonzero amount of each form, in currencies with minor units.
type unitsSeen struct {
	fraction place // has cents, or is written with its currency
	zeros    place // has separators but no nonzero fraction
	known    place // integer under an original documented header
	unknown  place // integer under another header
	currency string
}

// weighNumber records evidence about the decimal separator.
func (u *understanding) weighNumber(f *numeral, column, cell string, line int, money bool) {
	s := &u.amounts
	switch {
	case !f.marked || f.point.ok && f.comma.ok && f.point.same(f.comma):
	case !f.comma.ok:
		s.point = true
	case !f.point.ok:
		s.comma = true
	case money:
		s.open.note(column, cell, line)
	}
}

// weighAmount records evidence about the unit.
func (u *understanding) weighAmount(f *numeral, of *csvColumn, cell string, line int, currency string) {
	if of.fixed {
		return
	}
	column := of.header
	thousand := f.thousand(currency)
	if thousand >= 0 {
		u.amounts.thousands[thousand].note(column, cell, line)
	}
	u.weighNumber(f, column, cell, line, thousand < 0)
	if f.cents || f.isSmall() {
		return // no evidence about other amounts
	}
	both := [...]decimal{f.point, f.comma}
	for i, d := range both {
		other := both[1-i]
		u.amounts.short[i] = u.amounts.short[i] || d.ok && (d.places == 1 || d.places == 2)
		if d.ok && other.ok && d.places == 3 && other.places == 0 {
			u.amounts.three[i].note(column, cell, line)
		}
	}
	if !u.hasUnits(currency) {
		return
	}
	for i, d := range both {
		s := &u.amounts.units[i]
		if !d.ok || d.digits == 0 {
			continue
		}
		var kind *place
		switch {
		case d.fraction() || f.currency != "" || f.price:
			kind = &s.fraction
		case f.marked:
			kind = &s.zeros
		case of.first && !f.byPeople:
			kind = &s.known
		default:
			kind = &s.unknown
		}
		if kind.line == 0 {
			kind.note(column, cell, line)
			s.currency = currency
		}
	}
}

// settleAmounts resolves the decimal separator and the unit of amounts.
func (u *understanding) settleAmounts() (unclear []string) {
	s := &u.amounts
	found := u.Decimal == "" && s.point != s.comma
	if found {
		if u.Decimal = "."; s.comma {
			u.Decimal = ","
		}
	}
	if three := s.three[strings.Index(".,", u.Decimal)]; found && three.line > 0 && s.short[strings.Index(".,", u.Decimal)] {
		s.open, found = three, false // €12.50 and €1.250 are inconsistent
		u.Decimal = ""
	}
	u.settleThousands()
	if s.open.line > 0 && u.Decimal == "" {
		return []string{fmt.Sprintf("%s, which has an ambiguous separator. Remove thousands separators from the column and use a decimal point", s.open)}
	}
	if s.small.line > 0 && !s.large {
		unclear = append(unclear, fmt.Sprintf("%s, and no percentage in the file is above 1. Write 15 for 15 %%, or %q if the small value is intended", s.small, s.small.cell+" %"))
	}
	if u.Amounts != "" {
		return unclear
	}
	units := &s.units[0]
	if u.Decimal == "," {
		units = &s.units[1]
	}
	if u.Decimal == "" && units.fraction.line == 0 { // 12,50 and 50.00 in one column
		units.fraction = s.units[1].fraction
	}
	switch {
	case units.fraction.line > 0:
		u.Amounts = AmountsMajor
	case units.zeros.line > 0:
		unclear = append(unclear, u.askUnit(units.zeros, units.currency))
	case units.known.line == 0 && units.unknown.line > 0:
		unclear = append(unclear, u.askUnit(units.unknown, units.currency))
	default:
		u.Amounts, s.supposed = AmountsMinor, *units
	}
	return unclear
}

// decimal returns the value of f under the file's decimal separator.
func (u *understanding) decimal(f *numeral) (d decimal, ok bool) {
	switch {
	case f.point.ok && (!f.comma.ok || f.point.same(f.comma)):
		return f.point, true
	case !f.point.ok:
		return f.comma, f.comma.ok
	case u.Decimal == ",":
		return f.comma, true
	}
	return f.point, u.Decimal == "."
}

func sortForms(forms []DateForm) {
	slices.SortFunc(forms, func(a, b DateForm) int { return cmp.Or(cmp.Compare(a.Column, b.Column), cmp.Compare(a.Sign, b.Sign)) })
}
