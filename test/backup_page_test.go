//go:build e2e

package test

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// TestPages runs the example against one server, which only replays it. This test restores in between.
func TestBackupPageResendsAfterARestore(t *testing.T) {
	t.Parallel()

	page, err := os.ReadFile(filepath.Join(currentManual, "docs/operations/backup.md"))
	if err != nil {
		t.Fatal(err)
	}

	all := snippets(string(page))
	resend := slices.IndexFunc(all, func(s snippet) bool { return s.name == "resend" })

	w := newWorkshop(t, currentManual)
	w.environment(t)
	w.run(t, all[resend-1])
	w.server.stop()

	w.command(t, "bash", "-ec", "mv data lost; bin/scrip restore --from tuesday --data data --erasures lost; cp lost/credentials.json data")
	w.server = start(t, filepath.Join(w.dir, "data"), "--end-recovery")

	w.run(t, snippet{language: "sh", text: "api /v1/vouchers/CARD-50 | jq .gift.balance\n"})
	if balance := strings.TrimSpace(w.said); balance != "5000" {
		t.Fatalf("restored balance = %s, want 5000", balance)
	}

	for range 2 {
		w.run(t, all[resend])
		w.printed(t, all[resend+1])
	}
}
