package wire

import "math"

// SessionLock is the one type of session: a reservation.
const SessionLock = "LOCK"

// Session reserves a validation's applicable redeemables until they are redeemed with its key or it
// expires. Validating again with the same key replaces the reservation.
type Session struct {
	// Key identifies the session. The server generates one if it is empty.
	Key  string `json:"key,omitempty" max:"255"`
	Type string `json:"type,omitempty" enum:"LOCK"`
	// TTL is the lifetime in TTLUnit. 0 or absent selects the campaign's default.
	TTL     Opt[int64] `json:"ttl,omitzero"`
	TTLUnit string     `json:"ttl_unit,omitempty" enum:"DAYS,HOURS,MINUTES,SECONDS,MILLISECONDS,MICROSECONDS,NANOSECONDS"`
	// Paying marks a payment in progress, so the customer's other carts cannot take over the
	// reservation. Scrip extension.
	Paying bool `json:"paying,omitempty"`
	// MultiCapture reserves gift cards for up to 30 days. Each redemption with the key captures a
	// part, and the rest stays reserved. Public keys may not set it. Scrip extension.
	MultiCapture bool `json:"multi_capture,omitempty"`
}

// SessionGranted describes a reservation in a response.
type SessionGranted struct {
	Key     string `json:"key"`
	Type    string `json:"type"`
	TTL     int64  `json:"ttl"`
	TTLUnit string `json:"ttl_unit"`
	// ExpiresAt is the exclusive end of the reservation. Scrip extension.
	ExpiresAt Time `json:"expires_at,omitzero"`
}

// Values of TTLUnit.
const (
	unitDays         = "DAYS"
	unitHours        = "HOURS"
	unitMinutes      = "MINUTES"
	unitSeconds      = "SECONDS"
	unitMilliseconds = "MILLISECONDS"
	unitMicroseconds = "MICROSECONDS"
	unitNanoseconds  = "NANOSECONDS"
)

var (
	sessionFields = fieldNames{"key", "type", "ttl", "ttl_unit", "paying", "multi_capture"}
	sessionTypes  = []string{SessionLock}
	sessionUnits  = []string{unitDays, unitHours, unitMinutes, unitSeconds, unitMilliseconds,
		unitMicroseconds, unitNanoseconds}
)

// IsZero reports whether s is empty.
func (s *Session) IsZero() bool { return *s == Session{} }

func (s *Session) decode(r *reader) *FieldError {
	f := r.object(sessionFields)
	f.object = "Session"
	for f.next() {
		switch f.index {
		case 0:
			f.done(r.text(&s.Key, IDBytesMax))
		case 1:
			f.done(r.enum(&s.Type, sessionTypes))
		case 2:
			f.done(r.amount(&s.TTL))
		case 3:
			f.done(r.enum(&s.TTLUnit, sessionUnits))
		case 4:
			f.done(r.bool(&s.Paying))
		case 5:
			f.done(r.bool(&s.MultiCapture))
		}
	}
	if f.err == nil && s.TTL.Value > 0 && s.TTLUnit == "" {
		return fieldErr(KeyInvalidPayload, "ttl_unit", "is missing: specify the unit of %d", s.TTL.Value)
	}
	return f.err
}

// Millis returns the TTL in milliseconds, rounded up, or 0 if unset.
func (s *Session) Millis() int64 {
	each, parts := unitMillis(s.TTLUnit)
	if ttl := s.TTL.Value; ttl <= math.MaxInt64/each {
		return (ttl*each + parts - 1) / parts
	}
	return math.MaxInt64
}

// unitMillis returns a unit as a fraction of milliseconds.
func unitMillis(unit string) (each, parts int64) {
	switch unit {
	case unitDays:
		return 24 * 60 * 60 * 1000, 1
	case unitHours:
		return 60 * 60 * 1000, 1
	case unitMinutes:
		return 60 * 1000, 1
	case unitSeconds:
		return 1000, 1
	case unitMicroseconds:
		return 1, 1000
	case unitNanoseconds:
		return 1, 1000_000
	}
	return 1, 1
}

// Granted returns the response for a granted session. It uses the requested unit if that represents
// millis exactly.
func (s *Session) Granted(key string, millis int64, until Time) *SessionGranted {
	out := &SessionGranted{Key: key, Type: SessionLock, TTL: millis, TTLUnit: unitMilliseconds, ExpiresAt: until}
	for _, unit := range [...]string{s.TTLUnit, unitSeconds} {
		each, parts := unitMillis(unit)
		if unit != "" && millis%each == 0 {
			out.TTL, out.TTLUnit = millis/each*parts, unit
			break
		}
	}
	return out
}
