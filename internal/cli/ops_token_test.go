package cli

import (
	"net/http"
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/scrip-engine/scrip/internal/server"
)

// Without this the operators' port of a package lets in whoever reaches it, its owner cannot use it, or an upgrade
// stops the scripts of a server that asked for no token.
func TestOpsToken(t *testing.T) {
	t.Parallel()
	serve := func(dir string, more ...string) (ops string, stop func()) {
		t.Helper()
		s := serveOn(t, dir, dir, more...)
		local, _, err := server.ReadCredentials(dir)
		if err != nil {
			t.Fatal(err)
		}
		return local.OpsURL, func() {
			t.Helper()
			s.signal(t, syscall.SIGINT)
			if code := s.end(t); code != exitOK {
				t.Errorf("it ends with %d", code)
			}
		}
	}
	asks := func(ops string, want int) {
		t.Helper()
		for path, status := range map[string]int{"/status": want, "/livez": 200, "/metrics": 200} {
			res, err := http.Get(ops + path)
			if err != nil {
				t.Fatal(err)
			}
			if res.Body.Close(); res.StatusCode != status {
				t.Errorf("%s: %d, want %d", path, res.StatusCode, status)
			}
		}
	}
	runs := func(want int, args ...string) {
		t.Helper()
		if r := call(t, append([]string{"status"}, args...)...); r.code != want {
			t.Errorf("%v: %v", args, r)
		}
	}
	dir := filepath.Join(t.TempDir(), "data")
	for range 2 { // the second start keeps the token
		ops, stop := serve(dir, "--ops-token", "auto")
		asks(ops, 401)
		runs(exitOK, "--data", dir)
		runs(exitUnauthorized, "--data", t.TempDir(), "--ops", ops)
		stop()
	}
	if err := os.Remove(filepath.Join(dir, server.CredentialsFile)); err != nil { // as in a restored directory
		t.Fatal(err)
	}
	ops, stop := serve(dir, "--ops-token", "auto")
	asks(ops, 401)
	runs(exitOK, "--data", dir)
	stop()
	file := filepath.Join(t.TempDir(), "token")
	if err := os.WriteFile(file, []byte("a-token-of-more-than-25-characters\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	old := filepath.Join(t.TempDir(), "data")
	ops, stop = serve(old)
	asks(ops, 200)
	stop()
	ops, stop = serve(old, "--ops-token", "auto")
	asks(ops, 200)
	stop()
	ops, stop = serve(old, "--ops-token", "@"+file)
	asks(ops, 401)
	runs(exitOK, "--ops", ops, "--ops-token", "@"+file)
	stop()
	for _, text := range []string{"", "short"} { // an emptied file would open the port to everybody
		if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		if r := call(t, "serve", "--data", old, "--http-addr", "127.0.0.1:0", "--ops-addr", "127.0.0.1:0", "--ops-token", "@"+file); r.code != exitUsage {
			t.Errorf("%q: %v", text, r)
		}
	}
}
