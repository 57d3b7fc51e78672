package wire

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
)

// Start and expiration dates, including phrases: "until 31.12.2027", "end of March 2027", "12
// months".

type lasting struct {
	months, days int
	csvAside
}

func startOf(r *csvRow) *Time { return &r.out.StartDate }
func endOf(r *csvRow) *Time   { return &r.out.ExpirationDate }

func (row *csvRow) date(cell string, end bool, at func(*csvRow) *Time) *FieldError {
	if row.column.utc && strings.Contains(cell, ":") {
		cell += "Z" // an explicit offset takes precedence
	}
	t, wrong := Time(0), ""
	if row.column.fixed {
		t, wrong = row.how.fixedDate(cell, end)
	} else {
		t, wrong = row.how.date(row.column.header, cell, row.line, end)
	}
	if wrong == wrongDate && end {
		if read, bad := row.endInWords(cell); read {
			return bad
		}
	}
	if wrong != "" {
		return says(cell, wrong)
	}
	if *at(row) = t; end {
		row.lasts = lasting{}
	}
	return nil
}

// endInWords parses an expiration phrase and reports whether cell is one.
func (row *csvRow) endInWords(cell string) (read bool, bad *FieldError) {
	if lasts, ok := lastingOf(cell); ok {
		lasts.csvAside = csvAside{row.column, cell}
		row.lasts, row.inPhrase = lasts, true
		return true, nil
	}
	switch from, until := daysOf(cell); {
	case until == "":
		return false, nil
	case from != "":
		return true, cmp.Or(row.date(from, false, startOf), row.date(until, true, endOf))
	default:
		return true, row.date(until, true, endOf)
	}
}

func saysEnd(cell string) bool {
	if !strings.Contains(cell, " ") || !strings.ContainsAny(cell, digits) {
		return false
	}
	_, lasts := lastingOf(cell)
	_, until := daysOf(cell)
	return lasts || until != ""
}

// daysOf parses "until DATE", or two dates separated by such a word or a dash.
func daysOf(cell string) (from, until string) {
	isDate := func(text string) bool {
		_, none, wrong := parseDate(text)
		return strings.Trim(text, digits) != "" && !none && wrong == ""
	}
	if day, said := withoutWords(strings.TrimSpace(cell), vocabulary.EndOfWords, ""); said {
		if len(day) == len("2027") && strings.HasPrefix(day, "20") {
			day = "12/" + day
		}
		if isDate(day) {
			return "", day
		}
	}
	said := strings.Fields(cell)
	for i, word := range said {
		between := strings.Trim(word, "-–") == "" || isName(vocabulary.ThroughWords, foldName(word))
		if from, until := strings.Join(said[:i], " "), strings.Join(said[i+1:], " "); between && isDate(from) && isDate(until) {
			return from, until
		}
	}
	for _, dash := range [...]string{"–", "-"} {
		if from, until, found := strings.Cut(cell, dash); found && isDate(from) && isDate(until) {
			return from, until
		}
	}
	return "", ""
}

// lastingOf parses phrases such as "12 months" or "valid for 1 year from purchase".
func lastingOf(cell string) (lasts lasting, ok bool) {
	const most = 9999
	said := slices.DeleteFunc(strings.Fields(cell), func(word string) bool { return isName(vocabulary.BesideLastingWords, foldName(word)) })
	if len(said) != 2 {
		return lasts, false
	}
	n, ok := plainDigits([]byte(said[0]))
	if !ok || n < 1 || n > most {
		return lasts, false
	}
	switch unit := foldName(said[1]); {
	case isName(vocabulary.DayUnits, unit):
		lasts.days = int(n)
	case isName(vocabulary.WeekUnits, unit):
		lasts.days = daysInWeek * int(n)
	case isName(vocabulary.MonthUnits, unit):
		lasts.months = int(n)
	case isName(vocabulary.YearUnits, unit):
		lasts.months = 12 * int(n)
	}
	return lasts, lasts.days+lasts.months > 0
}

// settleLasting computes a relative expiration from the start date, or else the issue date. The
// last day is included.
func (v *VoucherCSV) settleLasting(row *csvRow, cells []string) (failed string) {
	lasts := &row.lasts
	if lasts.column == nil {
		return ""
	}
	from := row.out.StartDate
	for i := 0; from == 0 && i < len(cells); i++ {
		if c := &v.columns[i]; isName(vocabulary.IssuedNames, foldName(c.header)) && row.isDay(cells[i]) {
			var wrong string
			if from, wrong = row.how.date(c.header, cells[i], row.line, false); wrong != "" {
				return under(c.header, says(cells[i], wrong)).Error()
			}
		}
	}
	if from == 0 {
		return under(lasts.column.header, says(lasts.cell, "is relative to a date that the row lacks: set its start or expiration date")).Error()
	}
	year, month, day := time.UnixMilli(int64(from)).In(row.zone).Date()
	month += time.Month(lasts.months)
	day = min(day, time.Date(year, month+1, 0, 0, 0, 0, 0, time.UTC).Day()) // a month from 31 January is the end of February
	row.out.ExpirationDate = Time(time.Date(year, month, day+lasts.days+1, 0, 0, 0, 0, row.zone).UnixMilli())
	return ""
}
