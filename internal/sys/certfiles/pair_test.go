package certfiles

import (
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/internal/sys/certfiles/certtest"
)

// Without this a renewed certificate is used only after a restart, or a half-written one
// ends all new connections.
func TestPairReloadsOnceComplete(t *testing.T) {
	dir := t.TempDir()
	certFile, keyFile := filepath.Join(dir, "cert.pem"), filepath.Join(dir, "key.pem")
	write := func(name string, content []byte) {
		t.Helper()
		if err := os.WriteFile(name+".new", content, 0o600); err != nil {
			t.Fatal(err)
		}
		if err := os.Rename(name+".new", name); err != nil {
			t.Fatal(err)
		}
	}
	ca := certtest.NewCA(t)
	firstCert, firstKey := ca.Issue(t, "first.example")
	secondCert, secondKey := ca.Issue(t, "second.example")
	write(certFile, firstCert)
	if _, err := Open(certFile, keyFile, slog.New(slog.DiscardHandler)); err == nil {
		t.Error("a certificate without its key was taken")
	}
	write(keyFile, firstKey)
	var said strings.Builder
	p, err := Open(certFile, keyFile, slog.New(slog.NewTextHandler(&said, nil)))
	if err != nil {
		t.Fatal(err)
	}
	now := time.Now()
	p.now = func() time.Time { return now }
	shows := func(want string) {
		t.Helper()
		now = now.Add(checkInterval)
		if got := p.Newest().Leaf.DNSNames[0]; got != want {
			t.Errorf("shows %s, want %s", got, want)
		}
	}
	shows("first.example")
	write(certFile, secondCert) // its key is still to come
	shows("first.example")
	write(keyFile, secondKey)
	shows("second.example")
	write(certFile, firstCert)
	write(keyFile, firstKey)
	if p.Newest().Leaf.DNSNames[0] != "second.example" {
		t.Error("the files are looked at with each connection")
	}
	if p.Renew(); p.Newest().Leaf.DNSNames[0] != "first.example" {
		t.Error("who asks for a look gets none")
	}
	write(certFile, secondCert)
	write(keyFile, secondKey)
	shows("second.example")
	now = now.AddDate(100, 0, 0)
	write(keyFile, firstKey)
	write(certFile, firstCert)
	if p.Renew(); !strings.Contains(said.String(), "level=WARN") || !strings.Contains(said.String(), "it has expired") {
		t.Errorf("a certificate that has ended is no warning: %s", said.String())
	}
	if err := os.Remove(keyFile); err != nil {
		t.Fatal(err)
	}
	shows("first.example")
}
