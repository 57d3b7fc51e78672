package discount

import (
	"encoding/json"
	"errors"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
	"pgregory.net/rapid"
)

func schedule(t failer, text string) Schedule {
	t.Helper()
	var w wire.Schedule
	if err := json.Unmarshal([]byte(text), &w); err != nil {
		t.Fatalf("%s: %v", text, err)
	}
	s, err := ReadSchedule(&w)
	if err != nil {
		t.Fatalf("%s: %v", text, err)
	}
	return s
}

func instantOf(t failer, text string) int64 {
	t.Helper()
	ms, err := coupon.ParseInstant(text)
	if err != nil {
		t.Fatalf("%s: %v", text, err)
	}
	return ms
}

// Without it a happy hour is open at the wrong hour on the two days on which the clocks
// change, or an hour a day moves through the day.
func TestSchedules(t *testing.T) {
	const start = "2026-03-01T08:00:00Z" // 09:00 in Berlin
	f := func(text, at string, want bool, from, until string) {
		t.Helper()
		s := schedule(t, text)
		open, same := s.At(instantOf(t, at), instantOf(t, start), zoneOf(t, "Europe/Berlin"))
		if got := (Interval{instantOf(t, from), instantOf(t, until)}); open != want || same != got {
			t.Errorf("%s at %s: %v from %s until %s", text, at, open, coupon.FormatInstant(same.From), coupon.FormatInstant(same.Until))
		}
	}
	const lunch = `{"validity_hours":{"daily":[{"start_time":"12:00","expiration_time":"14:00","days_of_week":[1,5]}]}}`
	f(lunch, "2026-03-02T11:00:00Z", true, "2026-03-02T11:00:00Z", "2026-03-02T13:00:00Z") // a Monday in winter
	f(lunch, "2026-03-02T10:59:59.999Z", false, "2026-03-01T23:00:00Z", "2026-03-02T11:00:00Z")
	f(lunch, "2026-03-02T13:00:00Z", false, "2026-03-02T13:00:00Z", "2026-03-02T23:00:00Z")
	f(lunch, "2026-03-03T11:00:00Z", false, "2026-03-02T23:00:00Z", "2026-03-03T23:00:00Z")
	f(lunch, "2026-03-30T10:00:00Z", true, "2026-03-30T10:00:00Z", "2026-03-30T12:00:00Z") // and in summer

	const weekend = `{"validity_day_of_week":[0,6]}`
	f(weekend, "2026-03-28T23:30:00Z", true, "2026-03-28T23:00:00Z", "2026-03-29T01:00:00Z") // up to the change
	f(weekend, "2026-03-29T12:00:00Z", true, "2026-03-29T01:00:00Z", "2026-03-29T22:00:00Z")
	f(weekend, "2026-03-29T22:00:00Z", false, "2026-03-29T22:00:00Z", "2026-03-30T22:00:00Z")

	// The hour from 2 to 3 does not exist in spring, and is there twice in autumn.
	const night = `{"validity_hours":{"daily":[{"start_time":"02:00","expiration_time":"03:00"}]}}`
	f(night, "2026-03-29T00:59:59Z", false, "2026-03-28T23:00:00Z", "2026-03-29T01:00:00Z")
	f(night, "2026-03-29T01:00:00Z", false, "2026-03-29T01:00:00Z", "2026-03-29T22:00:00Z")
	f(night, "2026-10-25T00:30:00Z", true, "2026-10-25T00:00:00Z", "2026-10-25T01:00:00Z")
	f(night, "2026-10-25T01:30:00Z", true, "2026-10-25T01:00:00Z", "2026-10-25T02:00:00Z")

	const anHourADay = `{"validity_timeframe":{"interval":"P1D","duration":"PT1H"}}`
	f(anHourADay, "2026-03-28T08:00:00Z", true, "2026-03-28T08:00:00Z", "2026-03-28T09:00:00Z")
	f(anHourADay, "2026-03-29T07:30:00Z", true, "2026-03-29T07:00:00Z", "2026-03-29T08:00:00Z") // still at nine
	f(anHourADay, "2026-03-29T08:00:00Z", false, "2026-03-29T08:00:00Z", "2026-03-30T07:00:00Z")
	f(`{"validity_timeframe":{"interval":"PT36H","duration":"PT6H"}}`, "2026-03-02T20:30:00Z", true, "2026-03-02T20:00:00Z", "2026-03-03T02:00:00Z")
	f(`{"validity_timeframe":{"interval":"P1M","duration":"P1D"}}`, "2028-03-01T08:00:00Z", true, "2028-03-01T08:00:00Z", "2028-03-02T08:00:00Z")

	s := schedule(t, anHourADay)
	if open, same := s.At(0, 1000, time.UTC); open || same != (Interval{coupon.SinceEver, 1000}) {
		t.Errorf("before the start: %v in %+v", open, same)
	}
}

