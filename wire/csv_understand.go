package wire

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"
)

// A cell alone often does not tell what it means: 5000 may be fifty euros or five thousand, 01/02 the
// first of February or the second of January. understanding finds it out from all rows. While a
// file is studied, it notes what each cell would settle; result draws the conclusions.

// understanding is how the cells of a file are read, and what was seen of them.
type understanding struct {
	ImportReading
	zone                                  *time.Location
	studying                              bool
	ofCards                               bool           // the column of codes is called a card, and none says that they take something off
	theirs                                map[string]int // VoucherCSV.Digits
	forms                                 map[dateKey]dateOrder
	dates                                 map[dateKey]*datesSeen
	read                                  map[string]*readDate // cells that were read before
	amounts                               amountsSeen
	lost                                  []loss // in the order in which they were seen
	doubts                                []Doubt
	segments, collections                 []string // that rows name
	noLimit, noBalance, noKind, zeroLimit gapSeen
	limited, minus                        gapSeen
	morning                               place // the first end that is the beginning of a day
	asked                                 struct {
		currency string
		digits   int
	} // by digits
}

// loss is a column that says what a code here cannot have.
type loss struct {
	place
	rows   int
	why    string
	needed bool // the codes would be worth something else without it
}

func (u *understanding) lose(column *csvColumn, cell string, line int, why string) {
	if u.Skips(column.header) {
		return // the row is refused alone
	}
	for i := range u.lost {
		if u.lost[i].column == column.header {
			u.lost[i].rows++
			return
		}
	}
	u.lost = append(u.lost, loss{place{column.header, shown(cell), line}, 1, why, column.needed})
}

// losses says what has to be accepted.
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

// ShellWord is a name that a shell leaves as it is: in double quotes it would put in variables, and run
// what stands between backticks.
func ShellWord(name string) string { return "'" + strings.ReplaceAll(name, "'", `'\''`) + "'" }

// UsersColumn says who used a code. It is lost only where nobody says it.
const UsersColumn = "Redeemed By"

// dropped reports a column that is not read.
func (u *understanding) dropped(header string) bool {
	return foldName(header) != foldName(UsersColumn) && u.mayLose(header)
}

// mayLose reports a column whose content the codes may lose.
func (u *understanding) mayLose(header string) bool {
	return u != nil && u.Drops(header)
}

type dateKey struct {
	column string
	sign   byte
}

// place is a cell in a message.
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

// datesSeen is what the dates of a column allow that have one sign between their numbers.
type datesSeen struct {
	all  dateOrder // orders that all of them allow
	open place     // the first that is two days
	as   written   // this one
	yearsSeen
}

// readDate is what parseDate says of a cell.
type readDate struct {
	written
	none  bool
	wrong string
	// noted is the column whose form it has told, and at the instant that it was as a start and as an end.
	noted string
	at    [2]struct {
		order dateOrder
		time  Time
		known bool
	}
}

// readDatesMax bounds what is remembered. Codes of millions of rows end on few days.
const readDatesMax = 1024

func (u *understanding) readDate(cell string) *readDate {
	if d := u.read[cell]; d != nil {
		return d
	}
	d := new(readDate)
	d.written, d.none, d.wrong = parseDate(cell)
	if len(u.read) < readDatesMax {
		u.read[strings.Clone(cell)] = d // the cell is a part of its row
	}
	return d
}

// date reads a cell.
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
	if end && (as.time == 0 || w.instant.IsZero() && as.time < firstDays) { // an export of ours has instants, and no 0
		return 0, "is a placeholder date: leave the cell empty for a code that never expires"
	}
	return as.time, ""
}

const twoDays = "is an ambiguous date: write it like 2026-11-23"

// firstDays are those of 1970, in any time zone. A program writes them, or 1900, of a date that it does not have.
const firstDays = Time(48 * time.Hour / time.Millisecond)

// settleDates finds the order of each column. One whose rows leave it open has that of another
// column with the same sign.
func (u *understanding) settleDates() (unclear []string) {
	if u.Dates != "" {
		return nil
	}
	settled := make(map[byte]dateOrder) // orders of the columns that settle one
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

// amountsSeen is what the numbers of a file tell of its money. What depends on the mark of fractions is
// noted for both: at 0 for a point, at 1 for a comma.
type amountsSeen struct {
	point, comma bool     // a number can only be read with this mark
	open         place    // the first amount of money that can be read with both
	thousands    [2]place // and the first in a currency without cents, which is a thousand if fractions begin with the other mark
	short        [2]bool  // a fraction has one or two digits
	three        [2]place // the first that has three, and may be a thousand
	units        [2]unitsSeen
	supposed     unitsSeen // by which the unit was settled, though they do not tell it
	small        place     // the first per cent, while all are below 1
	large        bool      // one is not
}

// unitsSeen are the first amounts of each kind that are not zero, in currencies that have cents.
type unitsSeen struct {
	fraction place // has cents, or is written with its currency
	zeros    place // has marks, and a fraction of zeros at most
	known    place // is a whole number under a name that the docs have always had
	unknown  place // and under another one
	currency string
}

// weighNumber notes which mark a number has.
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

// weighAmount notes what an amount tells of the unit.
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
		return // which says nothing of the others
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

// settleAmounts finds the mark of fractions and the unit of money.
func (u *understanding) settleAmounts() (unclear []string) {
	s := &u.amounts
	found := u.Decimal == "" && s.point != s.comma
	if found {
		if u.Decimal = "."; s.comma {
			u.Decimal = ","
		}
	}
	if three := s.three[strings.Index(".,", u.Decimal)]; found && three.line > 0 && s.short[strings.Index(".,", u.Decimal)] {
		s.open, found = three, false // €12.50 and €1.250: nobody writes one amount with two decimals, and another with three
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

// decimal is what a number means.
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
