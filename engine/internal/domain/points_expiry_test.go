package domain

import (
	"testing"
	"time"

	"github.com/scrip-engine/scrip/wire"
)

// Without it points end a day or a year off what the program promises.
func TestPointsExpireAtEndOfDay(t *testing.T) {
	zone, err := time.LoadLocation("Europe/Berlin")
	if err != nil {
		t.Fatal(err)
	}
	f := func(rules, came, last string) {
		t.Helper()
		w := expiration(t, rules)
		if field, reason := CheckPointsExpiry(w); reason != "" {
			t.Fatalf("%s: %s %s", rules, field, reason)
		}
		at, err := time.ParseInLocation("2006-01-02 15:04", came, zone)
		if err != nil {
			t.Fatal(err)
		}
		until := pointsExpiryAt(w, zone, at.UnixMilli())
		if got := LastDay(until, zone); got != last || !time.UnixMilli(until).In(zone).Equal(atMidnight(t, last, zone)) {
			t.Errorf("%s: points of %s end with %s, at %v; want %s", rules, came, got, time.UnixMilli(until).In(zone), last)
		}
	}
	f(`{"period_type":"MONTH","period_value":1}`, "2026-01-31 12:00", "2026-02-28")
	f(`{"period_type":"MONTH","period_value":12}`, "2026-03-28 23:59", "2027-03-28")
	f(`{"period_type":"MONTH","period_value":24}`, "2026-12-31 00:00", "2028-12-31")
	f(`{"period_type":"MONTH","period_value":2,"rounding_type":"END_OF_MONTH"}`, "2026-12-05 12:00", "2027-02-28")
	f(`{"period_type":"MONTH","period_value":1,"rounding_type":"END_OF_QUARTER"}`, "2026-03-05 12:00", "2026-06-30")
	f(`{"period_type":"MONTH","period_value":3,"rounding_type":"END_OF_HALF_YEAR"}`, "2026-03-05 12:00", "2026-06-30")
	f(`{"period_type":"MONTH","period_value":12,"rounding_type":"END_OF_YEAR"}`, "2026-03-05 12:00", "2027-12-31")
	f(`{"period_type":"MONTH","period_value":1,"rounding_type":"PARTICULAR_MONTH","rounding_value":2}`, "2026-01-05 12:00", "2026-02-28")
	f(`{"period_type":"MONTH","period_value":2,"rounding_type":"PARTICULAR_MONTH","rounding_value":2}`, "2026-01-05 12:00", "2027-02-28")
	f(`{"period_type":"FIXED_DAY_OF_YEAR","fixed_month":3,"fixed_day":31}`, "2026-03-30 23:59", "2026-03-31")
	f(`{"period_type":"FIXED_DAY_OF_YEAR","fixed_month":3,"fixed_day":31}`, "2026-03-31 00:00", "2027-03-31")
	f(`{"period_type":"FIXED_DAY_OF_YEAR","fixed_month":2,"fixed_day":29}`, "2026-03-01 00:00", "2027-02-28")
	refused := func(rules, field string) {
		t.Helper()
		if got, reason := CheckPointsExpiry(expiration(t, rules)); got != field || reason == "" {
			t.Errorf("%s: %q %q, want %q", rules, got, reason, field)
		}
	}
	refused(`{"period_value":1}`, ".period_type")
	refused(`{"period_type":"MONTH"}`, ".period_value")
	refused(`{"period_type":"MONTH","period_value":1201}`, ".period_value")
	refused(`{"period_type":"MONTH","period_value":1,"rounding_type":"PARTICULAR_MONTH"}`, ".rounding_value")
	refused(`{"period_type":"FIXED_DAY_OF_YEAR","fixed_day":1}`, ".fixed_month")
	refused(`{"period_type":"FIXED_DAY_OF_YEAR","fixed_month":2,"fixed_day":30}`, ".fixed_day")
}

// atMidnight is the end of a day.
func atMidnight(t *testing.T, day string, zone *time.Location) time.Time {
	t.Helper()
	at, err := time.ParseInLocation(time.DateOnly, day, zone)
	if err != nil {
		t.Fatal(err)
	}
	return at.AddDate(0, 0, 1)
}

func expiration(t *testing.T, rules string) *wire.PointsExpiration {
	t.Helper()
	w := new(wire.PointsExpiration)
	if err := wire.Decode([]byte(rules), w); err != nil {
		t.Fatal(err)
	}
	return w
}
