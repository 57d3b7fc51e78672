//go:build e2e

package test

import (
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
)

func TestFatalErrorsAreSavedInTheDataDirectory(t *testing.T) {
	t.Parallel()
	s := start(t, filepath.Join(t.TempDir(), "data"))
	for range 2 {
		s.signal(syscall.SIGABRT)
		s.begin()
	}
	text, err := os.ReadFile(filepath.Join(s.dir, "scrip.crash.log"))
	if got := strings.Count(string(text), "\nmain.main()"); err != nil || got != 2 {
		t.Errorf("found %d stack traces, want 2: %v", got, err)
	}
}
