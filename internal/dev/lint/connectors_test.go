//go:build e2e

package lint

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// An old Node.js must be rejected up front, because the build would fail late and obscurely.
func TestScriptOfConnectors(t *testing.T) {
	dir := t.TempDir()
	write := func(name, text string) {
		t.Helper()
		path := filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(text), 0o755); err != nil {
			t.Fatal(err)
		}
	}
	run := func(command string) (string, error) {
		cmd := exec.Command("bash", "-c", command)
		cmd.Dir = dir
		cmd.Env = []string{"PATH=" + filepath.Join(dir, "bin") + ":" + os.Getenv("PATH")}
		out, err := cmd.CombinedOutput()
		return string(out), err
	}
	for _, name := range []string{"tools/scripts/connectors.sh", "connectors/medusa/package.json"} {
		text, err := os.ReadFile(filepath.Join("../../..", name))
		if err != nil {
			t.Fatal(err)
		}
		write(name, string(text))
	}
	write("bin/node", "#!/bin/sh\necho v22.9.0\n")
	write("bin/npm", "#!/bin/sh\nexit 1\n")
	if out, err := run("bash tools/scripts/connectors.sh pack medusa"); err == nil || !strings.Contains(out, "needs Node.js 26 or later, and this is 22.9.0") {
		t.Errorf("packing with an old Node.js: %v: %s", err, out)
	}
}
