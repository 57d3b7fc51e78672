package access

import (
	"context"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// A key can introspect and revoke its own bearer tokens. Revocations are stored with those of
// portal tokens until the token expires.

// IntrospectToken reports whether a bearer token is active. Tokens of other API keys are reported
// as inactive.
func (p *Service) IntrospectToken(ctx context.Context, c core.Call, token string) (*wire.OAuthTokenState, error) {
	b, err := p.ownBearer(ctx, &c, token)
	if b == nil || err != nil {
		return new(wire.OAuthTokenState), err
	}
	until := bearerExpiry(b)
	return &wire.OAuthTokenState{Active: true, AccessToken: token, TokenType: "Bearer", ExpiresAt: until / 1000, ExpiresIn: (until - p.core.Clock.UnixMilli()) / 1000,
		ClientID: p.core.Catalog.View().Key(c.Caller.Key).AppID, Scope: bearerScopes(b).String()}, nil
}

// RevokeToken revokes a bearer token of the caller's key. An invalid token is not an error.
func (p *Service) RevokeToken(ctx context.Context, c core.Call, token string) error {
	b, err := p.ownBearer(ctx, &c, token)
	if err != nil {
		return err
	}
	if b == nil {
		if _, opens := p.AuthenticateBearer([]byte(token)); opens {
			return core.Field(&c, wire.KeyForbidden, "access_token", "can only be revoked by the key that it was issued to")
		}
		return nil
	}
	mark := bearerFingerprint(b)
	return p.updateRevocations(ctx, &c, mark, catalog.ProjectFence, func(ends *revocationBucket) error {
		ends.Marks[mark] = bearerExpiry(b)
		return nil
	})
}

// ownBearer decodes a valid token of the caller's key, or returns nil.
func (p *Service) ownBearer(ctx context.Context, c *core.Call, token string) ([]byte, error) {
	if err := p.core.Admit(ctx, c, core.RoleViewer); err != nil {
		return nil, err
	}
	b := decodeBearer(token)
	if owner, ok := p.bearerCaller(p.core.Catalog.View(), b); !ok || owner.Key != c.Caller.Key {
		return nil, nil
	}
	return b, nil
}

func (p *Service) isRevoked(v catalog.View, project uint32, b []byte) bool {
	mark := bearerFingerprint(b)
	_, ends := p.loadRevocations(v, project, mark)
	_, ended := ends.Marks[mark]
	return ended
}

// bearerFingerprint identifies a token without revealing it.
func bearerFingerprint(b []byte) string {
	sum := sha256.Sum256(b)
	return hex.EncodeToString(sum[:8])
}

// bearerExpiry reads the expiry, which precedes the signature.
func bearerExpiry(b []byte) int64 {
	return int64(binary.LittleEndian.Uint64(b[len(b)-sha256.Size-8:]))
}
