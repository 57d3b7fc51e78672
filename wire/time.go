package wire

import (
	"errors"
	"time"

	"github.com/scrip-engine/scrip/internal/coupon"
)

// Time is an instant in Unix milliseconds. Zero means absent. It is encoded as RFC 3339 in UTC with
// exactly three decimals.
//
// A Time can also be a date without a zone, from Day or a date-only start or end in a request. In
// resolves it to an instant.
type Time int64

// dayMark tags a Time as a date. It is far above any real instant.
const dayMark = 1 << 60

// Day returns a date-only Time, encoded like 2026-11-23.
func Day(year int, month time.Month, day int) Time {
	return Time(time.Date(year, month, day, 0, 0, 0, 0, time.UTC).UnixMilli() + dayMark)
}

// IsDay reports whether t is date-only.
func (t Time) IsDay() bool { return t >= dayMark/2 }

// In resolves a date to its start in zone, or to its exclusive end if end is set. Instants are
// returned unchanged.
func (t Time) In(zone *time.Location, end bool) Time {
	if !t.IsDay() {
		return t
	}
	year, month, day := time.UnixMilli(int64(t - dayMark)).UTC().Date()
	if end {
		day++
	}
	return Time(time.Date(year, month, day, 0, 0, 0, 0, zone).UnixMilli())
}

var errTime = errors.New("must be a time like 2026-11-23T10:00:00.000Z")

// AppendTime appends the JSON form of t without quotes.
func AppendTime(dst []byte, t Time) []byte {
	if t.IsDay() {
		return time.UnixMilli(int64(t-dayMark)).UTC().AppendFormat(dst, time.DateOnly)
	}
	return coupon.AppendInstant(dst, int64(t))
}

// ParseTime reads RFC 3339 with any offset and fraction, or a bare date, which
// means its midnight in UTC. Everything below a millisecond is dropped.
func ParseTime(s string) (Time, error) {
	t, err := ParseDay(s)
	return t.In(time.UTC, false), err
}

// ParseDay is like ParseTime but keeps a bare date as a date-only Time.
func ParseDay(s string) (Time, error) {
	if t, err := time.Parse(time.RFC3339Nano, s); err == nil {
		return Time(t.UnixMilli()), nil
	}
	t, err := time.Parse(time.DateOnly, s)
	if err != nil {
		return 0, errTime
	}
	return Day(t.Date()), nil
}

// String returns the form on the wire, or "" for the zero Time.
func (t Time) String() string {
	if t == 0 {
		return ""
	}
	return string(AppendTime(nil, t))
}

// MarshalText writes the form on the wire.
func (t Time) MarshalText() ([]byte, error) { return AppendTime(nil, t), nil }

// UnmarshalText reads what ParseTime reads.
func (t *Time) UnmarshalText(b []byte) error {
	v, err := ParseTime(string(b))
	if err == nil {
		*t = v
	}
	return err
}
