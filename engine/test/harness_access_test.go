package test

import (
	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/wire"
)

func (w *world) key(body string) *wire.APIKey {
	w.t.Helper()
	k, err := w.access.CreateKey(w.t.Context(), w.c, bootstraptest.Decode[wire.APIKeyCreate](w.t, body))
	w.ok(err)
	return k
}

// opens reports whether a key's secret lets anybody in.
func (w *world) opens(k *wire.APIKey, secret string) bool {
	_, ok := w.access.Authenticate([]byte(k.AppID), []byte(secret))
	return ok
}

func (w *world) rotate(k *wire.APIKey) (secret string) {
	w.t.Helper()
	next, err := w.access.RotateKey(w.t.Context(), w.c, k.ID)
	w.ok(err)
	return next.Secret
}

// member is a call of somebody of the team, who has signed in.
func (w *world) member(email string, role staff.Role) Call {
	w.t.Helper()
	in, err := afterBarrier(w.core, w.access.EnterStaff)(w.t.Context(), Call{}, Visitor{}, &Identity{Email: email, Role: role})
	w.ok(err)
	caller, ok := w.access.StaffCaller([]byte(in.Token))
	if !ok {
		w.t.Fatal("the session does not open")
	}
	return Call{Caller: caller}
}
