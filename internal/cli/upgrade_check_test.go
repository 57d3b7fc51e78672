package cli

import (
	"log/slog"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine"
)

func TestCheckUpgradeNeedsAStoppedServer(t *testing.T) {
	dir := t.TempDir()

	want := func(code int, text string) {
		t.Helper()

		if r := call(t, "check-upgrade", "--data", dir); r.code != code || !strings.Contains(r.out+r.err, text) {
			t.Errorf("got %v, want exit %d and %q", r, code, text)
		}
	}

	want(exitFailure, "is not a data directory")

	e, err := engine.Open(engine.Config{Dir: dir, Logger: slog.New(slog.DiscardHandler)})
	if err != nil {
		t.Fatal(err)
	}

	want(exitFailure, "a server is using")

	if err := e.Close(); err != nil {
		t.Fatal(err)
	}

	want(exitOK, "No project, key or offer depends on a removed setting")
}
