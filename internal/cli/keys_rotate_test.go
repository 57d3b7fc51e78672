package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/server"
)

// Without this the second rotation after a leak shuts the command line out of its own server.
func TestRotationUpdatesCredentials(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "data")
	s := serveOn(t, dir, dir)
	first, _, err := server.ReadCredentials(dir)
	if err != nil {
		t.Fatal(err)
	}
	for range 3 {
		if r := call(t, "keys", "rotate", first.AppID, "--data", dir); r.code != exitOK || !strings.Contains(r.err, "has the new token") {
			t.Fatal(r)
		}
	}
	if r := call(t, "keys", "ls", "--data", dir, "--server", s.url); r.code != exitOK {
		t.Error(r)
	}
	s.stop(t)

	// Rotated by another program, the file is out of date, and a start says so.
	if err := server.SaveCredentials(dir, first, os.Rename); err != nil {
		t.Fatal(err)
	}
	again := serveOn(t, dir, dir)
	again.stop(t)
	if values := strings.Join(again.said, ""); strings.Contains(values, server.CredentialsFile) || !strings.Contains(again.err.String(), "is no longer valid") {
		t.Errorf("%s\n%s", values, again.err.String())
	}
}

// Without this a copy onto a full disk, which leaves the file empty, stops the server for good.
func TestStartupSkipsBrokenCredentials(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "data")
	serveOn(t, dir, dir).stop(t)
	if err := os.WriteFile(filepath.Join(dir, server.CredentialsFile), nil, 0o600); err != nil {
		t.Fatal(err)
	}
	s := start(t, nil, "serve", "--data", dir, "--http-addr", "127.0.0.1:0", "--ops-addr", "127.0.0.1:0", "-o", "json")
	s.until(t, "{")
	(&served{process: s}).stop(t)
	if !strings.Contains(s.err.String(), "ignoring the corrupt credentials file") || strings.Contains(strings.Join(s.said, ""), server.CredentialsFile) {
		t.Errorf("%q\n%s", s.said, s.err.String())
	}
}
