package discount

import (
	"testing"
	"time"
	_ "time/tzdata" // the machine's own may lack zones, and years

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"pgregory.net/rapid"
)

func zoneOf(t failer, name string) *time.Location {
	t.Helper()
	zone, err := time.LoadLocation(name)
	if err != nil {
		t.Fatalf("%v", err)
	}
	return zone
}

type failer interface {
	Helper()
	Fatalf(format string, args ...any)
}

// Without this "one a day" gives two on the day on which the clocks change, or a
// shop in Kiritimati begins its day at noon. Each line has an instant, and the first
// instants of its period and of the next.
func TestPeriods(t *testing.T) {
	is := func(zone string, p Period, at, from, until string) {
		t.Helper()
		instant := func(text string) int64 {
			ms, err := coupon.ParseInstant(text)
			if err != nil {
				t.Fatalf("%s: %v", text, err)
			}
			return ms
		}
		want := Interval{instant(from), instant(until)}
		got, ok := p.At(instant(at), zoneOf(t, zone))
		if !ok || got != want {
			t.Errorf("%s of %s in %s: %s to %s, want %s to %s", p, at, zone,
				coupon.FormatInstant(got.From), coupon.FormatInstant(got.Until), from, until)
		}
	}
	is("UTC", Day, "2026-03-01T00:00:00Z", "2026-03-01T00:00:00Z", "2026-03-02T00:00:00Z")
	is("UTC", Day, "2026-03-01T23:59:59.999Z", "2026-03-01T00:00:00Z", "2026-03-02T00:00:00Z")
	is("UTC", Day, "1969-12-31T23:59:59.999Z", "1969-12-31T00:00:00Z", "1970-01-01T00:00:00Z")
	is("UTC", Week, "2026-03-01T12:00:00Z", "2026-02-23T00:00:00Z", "2026-03-02T00:00:00Z") // a Sunday
	is("UTC", Week, "2026-03-02T00:00:00Z", "2026-03-02T00:00:00Z", "2026-03-09T00:00:00Z") // a Monday
	is("UTC", Week, "1969-12-31T00:00:00Z", "1969-12-29T00:00:00Z", "1970-01-05T00:00:00Z")
	is("UTC", Month, "2028-02-29T12:00:00Z", "2028-02-01T00:00:00Z", "2028-03-01T00:00:00Z")
	is("UTC", Month, "2026-12-31T23:59:59.999Z", "2026-12-01T00:00:00Z", "2027-01-01T00:00:00Z")

	// The ends of the world.
	is("Pacific/Kiritimati", Day, "2026-06-01T09:59:59.999Z", "2026-05-31T10:00:00Z", "2026-06-01T10:00:00Z")
	is("Pacific/Kiritimati", Month, "2026-05-31T10:00:00Z", "2026-05-31T10:00:00Z", "2026-06-30T10:00:00Z")
	is("Etc/GMT+12", Day, "2026-06-01T11:59:59.999Z", "2026-05-31T12:00:00Z", "2026-06-01T12:00:00Z")

	// Days of 23 and 25 hours.
	is("Europe/Berlin", Day, "2026-03-29T10:00:00Z", "2026-03-28T23:00:00Z", "2026-03-29T22:00:00Z")
	is("Europe/Berlin", Day, "2026-10-25T10:00:00Z", "2026-10-24T22:00:00Z", "2026-10-25T23:00:00Z")
	is("Europe/Berlin", Month, "2026-03-29T10:00:00Z", "2026-02-28T23:00:00Z", "2026-03-31T22:00:00Z")

	// Midnight does not exist: from 23:59 to 01:00.
	is("America/Havana", Day, "2026-03-08T12:00:00Z", "2026-03-08T05:00:00Z", "2026-03-09T04:00:00Z")
	is("Africa/Cairo", Day, "2026-04-24T10:00:00Z", "2026-04-23T22:00:00Z", "2026-04-24T21:00:00Z")
	// Midnight comes twice: from 00:59 back to 00:00.
	is("America/Havana", Day, "2026-11-01T04:30:00Z", "2026-11-01T04:00:00Z", "2026-11-02T05:00:00Z")
	// The last hour comes twice: from 24:00 back to 23:00. And midnight too, with an hour
	// of the day before in between: from 00:01 back to 23:01.
	is("America/Sao_Paulo", Day, "2019-02-17T02:30:00Z", "2019-02-16T02:00:00Z", "2019-02-17T03:00:00Z")
	is("America/St_Johns", Day, "2010-11-07T03:00:00Z", "2010-11-07T02:30:00Z", "2010-11-08T03:30:00Z")

	// Samoa had no 30 December 2011.
	is("Pacific/Apia", Day, "2011-12-30T09:59:59.999Z", "2011-12-29T10:00:00Z", "2011-12-30T10:00:00Z")
	is("Pacific/Apia", Day, "2011-12-30T10:00:00Z", "2011-12-30T10:00:00Z", "2011-12-31T10:00:00Z")
	is("Pacific/Apia", Week, "2011-12-30T10:00:00Z", "2011-12-26T10:00:00Z", "2012-01-01T10:00:00Z")
	// Kwajalein had no 21 August 1993.
	is("Pacific/Kwajalein", Day, "1993-08-21T12:00:00Z", "1993-08-21T12:00:00Z", "1993-08-22T12:00:00Z")

	if always, ok := AllTime.At(0, time.UTC); !ok || always != Always() {
		t.Errorf("all time is %v", always)
	}
	if _, ok := Period("fortnight").At(0, time.UTC); ok {
		t.Error("a period that nobody knows has ends")
	}
}

