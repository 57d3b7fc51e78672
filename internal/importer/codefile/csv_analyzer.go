package codefile

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/internal/text/datetext"
	"github.com/scrip-engine/scrip/internal/text/spelling"
	"github.com/scrip-engine/scrip/wire"
)

// Format inference. A single cell is often ambiguous: 5000 may be cents or euros, and 01/02 may be
// in January or February. The analysis pass collects evidence from all rows, and
// VoucherCSV.Understood resolves it.

// analyzer holds a file's parsing options and the evidence collected so far.
type analyzer struct {
	wire.ImportReading
	zone      *time.Location
	analyzing bool
	// the code header suggests cards, and no column suggests discounts
	cardFile                              bool
	sourceExponents                       map[string]int // see VoucherCSV.Digits
	forms                                 map[dateKey]datetext.Order
	dates                                 map[dateKey]*dateStats
	dateCache                             map[string]*cachedDate
	amounts                               amountStats
	lost                                  []loss // in order of appearance
	questions                             []Doubt
	segments, collections                 []string // named by rows
	noLimit, noBalance, noKind, zeroLimit gapStats
	limited, minus                        gapStats
	midnightExpiry                        cellRef // first expiration at midnight
	exponentCache                         struct {
		currency string
		digits   int
	}
}

// loss is a column whose data cannot be imported.
type loss struct {
	cellRef
	rows   int
	reason string
	needed bool // dropping it would change the codes' value
}

func (a *analyzer) recordLoss(column *csvColumn, cell string, line int, reason string) {
	if a.Skips(column.header) {
		return // only the row is rejected
	}
	for i := range a.lost {
		if a.lost[i].column == column.header {
			a.lost[i].rows++
			return
		}
	}
	a.lost = append(a.lost, loss{cellRef{column.header, spelling.Truncate(cell), line}, 1, reason, column.needed})
}

// losses describes the data loss that the user must accept.
func (a *analyzer) losses() (problems []string) {
	for _, l := range a.lost {
		rows := "1 row"
		if l.rows > 1 {
			rows = fmt.Sprintf("%d rows, first", l.rows)
		}
		text := fmt.Sprintf("%s (%s in line %d)", l.reason, rows, l.line)
		if !l.needed && FormOf(l.cell).Day != 0 {
			text = text + ". If this is their expiration date, the codes will never expire without it"
		}
		if !l.needed {
			text += ". To import the codes without it, use --drop " + ShellWord(l.column)
		}
		problems = append(problems, text)
	}
	return problems
}

// ShellWord single-quotes name for a shell. Double quotes would still expand variables and
// backticks.
func ShellWord(name string) string { return "'" + strings.ReplaceAll(name, "'", `'\''`) + "'" }

// UsersColumn is the header for a code's past users. Dropping it affects only rows that do not list
// them.
const UsersColumn = "Redeemed By"

// dropped reports whether a column is ignored.
func (a *analyzer) dropped(header string) bool {
	return spelling.Fold(header) != spelling.Fold(UsersColumn) && a.mayLose(header)
}

// mayLose reports whether the user accepted losing a column's data.
func (a *analyzer) mayLose(header string) bool {
	return a != nil && a.Drops(header)
}

type dateKey struct {
	column string
	sign   byte
}

type cellRef struct {
	column, cell string
	line         int
}

func (p *cellRef) note(column, cell string, line int) {
	if p.line == 0 {
		*p = cellRef{column, spelling.Truncate(cell), line}
	}
}

func (p cellRef) String() string { return fmt.Sprintf("%s is %q in line %d", p.column, p.cell, p.line) }

func newAnalyzer(opts wire.ImportReading, studying bool) (*analyzer, error) {
	zone, err := time.LoadLocation(opts.Zone)
	if err != nil {
		return nil, fmt.Errorf("the time zone of the file: %w", err)
	}
	u := &analyzer{ImportReading: opts, zone: zone, analyzing: studying, forms: make(map[dateKey]datetext.Order), dates: make(map[dateKey]*dateStats), dateCache: make(map[string]*cachedDate)}
	for _, f := range opts.Forms {
		u.forms[dateKey{f.Column, f.Sign[0]}] = datetext.OrderOf(f.Order)
	}
	return u, nil
}

// dateStats holds the evidence for one column and date separator.
type dateStats struct {
	all  datetext.Order // orders valid for every date
	open cellRef        // first ambiguous date
	as   datetext.Date  // its parsed form
	yearStats
}

