package engine

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/wire"
)

// asReceived returns a request as the server would receive it from the Go client. The services rely on the
// decoders for signs, enumerations and limits, so a request that a program has built must pass them too.
func asReceived[T any](c *Call, req *T, decode func(*T, []byte) error) (*T, error) {
	if c.Key != "" && !wire.ValidKey(c.Key) {
		return nil, core.Fail(c, wire.KeyInvalidIdempotencyKey, fmt.Sprintf("the key must have 1 to %d printable characters", wire.KeyCharsMax))
	}

	body, err := json.Marshal(cmp.Or(req, new(T)))
	if err != nil {
		return nil, core.Fail(c, wire.KeyInvalidPayload, err.Error())
	}

	received := new(T)
	err = decode(received, body)

	if invalid, ok := errors.AsType[*wire.FieldError](err); ok {
		failure := invalid.Wire()
		failure.RequestID = c.RequestID

		return nil, &failure
	}

	return received, err
}

// decodeByTags is the decoder of a request that has none of its own.
func decodeByTags[T any](into *T, body []byte) error { return wire.Decode(body, into) }
