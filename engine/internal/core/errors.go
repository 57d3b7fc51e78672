package core

import (
	"errors"
	"fmt"
	"io/fs"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/raftstore"
	"github.com/scrip-engine/scrip/wire"
)

// Fail builds the answer for an error key.
func Fail(c *Call, key, details string) *wire.Error {
	e := wire.NewError(key, details)
	e.RequestID = c.RequestID
	return &e
}

// helpSeconds is longer than clients try: whoever is called needs more.
const helpSeconds = 60

// UntilHelped is for what the server cannot do before an operator has done something.
func UntilHelped(c *Call, details string) *wire.Error {
	e := Fail(c, wire.KeyUnavailable, details)
	e.RetryAfter = helpSeconds
	return e
}

// Field is Fail with the path of the offending field. Details that begin with a small letter
// go on from the name of the field.
func Field(c *Call, key, field, details string) *wire.Error {
	e := Fail(c, key, wire.AfterField(field, details))
	e.Field = field
	return e
}

func NamesNothing(c *Call) *wire.Error {
	return Field(c, wire.KeyInvalidPayload, "redeemables", "must specify a voucher")
}

// Missing says that something which the request names does not exist.
func Missing(c *Call, kind, id string) *wire.Error {
	e := Fail(c, wire.KeyNotFound, "Cannot find "+kind+" with id "+id)
	e.ResourceID, e.ResourceType = id, kind
	return e
}

// MissingRef is Missing for something referred to in a body.
func MissingRef(c *Call, kind, id, field string) *wire.Error {
	e := Fail(c, wire.KeyResourceNotFound, "Cannot find "+kind+" with id "+id)
	e.ResourceID, e.ResourceType, e.Field = id, kind, field
	return e
}

// Refused turns an outcome of a machine into the answer.
func Refused(c *Call, o coupon.Outcome, details string) *wire.Error {
	key := o.Key()
	if o.Internal() || key == "" {
		// The engine asks again for these; one that is still here after the last
		// attempt was not done.
		return Fail(c, wire.KeyUnavailable, details)
	}
	if o == coupon.DuplicateFound && details == "" {
		return Fail(c, key, "Choose a different name or code, or update the existing resource")
	}
	return Fail(c, key, details)
}

// Replication turns an error of the log into the answer of its family (P5).
func Replication(c *Call, err error) *wire.Error {
	switch {
	case raftstore.IsUnknown(err):
		return Fail(c, wire.KeyOutcomeUnknown, "Retry with the same idempotency key")
	case errors.Is(err, raftstore.ErrRemoved):
		return Fail(c, wire.KeyUnavailable, "This node was removed from the cluster: use another node")
	case errors.Is(err, raftstore.ErrNoLeader):
		return Fail(c, wire.KeyUnavailable, "The cluster has no leader: a majority of its nodes must be running and connected")
	case errors.Is(err, raftstore.ErrClockJump):
		return Fail(c, wire.KeyClockJump, "")
	case errors.Is(err, raftstore.ErrQueueFull):
		return Fail(c, wire.KeyTooManyRequests, "The queue of this shard is full")
	case errors.Is(err, ErrUnspeakable):
		return Fail(c, wire.KeyInvalidPayload, "A number or string in the request exceeds a storage limit")
	case errors.Is(err, raftstore.ErrTooLarge):
		return Fail(c, wire.KeyPayloadTooLarge, "")
	default:
		return Fail(c, wire.KeyUnavailable, err.Error())
	}
}

// AsWire returns err as the *wire.Error that every method promises.
func AsWire(c *Call, err error) *wire.Error {
	var e *wire.Error
	if errors.As(err, &e) {
		if e.RequestID == "" {
			e.RequestID = c.RequestID
		}
		return e
	}
	var f *wire.FieldError
	if errors.As(err, &f) {
		e := f.Wire()
		e.RequestID = c.RequestID
		return &e
	}
	return Fail(c, wire.KeyInternalError, withoutPaths(err))
}

// changedError says that a command was evaluated for a version that is gone: who can,
// evaluates again. Everybody else passes on what it wraps.
type changedError struct{ told *wire.Error }

func (e *changedError) Error() string { return e.told.Error() }
func (e *changedError) Unwrap() error { return e.told }

func ChangedMeanwhile(c *Call) error {
	return &changedError{Fail(c, wire.KeyUnavailable, "was modified concurrently")}
}

func IsReevaluate(err error) bool {
	var e *changedError
	return errors.As(err, &e)
}

// IsKey reports an error with one of the keys of package wire.
func IsKey(err error, key string) bool {
	var e *wire.Error
	return errors.As(err, &e) && e.Key == key
}

func CheckBytes(c *Call, key, field string, n, most int) error {
	if n <= most {
		return nil
	}
	return Field(c, key, field, fmt.Sprintf("is %d bytes; the limit is %d", n, most))
}

// withoutPaths is what an answer may say of a failed file operation: where the server
// keeps its files is nobody's business.
func withoutPaths(err error) string {
	var path *fs.PathError
	if errors.As(err, &path) {
		return "A file could not be used: " + path.Err.Error()
	}
	return err.Error()
}

// ErrTried ends a change of a dry run where it would be written.
var ErrTried = errors.New("a dry run writes nothing")
