package codefile

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
	"github.com/scrip-engine/scrip/internal/text/datetext"
	"github.com/scrip-engine/scrip/internal/text/spelling"
	"github.com/scrip-engine/scrip/wire"
)

// Start and expiration dates, including phrases: "until 31.12.2027", "end of March 2027", "12
// months".

type relativeExpiry struct {
	months, days int
	deferredCell
}

func startOf(r *csvRow) *wire.Time      { return &r.out.StartDate }
func expirationOf(r *csvRow) *wire.Time { return &r.out.ExpirationDate }

func (row *csvRow) date(cell string, end bool, at func(*csvRow) *wire.Time) *wire.FieldError {
	if row.column.utc && strings.Contains(cell, ":") {
		cell += "Z" // an explicit offset takes precedence
	}
	t, problem := wire.Time(0), ""
	if row.column.fromFix {
		t, problem = row.analyzer.parseFixDate(cell, end)
	} else {
		t, problem = row.analyzer.date(row.column.header, cell, row.line, end)
	}
	if problem == datetext.MsgInvalidDate && end {
		if read, bad := row.parseExpiryPhrase(cell); read {
			return bad
		}
	}
	if problem != "" {
		return cellError(cell, problem)
	}
	if *at(row) = t; end {
		row.expiry = relativeExpiry{}
	}
	return nil
}

// parseExpiryPhrase parses an expiration phrase and reports whether cell is one.
func (row *csvRow) parseExpiryPhrase(cell string) (read bool, bad *wire.FieldError) {
	if expiry, ok := parseRelativeExpiry(cell); ok {
		expiry.deferredCell = deferredCell{row.column, cell}
		row.expiry, row.inPhrase = expiry, true
		return true, nil
	}
	switch from, until := parseDateRange(cell); {
	case until == "":
		return false, nil
	case from != "":
		return true, cmp.Or(row.date(from, false, startOf), row.date(until, true, expirationOf))
	default:
		return true, row.date(until, true, expirationOf)
	}
}

func isExpiryPhrase(cell string) bool {
	if !strings.Contains(cell, " ") || !strings.ContainsAny(cell, digits) {
		return false
	}
	_, expiry := parseRelativeExpiry(cell)
	_, until := parseDateRange(cell)
	return expiry || until != ""
}

// parseDateRange parses "until DATE", or two dates separated by such a word or a dash.
func parseDateRange(cell string) (from, until string) {
	isDate := func(text string) bool {
		_, none, problem := datetext.Parse(text)
		return strings.Trim(text, digits) != "" && !none && problem == ""
	}
	if day, match := withoutWords(strings.TrimSpace(cell), vocabulary.EndOfWords, ""); match {
		if len(day) == len("2027") && strings.HasPrefix(day, "20") {
			day = "12/" + day
		}
		if isDate(day) {
			return "", day
		}
	}
	match := strings.Fields(cell)
	for i, word := range match {
		between := strings.Trim(word, "-–") == "" || vocabulary.IsName(vocabulary.ThroughWords, spelling.Fold(word))
		if from, until := strings.Join(match[:i], " "), strings.Join(match[i+1:], " "); between && isDate(from) && isDate(until) {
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

// parseRelativeExpiry parses phrases such as "12 months" or "valid for 1 year from purchase".
func parseRelativeExpiry(cell string) (expiry relativeExpiry, ok bool) {
	const limit = 9999
	tokens := slices.DeleteFunc(strings.Fields(cell), func(word string) bool { return vocabulary.IsName(vocabulary.BesideLastingWords, spelling.Fold(word)) })
	if len(tokens) != 2 {
		return expiry, false
	}
	n, ok := spelling.PlainDigits([]byte(tokens[0]))
	if !ok || n < 1 || n > limit {
		return expiry, false
	}
	switch unit := spelling.Fold(tokens[1]); {
	case vocabulary.IsName(vocabulary.DayUnits, unit):
		expiry.days = int(n)
	case vocabulary.IsName(vocabulary.WeekUnits, unit):
		expiry.days = daysInWeek * int(n)
	case vocabulary.IsName(vocabulary.MonthUnits, unit):
		expiry.months = int(n)
	case vocabulary.IsName(vocabulary.YearUnits, unit):
		expiry.months = 12 * int(n)
	}
	return expiry, expiry.days+expiry.months > 0
}

// resolveRelativeExpiry computes a relative expiration from the start date, or else the issue date. The
// last day is included.
func (v *VoucherCSV) resolveRelativeExpiry(row *csvRow, cells []string) (failed string) {
	expiry := &row.expiry
	if expiry.column == nil {
		return ""
	}
	from := row.out.StartDate
	for i := 0; from == 0 && i < len(cells); i++ {
		if c := &v.columns[i]; vocabulary.IsName(vocabulary.IssuedNames, spelling.Fold(c.header)) && row.isDay(cells[i]) {
			var problem string
			if from, problem = row.analyzer.date(c.header, cells[i], row.line, false); problem != "" {
				return wire.PrefixField(c.header, cellError(cells[i], problem)).Error()
			}
		}
	}
	if from == 0 {
		return wire.PrefixField(expiry.column.header, cellError(expiry.cell, "is relative to a date that the row lacks: set its start or expiration date")).Error()
	}
	year, month, day := time.UnixMilli(int64(from)).In(row.zone).Date()
	month += time.Month(expiry.months)
	day = min(day, time.Date(year, month+1, 0, 0, 0, 0, 0, time.UTC).Day()) // a month from 31 January is the end of February
	row.out.ExpirationDate = wire.Time(time.Date(year, month, day+expiry.days+1, 0, 0, 0, 0, row.zone).UnixMilli())
	return ""
}
