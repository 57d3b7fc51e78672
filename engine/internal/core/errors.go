package core

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net/http"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/i18n/messages"
	"github.com/scrip-engine/scrip/internal/storage/archive"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/raftstore"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Fail returns the API error for an error key.
func Fail(c *Call, key, details string) *wire.Error {
	e := wire.NewError(key, details)
	e.RequestID = c.RequestID
	return &e
}

// operatorRetrySeconds exceeds the clients' retry period, since an operator needs longer.
const operatorRetrySeconds = 60

// OperatorRequired returns an unavailable error for a condition that requires an operator.
func OperatorRequired(c *Call, details string) *wire.Error {
	e := Fail(c, wire.KeyUnavailable, details)
	e.RetryAfter = operatorRetrySeconds
	return e
}

// FailWith is Fail with a keyed message, which the console translates. Prefer it for new errors.
func FailWith(c *Call, key string, message messages.Key, params ...string) *wire.Error {
	e := Fail(c, key, message.English(params...))
	e.KeyedDetails = &wire.KeyedMessage{Key: string(message), Params: params}

	return e
}

// FieldWith is FailWith with a field path.
func FieldWith(c *Call, key, field string, message messages.Key, params ...string) *wire.Error {
	e := FailWith(c, key, message, params...)
	e.Field = field

	return e
}

// Field is Fail with a field path. Details starting in lower case are prefixed with the field name.
func Field(c *Call, key, field, details string) *wire.Error {
	e := Fail(c, key, wire.AfterField(field, details))
	e.Field = field
	return e
}

func NoRedeemablesError(c *Call) *wire.Error {
	return Field(c, wire.KeyInvalidPayload, "redeemables", "must specify a voucher")
}

// Missing returns a not-found error for a requested resource.
func Missing(c *Call, kind, id string) *wire.Error {
	e := Fail(c, wire.KeyNotFound, "Cannot find "+kind+" with id "+id)
	e.ResourceID, e.ResourceType = id, kind
	return e
}

// MissingRef returns a not-found error for a reference in a request body.
func MissingRef(c *Call, kind, id, field string) *wire.Error {
	e := Fail(c, wire.KeyResourceNotFound, "Cannot find "+kind+" with id "+id)
	e.ResourceID, e.ResourceType, e.Field = id, kind, field
	return e
}

// Declined converts a state machine outcome to an API error.
func Declined(c *Call, o coupon.Outcome, details string) *wire.Error {
	key := o.Key()
	if o.Internal() || key == "" {
		// Internal outcomes get here only when retries are exhausted. Nothing was applied.
		return Fail(c, wire.KeyUnavailable, details)
	}
	if o == coupon.DuplicateFound && details == "" {
		return Fail(c, key, "Choose a different name or code, or update the existing resource")
	}
	return Fail(c, key, details)
}

const undecidedDetails = "This node cannot look up old codes until their index is rebuilt. Try again"

// Replication converts a log error to an API error (P5).
func Replication(c *Call, err error) *wire.Error {
	switch {
	case raftstore.IsUnknown(err):
		return Fail(c, wire.KeyOutcomeUnknown, "Retry with the same idempotency key")
	case errors.Is(err, shard.ErrUndecided):
		return Fail(c, wire.KeyUnavailable, undecidedDetails)
	case errors.Is(err, archive.ErrUnavailable): // while checking the command's key
		return Fail(c, wire.KeyUnavailable, archiveRemoteDetails)
	case errors.Is(err, raftstore.ErrRemoved):
		return Fail(c, wire.KeyUnavailable, "This node was removed from the cluster: use another node")
	case errors.Is(err, raftstore.ErrNoLeader):
		return Fail(c, wire.KeyUnavailable, "The cluster has no leader: a majority of its nodes must be running and connected")
	case errors.Is(err, raftstore.ErrClockJump):
		return Fail(c, wire.KeyClockJump, "")
	case errors.Is(err, raftstore.ErrQueueFull):
		return Fail(c, wire.KeyTooManyRequests, "The queue of this shard is full")
	case errors.Is(err, ErrInvalidCommand):
		return Fail(c, wire.KeyInvalidPayload, "A number or string in the request exceeds a storage limit")
	case errors.Is(err, raftstore.ErrTooLarge):
		return Fail(c, wire.KeyPayloadTooLarge, "")
	case errors.Is(err, context.DeadlineExceeded):
		return Fail(c, wire.KeyUnavailable, "The request timed out while this node was behind or busy. If that continues, run scrip status")
	default:
		return Fail(c, wire.KeyUnavailable, err.Error())
	}
}

// AsWire converts err to a *wire.Error.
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
	if blocked := archiveBlockedError(c, err); blocked != nil {
		return blocked
	}
	if errors.Is(err, shard.ErrUndecided) {
		return Fail(c, wire.KeyUnavailable, undecidedDetails)
	}
	if errors.Is(err, views.ErrNotReady) {
		return temporaryFailure(c, viewsNotReadyDetails)
	}
	return Fail(c, wire.KeyInternalError, withoutPaths(err))
}

const viewsNotReadyDetails = "This node cannot read its views, or a record that they refer to. Retry with the same idempotency key"

// temporaryFailure is the error for a failed read, which can precede or follow the request's command.
func temporaryFailure(c *Call, details string) *wire.Error {
	if c.Caller.state.HasCommand {
		return Fail(c, wire.KeyOutcomeUnknown, details)
	}

	return Fail(c, wire.KeyUnavailable, details)
}

// AfterCommit converts the error of a step that follows a request's commit. The request has taken
// effect, so a temporary failure must not report that it has not (P5).
func AfterCommit(c *Call, err error) error {
	if err == nil {
		return nil
	}

	if key, _ := wire.Lookup(AsWire(c, err).Key); key.Family == wire.FamilyRetry {
		return Fail(c, wire.KeyOutcomeUnknown, "Retry with the same idempotency key")
	}

	return err
}

// conflictError signals a version conflict. Callers either reevaluate or return the wrapped error.
type conflictError struct{ err *wire.Error }

func (e *conflictError) Error() string { return e.err.Error() }
func (e *conflictError) Unwrap() error { return e.err }

func ConcurrentModification(c *Call) error {
	return &conflictError{Fail(c, wire.KeyUnavailable, "was modified concurrently")}
}

func IsReevaluate(err error) bool {
	var e *conflictError
	return errors.As(err, &e)
}

// IsKey reports whether err is a *wire.Error with the key.
func IsKey(err error, key string) bool {
	var e *wire.Error
	return errors.As(err, &e) && e.Key == key
}

func CheckBytes(c *Call, key, field string, n, limit int) error {
	if n <= limit {
		return nil
	}
	return Field(c, key, field, fmt.Sprintf("is %d bytes; the limit is %d", n, limit))
}

// withoutPaths returns the error text with file paths redacted.
func withoutPaths(err error) string {
	var path *fs.PathError
	if errors.As(err, &path) {
		return "A file could not be used: " + path.Err.Error()
	}
	return err.Error()
}

// ErrDryRun stops a dry run at the point where it would write.
var ErrDryRun = errors.New("a dry run writes nothing")

// IsClientError reports whether err rejects a request for its content, and so can depend on state.
func IsClientError(err error) bool {
	e, ok := errors.AsType[*wire.Error](err)

	return ok && e.Code < http.StatusInternalServerError && e.Code != http.StatusTooManyRequests
}
