package cli

import (
	"net/http"
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/scrip-engine/scrip/internal/server"
)

const chosenOpsToken = "a-token-of-more-than-32-characters"

// serveGuarded serves dir, checks that only probes and metrics are open, and returns the stored
// credentials and a function that stops the server.
func serveGuarded(t *testing.T, dir string, flags ...string) (server.Credentials, func()) {
	t.Helper()

	process := serveOn(t, dir, dir, flags...)
	stored := storedCredentials(t, dir)

	for path, want := range map[string]int{
		"/livez": 200, "/readyz": 200, "/metrics": 200,
		"/status": 401, "/audit": 401, "/digests": 401, "/clock": 401, "/cluster": 401, "/debug/pprof/": 401,
		"/backup": 401, "/access-key": 401, "/staff-link": 401, "/signing-key": 401,
	} {
		res, err := http.Get(stored.OpsURL + path)
		if err != nil {
			t.Fatal(err)
		}
		if err := res.Body.Close(); err != nil || res.StatusCode != want {
			t.Errorf("%s = %d, %v, want %d", path, res.StatusCode, err, want)
		}
	}

	return stored, func() {
		t.Helper()

		process.signal(t, syscall.SIGINT)
		if code := process.end(t); code != exitOK {
			t.Errorf("exit code = %d, want 0", code)
		}
	}
}

func storedCredentials(t *testing.T, dir string) server.Credentials {
	t.Helper()

	stored, ok, err := server.ReadCredentials(dir)
	if err != nil || !ok {
		t.Fatalf("credentials of %s: %v, %v", dir, ok, err)
	}

	return stored
}

func expectStatusExit(t *testing.T, want int, flags ...string) {
	t.Helper()

	if r := call(t, append([]string{"status"}, flags...)...); r.code != want {
		t.Errorf("status %v = %v, want exit code %d", flags, r, want)
	}
}

func TestOpsTokenByDefault(t *testing.T) {
	t.Parallel()

	dir := filepath.Join(t.TempDir(), "data")
	first, stop := serveGuarded(t, dir)
	expectStatusExit(t, exitOK, "--data", dir)
	expectStatusExit(t, exitUnauthorized, "--data", t.TempDir(), "--ops", first.OpsURL)
	stop()

	for _, flag := range []string{"--ops-token=auto", "--ops-token="} {
		again, stop := serveGuarded(t, dir, flag)
		if again.OpsToken != first.OpsToken {
			t.Errorf("a restart with %s replaced the token", flag)
		}
		stop()
	}
}

func TestOpsTokenInExistingDirectory(t *testing.T) {
	t.Parallel()

	dir := filepath.Join(t.TempDir(), "data")
	first, stop := serveGuarded(t, dir)
	stop()

	t.Run("credentials without a token", func(t *testing.T) {
		if err := server.SaveCredentials(dir, server.Credentials{AppID: first.AppID, AppToken: first.AppToken}, os.Rename); err != nil {
			t.Fatal(err)
		}

		upgraded, stop := serveGuarded(t, dir)
		defer stop()

		expectStatusExit(t, exitOK, "--data", dir)
		if upgraded.AppID != first.AppID || upgraded.AppToken != first.AppToken {
			t.Error("the API key was not kept")
		}
	})

	t.Run("restored without credentials", func(t *testing.T) {
		if err := os.Remove(filepath.Join(dir, server.CredentialsFile)); err != nil {
			t.Fatal(err)
		}

		_, stop := serveGuarded(t, dir)
		defer stop()

		expectStatusExit(t, exitOK, "--data", dir)
	})
}

func TestOpsTokenFromFile(t *testing.T) {
	t.Parallel()

	dir, file := filepath.Join(t.TempDir(), "data"), filepath.Join(t.TempDir(), "token")
	if err := os.WriteFile(file, []byte(chosenOpsToken+"\n"), 0o600); err != nil {
		t.Fatal(err)
	}

	stored, stop := serveGuarded(t, dir, "--ops-token", "@"+file)
	expectStatusExit(t, exitOK, "--ops", stored.OpsURL, "--ops-token", "@"+file)
	expectStatusExit(t, exitUnauthorized, "--data", dir) // the generated token is not in use
	stop()

	for _, text := range []string{"", "short", "auto"} {
		if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}

		r := call(t, "serve", "--data", dir, "--http-addr", "127.0.0.1:0", "--ops-addr", "127.0.0.1:0", "--ops-token", "@"+file)
		if r.code != exitUsage {
			t.Errorf("a file with %q: %v, want a usage error", text, r)
		}
	}
}
