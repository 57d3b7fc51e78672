package wire

import (
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"

	"github.com/scrip-engine/scrip/internal/importer/spelling"
	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
)

// dateOrder is the order of year, month and day.
type dateOrder uint8

// Orders form a bit set, since 01/02/2027 allows two until another row disambiguates it.
const (
	yearMonthDay dateOrder = 1 << iota
	dayMonthYear
	monthDayYear
)

// Values of ImportReading.Dates.
const (
	DatesYMD = "ymd" // 2026-12-31
	DatesDMY = "dmy" // 31/12/2026
	DatesMDY = "mdy" // 12/31/2026
)

func orderOf(name string) dateOrder {
	switch name {
	case DatesYMD:
		return yearMonthDay
	case DatesDMY:
		return dayMonthYear
	case DatesMDY:
		return monthDayYear
	}
	return 0
}

func (o dateOrder) name() string {
	switch o {
	case yearMonthDay:
		return DatesYMD
	case dayMonthYear:
		return DatesDMY
	case monthDayYear:
		return DatesMDY
	}
	return ""
}

// parsedDate is a parsed date whose field order may be unresolved.
type parsedDate struct {
	parts          [3]int
	separator      byte
	orders         dateOrder // orders that give a valid date
	clock          time.Duration
	hasTime        bool
	monthOnly      bool // as in 12/2028
	maybeYearFirst bool // a different date if the year comes first: 27.01.31
	trailingDot    bool
	zone           *time.Location // nil if not given
	instant        time.Time      // set for an unambiguous timestamp
}

// parseDate parses a date in any common format. none reports a placeholder for a missing date.
func parseDate(cell string) (w parsedDate, none bool, problem string) {
	text := strings.TrimSpace(cjkDateReplacer.Replace(spelling.ASCII(cell)))
	if day := len(time.DateOnly); len(text) > day && text[day] == 'T' {
		if v, err := time.Parse(time.RFC3339Nano, text); err == nil {
			return parsedDate{instant: v}, false, ""
		}
	}
	if isZeroDate(text) || isNullDate(text) || !strings.ContainsAny(text, digits) && isNoDateWord(text) {
		return w, true, ""
	}
	if at, timed, ok := spelling.SheetTime(text); ok {
		w.parts, w.orders = [3]int{at.Year(), int(at.Month()), at.Day()}, yearMonthDay
		w.hasTime, w.clock = timed, at.Sub(at.Truncate(24*time.Hour))
		return w, false, ""
	}
	if strings.Trim(text, digits) == "" {
		return digitsDate(text)
	}
	date, clock := cutClock(text)
	if !w.parseMonthYear(date) && !w.parseNumeric(date) && !w.parseMonthName(date) {
		return w, false, msgInvalidDate
	}
	if clock != "" && !w.readClock(clock) {
		return w, false, msgInvalidDate
	}
	if w.orders == 0 && !w.maybeYearFirst {
		return w, false, msgInvalidDay
	}
	return w, false, ""
}

// isZeroDate reports whether text is 0 or a form of 0000-00-00, which databases use for no date.
func isZeroDate(text string) bool {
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
	return len(date)-len(bare) >= 2 && (bare == "" && strings.ContainsAny(date, "/.") || hasWord(nullDates, bare))
}

// isNoDateWord reports whether text is a word for no date, including "No" under "Expires".
func isNoDateWord(text string) bool {
	yes, ok := spelling.YesNo(text)
	return ok && !yes || text == "∞" || isPlaceholder(text) || hasWord(vocabulary.NoEndCells+vocabulary.UnlimitedCells, foldName(text))
}

const msgInvalidDay = "is not a valid calendar date"

const msgInvalidDate = "is not a recognized date: write it like 2026-11-23, or 2026-11-23T10:00:00Z"

