package released

import (
	"bytes"
	"net/http"
	"path/filepath"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/dev/answers"
	"github.com/scrip-engine/scrip/internal/dev/suite"
)

// The fixture is a continuous backup that v1.3.0 started after 3901 redemptions of the code FILL, with
// a memory budget of 1 MiB. Most were archived early, including the one with the key "first".
func TestBackupWithEarlyArchive(t *testing.T) {
	suite.Parallel(t)

	cfg := engine.RestoreConfig{From: t.TempDir(), Dir: filepath.Join(t.TempDir(), "data"), WithoutErasures: true}
	unpack(t, "testdata/archive/v1.3.0-early.tar.gz", cfg.From)

	if report, err := engine.VerifyBackup(t.Context(), cfg); err != nil || report.Err() != nil {
		t.Fatalf("verify: %+v, %v", report, err)
	}

	info, err := engine.RestoreTo(t.Context(), cfg)
	if err != nil {
		t.Fatal(err)
	}

	n := open(t, cfg.Dir, time.UnixMilli(int64(info.At)).Add(time.Second), func(c *engine.Config) { c.EndRecovery = true })
	checkout := []byte(`{"redeemables": [{"object": "voucher", "id": "FILL"}], "order": {"amount": 1000}}`)

	for _, step := range []struct{ key, want string }{
		{"first", `"id":"r_315ptkeb5zdynfxj"`},
		{"next", `"redeemed_quantity":3902`},
	} {
		got, err := n.Send(t.Context(), &answers.Exchange{Method: http.MethodPost, Path: "/v1/redemptions", Key: step.key, Body: checkout})
		if err != nil {
			t.Fatal(err)
		}

		if got.Status != http.StatusOK || !bytes.Contains(got.Answer, []byte(step.want)) {
			t.Errorf("key %s: %d %s, want %s", step.key, got.Status, got.Answer, step.want)
		}
	}
}
