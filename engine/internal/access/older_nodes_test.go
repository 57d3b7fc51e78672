package access

import (
	"encoding/base64"
	"slices"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/core/feature"
	"github.com/scrip-engine/scrip/wire"
)

func beforeFeature(f feature.Feature) func(*config) {
	return func(c *config) { c.Supports = f.Format() - 1 }
}

// Older nodes accept only tokens of their own length.
func TestTokenIsUnscopedBeforeItsFormat(t *testing.T) {
	w := newWorld(t, 1, beforeFeature(feature.ScopedTokens))
	key := w.key(`{"role":"ADMIN"}`)

	token, err := w.access.OAuthToken([]byte(key.AppID), []byte(key.Secret), "validations")
	w.OK(err)

	if size := len(decodeBearer(token.AccessToken)); token.Scope != "api" || size != bearerBytes {
		t.Errorf("scope = %q with %d bytes, want api with %d", token.Scope, size, bearerBytes)
	}
}

func TestTokenScopeIsSigned(t *testing.T) {
	w := newWorld(t, 1)
	key := w.key(`{"role":"ADMIN"}`)

	token, err := w.access.OAuthToken([]byte(key.AppID), []byte(key.Secret), "validations")
	w.OK(err)

	signed := decodeBearer(token.AccessToken)
	for name, edited := range map[string][]byte{
		"cleared": slices.Concat(signed[:4], make([]byte, 8), signed[12:]),
		"removed": slices.Concat(signed[:4], signed[12:]),
	} {
		if w.passes([]byte(bearerPrefix + base64.RawURLEncoding.EncodeToString(edited))) {
			t.Errorf("a token is accepted with its scopes %s", name)
		}
	}
}

// Older nodes would open every project to the member.
func TestMemberIsNotLimitedBeforeItsFormat(t *testing.T) {
	w := newWorld(t, 1, beforeFeature(feature.ProjectMembers))

	_, err := w.access.InviteStaff(t.Context(), w.Call, &wire.StaffMemberCreate{Email: "mia@shop.example", Role: "admin", Projects: &[]string{"default"}})
	w.Wants(err, wire.KeyUnavailable)
}