// cachedDate is a cached result of parseDate.
type cachedDate struct {
	datetext.Date
	none    bool
	problem string
	// noted is the column for which evidence was recorded. at caches the timestamp as a start and
	// as an end.
	noted string
	at    [2]struct {
		order datetext.Order
		time  wire.Time
		known bool
	}
}

// dateCacheMax limits the date cache. Even large files have few distinct dates.
const dateCacheMax = 1024

func (a *analyzer) readDate(cell string) *cachedDate {
	if d := a.dateCache[cell]; d != nil {
		return d
	}
	d := new(cachedDate)
	d.Date, d.none, d.problem = datetext.Parse(cell)
	if len(a.dateCache) < dateCacheMax {
		a.dateCache[strings.Clone(cell)] = d // cell aliases the row buffer
	}
	return d
}

func (a *analyzer) date(column, cell string, line int, end bool) (t wire.Time, problem string) {
	read := a.readDate(cell)
	if read.none || read.problem != "" {
		return 0, read.problem
	}
	w := &read.Date
	if end && w.HasTime && w.Clock == 0 && w.Zone == nil {
		a.midnightExpiry.note(column, cell, line)
	}
	key := dateKey{column, w.Separator}
	order := datetext.OrderOf(a.Dates)
	if order == 0 && len(a.forms) > 0 {
		order = a.forms[key]
	}
	if a.analyzing && read.noted != column && w.Instant.IsZero() && w.Separator != 0 {
		read.noted = column
		seen := a.dates[key]
		if seen == nil {
			seen = &dateStats{all: w.Orders, yearStats: yearStats{either: datetext.YearMonthDay | datetext.DayMonthYear}}
			a.dates[key] = seen
		}
		seen.all &= w.Orders
		seen.noteYears(w, cellRef{column, spelling.Truncate(cell), line}, end)
		if seen.open.line == 0 && w.Ambiguous() {
			seen.open.note(column, cell, line)
			seen.as = *w
		}
	}
	if w.MaybeYearFirst && w.Orders == 0 && order != datetext.YearMonthDay {
		return 0, datetext.MsgInvalidDay
	}
	if order&w.Orders == 0 && w.Ambiguous() {
		return 0, msgAmbiguousDate
	}
	as := &read.at[0]
	if end {
		as = &read.at[1]
	}
	if !as.known || as.order != order {
		as.order, as.time, as.known = order, wire.Time(w.At(order, a.zone, end)), true
	}
	if end && (as.time == 0 || w.Instant.IsZero() && as.time < epochCutoff) { // Scrip exports have nonzero timestamps
		return 0, "is a placeholder date: leave the cell empty for a code that never expires"
	}
	return as.time, ""
}

const msgAmbiguousDate = "is an ambiguous date: write it like 2026-11-23"

// epochCutoff covers the Unix epoch in any time zone. Programs write it, or 1900, for a missing date.
const epochCutoff = wire.Time(48 * time.Hour / time.Millisecond)

// resolveDates resolves each column's date order. An ambiguous column inherits the order of another
// with the same separator.
func (a *analyzer) resolveDates() (problems []string) {
	if a.Dates != "" {
		return nil
	}
	settled := make(map[byte]datetext.Order) // orders of unambiguous columns
	for key, seen := range a.dates {
		if seen.all != 0 && seen.all&(seen.all-1) == 0 {
			settled[key.sign] |= seen.all
		}
	}
	for key, seen := range a.dates {
		if seen.open.line == 0 {
			continue
		}
		order := seen.all
		if other := settled[key.sign]; order&(order-1) != 0 && other&(other-1) == 0 && other&order != 0 {
			order = other
		}
		if order == 0 || order&(order-1) != 0 {
			problems = append(problems, a.dateOrderQuestion(seen))
			continue
		}
		a.Forms = append(a.Forms, wire.DateForm{Column: key.column, Sign: string(key.sign), Order: order.Name()})
	}
	problems = append(problems, a.resolveYears()...)
	sortForms(a.Forms)
	return problems
}

// amountStats holds the evidence about amounts. Arrays are indexed by decimal separator: 0 for
// point, 1 for comma.
type amountStats struct {
	point, comma bool       // some number requires this separator
	open         cellRef    // first amount valid with either
	thousands    [2]cellRef // likewise without cents, by thousands separator
	short        [2]bool    // a fraction has one or two digits
	three        [2]cellRef // first with three, which may be a thousands group
	units        [2]unitStats
	supposed     unitStats // basis of an assumed unit
	small        cellRef   // first percentage below 1
	large        bool      // some percentage is above 1
}

