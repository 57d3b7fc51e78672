package datetext

import (
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"

	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
	"github.com/scrip-engine/scrip/internal/text/spelling"
)

// Order is the order of year, month and day.
type Order uint8

// Orders form a bit set, since 01/02/2027 allows two until another row disambiguates it.
const (
	YearMonthDay Order = 1 << iota
	DayMonthYear
	MonthDayYear
)

// OrderOf returns the order with a name, or 0.
func OrderOf(name string) Order {
	switch name {
	case "ymd":
		return YearMonthDay
	case "dmy":
		return DayMonthYear
	case "mdy":
		return MonthDayYear
	}
	return 0
}

// Name returns the value of wire.ImportHints.Dates for a single order, or "".
func (o Order) Name() string {
	switch o {
	case YearMonthDay:
		return "ymd"
	case DayMonthYear:
		return "dmy"
	case MonthDayYear:
		return "mdy"
	}
	return ""
}

// Date is a parsed date whose field order may be unresolved.
type Date struct {
	parts          [3]int
	Separator      byte
	Orders         Order // orders that give a valid date
	Clock          time.Duration
	HasTime        bool
	monthOnly      bool // as in 12/2028
	MaybeYearFirst bool // a different date if the year comes first: 27.01.31
	TrailingDot    bool
	Zone           *time.Location // nil if not given
	Instant        time.Time      // set for an unambiguous timestamp
}

// Parse parses a date in any common format. none reports a placeholder for a missing date.
func Parse(cell string) (w Date, none bool, problem string) {
	text := strings.TrimSpace(cjkDateReplacer.Replace(spelling.ASCII(cell)))
	if day := len(time.DateOnly); len(text) > day && text[day] == 'T' {
		if v, err := time.Parse(time.RFC3339Nano, text); err == nil {
			return Date{Instant: v}, false, ""
		}
	}
	if IsZero(text) || isNullDate(text) || !strings.ContainsAny(text, spelling.Digits) && isNoDateWord(text) {
		return w, true, ""
	}
	if at, timed, ok := spelling.SheetTime(text); ok {
		w.parts, w.Orders = [3]int{at.Year(), int(at.Month()), at.Day()}, YearMonthDay
		w.HasTime, w.Clock = timed, at.Sub(at.Truncate(24*time.Hour))
		return w, false, ""
	}
	if strings.Trim(text, spelling.Digits) == "" {
		return digitsDate(text)
	}
	date, clock := cutClock(text)
	if !w.parseMonthYear(date) && !w.parseNumeric(date) && !w.parseMonthName(date) {
		return w, false, MsgInvalidDate
	}
	if clock != "" && !w.readClock(clock) {
		return w, false, MsgInvalidDate
	}
	if w.Orders == 0 && !w.MaybeYearFirst {
		return w, false, MsgInvalidDay
	}
	return w, false, ""
}

// IsZero reports whether text is 0 or a form of 0000-00-00, which databases use for no date.
func IsZero(text string) bool {
	if text == "" || text[0] != '0' {
		return false
	}
	date, _ := cutClock(text)
	return strings.Trim(date, "0-/. ") == "" && (len(date) == 1 || len(date) >= len("00/00/00"))
}

// nullDates lists the epochs of Delphi, Excel and SQL Server, which they write for a missing date.
const nullDates = " 18991230 30121899 12301899 18991231 31121899 12311899 19000101 01011900 111900 "

// isNullDate reports whether text is one of nullDates or an empty input mask such as "/ /".
func isNullDate(text string) bool {
	date, _ := cutClock(text)
	bare := strings.Map(func(c rune) rune {
		if strings.ContainsRune("/-._ ", c) {
			return -1
		}
		return c
	}, date)
	return len(date)-len(bare) >= 2 && (bare == "" && strings.ContainsAny(date, "/.") || vocabulary.Has(nullDates, bare))
}

// isNoDateWord reports whether text is a word for no date, including "No" under "Expires".
func isNoDateWord(text string) bool {
	yes, ok := spelling.YesNo(text)
	return ok && !yes || text == "∞" || spelling.IsPlaceholder(text) || vocabulary.Has(vocabulary.NoEndCells+vocabulary.UnlimitedCells, spelling.Fold(text))
}

// MsgInvalidDay is the problem of a date such as February 30.
const MsgInvalidDay = "is not a valid calendar date"

// MsgInvalidDate is the problem of text in no known format.
const MsgInvalidDate = "is not a recognized date: write it like 2026-11-23, or 2026-11-23T10:00:00Z"

// digitsDate parses 20261123, or Unix seconds or milliseconds.
func digitsDate(text string) (w Date, none bool, problem string) {
	v, err := strconv.ParseInt(text, 10, 64)
	switch {
	case err == nil && len(text) == len("1798761599"):
		return Date{Instant: time.Unix(v, 0)}, false, ""
	case err == nil && len(text) == len("1798761599000"):
		return Date{Instant: time.UnixMilli(v)}, false, ""
	case err == nil && len(text) == len("20261123"):
		w.parts, w.Orders = [3]int{int(v / 10000), int(v / 100 % 100), int(v % 100)}, YearMonthDay
		if w.In(YearMonthDay).valid() && w.parts[0] >= 1970 {
			return w, false, ""
		}
	}
	return w, false, MsgInvalidDate
}