// Without this the last day of a leap year never ends, and nothing is answered on it.
func TestLeapYearsHaveALastDay(t *testing.T) {
	for name, begins := range map[string]string{
		"Europe/Berlin": "2048-12-30T23:00:00Z", "America/New_York": "2048-12-31T05:00:00Z", "Australia/Sydney": "2048-12-30T13:00:00Z",
	} {
		from, err := time.Parse(time.RFC3339, begins)
		if err != nil {
			t.Fatal(err)
		}
		for _, away := range []time.Duration{0, time.Hour, 23 * time.Hour} {
			got, _ := Day.At(from.Add(away).UnixMilli(), zoneOf(t, name))
			if want := (Interval{From: from.UnixMilli(), Until: from.Add(24 * time.Hour).UnixMilli()}); got != want {
				t.Errorf("%s: %v, want %v", name, got, want)
			}
		}
	}
}

// Periods of one kind must lie end to end and be those of the calendar, or a use is
// counted in two of them or in none. The plain form looks at what the calendar
// showed in every minute of the day before.
func TestPeriodsFollowCalendar(t *testing.T) {
	zones := []string{"UTC", "Etc/GMT-14", "Etc/GMT+12", "Europe/Berlin", "Europe/Dublin", "Africa/Casablanca",
		"Africa/Cairo", "Africa/Monrovia", "America/Havana", "America/St_Johns", "America/Sao_Paulo", "America/Scoresbysund",
		"America/Nuuk", "Antarctica/Troll", "Asia/Amman", "Asia/Beirut", "Asia/Gaza", "Asia/Tehran", "Asia/Pyongyang",
		"Australia/Lord_Howe", "Pacific/Apia", "Pacific/Kiritimati", "Pacific/Kwajalein", "Pacific/Chatham"}
	suite.Check(t, func(t *rapid.T) {
		zone := zoneOf(t, rapid.SampledFrom(zones).Draw(t, "zone"))
		p := rapid.SampledFrom([]Period{Day, Week, Month}).Draw(t, "period")
		at := rapid.Int64Range(0, 2_500_000_000).Draw(t, "second")
		if change, _ := time.Unix(at, 0).In(zone).ZoneBounds(); !change.IsZero() && rapid.Bool().Draw(t, "near a change") {
			at = max(0, change.Unix()) + rapid.Int64Range(-100_000, 100_000).Draw(t, "away")
		}
		at = at*1000 + rapid.Int64Range(0, 999).Draw(t, "millisecond")
		got, ok := p.At(at, zone)
		if !ok || !got.Contains(at) {
			t.Fatalf("%d is not in its own period %v", at, got)
		}
		shown := plainPeriod(p, at, zone)
		if plainPeriod(p, got.From, zone) != shown || plainPeriod(p, got.Until-1, zone) != shown {
			t.Fatalf("%v begins or ends in another period than %s", got, shown)
		}
		before, _ := p.At(got.From-1, zone)
		after, _ := p.At(got.Until, zone)
		if before.Until != got.From || after.From != got.Until {
			t.Fatalf("%v, %v, %v do not lie end to end", before, got, after)
		}
		if plainPeriod(p, got.From-1, zone) == shown || plainPeriod(p, got.Until, zone) == shown {
			t.Fatalf("%v is not the whole of %s", got, shown)
		}
	})
}

// plainPeriod names the period by the latest date that the calendar has shown. Clocks
// go back by a day at most, and never to leave a date that was shown for less than a
// minute.
func plainPeriod(p Period, at int64, zone *time.Location) string {
	latest := ""
	for back := range int64(25 * 60) {
		t := time.UnixMilli(at - back*60_000).In(zone)
		date := t.Format(time.DateOnly)
		if date > latest {
			latest = date
		}
	}
	date, err := time.Parse(time.DateOnly, latest)
	if err != nil {
		panic(err)
	}
	switch p {
	case Week:
		for date.Weekday() != time.Monday {
			date = date.AddDate(0, 0, -1)
		}
	case Month:
		date = date.AddDate(0, 0, 1-date.Day())
	}
	return date.Format(time.DateOnly)
}

// It is asked for every use that counts under a limit of a period.
func BenchmarkPeriodAt(b *testing.B) {
	zone := zoneOf(b, "Europe/Berlin")
	b.ReportAllocs()
	for b.Loop() {
		if _, ok := Month.At(1_790_000_000_000, zone); !ok {
			b.Fatal("no period")
		}
	}
}
