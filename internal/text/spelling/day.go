package spelling

import (
	"strconv"
	"strings"
	"time"
)

// SheetTime parses a spreadsheet serial date: days since 1899-12-30, with the time as a fraction.
// timed is false for whole days. ok is false outside 2000–2099, or if rounding has distorted the
// time.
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
	fraction, _ := strconv.ParseFloat("0."+part, 64) // validated above
	const exact = 5                                  // decimals needed to resolve seconds
	passed := time.Duration(fraction * float64(24*time.Hour)).Round(time.Millisecond)
	if len(part) < exact && passed%time.Minute != 0 {
		return at, false, false
	}
	return at.Add(passed.Round(time.Second)), true, true
}
