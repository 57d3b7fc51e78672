package cli

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/await"
)

// Without it: a script that watches over backups is told that all is well, or has to guess what is not.
func TestABackupIsVerified(t *testing.T) {
	t.Parallel()
	tmp := t.TempDir()
	in := func(name string) string { return filepath.Join(tmp, name) }
	s := serveOn(t, in("data"), in("data"), "--backup-to", in("kept"))
	for _, code := range []string{"A", "B", "C"} { // each with a piece of its own
		s.wants(t, 200, "POST", "/v1/vouchers/"+code, `{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":100}}`)
		keptUntil(t, in("data"))
	}
	if r := call(t, "backup", "--data", in("data"), "--to", in("once")); r.code != exitOK {
		t.Fatal(r)
	}
	s.stop(t)
	verify := func(code int, args ...string) (out verifiedBackup) {
		t.Helper()
		r := call(t, append([]string{"backup", "verify", "-o", "json"}, args...)...)
		if err := json.Unmarshal([]byte(r.out), &out); err != nil || r.code != code {
			t.Errorf("%v: %v, want code %d", err, r, code)
		}
		return out
	}
	if err := os.Mkdir(in("there"), 0o700); err != nil {
		t.Fatal(err)
	}
	for _, place := range []string{in("kept"), in("once")} {
		out := verify(exitOK, "--restore", "--in", in("there"), place)
		if r := out.Restored; r == nil || r.Codes != 3 || out.Until == 0 || r.At != out.Until || len(out.Spans) != 1 || len(out.Problems) != 0 {
			t.Errorf("%s has %+v, restored %+v", place, out.BackupReport, r)
		}
	}
	if left, err := os.ReadDir(in("there")); err != nil || len(left) > 0 {
		t.Errorf("%v is left: %v", left, err)
	}

	whole := verify(exitOK, in("kept")).Until
	pieces, err := filepath.Glob(in("kept/*/log/*"))
	if err != nil || len(pieces) < 3 {
		t.Fatal(pieces, err)
	}
	if err := os.Remove(pieces[len(pieces)-2]); err != nil {
		t.Fatal(err)
	}
	out := verify(exitFailure, in("kept"))
	if len(out.Problems) != 1 || !strings.HasSuffix(pieces[len(pieces)-1], out.Problems[0].Piece) || out.Until == 0 || out.Until >= whole {
		t.Errorf("without a piece it has %+v", out.BackupReport)
	}
	f := func(place, want string) {
		t.Helper()
		for _, args := range [][]string{{"backup", "verify", place}, {"restore", "--list", "--from", place}, {"restore", "--data", in("new"), "--from", place}} {
			if r := call(t, args...); r.code != exitFailure || !strings.Contains(r.err, want) {
				t.Errorf("%v, want %q", r, want)
			}
		}
	}
	f(in("none"), "the directory "+in("none")+" does not exist")
	f(in("there"), "contains no complete backup")
	f(pieces[0], "is not a directory")
}

// Without it: who forgets --backup-to learns it at the restore; or who means it is warned for ever.
func TestTheBackupOfAServerThatWasStartedWithoutOne(t *testing.T) {
	t.Parallel()
	tmp := t.TempDir()
	data, stored := filepath.Join(tmp, "data"), filepath.Join(tmp, "kept")
	s := serveOn(t, data, data, "--backup-to", stored)
	keptUntil(t, data)
	s.stop(t)
	says := func(what string, is func(status string) bool) {
		t.Helper()
		await.Until(t, what, func() bool { return is(call(t, "status", "--data", data).out) })
	}
	s = serveOn(t, data, data)
	says("a warning", func(status string) bool { return strings.Contains(status, "it has not been updated since") })
	s.stop(t)
	s = serveOn(t, data, data, "--backup-to", "none")
	says("the end of the backup", func(status string) bool {
		return strings.Contains(status, "Ready") && !strings.Contains(status, "Backup")
	})
	s.stop(t)
}
