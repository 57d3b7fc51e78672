package coupon

import (
	"crypto/sha256"
	"log/slog"
)

// SecretBytes is the size of the cluster's secret.
const SecretBytes = 32

// Secret holds a cluster's hashing keys. It is generated once, included in backups and never
// rotated, since it determines each code's slot. It prevents outsiders from targeting a slot,
// forging IDs or computing customer hashes. It encrypts only quote tokens.
//
// The first half keys placement. Every other purpose has its own subkey, derived from the second
// half. A Secret is immutable and safe for concurrent use.
type Secret struct {
	placement   sipKey
	keys        sipKey // idempotency keys
	fingerprint sipKey // parsed requests
	idOrder     sipKey // the permutation that hides an id's sequence
	idCheck     sipKey // the check that makes an id unforgeable
	images      sipKey // image URLs, which need no API key
	pins        sipKey // PINs of cards

	quoteTokens [sha256.Size]byte
}

// The labels are part of every stored hash and every id: never change one.
const (
	labelKeys        = "scrip/1/idempotency-key"
	labelFingerprint = "scrip/1/fingerprint"
	labelIDOrder     = "scrip/1/id-order"
	labelIDCheck     = "scrip/1/id-check"
	labelImages      = "scrip/1/image"
	labelPINs        = "scrip/1/pin"
	labelQuoteTokens = "scrip/1/quote-token"
)

// NewSecret prepares the keys of a cluster's secret.
func NewSecret(b [SecretBytes]byte) *Secret {
	rest := newSipKey(b[16:])
	return &Secret{
		placement:   newSipKey(b[:16]),
		keys:        rest.derive(labelKeys),
		fingerprint: rest.derive(labelFingerprint),
		idOrder:     rest.derive(labelIDOrder),
		idCheck:     rest.derive(labelIDCheck),
		images:      rest.derive(labelImages),
		pins:        rest.derive(labelPINs),
		quoteTokens: sha256.Sum256(append([]byte(labelQuoteTokens), b[16:]...)),
	}
}

// QuoteTokenKey returns the key that seals quote tokens.
func (s *Secret) QuoteTokenKey() [sha256.Size]byte { return s.quoteTokens }

const secretText = "[secret]"

// String returns a redacted placeholder.
func (Secret) String() string { return secretText }

// GoString redacts the keys for %#v.
func (Secret) GoString() string { return secretText }

// LogValue redacts the keys for slog.
func (Secret) LogValue() slog.Value { return slog.StringValue(secretText) }
