package bench

import (
	"time"

	"github.com/scrip-engine/scrip/internal/workload/shopload"
)

// Shape describes a run's requests independently of the protocol.
type Shape struct {
	Codes Codes
	// KeyPrefix namespaces idempotency keys and customer IDs to avoid collisions with existing
	// data.
	KeyPrefix string
	// Amount of every order, in minor units.
	Amount int64
	// Customers includes a customer in each request.
	Customers bool
	// Credits includes a gift card amount in each request.
	Credits bool
	// Full requests full responses.
	Full bool
	// Lists holds the paths for ListFirst and ListDeep.
	Lists [2]string

	orders *orders        // renders redemption bodies if set
	shop   *shopload.Shop // renders all requests if set

	paysInRedemption bool          // the shop uses the two-call checkout
	reservation      time.Duration // of its quotes; 0 for the default
}

const (
	// Fixed widths give all requests the same length.
	keyDigits      = 12
	customerDigits = 9
)

// AppendKey appends the idempotency key with a number.
func (s *Shape) AppendKey(dst []byte, key uint64) []byte {
	return appendHex(append(dst, s.KeyPrefix...), key, keyDigits)
}

// Key returns the idempotency key with a number.
func (s *Shape) Key(key uint64) string { return string(s.AppendKey(nil, key)) }

// AppendCustomer appends the source id of a customer.
func (s *Shape) AppendCustomer(dst []byte, customer uint64) []byte {
	return appendHex(append(append(dst, s.KeyPrefix...), 'c'), customer, customerDigits)
}

func appendHex(dst []byte, n uint64, digits int) []byte {
	const alphabet = "0123456789abcdef"
	for i := digits - 1; i >= 0; i-- {
		dst = append(dst, alphabet[n>>(4*i)&15])
	}
	return dst
}
