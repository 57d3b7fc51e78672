package cli

import (
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/mailtest"
)

// Without it: a rotation of logs ends the server, or a mistake in the settings file does at the worst
// moment, or somebody believes that a setting counts which does not.
func TestSIGHUPReloadsSettings(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	file, password := filepath.Join(dir, "scrip.yaml"), filepath.Join(dir, "password")
	put := func(name, text string) {
		t.Helper()
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	const open = "http-addr: 127.0.0.1:0\nops-addr: 127.0.0.1:0\npublic-url: https://codes.example\n"
	const always = open + "ops-token: the-token-of-this-port-has-more-than-32-characters\n"
	put(password, "one")
	put(file, always+"webhook-networks: 10.0.0.0/8\n")
	p := start(t, nil, "serve", "--config", file, "--data", filepath.Join(dir, "data"))
	_, at := p.err.await(t, 0, `"msg":"serving"`)
	f := func(text string, want ...string) {
		t.Helper()
		put(file, text)
		p.signal(t, syscall.SIGHUP)
		var line string
		line, at = p.err.await(t, at, "configuration reload")
		for _, w := range want {
			if !strings.Contains(line, w) {
				t.Errorf("%q: %s, want %s", text, line, w)
			}
		}
	}
	mail := always + "mail-server: " + mailtest.Start(t, nil).Addr + "\nmail-tls: none\nmail-from: Shop <a@shop.example>\nmail-user: shop\nmail-password: '@" + password + "'\n"
	f(always+"webhook-network: 10.0.0.0/8\n", `"level":"ERROR"`, "scrip.yaml", "line 5", "did you mean")
	f(always+"log-level: loud\n", `"level":"ERROR"`, "loud")
	f(always+"mail-from: shop\n", `"level":"ERROR"`, "--mail-server is missing")
	f(always+"mail-server: nowhere\n", `"level":"ERROR"`, "nowhere")
	f(always+"webhook-networks: 10.0.0.0/8\n", `"level":"INFO"`, `"taken":""`) // nothing of all that was taken
	f(mail+"disk-low: 1GiB\n", `"level":"WARN"`, `"taken":"webhook-networks, mail-server, mail-from, mail-user, mail-password, mail-tls"`, `"need_a_restart":"disk-low"`)
	put(password, "two")
	f(mail+"disk-low: 1GiB\n", `"taken":"mail-password"`, `"need_a_restart":"disk-low"`)
	if err := os.Remove(password); err != nil {
		t.Fatal(err)
	}
	f(mail, `"level":"ERROR"`, "--mail-password")
	f(open+"ops-token: another-token-of-this-port-with-more-than-32\n", `"level":"INFO"`, `"taken":"ops-token,`)
	f(open, `"level":"INFO"`, `"taken":"ops-token"`)
	f(open+"disk-low: 1GiB\nlog-level: warn\n", `"level":"WARN"`, "log-level")
	p.signal(t, syscall.SIGTERM)
	if code := p.end(t); code != exitOK || strings.Contains(p.err.String()[at:], `"INFO"`) {
		t.Errorf("exit %d, and after log-level: warn\n%s", code, p.err.String()[at:])
	}
}
