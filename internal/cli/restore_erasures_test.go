package cli

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestRestoreOfAOneOffBackup(t *testing.T) {
	t.Parallel()

	tmp := t.TempDir()
	in := func(name string) string { return filepath.Join(tmp, name) }

	s := serveOn(t, in("data"), in("data"))
	s.wants(t, 200, "POST", "/v1/vouchers/CARD", `{"gift":{"amount":1000}}`)
	s.wants(t, 200, "POST", "/v1/campaigns", `{"name":"Sale","campaign_type":"PROMOTION","automatic":true,
		"promotion":{"tiers":[{"name":"Ten","action":{"discount":{"type":"PERCENT","percent_off":10}}}]}}`)

	wants := func(t *testing.T, code int, text string, args ...string) {
		t.Helper()

		if r := call(t, args...); r.code != code || !strings.Contains(strings.Join(strings.Fields(r.out+r.err), " "), text) {
			t.Errorf("%q: %v, want exit code %d and %q", args, r, code, text)
		}
	}

	wants(t, exitOK, "", "backup", "--data", in("data"), "--to", in("backup"))
	s.wants(t, 200, "POST", "/v1/redemptions",
		`{"options":{"automatic_promotions":true},"redeemables":[{"object":"voucher","id":"CARD"}],"order":{"source_id":"o-1","amount":5000}}`)
	wants(t, exitOK, "", "export", "redemption", "--data", in("data"), "--fields", redemptionFields, "-f", in("newer.csv"))
	s.stop(t)

	restore := func(dir string, more ...string) []string {
		return append([]string{"restore", "--from", in("backup"), "--data", in(dir)}, more...)
	}

	t.Run("needs the erasure list", func(t *testing.T) {
		wants(t, exitUsage, "--without-erasures", restore("refused")...)

		if _, err := os.Stat(in("refused")); !errors.Is(err, fs.ErrNotExist) {
			t.Errorf("the refused restore left its directory: %v", err)
		}

		wants(t, exitOK, "Restore point", restore("listed", "--erasures", in("data/erasures"))...)
		wants(t, exitOK, "Restore point", restore("waived", "--without-erasures")...)
	})

	t.Run("a trial needs none", func(t *testing.T) {
		wants(t, exitOK, "Restored", "backup", "verify", in("backup"), "--restore", "--in", tmp)
	})

	t.Run("skips exported promotions", func(t *testing.T) {
		wants(t, exitOK, "Skipped 1 that are promotions", restore("reconciled", "--without-erasures", "--reconcile", in("newer.csv"), "--yes")...)
		wants(t, exitOK, "Existing 1", "restore", "--data", in("reconciled"), "--reconcile", in("newer.csv"))
	})

	t.Run("is repeated after a kill", func(t *testing.T) {
		wants(t, exitOK, "", restore("killed", "--without-erasures")...)

		if err := os.WriteFile(in("killed/RESTORE-UNFINISHED"), nil, 0o600); err != nil {
			t.Fatal(err)
		}

		wants(t, exitFailure, "has not finished", "restore", "--data", in("killed"), "--reconcile", in("newer.csv"), "--yes")
		wants(t, exitOK, "Redeemed 1", restore("killed", "--without-erasures", "--reconcile", in("newer.csv"), "--yes")...)
		wants(t, exitFailure, "is not empty", restore("killed", "--without-erasures")...)
	})
}
