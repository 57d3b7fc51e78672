package access

import (
	"context"
	"encoding/base64"
	"encoding/binary"
	"errors"
	"fmt"
	"net/netip"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

func (w *world) key(body string) *wire.APIKey {
	w.Helper()
	k, err := w.access.CreateKey(context.Background(), w.Call, bootstraptest.Decode[wire.APIKeyCreate](w, body))
	w.OK(err)
	return k
}

// opens reports whether a key's secret lets anybody in.
func (w *world) opens(k *wire.APIKey, secret string) bool {
	_, ok := w.access.Authenticate([]byte(k.AppID), []byte(secret))
	return ok
}

func (w *world) bearer(k *wire.APIKey, secret string) []byte {
	w.Helper()
	token, err := w.access.OAuthToken([]byte(k.AppID), []byte(secret), "")
	w.OK(err)
	return []byte(token.AccessToken)
}

func (w *world) passes(bearer []byte) bool {
	_, ok := w.access.AuthenticateBearer(bearer)
	return ok
}

func (w *world) rotate(k *wire.APIKey) (secret string) {
	w.Helper()
	next, err := w.access.RotateKey(context.Background(), w.Call, k.ID)
	w.OK(err)
	return next.Secret
}

// Whoever revokes the last ADMIN key is shut out of the shop, and nobody can let
// anybody in. A key that will expire is no way in for good.
func TestTheLastAdminKeyStays(t *testing.T) {
	w := newWorld(t, 1)
	ctx := context.Background()
	first := w.Core.Catalog.View().Key(1).ID
	w.key(`{"role":"USER"}`)
	later := w.Clock.UnixMilli() + 60_000
	expiring := w.key(fmt.Sprintf(`{"role":"ADMIN","expires_at":%q}`, wire.Time(later)))
	w.Wants(w.access.RevokeKey(ctx, w.Call, first), wire.KeyLastAdminKey)
	w.OK(w.access.RevokeKey(ctx, w.Call, expiring.ID))
	second := w.key(`{"role":"ADMIN"}`)
	w.OK(w.access.RevokeKey(ctx, w.Call, first))
	w.OK(w.access.RevokeKey(ctx, w.Call, first)) // again, for a client that had no answer
	w.Wants(w.access.RevokeKey(ctx, w.Call, second.ID), wire.KeyLastAdminKey)
	if !w.opens(second, second.Secret) {
		t.Error("the last key opens nothing")
	}
}

// A key that shall end by itself and does not is a key that nobody watches. What would
// narrow a key and is ignored gives away more than was meant.
func TestKeysExpire(t *testing.T) {
	w := newWorld(t, 1)
	ends := w.Clock.UnixMilli() + 60_000
	k := w.key(fmt.Sprintf(`{"role":"VIEWER","expires_at":%q}`, wire.Time(ends)))
	if int64(k.ExpiresAt) != ends || !w.opens(k, k.Secret) {
		t.Fatalf("made %+v", k)
	}
	token := w.bearer(k, k.Secret)
	w.Clock.Set(time.UnixMilli(ends))
	if w.opens(k, k.Secret) || w.passes(token) {
		t.Error("an expired key opens the project")
	}
	for body, key := range map[string]string{
		fmt.Sprintf(`{"expires_at":%q}`, wire.Time(ends)): wire.KeyInvalidPayload,
		`{"active":false}`:         wire.KeyNotSupported,
		`{"name":"till\u001b[2J"}`: wire.KeyInvalidPayload,
	} {
		_, err := w.access.CreateKey(context.Background(), w.Call, bootstraptest.Decode[wire.APIKeyCreate](t, body))
		w.Wants(err, key)
	}
	for _, body := range []string{`{"project":"other"}`, `{"roles":["VIEWER"]}`} {
		var f *wire.FieldError
		if err := wire.Decode([]byte(body), new(wire.APIKeyCreate)); !errors.As(err, &f) || f.Key != wire.KeyNotSupported {
			t.Errorf("%s: %v", body, err)
		}
	}
}

// Without it a leaked key does more than it was made for, or a mistyped scope makes one that does all.
func TestKeysForOnePurpose(t *testing.T) {
	w := newWorld(t, 1)
	k := w.key(`{"role":"USER","scopes":["offers:read"],"networks":["192.0.2.0/24","2001:db8::1"]}`)
	for _, who := range []func() (core.Caller, bool){
		func() (core.Caller, bool) { return w.access.Authenticate([]byte(k.AppID), []byte(k.Secret)) },
		func() (core.Caller, bool) { return w.access.AuthenticateBearer(w.bearer(k, k.Secret)) },
	} {
		c, ok := who()
		if !ok || !c.Bound || !c.May(staff.Offers, staff.Read) || c.May(staff.Offers, staff.Change) || c.May(staff.Codes, staff.Read) {
			t.Errorf("%+v", c)
		}
		for addr, want := range map[string]bool{"192.0.2.7": true, "192.0.3.7": false, "2001:db8::1": true, "2001:db8::2": false} {
			if w.access.OpensFrom(c, netip.MustParseAddr(addr)) != want {
				t.Errorf("from %s: %v", addr, !want)
			}
		}
		if w.access.OpensFrom(c, netip.Addr{}) {
			t.Error("opens from nowhere")
		}
	}
	w.Wants(w.access.RevokeKey(context.Background(), w.Call, w.Core.Catalog.View().Key(1).ID), wire.KeyLastAdminKey)
	w.key(`{"role":"ADMIN","scopes":["offers"]}`)
	w.Wants(w.access.RevokeKey(context.Background(), w.Call, w.Core.Catalog.View().Key(1).ID), wire.KeyLastAdminKey) // no way in for good
	for body, field := range map[string]string{
		`{"scopes":["offers","offer"]}`:            "scopes[1]",
		`{"networks":["shop.example"]}`:            "networks[0]",
		`{"networks":["192.0.2.7/24"]}`:            "networks[0]",
		`{"networks":["::ffff:192.0.2.7"]}`:        "networks[0]",
		`{"role":"CLIENT","scopes":["offers"]}`:    "role",
		`{"role":"CHECKOUT","scopes":["offers"]}`:  "scopes[0]",
		`{"role":"CLIENT","networks":["::1/128"]}`: "role",
	} {
		_, err := w.access.CreateKey(context.Background(), w.Call, bootstraptest.Decode[wire.APIKeyCreate](t, body))
		var e *wire.Error
		if !errors.As(err, &e) || e.Key != wire.KeyInvalidPayload || e.Field != field {
			t.Errorf("%s: %v", body, err)
		}
	}
}

// Clients keep a bearer token for its 900 seconds: a rotation that ends the tokens of a
// secret which still holds shuts them out for as long, and one that leaves those of a
// secret that has ended lets a thief stay.
func TestBearerTokensExpireWithSecret(t *testing.T) {
	w := newWorld(t, 1)
	k := w.key(`{}`)
	first := w.bearer(k, k.Secret)
	second := w.rotate(k)
	if !w.passes(first) || !w.passes(w.bearer(k, second)) {
		t.Fatal("a rotation ended tokens of secrets that hold")
	}
	newer := w.bearer(k, second)
	w.rotate(k)
	if w.passes(first) || w.opens(k, k.Secret) {
		t.Error("what the first secret opened outlives it")
	}
	if !w.passes(newer) {
		t.Error("the second secret holds, and its token does not")
	}
	w.Clock.Set(time.UnixMilli(w.Clock.UnixMilli() + core.BearerSeconds*1000))
	if w.passes(newer) {
		t.Error("a token lasts for ever")
	}
}

// Whoever has read cluster.secret could make a token of any key for ever. What signs is
// a key of its own, can be changed, and does not come back from a backup.
func TestSigningKeyRotation(t *testing.T) {
	w := newWorld(t, 1)
	ctx := context.Background()
	k := w.key(`{"role":"ADMIN"}`)
	input := binary.LittleEndian.AppendUint32(nil, w.Core.Catalog.View().Key(2).Ordinal)
	input = binary.LittleEndian.AppendUint64(input, w.Core.Catalog.View().Key(2).Version)
	input = binary.LittleEndian.AppendUint64(input, uint64(w.Clock.UnixMilli()+10*core.BearerSeconds*1000))
	secret := w.Core.Catalog.View().Cluster().Secret
	forged := []byte(bearerPrefix + base64.RawURLEncoding.EncodeToString(append(input, computeMAC(&secret, "scrip/1/bearer", input)...)))
	if w.passes(forged) {
		t.Fatal("the cluster's secret signs tokens")
	}
	token := w.bearer(k, k.Secret)
	w.OK(w.access.ChangeSigningKey(ctx))
	if w.passes(token) || !w.passes(w.bearer(k, k.Secret)) {
		t.Error("the key that signs was not changed")
	}
	cluster := *w.Core.Catalog.View().Cluster()
	w.OK(w.access.ChangeSigningKey(ctx))
	w.reopen()
	if now := w.Core.Catalog.View().Cluster(); now.SigningKey == cluster.SigningKey || now.SigningKey == (catalog.Secret{}) {
		t.Error("the signing key is not kept")
	}
}
