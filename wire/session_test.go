package wire

import (
	"math"
	"testing"
)

// Without this a reservation would last a thousand times as long as it was asked to,
// or end as it begins.
func TestSessionTTL(t *testing.T) {
	is := func(ttl int64, unit string, want int64) {
		t.Helper()
		s := Session{TTL: Some(ttl), TTLUnit: unit}
		if got := s.Millis(); got != want {
			t.Errorf("%d %s: %d ms, want %d", ttl, unit, got, want)
		}
	}
	is(7, unitDays, 604_800_000)
	is(2, unitHours, 7_200_000)
	is(15, unitMinutes, 900_000)
	is(90, unitSeconds, 90_000)
	is(1, unitMilliseconds, 1)
	is(1, unitMicroseconds, 1)
	is(2001, unitMicroseconds, 3)
	is(1, unitNanoseconds, 1)
	is(IntMax, unitNanoseconds, 9_007_199_255)
	is(IntMax, unitDays, math.MaxInt64)
	is(0, unitDays, 0)
	is(0, "", 0)
}

// Without this a client that reads the unit it asked for would take what it was
// granted for something else.
func TestGrantedSessionTTL(t *testing.T) {
	is := func(unit string, millis, ttl int64, wantUnit string) {
		t.Helper()
		s := Session{TTLUnit: unit}
		got := s.Granted("k", millis, 5)
		if *got != (SessionGranted{Key: "k", Type: SessionLock, TTL: ttl, TTLUnit: wantUnit, ExpiresAt: 5}) {
			t.Errorf("%d ms in %q: %+v", millis, unit, got)
		}
		if back := (&Session{TTL: Some(got.TTL), TTLUnit: got.TTLUnit}).Millis(); back != millis {
			t.Errorf("%d ms in %q read as %d", millis, unit, back)
		}
	}
	is("", 900_000, 900, unitSeconds)
	is(unitMinutes, 900_000, 15, unitMinutes)
	is(unitDays, 900_000, 900, unitSeconds)
	is(unitDays, 86_400_000, 1, unitDays)
	is(unitHours, 1500, 1500, unitMilliseconds)
	is(unitMicroseconds, 1500, 1_500_000, unitMicroseconds)
	is(unitNanoseconds, 1500, 1_500_000_000, unitNanoseconds)
}
