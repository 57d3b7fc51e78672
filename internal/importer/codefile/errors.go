package codefile

import (
	"fmt"

	"github.com/scrip-engine/scrip/wire"
)

func fieldErr(key, field, format string, args ...any) *wire.FieldError {
	return &wire.FieldError{Field: field, Key: key, Message: fmt.Sprintf(format, args...)}
}

// notSupported rejects a value that restricts a code and so cannot be ignored.
func notSupported(field, format string, args ...any) *wire.FieldError {
	return fieldErr(wire.KeyNotSupported, field, format, args...)
}