// cutClock splits text into date and time of day.
func cutClock(text string) (date, clock string) {
	colon := strings.IndexByte(text, ':')
	if colon < 0 {
		return text, ""
	}
	at := strings.LastIndexFunc(text[:colon], func(c rune) bool { return c < '0' || c > '9' })
	if at < 0 {
		return text, ""
	}
	return strings.TrimRightFunc(text[:at], func(c rune) bool { return unicode.IsSpace(c) || c == ',' }), text[at+1:]
}

// parseMonthYear parses a card expiry such as 12/2028, 2028-12, Dec 2028 or Dec-28. It rejects 12/28
// and Dec 28, which could be days.
func (w *Date) parseMonthYear(date string) bool {
	cells := strings.FieldsFunc(date, func(c rune) bool { return unicode.IsSpace(c) || strings.ContainsRune("/-.,", c) })
	if len(cells) != 2 {
		return false
	}
	year, month := cells[1], cells[0]
	if len(month) == 4 && strings.Trim(month, spelling.Digits) == "" {
		year, month = month, year
	}
	if short := strings.TrimLeft(year, "'’"); len(short) == 2 && short >= "20" && MonthOf(strings.ToLower(month)) > 0 && (short != year || strings.Contains(date, "-")) {
		year = "20" + short
	}
	if len(year) != 4 || strings.Trim(year, spelling.Digits) != "" {
		return false
	}
	v, err := strconv.Atoi(month)
	if err != nil {
		v = MonthOf(strings.ToLower(month))
	}
	if v < 1 || v > 12 {
		return false
	}
	w.parts[0], _ = strconv.Atoi(year) // four digits
	w.parts[1], w.parts[2], w.Orders, w.monthOnly = v, 1, YearMonthDay, true
	return true
}

// parseNumeric parses three numbers with a common separator.
func (w *Date) parseNumeric(date string) bool {
	date = strings.TrimSuffix(date, "T")
	i := strings.IndexAny(date, "/-. ")
	if i < 0 {
		return false
	}
	w.Separator = date[i]
	cells := strings.Split(strings.TrimSuffix(date, string(w.Separator)), string(w.Separator))
	if len(cells) != 3 {
		return false
	}
	for n, cell := range cells {
		cell = strings.TrimSpace(cell)
		v, err := strconv.Atoi(cell)
		if err != nil || len(cell) > 4 || len(cell) == 3 || cell[0] == '+' || v < 0 {
			return false
		}
		w.parts[n] = v
	}
	first, last := len(cells[0]) == 4, len(strings.TrimSpace(cells[2])) == 4
	orders := YearMonthDay | DayMonthYear | MonthDayYear
	switch {
	case first:
		orders = YearMonthDay
	case last && w.Separator == '.', w.Separator == '.': // dotted dates never start with the month
		orders = DayMonthYear
	case last:
		orders = DayMonthYear | MonthDayYear
	}
	if len(strings.TrimSpace(cells[0])) == 1 { // a year has at least two digits
		orders &^= YearMonthDay
	}
	if len(strings.TrimSpace(cells[2])) == 1 {
		orders &= YearMonthDay
	}
	w.setValidOrders(orders)
	if w.Separator == '.' && !first && !last && len(cells[0]) == 2 {
		w.MaybeYearFirst, w.TrailingDot = w.In(YearMonthDay).valid() && (w.Orders == 0 || w.In(YearMonthDay) != w.In(DayMonthYear)), strings.HasSuffix(date, ".")
	}
	return true
}

func (w *Date) setValidOrders(orders Order) {
	w.Orders = 0
	for _, o := range [...]Order{YearMonthDay, DayMonthYear, MonthDayYear} {
		if orders&o != 0 && w.In(o).valid() {
			w.Orders |= o
		}
	}
}

// parseMonthName parses dates such as 31 Oct 2027 or October 31, 2027.
func (w *Date) parseMonthName(date string) bool {
	cells := strings.FieldsFunc(date, func(c rune) bool { return unicode.IsSpace(c) || strings.ContainsRune(".,-/", c) })
	numbers, month := make([]int, 0, 3), 0
	for _, cell := range cells {
		cell = strings.ToLower(cell)
		if number := strings.TrimRight(cell, "stndrhe"); number != "" && strings.Trim(number, spelling.Digits) == "" && len(number) <= 4 {
			v, _ := strconv.Atoi(number) // at most four digits
			numbers = append(numbers, v)
			continue
		}
		if vocabulary.Has(vocabulary.DateWords, cell) || isWeekday(cell) {
			continue
		}
		found := MonthOf(cell)
		if found == 0 || month != 0 {
			return false
		}
		month = found
	}
	if month == 0 || len(numbers) != 2 {
		return false
	}
	w.Separator, w.parts = 'm', [3]int{numbers[0], month, numbers[1]}
	w.setValidOrders(DayMonthYear)
	if numbers[0] > 31 {
		w.setValidOrders(YearMonthDay)
	}
	return true
}

