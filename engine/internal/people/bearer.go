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

// Bearer tokens of /oauth/token are not stored: a token is what it says, signed with a
// key of the cluster, so that any node can check one. The SHA-256 of the secret that it
// was given for is signed as well and not sent: a token ends when that secret does, and
// lives on when only another secret of the same key ends.
//
//	key ordinal u32 | expiry i64 | HMAC-SHA-256 32 bytes
//
// Tokens of v1.0.0 were signed with the cluster's secret and ended with every change
// of their key. They are accepted for as long as one lasts after the first start of a
// version that signs otherwise:
//
//	key ordinal u32 | version of the key u64 | expiry i64 | HMAC-SHA-256 32 bytes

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

// AuthenticateBearer finds who a bearer token belongs to.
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

// bearerOf is what the text of a token says; nil for another text.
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

// openBearer returns the key of a token and the secret that it was given for, or nil.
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

// openFirstBearer is openBearer for a token as v1.0.0 gave it.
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

// signed is the MAC of parts, each of which has a fixed length.
func signed(key *catalog.Secret, use string, parts ...[]byte) []byte {
	m := hmac.New(sha256.New, key[:])
	m.Write([]byte(use))
	for _, p := range parts {
		m.Write(p)
	}
	return m.Sum(nil)
}

// ChangeSigningKey ends every bearer token at once: for after a leak of the data
// directory, a backup or cluster.secret. Whoever has a key asks for a new token.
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
