package access

import (
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/wire"
)

// Without it a token that has leaked opens again after a restart, or one key ends the tokens of another.
func TestKeyRevokesItsOwnTokens(t *testing.T) {
	w := newWorld(t, 1)
	key := func(role string) (core.Call, func() string) {
		k, err := w.access.CreateKey(w.Context(), w.Call, &wire.APIKeyCreate{Role: role})
		w.OK(err)
		caller, _ := w.access.Authenticate([]byte(k.AppID), []byte(k.Secret))
		return core.Call{Caller: caller}, func() string {
			w.Advance(time.Millisecond)
			token, err := w.access.OAuthToken([]byte(k.AppID), []byte(k.Secret), "")
			w.OK(err)
			return token.AccessToken
		}
	}
	viewer, tokenOfViewer := key(core.RoleViewer)
	admin, _ := key(core.RoleAdmin)
	leaked, other := tokenOfViewer(), tokenOfViewer()
	is := func(token string, want bool) {
		t.Helper()
		state, err := w.access.IntrospectToken(w.Context(), viewer, token)
		w.OK(err)
		if _, opens := w.access.AuthenticateBearer([]byte(token)); opens != want || state.Active != want {
			t.Errorf("opens: %v, and is said to: %+v; want %v", opens, state, want)
		}
	}
	if state, err := w.access.IntrospectToken(w.Context(), admin, leaked); err != nil || *state != (wire.OAuthTokenState{}) {
		t.Errorf("another key learns %+v, %v", state, err)
	}
	w.Wants(w.access.RevokeToken(w.Context(), admin, leaked), wire.KeyForbidden)
	is(leaked, true)
	for _, token := range []string{leaked, leaked, "sat_nothing", "x"} {
		w.OK(w.access.RevokeToken(w.Context(), viewer, token))
		is(token, false)
	}
	w.Close()
	w.Open()
	w.begin()
	is(leaked, false)
	is(other, true)
	w.Advance(core.BearerSeconds * time.Second)
	is(other, false)
}
