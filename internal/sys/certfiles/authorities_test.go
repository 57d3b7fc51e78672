package certfiles

import (
	"log/slog"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/internal/sys/certfiles/certtest"
)

// Without it an authority that was replaced still vouches for people, or a file that is half written locks everybody out.
func TestCAsReloadOnceComplete(t *testing.T) {
	file := filepath.Join(t.TempDir(), "ca.pem")
	first, second := certtest.NewCA(t), certtest.NewCA(t)
	write := func(text []byte) {
		t.Helper()
		if err := os.WriteFile(file, text, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	write([]byte("nothing"))
	if _, err := OpenAuthorities(file, slog.New(slog.DiscardHandler)); err == nil {
		t.Error("a file without a certificate was taken")
	}
	write(first.PEM())
	a, err := OpenAuthorities(file, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	now := time.Now()
	a.now = func() time.Time { return now }
	has := func(want *certtest.CA) {
		t.Helper()
		now = now.Add(checkInterval)
		if !a.Newest().Equal(want.Pool) {
			t.Error("it has other authorities")
		}
	}
	has(first)
	write(second.PEM()[:40])
	has(first)
	write(second.PEM())
	has(second)
	write(first.PEM())
	a.Renew()
	has(first)
}
