package people

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"strings"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/wire"
)

// Bearer tokens from /oauth/token are stateless and signed with a cluster key, so any node can
// verify them. The signature also covers the SHA-256 of the issuing secret, which is not sent, so a
// token is revoked with that secret but not with the key's other one.
//
//	key ordinal u32 | expiry i64 | HMAC-SHA-256 32 bytes
//
// v1.0.0 tokens were signed with the cluster secret and invalidated by any change to their key.
// They are accepted for one token lifetime after the first start of a newer version:
//
//	key ordinal u32 | key version u64 | expiry i64 | HMAC-SHA-256 32 bytes

const (
	bearerPrefix = "sat_"

	bearerSaid      = 4 + 8
	bearerBytes     = bearerSaid + sha256.Size
	bearerSaidFirst = 4 + 8 + 8
	bearerBytes1    = bearerSaidFirst + sha256.Size
)

// OAuthToken exchanges an app id and token for a bearer token.
func (e *People) OAuthToken(appID, token []byte) (wire.OAuthToken, error) {
	caller, ok := e.Authenticate(appID, token)
	if !ok {
		return wire.OAuthToken{}, core.Fail((&core.Call{}), wire.KeyUnauthorized, "The API key is invalid, expired or revoked. Use an active key")
	}
	if err := e.core.Allow(&core.Call{Caller: caller}, core.RoleViewer); err != nil {
		return wire.OAuthToken{}, err
	}
	b := binary.LittleEndian.AppendUint32(nil, caller.Key)
	until := e.core.Clock.UnixMilli() + core.BearerSeconds*1000
	b = binary.LittleEndian.AppendUint64(b, uint64(until))
	secret := sha256.Sum256(token)
	b = append(b, signed(&e.core.Catalog.View().Cluster().SigningKey, "scrip/2/bearer", b, secret[:])...)
	return wire.OAuthToken{
		AccessToken: bearerPrefix + base64.RawURLEncoding.EncodeToString(b),
		TokenType:   "Bearer", ExpiresIn: core.BearerSeconds, ExpiresAt: until / 1000, ClientID: string(appID), Scope: "api",
	}, nil
}

// AuthenticateBearer returns the caller for a bearer token.
func (e *People) AuthenticateBearer(token []byte) (core.Caller, bool) {
	b := bearerOf(string(token))
	if b == nil {
		return core.Caller{}, false
	}
	v := e.core.Catalog.View()
	caller, ok := e.opensBearer(v, b)
	if !ok && e.heardMore(v) {
		return e.opensBearer(e.core.Catalog.View(), b)
	}
	return caller, ok
}

// bearerOf returns nil for a malformed token.
func bearerOf(token string) []byte {
	text, ok := strings.CutPrefix(token, bearerPrefix)
	b, err := base64.RawURLEncoding.DecodeString(text)
	if !ok || err != nil {
		return nil
	}
	return b
}

func (e *People) opensBearer(v catalog.View, b []byte) (core.Caller, bool) {
	var k *catalog.Key
	var secret *catalog.Digest256
	switch len(b) {
	case bearerBytes:
		k, secret = e.openBearer(v, b)
	case bearerBytes1:
		k, secret = e.openFirstBearer(v, b)
	}
	if k == nil || e.isRevoked(v, k.Project, b) {
		return core.Caller{}, false
	}
	return e.caller(v, k, secret, catalog.ServerKey)
}

// openBearer returns a valid token's key and issuing secret, or nil.
func (e *People) openBearer(v catalog.View, b []byte) (*catalog.Key, *catalog.Digest256) {
	said, sum := b[:bearerSaid], b[bearerSaid:]
	k := v.Key(binary.LittleEndian.Uint32(said))
	if k == nil || e.core.Clock.UnixMilli() >= int64(binary.LittleEndian.Uint64(said[4:])) {
		return nil, nil
	}
	for _, secret := range []*catalog.Digest256{&k.Token, &k.Previous} {
		if k.Holds(secret.Mark(), e.core.DayOf(v)) &&
			hmac.Equal(sum, signed(&v.Cluster().SigningKey, "scrip/2/bearer", said, secret[:])) {
			return k, secret
		}
	}
	return nil, nil
}

// openFirstBearer is openBearer for v1.0.0 tokens.
func (e *People) openFirstBearer(v catalog.View, b []byte) (*catalog.Key, *catalog.Digest256) {
	said, sum := b[:bearerSaidFirst], b[bearerSaidFirst:]
	if e.core.DayOf(v) >= v.Cluster().SecretSignsUntil || !hmac.Equal(sum, signed(&v.Cluster().Secret, "scrip/1/bearer", said)) {
		return nil, nil
	}
	k := v.Key(binary.LittleEndian.Uint32(said))
	if k == nil || !k.Open(e.core.DayOf(v)) || k.Version != binary.LittleEndian.Uint64(said[4:]) ||
		e.core.Clock.UnixMilli() >= int64(binary.LittleEndian.Uint64(said[12:])) {
		return nil, nil
	}
	return k, &k.Token
}

// signed returns the MAC of parts, which must have fixed lengths.
func signed(key *catalog.Secret, use string, parts ...[]byte) []byte {
	m := hmac.New(sha256.New, key[:])
	m.Write([]byte(use))
	for _, p := range parts {
		m.Write(p)
	}
	return m.Sum(nil)
}

// ChangeSigningKey revokes all bearer tokens. Use it after a leak of the data directory, a backup
// or cluster.secret. API keys remain valid.
func (e *People) ChangeSigningKey(ctx context.Context) error {
	c := core.Call{}
	if err := e.core.MayChange(&c); err != nil {
		return err
	}
	if err := e.core.SignAnew(ctx, 0); err != nil {
		return core.CatalogError(&c, err)
	}
	e.core.Log.Info("bearer token signing key rotated; earlier tokens are revoked")
	return nil
}