// What no schedule means is refused with its field.
func TestInvalidSchedules(t *testing.T) {
	f := func(text, field string) {
		t.Helper()
		var w wire.Schedule
		if err := json.Unmarshal([]byte(text), &w); err != nil {
			t.Fatal(err)
		}
		_, err := ReadSchedule(&w)
		var bad *wire.FieldError
		if !errors.As(err, &bad) || bad.Field != field {
			t.Errorf("%s: %v, want %s refused", text, err, field)
		}
	}
	f(`{"validity_day_of_week":[7]}`, "validity_day_of_week[0]")
	f(`{"validity_day_of_week":[1,1]}`, "validity_day_of_week[1]")
	hours := func(entries string) string { return `{"validity_hours":{"daily":[` + entries + `]}}` }
	f(hours(`{"start_time":"9","expiration_time":"10:00"}`), "validity_hours.daily[0].start_time")
	f(hours(`{"start_time":"09:00","expiration_time":"24:00"}`), "validity_hours.daily[0].expiration_time")
	f(hours(`{"start_time":"22:00","expiration_time":"02:00"}`), "validity_hours.daily[0].expiration_time")
	f(hours(`{"start_time":"09:00","expiration_time":"11:00"},{"start_time":"10:00","expiration_time":"12:00","days_of_week":[1]}`), "validity_hours.daily[1]")
	frame := func(interval, duration string) string {
		return `{"validity_timeframe":{"interval":"` + interval + `","duration":"` + duration + `"}}`
	}
	for _, span := range []string{"", "P", "PT", "1D", "P1H", "PT1D", "P1.5D", "P-1D", "P0D", "P1DT", "P99999Y", "PD", "P1M1Y", "P1D1D"} {
		f(frame(span, "PT1H"), "validity_timeframe.interval")
	}
	f(frame("P1D", "PT24H"), "validity_timeframe.duration")
}

// The interval that At gives is one in which the answer is the same, for any schedule,
// zone and instant, and a later change is not overlooked.
func TestScheduleIsConstantWithinInterval(t *testing.T) {
	zones := []string{"UTC", "Europe/Berlin", "America/New_York", "Australia/Lord_Howe", "Asia/Kathmandu", "Pacific/Apia"}
	suite.Check(t, func(t *rapid.T) {
		zone := zoneOf(t, rapid.SampledFrom(zones).Draw(t, "zone"))
		s := Schedule{Days: Weekdays(rapid.IntRange(0, 126).Draw(t, "days"))}
		for range rapid.IntRange(0, 3).Draw(t, "hours") {
			from := rapid.Int64Range(0, daySeconds-1).Draw(t, "from")
			s.Hours = append(s.Hours, DayHours{Days: Weekdays(rapid.IntRange(0, 126).Draw(t, "on")), From: from,
				Until: rapid.Int64Range(from+1, daySeconds).Draw(t, "until")})
		}
		start := rapid.Int64Range(1_600_000_000_000, 1_800_000_000_000).Draw(t, "start")
		if rapid.Bool().Draw(t, "repeated") {
			s.Every = Span{Months: rapid.IntRange(0, 2).Draw(t, "months"), Days: rapid.IntRange(1, 9).Draw(t, "every"), Millis: 7_200_000}
			s.For = Span{Millis: rapid.Int64Range(1, 20*3_600_000).Draw(t, "for")}
		}
		at := rapid.Int64Range(start-1_000_000_000, start+100_000_000_000).Draw(t, "at")
		open, same := s.At(at, start, zone)
		if !same.Contains(at) {
			t.Fatalf("%d is not in %+v", at, same)
		}
		for range 10 {
			other := rapid.Int64Range(max(same.From, at-daySeconds*1000), min(same.Until, at+daySeconds*1000)-1).Draw(t, "other")
			if got := s.plainlyOpen(other, start, zone); got != open {
				t.Fatalf("open %v at %d, and %v at %d, which is in %+v", open, at, got, other, same)
			}
		}
	})
}

// plainlyOpen asks the calendar for one instant and knows nothing of intervals.
func (s *Schedule) plainlyOpen(at, start int64, zone *time.Location) bool {
	t := time.UnixMilli(at).In(zone)
	hour, minute, second := t.Clock()
	shown := int64(hour*3600 + minute*60 + second)
	open := len(s.Hours) == 0
	for _, h := range s.Hours {
		open = open || h.Days.Has(t.Weekday()) && h.From <= shown && shown < h.Until
	}
	if open = open && s.Days.Has(t.Weekday()); !open || s.Every == (Span{}) {
		return open
	}
	begin, n := time.UnixMilli(start).In(zone), 0
	if t.Before(begin) {
		return false
	}
	for !s.Every.After(begin, n+1).After(t) {
		n++
	}
	return t.Before(s.For.After(s.Every.After(begin, n), 1))
}
