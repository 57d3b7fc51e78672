package messages

import "errors"

// ErrUnknownRedemption is returned when a reconciled refund has no stored redemption.
var ErrUnknownRedemption = errors.New("unknown redemption")
