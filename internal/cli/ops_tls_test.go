package cli

import (
	"crypto/tls"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/scrip-engine/scrip/internal/server"
	"github.com/scrip-engine/scrip/internal/sys/certfiles/certtest"
)

// Without it: whoever has read the token in a file or a log can do all that operators can, or probes and scrapers stop when
// certificates are asked for, or an authority that was replaced still opens the port.
func TestOpsRequiresClientCertificates(t *testing.T) {
	dir := t.TempDir()
	own, clients, others := certtest.NewCA(t), certtest.NewCA(t), certtest.NewCA(t)
	authority := filepath.Join(dir, "clients.crt")
	put := func(name string, text []byte) {
		t.Helper()
		if err := os.WriteFile(name, text, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	put(authority, clients.PEM())
	put(filepath.Join(dir, "own.crt"), own.PEM())
	t.Setenv("SSL_CERT_FILE", filepath.Join(dir, "own.crt"))
	cert, key := own.Files(t, dir, "node")
	known, knownKey := clients.Files(t, dir, "ann")
	stranger, strangerKey := others.Files(t, dir, "eve")
	data := filepath.Join(dir, "data")
	s := serveOn(t, data, data, "--ops-cert", cert, "--ops-key", key, "--ops-client-ca", authority, "--ops-token", "auto")
	local, _, err := server.ReadCredentials(data)
	if err != nil || !strings.HasPrefix(local.OpsURL, "https://127.0.0.1:") {
		t.Fatalf("the address for commands is %q, %v", local.OpsURL, err)
	}
	probe := &http.Client{Transport: &http.Transport{DisableKeepAlives: true, TLSClientConfig: &tls.Config{RootCAs: own.Pool}}}
	for path, want := range map[string]int{"/livez": 200, "/readyz": 200, "/metrics": 200, "/status": 401, "/debug/pprof/": 401} {
		res, err := probe.Get(local.OpsURL + path)
		if err != nil {
			t.Fatal(err)
		}
		if res.Body.Close(); res.StatusCode != want {
			t.Errorf("%s without a certificate: %d, want %d", path, res.StatusCode, want)
		}
	}
	runs := func(want int, more ...string) {
		t.Helper()
		if r := call(t, append([]string{"status"}, more...)...); r.code != want {
			t.Errorf("%v: %v", more, r)
		}
	}
	runs(exitUnauthorized, "--data", data)
	runs(exitOK, "--data", data, "--ops-client-cert", known, "--ops-client-key", knownKey)
	runs(exitUnauthorized, "--data", dir, "--ops", local.OpsURL, "--ops-client-cert", known, "--ops-client-key", knownKey) // and no token
	runs(exitUsage, "--data", data, "--ops-client-cert", known)
	if r := call(t, "status", "--data", data, "--ops-client-cert", stranger, "--ops-client-key", strangerKey); r.code == exitOK {
		t.Error("a certificate of another authority opens the port")
	}
	put(authority, others.PEM())
	s.signal(t, syscall.SIGHUP)
	s.err.await(t, 0, "configuration reloaded")
	runs(exitOK, "--data", data, "--ops-client-cert", stranger, "--ops-client-key", strangerKey)
	s.signal(t, syscall.SIGTERM)
	if code := s.end(t); code != exitOK {
		t.Errorf("it ends with %d", code)
	}
}
