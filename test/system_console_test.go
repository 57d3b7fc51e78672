//go:build system

package test

import (
	"context"
	"os/exec"
	"path/filepath"
	"testing"
	"time"
)

// consoleMax ends a browser that hangs.
const consoleMax = 15 * time.Minute

// Without it a page is empty, asks another host, or cannot be used by keyboard, on a phone or by who
// sees little, and nobody notices before a customer does. Each file of web/test is a test with a
// server of its own.
func TestSystemConsole(t *testing.T) {
	files, err := filepath.Glob("../web/test/*.mjs")
	if err != nil || len(files) == 0 {
		t.Fatal("there are no tests of pages", err)
	}
	for _, file := range files {
		name := filepath.Base(file)
		if name == "browser.mjs" { // what they share
			continue
		}
		t.Run(name, func(t *testing.T) {
			s := start(t, t.TempDir(), "--demo", "--webhook-networks", "127.0.0.0/8", "--languages", "../web/test/languages")
			if s.welcome == "" {
				t.Fatal("the server gave no link for its first owner")
			}
			ctx, cancel := context.WithTimeout(t.Context(), consoleMax)
			defer cancel()
			cmd := exec.CommandContext(ctx, "node", "test/"+name, s.url, s.welcome)
			cmd.Dir = "../web"
			if out, err := cmd.CombinedOutput(); err != nil {
				t.Errorf("%v\n%s", err, out)
			}
		})
	}
}
