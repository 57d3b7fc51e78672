package core

import (
	"context"
	"crypto/rand"
	"encoding/base32"
	"strings"

	"github.com/scrip-engine/scrip/internal/catalog"
)

// TokenBytes gives 256 random bits, so storing a plain SHA-256 is both safe and fast.
const TokenBytes = 32

// RandomText is n random bytes as lower-case base32 without padding.
func RandomText(n int) string {
	b := make([]byte, n)
	rand.Read(b) // never fails
	return strings.ToLower(base32.StdEncoding.WithPadding(base32.NoPadding).EncodeToString(b))
}

// BearerSeconds is the lifetime of a bearer token.
const BearerSeconds = 900

// RotateSigningKey installs a new signing key for bearer tokens.
func (co *Core) RotateSigningKey(ctx context.Context) error {
	body := new(catalog.SetSigningKey)
	rand.Read(body.Key[:]) // never fails
	_, err := co.Change(ctx, catalog.Header{NotAfter: co.NotAfter()}, body)
	return err
}