func isWeekday(cell string) bool {
	return vocabulary.Has(vocabulary.Weekdays, cell)
}

// MonthOf returns the number of the month that a lowercase word names, or 0.
func MonthOf(word string) int {
	return 1 + slices.IndexFunc(vocabulary.Months, func(month vocabulary.Column) bool { return vocabulary.HasPrefix(month.Names, word) })
}

// clockLayouts lists time layouts. The zone is stripped beforehand.
var clockLayouts = [...]string{"15:04:05.999999999", "15:04", "3:04:05 PM", "3:04 PM", "3:04:05PM", "3:04PM"}

// meridiemReplacer normalizes AM and PM for time.Parse.
var meridiemReplacer = strings.NewReplacer("A. M.", "AM", "P. M.", "PM", "A.M.", "AM", "P.M.", "PM")

// readClock parses a time of day with an optional UTC offset.
func (w *Date) readClock(clock string) bool {
	clock = strings.ToUpper(strings.Map(func(c rune) rune {
		if unicode.IsSpace(c) {
			return ' '
		}
		return c
	}, clock))
	for _, utc := range [...]string{"Z", " UTC", " GMT"} {
		if rest, ok := strings.CutSuffix(clock, utc); ok {
			clock, w.Zone = rest, time.UTC
		}
	}
	clock = meridiemReplacer.Replace(strings.TrimSuffix(clock, " UHR"))
	if at := strings.LastIndexAny(clock, "+-"); at > 0 {
		zone := strings.ReplaceAll(clock[at:], ":", "")
		if len(zone) == len("+01") { // as PostgreSQL writes it
			zone += "00"
		}
		offset, err := time.Parse("-0700", zone)
		if err != nil {
			return false
		}
		_, seconds := offset.Zone()
		w.Zone, clock = time.FixedZone("", seconds), strings.TrimSpace(clock[:at])
	}
	for _, form := range clockLayouts {
		if t, err := time.Parse(form, strings.TrimSpace(clock)); err == nil {
			w.HasTime = true
			w.Clock = time.Duration(t.Hour())*time.Hour + time.Duration(t.Minute())*time.Minute + time.Duration(t.Second())*time.Second + time.Duration(t.Nanosecond())
			return true
		}
	}
	return false
}

// CalendarDate is a day, which may not exist.
type CalendarDate struct{ Year, Month, Day int }

// In returns the date for order o. Two-digit years are in the 2000s.
func (w *Date) In(o Order) (d CalendarDate) {
	switch o {
	case YearMonthDay:
		d = CalendarDate{w.parts[0], w.parts[1], w.parts[2]}
	case DayMonthYear:
		d = CalendarDate{w.parts[2], w.parts[1], w.parts[0]}
	case MonthDayYear:
		d = CalendarDate{w.parts[2], w.parts[0], w.parts[1]}
	}
	if d.Year < 100 {
		d.Year += 2000
	}
	return d
}

func (d CalendarDate) valid() bool {
	t := time.Date(d.Year, time.Month(d.Month), d.Day, 0, 0, 0, 0, time.UTC)
	return d.Month >= 1 && d.Day >= 1 && t.Month() == time.Month(d.Month) && t.Day() == d.Day
}

// Ambiguous reports whether the valid orders give different dates.
func (w *Date) Ambiguous() bool {
	var first CalendarDate
	for _, o := range [...]Order{YearMonthDay, DayMonthYear, MonthDayYear} {
		if w.Orders&o == 0 {
			continue
		}
		if first == (CalendarDate{}) {
			first = w.In(o)
		} else if first != w.In(o) {
			return true
		}
	}
	return false
}

// At returns Unix milliseconds for order o. If end is set, a bare date yields the start of the next
// day.
func (w *Date) At(o Order, zone *time.Location, end bool) int64 {
	if !w.Instant.IsZero() {
		return w.Instant.UnixMilli()
	}
	if w.Orders&o == 0 && !(w.MaybeYearFirst && o == YearMonthDay) { // all valid orders give the same day
		o = w.Orders & -w.Orders
	}
	d := w.In(o)
	if !w.HasTime {
		switch {
		case end && w.monthOnly:
			d.Month++
		case end:
			d.Day++
		}
		return time.Date(d.Year, time.Month(d.Month), d.Day, 0, 0, 0, 0, zone).UnixMilli()
	}
	if w.Zone != nil {
		zone = w.Zone
	}
	c := w.Clock
	return time.Date(d.Year, time.Month(d.Month), d.Day, int(c/time.Hour), int(c/time.Minute%60), int(c/time.Second%60), int(c%time.Second), zone).UnixMilli()
}

var cjkDateReplacer = strings.NewReplacer("年", "-", "月", "-", "日", " ", "년", "-", "월", "-", "일", " ")
