package discount

import (
	"errors"

	"github.com/scrip-engine/scrip/wire"
)

// ErrCorrupt reports an invalid encoding. If it comes from a committed record, the record's group
// must stop, since skipping it would make replicas diverge.
var ErrCorrupt = errors.New("promo: corrupt discount")

// ErrVersion reports an encoding from a newer version of Scrip.
var ErrVersion = errors.New("promo: discount of an unknown version")

// invalid returns an invalid_voucher error for a full path such as "discount.percent_off".
func invalid(field, message string) *wire.FieldError {
	return &wire.FieldError{Field: field, Key: wire.KeyInvalidVoucher, Message: message}
}
