package test

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/storage/durable"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// A revoked key went on reading: all new gift cards from its stream, and the other
// 29 MB of a download.
func TestRevokedSecretRevokesItsAccess(t *testing.T) {
	suite.Parallel(t)
	for name, end := range map[string]func(*world, *wire.APIKey){
		"revoked": func(w *world, k *wire.APIKey) { w.ok(w.access.RevokeKey(context.Background(), w.c, k.ID)) },
		"rotated": func(w *world, k *wire.APIKey) { w.rotate(k); w.rotate(k) },
		"expired": func(w *world, k *wire.APIKey) {
			w.clock.Set(time.UnixMilli(w.clock.UnixMilli() + 60_000))
			w.shop().Create("LATER", `{"type":"DISCOUNT_VOUCHER","discount":{"type":"PERCENT","percent_off":10}}`)
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, 1)
			ctx := context.Background()
			for i := range 300 {
				w.shop().Create(fmt.Sprintf("A-RATHER-LONG-CODE-%d", i), tenPercentManyTimes)
			}
			w.ok(w.domain.Views.WaitFor(ctx, 0, w.core.Shards[0].State.LastSeq()))
			k := w.key(fmt.Sprintf(`{"role":"VIEWER","expires_at":%q}`, wire.Time(w.clock.UnixMilli()+60_000)))
			caller, ok := w.access.Authenticate([]byte(k.AppID), []byte(k.Secret))
			if !ok {
				t.Fatal("the key opens nothing")
			}
			c := Call{Caller: caller}
			now, err := w.reports.EventsNow(ctx, c)
			w.ok(err)
			followed := make(chan error, 1)
			go func() {
				followed <- w.events.FollowEvents(ctx, c, now, func(e wire.Event) error {
					if e.Type == "voucher.created" {
						t.Error("an event passed a stream whose secret has ended")
					}
					return nil
				})
			}()
			out := &firstWrite{then: func() { end(w, k) }}
			w.wants(w.bulk.ExportCSV(ctx, c, "", out), wire.KeyUnauthorized)
			if out.writes != 1 {
				t.Errorf("%d pieces of a download came", out.writes)
			}
			w.wants(<-followed, wire.KeyUnauthorized)
		})
	}
}

// firstWrite does something after the first piece of an answer.
type firstWrite struct {
	then   func()
	writes int
}

func (f *firstWrite) Write(b []byte) (int, error) {
	if f.writes++; f.writes == 1 {
		f.then()
	}
	return len(b), nil
}

// A key that was revoked because it leaked opened the shop again after a restore of an
// older backup; so did a secret that had been rotated away, and what had signed tokens.
func TestRestoreKeepsKeysRevoked(t *testing.T) {
	w := newWorld(t, 1)
	ctx := context.Background()
	revoked, rotated, once, backup := w.key(`{"role":"ADMIN"}`), w.key(`{}`), w.key(`{}`), w.key(`{}`)
	half := w.key(`{}`)
	halfSecond := w.rotate(half)
	signing := w.core.Catalog.View().Cluster().SigningKey
	_, err := w.node.Backup(ctx, "old")
	w.ok(err)
	w.ok(w.access.RevokeKey(ctx, w.c, revoked.ID))
	w.rotate(rotated)
	w.rotate(rotated)
	w.rotate(once)
	w.rotate(half)
	w.ok(w.Close())
	info, err := restoreOneOff(w.fs, "old", "restored", "data")
	w.ok(err)
	if info.Erasures != 0 {
		t.Errorf("%d customers were forgotten", info.Erasures)
	}
	for i, ended := range []bool{false, false, true, false} {
		w.Engine = open(t, w.fs, func(c *Config) { c.Clock, c.Dir, c.EndRecovery = w.clock, "restored", ended })
		w.c = w.campaigns.Default()
		for name, c := range map[string]struct {
			key    *wire.APIKey
			secret string
			want   bool
		}{
			"revoked": {revoked, revoked.Secret, false}, "rotated twice": {rotated, rotated.Secret, false},
			"rotated once": {once, once.Secret, true}, "kept": {backup, backup.Secret, true},
			"older of two": {half, half.Secret, false}, "newer of two": {half, halfSecond, true},
		} {
			if got := w.opens(c.key, c.secret); got != c.want {
				t.Errorf("start %d: a key that was %s: opens %v", i, name, got)
			}
		}
		if w.core.Catalog.View().Cluster().SigningKey == signing {
			t.Errorf("start %d: tokens are signed with what lay in the backup", i)
		}
		w.ok(w.Close())
	}
}

// The list of erasures of v1.0.0 has no keys. It is taken as it is, and keys that were
// revoked before are added.
func TestOlderErasureListIsAccepted(t *testing.T) {
	w := newWorld(t, 1)
	ann, err := w.put("", `{"source_id":"ann"}`)
	w.ok(err)
	w.ok(w.forget("", "ann"))
	k := w.key(`{"role":"ADMIN"}`)
	w.ok(w.access.RevokeKey(context.Background(), w.c, k.ID))
	tag := node.ErasureTag(w.core.Secret)
	list, _, err := node.ReadErasures(w.fs, "data/"+erasuresFile, tag)
	w.ok(err)
	old := node.EncodeErasures(tag, []tables.Forgotten{list[0]})
	old[4] = 1
	w.ok(w.Close())
	w.ok(durable.WritePrivateFile(w.fs, w.fs.PathJoin("data", erasuresFile), old))
	w.Engine = open(t, w.fs, func(c *Config) { c.Clock = w.clock })
	again, torn, err := node.ReadErasures(w.fs, "data/"+erasuresFile, tag)
	w.ok(err)
	if torn || len(again) != 2 || w.domain.CustomerID(again[0].ID) != ann.ID || again[1].ID.Slot != node.RevokedKeySlot {
		t.Errorf("listed %+v, torn %v", again, torn)
	}
}

// cluster.secret places every code, and was readable by everybody in a directory that
// an operator had made. The next start puts right what an older version has written.
func TestSecretsAreForTheirOwnerAlone(t *testing.T) {
	suite.Parallel(t)
	dir := filepath.Join(t.TempDir(), "data")
	if err := os.Mkdir(dir, 0o755); err != nil {
		t.Fatal(err)
	}
	w := &world{t: t, fs: vfs.Default}
	start := func() {
		w.Engine = open(t, w.fs, func(c *Config) { c.Dir = dir })
		w.c = w.campaigns.Default()
	}
	private := func(when string) {
		t.Helper()
		for _, name := range []string{node.SecretFile, erasuresFile} {
			info, err := os.Stat(filepath.Join(dir, name))
			w.ok(err)
			if info.Mode().Perm() != 0o600 {
				t.Errorf("%s: %s is %v", when, name, info.Mode())
			}
		}
	}
	start()
	_, err := w.put("", `{"source_id":"ann"}`)
	w.ok(err)
	w.ok(w.forget("", "ann"))
	private("new")
	w.ok(w.Close())
	for _, name := range []string{node.SecretFile, erasuresFile} {
		w.ok(os.Chmod(filepath.Join(dir, name), 0o644))
	}
	start()
	private("older")
	w.ok(w.Close())
	before, err := os.ReadFile(filepath.Join(dir, node.SecretFile))
	w.ok(err)
	if len(bytes.TrimSpace(before)) != 2*coupon.SecretBytes {
		t.Errorf("the secret has %d digits", len(before))
	}
}
