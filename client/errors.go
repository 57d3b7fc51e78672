package client

import (
	"cmp"
	"errors"
	"strconv"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/wire"
)

// Error describes a failed call. It wraps a *wire.Error and any underlying cause, such as
// context.Canceled.
type Error struct {
	// Answer is the server's error. Without a readable response it is unavailable for reads and
	// unsent requests, and outcome_unknown otherwise.
	Answer wire.Error
	// IdempotencyKey is the key sent with every attempt, or empty for a read. Reuse it to retry an
	// unknown outcome.
	IdempotencyKey string
	// RetryAfter is the delay requested by the server.
	RetryAfter time.Duration
	// Attempts is the number of attempts made.
	Attempts int
	// Unsettled means that an earlier attempt may still take effect, regardless of Answer.
	Unsettled bool

	cause  error
	unsent bool // this attempt was never sent
	final  bool // retrying this node cannot help
}

// Error formats the server's error and its cause.
func (e *Error) Error() string {
	var b strings.Builder
	b.WriteString(e.Answer.Error())
	if e.cause != nil {
		b.WriteString(": ")
		b.WriteString(e.cause.Error())
	}
	if e.Unsettled && e.Answer.Outcome != wire.Unknown {
		b.WriteString(" (an earlier attempt got no response)")
	}
	if e.Attempts > 1 {
		b.WriteString(" [attempts: " + strconv.Itoa(e.Attempts) + "]")
	}
	return b.String()
}

// Unwrap returns Answer and the cause, if any.
func (e *Error) Unwrap() []error {
	if e.cause == nil {
		return []error{&e.Answer}
	}
	return []error{&e.Answer, e.cause}
}

// IsUnknown reports whether a write's outcome is unknown. Retry with the key from KeyOf.
func IsUnknown(err error) bool {
	var e *Error
	if errors.As(err, &e) && e.Unsettled {
		return true
	}
	w, ok := asWireError(err)
	return ok && w.Outcome == wire.Unknown
}

// IsRefusal reports whether err is a decline, such as an exhausted, expired or unknown code.
// Retrying cannot help until the state changes.
func IsRefusal(err error) bool { return !IsUnknown(err) && family(err) == wire.FamilyRefusal }

// IsNotFound reports whether the requested resource does not exist.
func IsNotFound(err error) bool {
	w, ok := asWireError(err)
	return ok && !IsUnknown(err) && w.Code == 404
}

// IsDenied reports whether the API key is missing, invalid or lacks permission.
func IsDenied(err error) bool {
	w, ok := asWireError(err)
	return ok && !IsUnknown(err) && (w.Code == 401 || w.Code == 403)
}

// IsUnavailable reports whether the request had no effect and may succeed later.
func IsUnavailable(err error) bool {
	f := family(err)
	return !IsUnknown(err) && (f == wire.FamilyRetry || f == wire.FamilyUnknown)
}

// Is reports whether err has one of the error keys, such as wire.KeyQuantityExceeded.
func Is(err error, keys ...string) bool {
	w, ok := asWireError(err)
	if !ok {
		return false
	}
	for _, key := range keys {
		if w.Key == key {
			return true
		}
	}
	return false
}

// KeyOf returns the idempotency key that the failed call carried, or "".
func KeyOf(err error) string {
	var e *Error
	if errors.As(err, &e) {
		return e.IdempotencyKey
	}
	return ""
}

// asWireError also accepts a bare *wire.Error, as found in batch and validation results.
func asWireError(err error) (*wire.Error, bool) {
	var w *wire.Error
	ok := errors.As(err, &w)
	return w, ok && w != nil
}

// family classifies err by key, falling back to outcome and status for unknown keys.
func family(err error) wire.Family {
	w, ok := asWireError(err)
	if !ok {
		return 0
	}
	if info, known := wire.Lookup(w.Key); known && info.Family != wire.FamilyReserved {
		return info.Family
	}
	switch {
	case w.Outcome == wire.Unknown:
		return wire.FamilyUnknown
	case w.Code == 429 || w.Code == 503:
		return wire.FamilyRetry
	case w.Code == 404 || w.Code == 409 || w.Code == 423:
		return wire.FamilyRefusal
	}
	return wire.FamilyRequest
}

// transportError classifies an attempt without a readable response. A write is unknown unless no
// connection was made.
func transportError(q *call, err error) *Error {
	if !neverConnected(err) {
		return noResponseError(q, err)
	}
	reason := configErrorHint(err)
	return &Error{Answer: wire.NewError(wire.KeyUnavailable, cmp.Or(reason, "no response from the server")), cause: err, final: reason != ""}
}

// noResponseError is the error of an attempt that may have reached the server.
func noResponseError(q *call, err error) *Error {
	key := wire.KeyUnavailable
	if q.mutates {
		key = wire.KeyOutcomeUnknown
	}
	return &Error{Answer: wire.NewError(key, "no response from the server"), cause: err}
}

// notSent is the error of a call that ended before anything was sent.
func notSent(err error) *Error {
	return &Error{Answer: wire.NewError(wire.KeyUnavailable, "not sent"), cause: err, unsent: true}
}