// unitStats holds the first nonzero amount of each form, in currencies with minor units.
type unitStats struct {
	fraction cellRef // has cents, or is written with its currency
	zeros    cellRef // has separators but no nonzero fraction
	known    cellRef // integer under an original documented header
	unknown  cellRef // integer under another header
	currency string
}

// observeNumber records evidence about the decimal separator.
func (a *analyzer) observeNumber(f *numeral, column, cell string, line int, money bool) {
	s := &a.amounts
	switch {
	case !f.hasSeparator || f.point.ok && f.comma.ok && f.point.same(f.comma):
	case !f.comma.ok:
		s.point = true
	case !f.point.ok:
		s.comma = true
	case money:
		s.open.note(column, cell, line)
	}
}

// observeAmount records evidence about the unit.
func (a *analyzer) observeAmount(f *numeral, col *csvColumn, cell string, line int, currency string) {
	if col.fromFix {
		return
	}
	column := col.header
	thousand := f.thousandsSeparator(currency)
	if thousand >= 0 {
		a.amounts.thousands[thousand].note(column, cell, line)
	}
	a.observeNumber(f, column, cell, line, thousand < 0)
	if f.cents || f.hasMinorSymbol() {
		return // no evidence about other amounts
	}
	both := [...]decimal{f.point, f.comma}
	for i, d := range both {
		other := both[1-i]
		a.amounts.short[i] = a.amounts.short[i] || d.ok && (d.places == 1 || d.places == 2)
		if d.ok && other.ok && d.places == 3 && other.places == 0 {
			a.amounts.three[i].note(column, cell, line)
		}
	}
	if !a.hasUnits(currency) {
		return
	}
	for i, d := range both {
		s := &a.amounts.units[i]
		if !d.ok || d.digits == 0 {
			continue
		}
		var kind *cellRef
		switch {
		case d.hasFraction() || f.currency != "" || f.price:
			kind = &s.fraction
		case f.hasSeparator:
			kind = &s.zeros
		case col.legacyName && !f.handwritten:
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

// resolveAmounts resolves the decimal separator and the unit of amounts.
func (a *analyzer) resolveAmounts() (problems []string) {
	s := &a.amounts
	found := a.Decimal == "" && s.point != s.comma
	if found {
		if a.Decimal = "."; s.comma {
			a.Decimal = ","
		}
	}
	if three := s.three[strings.Index(".,", a.Decimal)]; found && three.line > 0 && s.short[strings.Index(".,", a.Decimal)] {
		s.open, found = three, false // €12.50 and €1.250 are inconsistent
		a.Decimal = ""
	}
	a.resolveThousands()
	if s.open.line > 0 && a.Decimal == "" {
		return []string{fmt.Sprintf("%s, which has an ambiguous separator. Remove thousands separators from the column and use a decimal point", s.open)}
	}
	if s.small.line > 0 && !s.large {
		problems = append(problems, fmt.Sprintf("%s, and no percentage in the file is above 1. Write 15 for 15 %%, or %q if the small value is intended", s.small, s.small.cell+" %"))
	}
	if a.Amounts != "" {
		return problems
	}
	units := &s.units[0]
	if a.Decimal == "," {
		units = &s.units[1]
	}
	if a.Decimal == "" && units.fraction.line == 0 { // 12,50 and 50.00 in one column
		units.fraction = s.units[1].fraction
	}
	switch {
	case units.fraction.line > 0:
		a.Amounts = wire.AmountsMajor
	case units.zeros.line > 0:
		problems = append(problems, a.unitQuestion(units.zeros, units.currency))
	case units.known.line == 0 && units.unknown.line > 0:
		problems = append(problems, a.unitQuestion(units.unknown, units.currency))
	default:
		a.Amounts, s.supposed = wire.AmountsMinor, *units
	}
	return problems
}

// decimal returns the value of f under the file's decimal separator.
func (a *analyzer) decimal(f *numeral) (d decimal, ok bool) {
	switch {
	case f.point.ok && (!f.comma.ok || f.point.same(f.comma)):
		return f.point, true
	case !f.point.ok:
		return f.comma, f.comma.ok
	case a.Decimal == ",":
		return f.comma, true
	}
	return f.point, a.Decimal == "."
}

func sortForms(forms []wire.DateForm) {
	slices.SortFunc(forms, func(a, b wire.DateForm) int {
		return cmp.Or(cmp.Compare(a.Column, b.Column), cmp.Compare(a.Sign, b.Sign))
	})
}
