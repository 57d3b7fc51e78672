package lint

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// Without this CI leaves Medusa out though its connector has changed, and an old Node.js fails late and without a cause.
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
		cmd.Env = []string{"PATH=" + filepath.Join(dir, "bin") + ":" + os.Getenv("PATH"), "CI_BASE=HEAD"}
		out, err := cmd.CombinedOutput()
		return string(out), err
	}
	for _, name := range []string{"scripts/connectors.sh", "connectors/medusa/package.json"} {
		text, err := os.ReadFile(filepath.Join("../..", name))
		if err != nil {
			t.Fatal(err)
		}
		write(name, string(text))
	}
	write("bin/node", "#!/bin/sh\necho v22.9.0\n")
	write("bin/npm", "#!/bin/sh\nexit 1\n")
	if out, err := run("bash scripts/connectors.sh pack medusa"); err == nil || !strings.Contains(out, "needs Node.js 22.22 or later, and this is 22.9.0") {
		t.Errorf("packing with an old Node.js: %v: %s", err, out)
	}

	for name, counts := range map[string]bool{"medusa/src/a.ts": true, "node/src/a.ts": true, "node/embed.mjs": true, "node/test/a.ts": false, "vendure/src/a.ts": false} {
		if out, err := run("git init -q && git add . && git -c user.name=test -c user.email=test@example.com commit -qm before"); err != nil {
			t.Fatalf("git: %v: %s", err, out)
		}
		write("connectors/"+name, "changed")
		if out, err := run("git add . && bash scripts/connectors.sh changed medusa"); (err == nil) != counts || out != "" {
			t.Errorf("a change of %s: changed medusa gives %v, want it to count: %v: %s", name, err, counts, out)
		}
	}
}
