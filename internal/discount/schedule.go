package discount

import (
	"time"

	"github.com/scrip-engine/scrip/internal/coupon"
)

// Schedule restricts an offer to weekdays, hours or recurring windows. The zero Schedule is always
// open.
type Schedule struct {
	Days  Weekdays
	Hours []DayHours // any of them; none is the whole day
	Every Span       // a window of length For opens at this interval from the start
	For   Span
}

// Weekdays has bit 0 for Sunday to bit 6 for Saturday; 0 is every day.
type Weekdays uint8

// Has reports whether a day is among them.
func (d Weekdays) Has(day time.Weekday) bool { return d == 0 || d>>day&1 != 0 }

// DayHours is the wall-clock range [From, Until) in seconds after midnight. Overnight hours need
// two entries.
type DayHours struct {
	Days        Weekdays
	From, Until int64
}

// Span is a duration in calendar months and days plus elapsed milliseconds.
type Span struct {
	Months, Days int
	Millis       int64
}

// After returns at plus times spans, in at's zone. Days are clamped to the end of the month.
func (s Span) After(at time.Time, times int) time.Time {
	t := at
	if months := s.Months * times; months != 0 {
		year, month, day := t.Date()
		hour, minute, second := t.Clock()
		last := time.Date(year, month+time.Month(months)+1, 0, 0, 0, 0, 0, time.UTC).Day()
		t = time.Date(year, month+time.Month(months), min(day, last), hour, minute, second, t.Nanosecond(), t.Location())
	}
	if days := s.Days * times; days != 0 {
		t = t.AddDate(0, 0, days)
	}
	return t.Add(time.Duration(s.Millis) * time.Duration(times) * time.Millisecond)
}

// approxMillis returns the length in milliseconds, assuming 30-day months.
func (s Span) approxMillis() int64 {
	return s.Millis + (int64(s.Days)+30*int64(s.Months))*daySeconds*1000
}

// At reports whether the schedule is open at the given time, and an interval over which that is
// constant. start anchors recurring windows.
func (s *Schedule) At(at, start int64, zone *time.Location) (open bool, same Interval) {
	open, same = s.checkWallClock(at, zone)
	if s.Every == (Span{}) {
		return open, same
	}
	inside, part := s.checkRecurring(at, time.UnixMilli(start).In(zone))
	return open && inside, same.Intersect(part)
}

// checkWallClock checks days and hours. Wall time is linear between zone transitions, so boundaries
// are computed arithmetically.
func (s *Schedule) checkWallClock(at int64, zone *time.Location) (open bool, same Interval) {
	if s.Days == 0 && len(s.Hours) == 0 {
		return true, Always()
	}
	t := time.UnixMilli(at).In(zone)
	_, ahead := t.Zone()
	since, until := t.ZoneBounds()
	day := dayOf(t)
	midnight := day*daySeconds - int64(ahead)
	shown := t.Unix() - midnight
	weekday := time.Weekday(mod(day+int64(time.Thursday), 7))
	open = s.Days.Has(weekday) && len(s.Hours) == 0
	from, next := int64(0), int64(daySeconds)
	for _, h := range s.Hours {
		if !h.Days.Has(weekday) {
			continue
		}
		open = open || s.Days.Has(weekday) && h.From <= shown && shown < h.Until
		for _, edge := range [...]int64{h.From, h.Until} {
			if edge <= shown {
				from = max(from, edge)
			} else {
				next = min(next, edge)
			}
		}
	}
	same = Interval{From: (midnight + from) * 1000, Until: (midnight + next) * 1000}
	if !since.IsZero() {
		same.From = max(same.From, since.UnixMilli())
	}
	if until.After(t) { // see startOfDay
		same.Until = min(same.Until, until.UnixMilli())
	}
	return open, same
}

// checkRecurring checks the recurring window.
func (s *Schedule) checkRecurring(at int64, start time.Time) (open bool, same Interval) {
	if at < start.UnixMilli() {
		return false, Interval{From: coupon.SinceEver, Until: start.UnixMilli()}
	}
	begins := func(n int) int64 { return s.Every.After(start, n).UnixMilli() }
	n := int((at - start.UnixMilli()) / s.Every.approxMillis())
	for n > 0 && begins(n) > at {
		n--
	}
	for begins(n+1) <= at {
		n++
	}
	begin := begins(n)
	end := s.For.After(time.UnixMilli(begin).In(start.Location()), 1).UnixMilli()
	if at < end {
		return true, Interval{From: begin, Until: min(end, begins(n+1))}
	}
	return false, Interval{From: end, Until: begins(n + 1)}
}

// ScheduleHoursMax allows three ranges per weekday.
const ScheduleHoursMax = 21

// opensStepsMax is how many changes Opens looks ahead.
const opensStepsMax = 200

// Opens returns the next time the schedule is open, within a bounded lookahead.
func (s *Schedule) Opens(at, start int64, zone *time.Location) (int64, bool) {
	for range opensStepsMax {
		open, same := s.At(at, start, zone)
		if open {
			return at, true
		}
		if same.Until == coupon.ForEver {
			break
		}
		at = same.Until
	}
	return 0, false
}
