package discount

import "time"

// Period is the calendar window of a usage limit.
type Period string

// The periods. AllTime is one that never ends.
const (
	AllTime Period = ""
	Day     Period = "day"
	Week    Period = "week" // begins on Monday
	Month   Period = "month"
)

// At returns the period containing at in zone, or false if p is invalid. Consecutive periods have
// no gaps, even across midnight clock changes:
//
//   - A day starts when its date first appears, such as 01:00 if midnight is skipped. If clocks go
//     back from 00:01 to 23:01, the repeated hour belongs to the new day.
//   - A skipped day is no period, and a repeated day is one.
//
// Time zone data varies by machine and over time, so bounds are computed once before proposing and
// carried in the command (P9).
func (p Period) At(at int64, zone *time.Location) (Interval, bool) {
	if p == AllTime {
		return Always(), true
	}
	today := dayOf(time.UnixMilli(at).In(zone))
	for startOfDay(today+1, zone) <= at { // the first midnight starts the day
		today++
	}
	first, next := today, today+1
	switch p {
	case Day:
	case Week:
		first = today - mod(today-monday, 7)
		next = first + 7
	case Month:
		year, month, _ := time.Unix(today*daySeconds, 0).UTC().Date()
		first = dayOf(time.Date(year, month, 1, 0, 0, 0, 0, time.UTC))
		next = dayOf(time.Date(year, month+1, 1, 0, 0, 0, 0, time.UTC))
	default:
		return Interval{}, false
	}
	return Interval{From: startOfDay(first, zone), Until: startOfDay(next, zone)}, true
}

// Days are local dates counted from 1 January 1970.
const (
	daySeconds = 24 * 60 * 60
	monday     = 4 // 5 January 1970
	// maxZoneOffset exceeds the largest historical UTC offset, just over 15 hours in Russian Alaska.
	maxZoneOffset = 16 * 60 * 60
)

func dayOf(t time.Time) int64 {
	_, ahead := t.Zone()
	shown := t.Unix() + int64(ahead)
	return (shown - mod(shown, daySeconds)) / daySeconds
}

// mod is the remainder that is never negative.
func mod(a, b int64) int64 { return (a%b + b) % b }

// startOfDay returns the first instant at which the date in zone is day or later. It walks zone
// transitions from the earliest possible start.
func startOfDay(day int64, zone *time.Location) int64 {
	midnight := day * daySeconds
	t := time.Unix(midnight-maxZoneOffset, 0).In(zone)
	for {
		_, ahead := t.Zone()
		since, until := t.ZoneBounds()
		if !until.IsZero() && !until.After(t) {
			// For rule-based zones, ZoneBounds ends a leap year a day early. See
			// TestLeapYearsHaveALastDay.
			until = t.Add(daySeconds * time.Second)
		}
		begins := midnight - int64(ahead)
		if !since.IsZero() {
			begins = max(begins, since.Unix()) // midnight was skipped
		}
		if until.IsZero() || begins < until.Unix() {
			return begins * 1000
		}
		t = until
	}
}
