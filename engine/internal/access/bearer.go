package access

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/core/feature"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// Bearer tokens from /oauth/token are stateless and signed with a cluster key, so any node can
// verify them. The signature also covers the SHA-256 of the issuing secret, which is not sent, so a
// token is revoked with that secret but not with the key's other one.
//
//	key ordinal u32 | scopes u64, only if restricted | expiry i64 | HMAC-SHA-256 32 bytes

const (
	bearerPrefix = "sat_"

	bearerBytes       = 4 + 8 + sha256.Size
	scopedBearerBytes = bearerBytes + 8
)

// OAuthToken exchanges an app id and token for a bearer token. scope is a space-separated list.
func (p *Service) OAuthToken(appID, token []byte, scope string) (wire.OAuthToken, error) {
	caller, ok := p.Authenticate(appID, token)
	c := &core.Call{Caller: caller}
	if !ok {
		return wire.OAuthToken{}, core.Fail(c, wire.KeyUnauthorized, "The API key is invalid, expired or revoked. Use an active key")
	}
	if err := p.core.Allow(c, core.RoleViewer); err != nil {
		return wire.OAuthToken{}, err
	}

	scopes, err := staff.ParseTokenScopes(scope)
	if err != nil {
		return wire.OAuthToken{}, core.Field(c, wire.KeyInvalidPayload, "scope", err.Error())
	}
	if !p.core.Features().Has(feature.ScopedTokens) { // older nodes would reject the token
		scopes = 0
	}

	until := p.core.Clock.UnixMilli() + core.BearerSeconds*1000
	b := binary.LittleEndian.AppendUint32(nil, caller.Key)
	if scopes != 0 {
		b = binary.LittleEndian.AppendUint64(b, uint64(scopes))
	}
	b = binary.LittleEndian.AppendUint64(b, uint64(until))

	secret := sha256.Sum256(token)
	b = append(b, computeMAC(&p.core.Catalog.View().Cluster().SigningKey, "scrip/2/bearer", b, secret[:])...)

	return wire.OAuthToken{
		AccessToken: bearerPrefix + base64.RawURLEncoding.EncodeToString(b),
		TokenType:   "Bearer", ExpiresIn: core.BearerSeconds, ExpiresAt: until / 1000, ClientID: string(appID), Scope: scopes.String(),
	}, nil
}

// AuthenticateBearer returns the Caller for a bearer token.
func (p *Service) AuthenticateBearer(token []byte) (core.Caller, bool) {
	b := decodeBearer(string(token))
	if b == nil {
		return core.Caller{}, false
	}
	v := p.core.Catalog.View()
	caller, ok := p.bearerCaller(v, b)
	if !ok && p.catchUp(v) {
		return p.bearerCaller(p.core.Catalog.View(), b)
	}
	return caller, ok
}

// decodeBearer returns nil for a malformed token.
func decodeBearer(token string) []byte {
	text, ok := strings.CutPrefix(token, bearerPrefix)
	b, err := base64.RawURLEncoding.DecodeString(text)
	if !ok || err != nil {
		return nil
	}
	return b
}

func (p *Service) bearerCaller(v catalog.View, b []byte) (core.Caller, bool) {
	k, secret := p.verifyBearer(v, b)
	if k == nil || p.isRevoked(v, k.Project, b) {
		return core.Caller{}, false
	}

	caller, ok := p.caller(v, k, secret, catalog.ServerKey)
	caller.Scopes = bearerScopes(b)
	if ok && !p.core.IsStandalone() {
		core.CallerState(&caller).Bearer = &acceptedBearer{access: p, token: b, project: k.Project, catalogIndex: v.Index()}
	}

	return caller, ok
}

// acceptedBearer is a token that was checked before the barrier, on a node that may have missed its
// revocation.
type acceptedBearer struct {
	access       *Service
	token        []byte
	project      uint32
	catalogIndex uint64
}

// IsRevoked repeats the check on a later view.
func (b *acceptedBearer) IsRevoked(v catalog.View) bool {
	return v.Index() != b.catalogIndex && b.access.isRevoked(v, b.project, b.token)
}

// verifyBearer returns a valid token's key and issuing secret, or nil.
func (p *Service) verifyBearer(v catalog.View, b []byte) (*catalog.Key, *catalog.Digest256) {
	if len(b) != bearerBytes && len(b) != scopedBearerBytes {
		return nil, nil
	}

	payload, sum := b[:len(b)-sha256.Size], b[len(b)-sha256.Size:]
	k := v.Key(binary.LittleEndian.Uint32(payload))
	if k == nil || p.core.Clock.UnixMilli() >= bearerExpiry(b) {
		return nil, nil
	}
	for _, secret := range []*catalog.Digest256{&k.Token, &k.Previous} {
		if k.Holds(secret.Mark(), p.core.ExpiryTime(v)) &&
			hmac.Equal(sum, computeMAC(&v.Cluster().SigningKey, "scrip/2/bearer", payload, secret[:])) {
			return k, secret
		}
	}
	return nil, nil
}

func bearerScopes(b []byte) staff.TokenScopes {
	if len(b) != scopedBearerBytes {
		return 0
	}

	return staff.TokenScopes(binary.LittleEndian.Uint64(b[4:]))
}

// computeMAC returns the MAC of parts, of which only one may vary in length.
func computeMAC(key *catalog.Secret, use string, parts ...[]byte) []byte {
	m := hmac.New(sha256.New, key[:])
	m.Write([]byte(use))
	for _, p := range parts {
		m.Write(p)
	}
	return m.Sum(nil)
}

// ChangeSigningKey revokes all bearer tokens; API keys can obtain new ones. Use it after a leak of
// the data directory, a backup or cluster.secret.
func (p *Service) ChangeSigningKey(ctx context.Context) error {
	c := core.Call{}
	if err := p.core.CheckWritable(&c); err != nil {
		return err
	}
	if err := p.core.RotateSigningKey(ctx); err != nil {
		return core.CatalogError(&c, err)
	}
	p.core.Log.Info("bearer token signing key rotated; earlier tokens are revoked")
	return nil
}
