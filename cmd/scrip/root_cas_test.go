package main

import (
	"crypto/x509"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
)

const withoutAuthorities = "TEST_WITHOUT_AUTHORITIES"

// Without it: in a container, which has no files but the program, no backup reaches a bucket, and no
// webhook and no mail arrives.
func TestFallbackRootCAs(t *testing.T) {
	if os.Getenv(withoutAuthorities) == "" {
		none := filepath.Join(t.TempDir(), "none")
		// A process reads the authorities once, so this is for another one.
		c := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^"+t.Name()+"$")
		c.Env = append(os.Environ(), withoutAuthorities+"=1", "SSL_CERT_FILE="+none, "SSL_CERT_DIR="+none)
		if out, err := c.CombinedOutput(); err != nil {
			t.Errorf("%v\n%s", err, out)
		}
		return
	}
	known, err := x509.SystemCertPool()
	if err != nil || known.Equal(x509.NewCertPool()) {
		t.Errorf("no authority is known: %v", err)
	}
}
