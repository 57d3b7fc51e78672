package spelling

import (
	"strconv"
	"strings"
	"time"
)

// SheetTime reads a moment that stands there as a spreadsheet counts: the days since the end of 1899, and behind
// the point the part of one that has passed. A whole number is a day, without a time. ok is false for any other text,
// for days of other centuries, and where the time was rounded to seconds that nobody wrote.
func SheetTime(text string) (at time.Time, timed, ok bool) {
	whole, part := text, ""
	if mark := strings.IndexAny(text, ".,"); mark > 0 {
		whole, part = text[:mark], strings.TrimRight(text[mark+1:], "0")
	}
	if len(whole) != len("46392") {
		return at, false, false
	}
	days, err := strconv.Atoi(whole)
	if err != nil || days < 36_526 || days > 73_050 || strings.Trim(part, Digits) != "" || len(part) > 15 {
		return at, false, false
	}
	at = time.Date(1899, 12, 30+days, 0, 0, 0, 0, time.UTC)
	if part == "" {
		return at, false, true
	}
	fraction, _ := strconv.ParseFloat("0."+part, 64) // digits always go
	const exact = 5                                  // places in which a day has every second
	passed := time.Duration(fraction * float64(24*time.Hour)).Round(time.Millisecond)
	if len(part) < exact && passed%time.Minute != 0 {
		return at, false, false
	}
	return at.Add(passed.Round(time.Second)), true, true
}
