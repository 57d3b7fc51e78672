package orders

import (
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/internal/text/spelling"
	"github.com/scrip-engine/scrip/wire"
)

const dayMillis = 24 * 60 * 60 * 1000

var (
	// Spreadsheets and databases pad a date with midnight, and a time with some date.
	midnightSuffix = regexp.MustCompile(`(?i)[ T](0?0:00(:00(\.0+)?)?|12:00(:00)? ?AM) ?(Z|UTC|[+-][0-9:]+)?$`)
	datePrefix     = regexp.MustCompile(`^\d{1,4}[-/.]\d{1,2}[-/.]\d{1,4}[ T]+(\d)`)

	timeWithoutColon = regexp.MustCompile(`^\d{1,2}[.h]\d\d(\.\d\d)?$`) // 9.05 or 9h05
	colons           = strings.NewReplacer(".", ":", "h", ":")
)

// date returns when the row's order was placed.
func (r *row) date(o *Order) wire.Time { return r.dateAndTime(o, r.get(placed), r.get(timeOfDay)) }

// dateAndTime combines two cells. A date that has a time of its own keeps it.
func (r *row) dateAndTime(o *Order, date, clock string) wire.Time {
	if clock == "" || codefile.CellValue(clock) == "" {
		return r.parseDate(o, date, r.options.Zone)
	}

	dateOnly := midnightSuffix.ReplaceAllString(date, "")
	day := r.parseDate(o, dateOnly, time.UTC)
	if strings.Contains(dateOnly, ":") || day%dayMillis != 0 || day == 0 {
		return r.parseDate(o, date, r.options.Zone)
	}

	at := timeOn(time.UnixMilli(int64(day)).UTC().Format(time.DateOnly), clock, r.options.Zone)
	if at == 0 {
		r.rejectCell(o, timeOfDay, clock, ", but must be a time like 14:30")
	}

	return at
}

func isTimeOfDay(cell string) bool { return timeOn("2000-01-31", cell, time.UTC) != 0 }

// timeOn returns a wall-clock time on an ISO date, or 0 if it is invalid.
func timeOn(day, clock string, zone *time.Location) wire.Time {
	if at, ok := plainTime(day+" "+clock, zone); ok {
		return at
	}

	clock = datePrefix.ReplaceAllString(spelling.ASCII(clock), "$1")
	fraction, err := strconv.ParseFloat(strings.Replace(clock, ",", ".", 1), 64)

	switch {
	case timeWithoutColon.MatchString(clock):
		clock = colons.Replace(clock)
	case err == nil && fraction > 0 && fraction < 1: // of a day, in an unformatted cell
		clock = time.UnixMilli(int64(fraction * dayMillis)).UTC().Round(time.Second).Format(time.TimeOnly)
	}

	times, _ := codefile.ParseDates([]string{day + " " + clock}, zone) // an ISO date is never ambiguous

	return times[0]
}
