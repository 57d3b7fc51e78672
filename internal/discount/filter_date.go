package discount

import (
	"encoding/json"
	"strconv"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/internal/money"
)

// dateTest compares a date with today, so its result changes over time.
type dateTest struct {
	// unit is a day, week (from Monday), month or year. shift is 0 for the current one, 1 for the
	// next and -1 for the last. yearly ignores the year, as for birthdays.
	unit   dateUnit
	shift  int
	yearly bool

	// Without a unit, days is the distance into the past; negative is the future.
	operator operator
	days     int
}

type dateUnit uint8

const (
	dayUnit dateUnit = iota + 1
	weekUnit
	monthUnit
	yearUnit
)

// datePeriods lists the period operators. An _md suffix ignores the year.
var datePeriods = map[string]dateTest{
	"$today": {unit: dayUnit}, "$tomorrow": {unit: dayUnit, shift: 1}, "$yesterday": {unit: dayUnit, shift: -1},
	"$this_week": {unit: weekUnit}, "$next_week": {unit: weekUnit, shift: 1}, "$last_week": {unit: weekUnit, shift: -1},
	"$this_month": {unit: monthUnit}, "$next_month": {unit: monthUnit, shift: 1}, "$last_month": {unit: monthUnit, shift: -1},
	"$this_year": {unit: yearUnit}, "$next_year": {unit: yearUnit, shift: 1}, "$last_year": {unit: yearUnit, shift: -1},
}

// dateDistances are the operators with a number of days.
var dateDistances = map[string]struct {
	operator operator
	ahead    bool
}{
	"$is_days_ago": {opIs, false}, "$is_days_in_future": {opIs, true},
	"$more_than_ago": {opMore, false}, "$less_than_ago": {opLess, false},
	"$more_than_future": {opMore, true}, "$less_than_future": {opLess, true},
}

// isBirth reports whether field recurs yearly.
func isBirth(field string) bool { return field == "birthdate" || field == "birthday" }

func readDateTest(path, field, spelling string, values []json.RawMessage) (t dateTest, ok bool, err error) {
	name, yearly := strings.CutSuffix(spelling, "_md")
	if t, ok = datePeriods[name]; ok {
		if len(values) != 1 || unquoted(values[0]) != "true" && string(values[0]) != `""` {
			return t, true, badFilter(path, "must be [true]")
		}
		t.yearly = yearly || isBirth(field)
		return t, true, nil
	}
	distance, ok := dateDistances[spelling]
	if !ok {
		return t, false, nil
	}
	if len(values) != 1 {
		return t, true, badFilter(path, "must have one number of days")
	}
	n, err := money.ParseInt([]byte(unquoted(values[0])))
	if err != nil || n < 0 || n > daysMax {
		return t, true, badFilter(path, "must have a whole number of days from 0")
	}
	t.operator, t.days = distance.operator, int(n)
	if distance.ahead {
		t.days = -t.days
		switch t.operator { // more days ahead are fewer days ago
		case opMore:
			t.operator = opLess
		case opLess:
			t.operator = opMore
		}
	}
	return t, true, nil
}

// daysMax is a thousand years.
const daysMax = 365_250

func (t *dateTest) meets(now time.Time, value []byte) bool {
	day, ok := dayIn(value, now.Location())
	if !ok {
		return false
	}
	today := civil(now)
	if t.unit == 0 {
		ago := daysBetween(day, today)
		if t.operator != opIs && (t.days > 0 && ago < 0 || t.days < 0 && ago > 0) {
			return false // "fewer than 3 days ago" excludes the future
		}
		return t.operator.holds(ago - t.days)
	}
	from, to := t.period(today)
	if !t.yearly {
		return !day.Before(from) && day.Before(to)
	}
	for year := from.Year(); year <= to.Year(); year++ { // a week may lie in two years
		// 29 February rolls over to 1 March
		anniversary := time.Date(year, day.Month(), day.Day(), 0, 0, 0, 0, time.UTC)
		if !anniversary.Before(from) && anniversary.Before(to) {
			return true
		}
	}
	return false
}

// meetsAge applies generic operators to a date: "more than 10" means days ago, and "is 2026-01-02"
// the whole day.
func (t *test) meetsAge(now time.Time, value []byte) bool {
	if t.operator == opIs {
		return t.namesDay(now, value)
	}
	if t.operator < opMore || t.operator > opAtMost {
		return false
	}
	day, ok := dayIn(value, now.Location())
	if !ok || len(t.values) != 1 || !t.values[0].numeric {
		return false
	}
	days := daysBetween(day, civil(now))
	ago, _ := readNumber(strconv.Itoa(days))
	return days >= 0 && t.operator.holds(ago.compare(t.values[0].number))
}

// namesDay reports whether one of the values is the day of a date.
func (t *test) namesDay(now time.Time, value []byte) bool {
	for i := range t.values {
		if len(t.values[i].text) != len(time.DateOnly) || t.values[i].numeric {
			continue
		}
		if day, ok := dayIn(value, now.Location()); ok && day.Format(time.DateOnly) == t.values[i].text {
			return true
		}
	}
	return false
}

func daysBetween(from, to time.Time) int { return int(to.Sub(from) / (24 * time.Hour)) }

// period returns the half-open range of days.
func (t *dateTest) period(today time.Time) (from, to time.Time) {
	switch t.unit {
	case dayUnit:
		from = today.AddDate(0, 0, t.shift)
		return from, from.AddDate(0, 0, 1)
	case weekUnit:
		from = today.AddDate(0, 0, 7*t.shift-(int(today.Weekday())+6)%7)
		return from, from.AddDate(0, 0, 7)
	case monthUnit:
		from = time.Date(today.Year(), today.Month()+time.Month(t.shift), 1, 0, 0, 0, 0, time.UTC)
		return from, from.AddDate(0, 1, 0)
	}
	from = time.Date(today.Year()+t.shift, 1, 1, 0, 0, 0, 0, time.UTC)
	return from, from.AddDate(1, 0, 0)
}

// civil returns the local date as midnight UTC, so that every day has 24 hours.
func civil(at time.Time) time.Time {
	y, m, d := at.Date()
	return time.Date(y, m, d, 0, 0, 0, 0, time.UTC)
}

// dayIn parses a date, or converts a timestamp to its date in zone.
func dayIn(value []byte, zone *time.Location) (time.Time, bool) {
	var text string
	if len(value) == 0 || json.Unmarshal(value, &text) != nil {
		return time.Time{}, false
	}
	if day, err := time.Parse(time.DateOnly, text); err == nil {
		return day, true
	}
	at, err := time.Parse(time.RFC3339, text)
	return civil(at.In(zone)), err == nil
}
