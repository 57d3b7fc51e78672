package codefile

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
	"github.com/scrip-engine/scrip/internal/text/spelling"
	"github.com/scrip-engine/scrip/wire"
)

// Weekday and hour phrases: Mon-Fri, weekends, 3pm-5pm. Any unknown word rejects the cell.

const daysInWeek = 7

func csvDays(row *csvRow, cell string) *wire.FieldError {
	if spelling.IsPlaceholder(cell) {
		return nil
	}
	set, ok := parseDays(cell)
	if !ok {
		return cellError(cell, "is not a list of weekdays: use values like Tuesday, Mon-Fri, weekends or not Saturday")
	}
	row.out.ValidityDayOfWeek = nil
	for day := range daysInWeek {
		if set[day] && slices.Contains(set[:], false) {
			row.out.ValidityDayOfWeek = append(row.out.ValidityDayOfWeek, int64(day))
		}
	}
	return nil
}

var dayWord = regexp.MustCompile(`(?i:week-ends?)|[\pL\pN]+|[-–]`)

// parseDays returns a set of weekdays, indexed from Sunday.
func parseDays(cell string) (set [daysInWeek]bool, ok bool) {
	last, through, works := -1, false, true
	for _, word := range dayWord.FindAllString(cell, -1) {
		word = spelling.Fold(word)
		day, days := weekdayOf(word), []int(nil)
		switch {
		case word == "", vocabulary.IsName(vocabulary.ThroughWords, word):
			through = last >= 0
		case vocabulary.IsName(vocabulary.BesideDayWords, word):
		case excludes(word):
			if !slices.Contains(set[:], true) {
				set = [...]bool{true, true, true, true, true, true, true}
			}
			last, works = -1, false
		case vocabulary.IsName(vocabulary.EveryDayWords, word):
			days = []int{0, 1, 2, 3, 4, 5, 6}
		case vocabulary.IsName(vocabulary.WeekendWords, word):
			days = []int{6, 0}
		case vocabulary.IsName(vocabulary.WorkdayWords, word):
			days = []int{1, 2, 3, 4, 5}
		case day < 0:
			return set, false
		default:
			for days = []int{day}; through && last != day; last = (last + 1) % daysInWeek {
				days = append(days, last)
			}
			last, through = day, false
		}
		for _, day := range days {
			set[day], ok = works, true
		}
	}
	return set, ok && !through && slices.Contains(set[:], true)
}

// weekdayOf parses a weekday name, prefix or API number. It returns -1 if unknown or ambiguous:
// "do" is Thursday in German and Sunday in Spanish.
func weekdayOf(word string) int {
	if n, err := strconv.Atoi(word); err == nil && n < daysInWeek {
		return n
	}
	word, found := vocabulary.WithoutAccents(word), -1
	for day, called := range vocabulary.Days {
		for name := range strings.FieldsSeq(vocabulary.WithoutAccents(called.Names)) {
			if len(word) < 2 || !strings.HasPrefix(name, word) && word != name+"s" {
				continue
			}
			if found >= 0 && found != day {
				return -1
			}
			found = day
		}
	}
	return found
}

const clockForm = `([0-9]{1,2})(?:[:.h]([0-9]{2})|h)?\s*(am|pm)?`

var hoursForm = regexp.MustCompile(`^` + clockForm + `\s*(-|–|\pL+)\s*` + clockForm + `$`)

// csvHours parses comma-separated time ranges.
func csvHours(row *csvRow, cell string) *wire.FieldError {
	if spelling.IsPlaceholder(cell) {
		return nil
	}
	hours := new(wire.ValidityHours)
	for part := range strings.SplitSeq(strings.ToLower(cell), ",") {
		m := hoursForm.FindStringSubmatch(strings.TrimSpace(part))
		if m == nil || spelling.Fold(m[4]) != "" && !vocabulary.IsName(vocabulary.ThroughWords, m[4]) {
			return cellError(cell, msgInvalidHours)
		}
		from, until := minuteOf(m[1], m[2], cmp.Or(m[3], m[7])), minuteOf(m[5], m[6], m[7])
		if until == 0 {
			until = minutesInDay
		}
		if m[3] == "" && from >= until { // 9-5pm
			from = minuteOf(m[1], m[2], "")
		}
		if from < 0 || from >= until || until > minutesInDay {
			return cellError(cell, msgInvalidHours)
		}
		clock := func(minute int) string { return fmt.Sprintf("%02d:%02d", minute%minutesInDay/60, minute%60) }
		hours.Daily = append(hours.Daily, wire.DailyHours{StartTime: clock(from), ExpirationTime: clock(until)})
	}
	row.out.ValidityHours = hours
	return nil
}

const (
	minutesInDay    = 24 * 60
	msgInvalidHours = "is not a time range within one day: use 15:00-17:30 or, across midnight, 22:00-24:00, 00:00-02:00"
)

// minuteOf returns minutes since midnight, or -1 if invalid.
func minuteOf(hour, minute, half string) int {
	h, _ := spelling.PlainDigits([]byte(hour)) // validated by hoursForm
	m, _ := spelling.PlainDigits([]byte(cmp.Or(minute, "0")))
	if m >= 60 || half != "" && h > 12 {
		return -1
	}
	if half != "" {
		h %= 12
	}
	if half == "pm" {
		h += 12
	}
	return int(h*60 + m)
}