// digitsDate parses 20261123, or Unix seconds or milliseconds.
func digitsDate(text string) (w parsedDate, none bool, problem string) {
	v, err := strconv.ParseInt(text, 10, 64)
	switch {
	case err == nil && len(text) == len("1798761599"):
		return parsedDate{instant: time.Unix(v, 0)}, false, ""
	case err == nil && len(text) == len("1798761599000"):
		return parsedDate{instant: time.UnixMilli(v)}, false, ""
	case err == nil && len(text) == len("20261123"):
		w.parts, w.orders = [3]int{int(v / 10000), int(v / 100 % 100), int(v % 100)}, yearMonthDay
		if w.in(yearMonthDay).valid() && w.parts[0] >= 1970 {
			return w, false, ""
		}
	}
	return w, false, msgInvalidDate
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
func (w *parsedDate) parseMonthYear(date string) bool {
	cells := strings.FieldsFunc(date, func(c rune) bool { return unicode.IsSpace(c) || strings.ContainsRune("/-.,", c) })
	if len(cells) != 2 {
		return false
	}
	year, month := cells[1], cells[0]
	if len(month) == 4 && strings.Trim(month, digits) == "" {
		year, month = month, year
	}
	if short := strings.TrimLeft(year, "'’"); len(short) == 2 && short >= "20" && monthOf(strings.ToLower(month)) > 0 && (short != year || strings.Contains(date, "-")) {
		year = "20" + short
	}
	if len(year) != 4 || strings.Trim(year, digits) != "" {
		return false
	}
	v, err := strconv.Atoi(month)
	if err != nil {
		v = monthOf(strings.ToLower(month))
	}
	if v < 1 || v > 12 {
		return false
	}
	w.parts[0], _ = strconv.Atoi(year) // four digits
	w.parts[1], w.parts[2], w.orders, w.monthOnly = v, 1, yearMonthDay, true
	return true
}

// parseNumeric parses three numbers with a common separator.
func (w *parsedDate) parseNumeric(date string) bool {
	date = strings.TrimSuffix(date, "T")
	i := strings.IndexAny(date, "/-. ")
	if i < 0 {
		return false
	}
	w.separator = date[i]
	cells := strings.Split(strings.TrimSuffix(date, string(w.separator)), string(w.separator))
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
	orders := yearMonthDay | dayMonthYear | monthDayYear
	switch {
	case first:
		orders = yearMonthDay
	case last && w.separator == '.', w.separator == '.': // dotted dates never start with the month
		orders = dayMonthYear
	case last:
		orders = dayMonthYear | monthDayYear
	}
	if len(strings.TrimSpace(cells[0])) == 1 { // a year has at least two digits
		orders &^= yearMonthDay
	}
	if len(strings.TrimSpace(cells[2])) == 1 {
		orders &= yearMonthDay
	}
	w.setValidOrders(orders)
	if w.separator == '.' && !first && !last && len(cells[0]) == 2 {
		w.maybeYearFirst, w.trailingDot = w.in(yearMonthDay).valid() && (w.orders == 0 || w.in(yearMonthDay) != w.in(dayMonthYear)), strings.HasSuffix(date, ".")
	}
	return true
}

func (w *parsedDate) setValidOrders(orders dateOrder) {
	w.orders = 0
	for _, o := range [...]dateOrder{yearMonthDay, dayMonthYear, monthDayYear} {
		if orders&o != 0 && w.in(o).valid() {
			w.orders |= o
		}
	}
}

// parseMonthName parses dates such as 31 Oct 2027 or October 31, 2027.
func (w *parsedDate) parseMonthName(date string) bool {
	cells := strings.FieldsFunc(date, func(c rune) bool { return unicode.IsSpace(c) || strings.ContainsRune(".,-/", c) })
	numbers, month := make([]int, 0, 3), 0
	for _, cell := range cells {
		cell = strings.ToLower(cell)
		if number := strings.TrimRight(cell, "stndrhe"); number != "" && strings.Trim(number, digits) == "" && len(number) <= 4 {
			v, _ := strconv.Atoi(number) // at most four digits
			numbers = append(numbers, v)
			continue
		}
		if hasWord(vocabulary.DateWords, cell) || isWeekday(cell) {
			continue
		}
		found := monthOf(cell)
		if found == 0 || month != 0 {
			return false
		}
		month = found
	}
	if month == 0 || len(numbers) != 2 {
		return false
	}
	w.separator, w.parts = 'm', [3]int{numbers[0], month, numbers[1]}
	w.setValidOrders(dayMonthYear)
	if numbers[0] > 31 {
		w.setValidOrders(yearMonthDay)
	}
	return true
}

func isWeekday(cell string) bool {
	return hasWord(vocabulary.Weekdays, cell)
}

func monthOf(word string) int {
	return 1 + slices.IndexFunc(vocabulary.Months, func(month vocabulary.Column) bool { return vocabulary.HasPrefix(month.Names, word) })
}

// clockLayouts lists time layouts. The zone is stripped beforehand.
var clockLayouts = [...]string{"15:04:05.999999999", "15:04", "3:04:05 PM", "3:04 PM", "3:04:05PM", "3:04PM"}

// meridiemReplacer normalizes AM and PM for time.Parse.
var meridiemReplacer = strings.NewReplacer("A. M.", "AM", "P. M.", "PM", "A.M.", "AM", "P.M.", "PM")

// readClock parses a time of day with an optional UTC offset.
func (w *parsedDate) readClock(clock string) bool {
	clock = strings.ToUpper(strings.Map(func(c rune) rune {
		if unicode.IsSpace(c) {
			return ' '
		}
		return c
	}, clock))
	for _, utc := range [...]string{"Z", " UTC", " GMT"} {
		if rest, ok := strings.CutSuffix(clock, utc); ok {
			clock, w.zone = rest, time.UTC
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
		w.zone, clock = time.FixedZone("", seconds), strings.TrimSpace(clock[:at])
	}
	for _, form := range clockLayouts {
		if t, err := time.Parse(form, strings.TrimSpace(clock)); err == nil {
			w.hasTime = true
			w.clock = time.Duration(t.Hour())*time.Hour + time.Duration(t.Minute())*time.Minute + time.Duration(t.Second())*time.Second + time.Duration(t.Nanosecond())
			return true
		}
	}
	return false
}

type calendarDate struct{ year, month, day int }

// in returns the date for order o. Two-digit years are in the 2000s.
func (w *parsedDate) in(o dateOrder) (d calendarDate) {
	switch o {
	case yearMonthDay:
		d = calendarDate{w.parts[0], w.parts[1], w.parts[2]}
	case dayMonthYear:
		d = calendarDate{w.parts[2], w.parts[1], w.parts[0]}
	case monthDayYear:
		d = calendarDate{w.parts[2], w.parts[0], w.parts[1]}
	}
	if d.year < 100 {
		d.year += 2000
	}
	return d
}

func (d calendarDate) valid() bool {
	t := time.Date(d.year, time.Month(d.month), d.day, 0, 0, 0, 0, time.UTC)
	return d.month >= 1 && d.day >= 1 && t.Month() == time.Month(d.month) && t.Day() == d.day
}

// ambiguous reports whether the valid orders give different dates.
func (w *parsedDate) ambiguous() bool {
	var first calendarDate
	for _, o := range [...]dateOrder{yearMonthDay, dayMonthYear, monthDayYear} {
		if w.orders&o == 0 {
			continue
		}
		if first == (calendarDate{}) {
			first = w.in(o)
		} else if first != w.in(o) {
			return true
		}
	}
	return false
}

// at returns the timestamp for order o. If end is set, a bare date yields the start of the next
// day.
func (w *parsedDate) at(o dateOrder, zone *time.Location, end bool) Time {
	if !w.instant.IsZero() {
		return Time(w.instant.UnixMilli())
	}
	if w.orders&o == 0 && !(w.maybeYearFirst && o == yearMonthDay) { // all valid orders give the same day
		o = w.orders & -w.orders
	}
	d := w.in(o)
	if !w.hasTime {
		switch {
		case end && w.monthOnly:
			d.month++
		case end:
			d.day++
		}
		return Time(time.Date(d.year, time.Month(d.month), d.day, 0, 0, 0, 0, zone).UnixMilli())
	}
	if w.zone != nil {
		zone = w.zone
	}
	c := w.clock
	return Time(time.Date(d.year, time.Month(d.month), d.day, int(c/time.Hour), int(c/time.Minute%60), int(c/time.Second%60), int(c%time.Second), zone).UnixMilli())
}
