package test

import (
	"context"
	"log/slog"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// A restore revokes again what was revoked since, which may be every ADMIN key that the
// backup has: then nobody could even look at what was restored.
func TestCreateKeyInRestoredDirectory(t *testing.T) {
	w := newWorld(t, 1)
	ctx := context.Background()
	_, err := w.node.Backup(ctx, "old")
	w.ok(err)
	lost := w.key(`{"role":"ADMIN"}`)
	w.ok(w.access.RevokeKey(ctx, w.c, w.core.Catalog.View().Key(1).ID))
	w.ok(w.Close())
	_, err = restoreOneOff(w.fs, "old", "restored", "data")
	w.ok(err)
	restored := func(c *Config) { c.Clock, c.Dir = w.clock, "restored" }
	w.Engine = open(t, w.fs, restored)
	w.ok(w.Close())
	ring, err := OpenKeyring(Config{Dir: "restored", FS: w.fs, Clock: w.clock, Logger: slog.New(slog.DiscardHandler)})
	w.ok(err)
	k, err := ring.Create(ctx, &wire.APIKeyCreate{Role: RoleAdmin})
	w.ok(err)
	w.ok(ring.Close())
	if k.ID == lost.ID {
		t.Error("an id that was lost is given out again")
	}
	w.Engine = open(t, w.fs, restored)
	if !w.opens(k, k.Secret) {
		t.Error("the key opens nothing")
	}
	if w.Status().Recovery == nil {
		t.Error("making a key ended the recovery")
	}
}
