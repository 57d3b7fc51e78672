package wire

import "math"

// SessionLock is the one type of session: a reservation.
const SessionLock = "LOCK"

// Session reserves what a validation found applicable, until the redemption that
// names its key or until its time is over. Validating again with the same key takes
// the place of what the key reserved before.
type Session struct {
	// Key is the caller's name for it; without one the answer has a new one.
	Key  string `json:"key,omitempty" max:"255"`
	Type string `json:"type,omitempty" enum:"LOCK"`
	// TTL is how long it lasts, in TTLUnit; 0 and absent mean as long as the campaign
	// allows by default.
	TTL     Opt[int64] `json:"ttl,omitzero"`
	TTLUnit string     `json:"ttl_unit,omitempty" enum:"DAYS,HOURS,MINUTES,SECONDS,MILLISECONDS,MICROSECONDS,NANOSECONDS"`
	// Paying is ours: the customer is paying for this cart, so no other cart of hers takes the reservation over.
	Paying bool `json:"paying,omitempty"`
}

// SessionGranted is the session of an answer: what was reserved, and for how long.
type SessionGranted struct {
	Key     string `json:"key"`
	Type    string `json:"type"`
	TTL     int64  `json:"ttl"`
	TTLUnit string `json:"ttl_unit"`
	// ExpiresAt is ours: the first instant at which nothing is reserved any more.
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
	sessionFields = fieldNames{"key", "type", "ttl", "ttl_unit", "paying"}
	sessionTypes  = []string{SessionLock}
	sessionUnits  = []string{unitDays, unitHours, unitMinutes, unitSeconds, unitMilliseconds,
		unitMicroseconds, unitNanoseconds}
)

// IsZero reports a session that asks for nothing.
func (s *Session) IsZero() bool { return *s == Session{} }

func (s *Session) decode(r *reader) *FieldError {
	f := r.object(sessionFields)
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
		}
	}
	if f.err == nil && s.TTL.Value > 0 && s.TTLUnit == "" {
		return fieldErr(KeyInvalidPayload, "ttl_unit", "is missing: specify the unit of %d", s.TTL.Value)
	}
	return f.err
}

// Millis returns how long the session is to last; 0 when nothing is said of it. A
// part of a millisecond counts as one.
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

// Granted is the answer to s when a session of that key was made that lasts so many
// milliseconds, until an instant. It has the unit that was asked for, unless that
// cannot say it exactly.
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
