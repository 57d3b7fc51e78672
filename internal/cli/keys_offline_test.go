package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/server"
)

// Without this who owns a data directory and has lost its keys is shut out of it for good.
func TestCreateKeyInStoppedDirectory(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "data")
	create := func(role string) result {
		return call(t, "keys", "create", "--offline", "--role", role, "--data", dir)
	}
	if r := create("ADMIN"); r.code == exitOK || !strings.Contains(r.err, "is not a data directory") {
		t.Errorf("where there is none: %v", r)
	}
	s := serveOn(t, dir, dir)
	if r := create("ADMIN"); r.code == exitOK || !strings.Contains(r.err, "stop it first") {
		t.Errorf("beside a server: %v", r)
	}
	first, _, err := server.ReadCredentials(dir)
	if err != nil {
		t.Fatal(err)
	}
	byOps := func(data string, more ...string) result {
		return call(t, append([]string{"keys", "create", "--by-ops", "--role", "ADMIN", "--data", data, "--ops", first.OpsURL, "--server", s.url}, more...)...)
	}
	if r := byOps(dir); r.code != exitOK || strings.Contains(r.err, "has the new key") {
		t.Errorf("at a server, with a key that opens it: %v", r)
	}
	elsewhere := t.TempDir()
	if r := byOps(elsewhere, "--ops-token", first.OpsToken); r.code != exitOK || !strings.Contains(r.err, "has the new key") {
		t.Errorf("at a server, without a key: %v", r)
	}
	if r := call(t, "keys", "ls", "--data", elsewhere, "--server", s.url); r.code != exitOK {
		t.Errorf("the new key opens nothing: %v", r)
	}
	if r := call(t, "keys", "end-tokens", "--data", dir, "--ops", first.OpsURL); r.code != exitOK {
		t.Error(r)
	}
	s.stop(t)
	if r := create("ADMIN"); r.code != exitOK || strings.Contains(r.err, "has the new key") {
		t.Errorf("with a key that opens it: %v", r)
	}
	if err := os.Remove(filepath.Join(dir, server.CredentialsFile)); err != nil {
		t.Fatal(err)
	}
	cut := filepath.Join(dir, server.CredentialsFile)
	for _, text := range []string{"", `{"app_id":"ap`} { // as a copy onto a full disk leaves it
		if err := os.WriteFile(cut, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		if r := create("ADMIN"); r.code != exitOK || !strings.Contains(r.err, "has the new key") {
			t.Errorf("over %q: %v", text, r)
		}
	}
	if err := os.Remove(cut); err != nil {
		t.Fatal(err)
	}
	for _, role := range []string{"USER", "ADMIN"} {
		if r := create(role); r.code != exitOK || strings.Contains(r.err, "has the new key") != (role == "ADMIN") {
			t.Errorf("%s: %v", role, r)
		}
	}
	again := serveOn(t, dir, dir)
	again.wants(t, 200, "GET", "/v1/keys", "")
	again.stop(t)
}
