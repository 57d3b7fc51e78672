//go:build e2e

package test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

func TestCISelectsTargetsByChanges(t *testing.T) {
	t.Parallel()
	const (
		all    = "test-host mutants test-browser test-medusa test-connectors test-measure"
		server = "test-host mutants-changed test-browser system-deps test-medusa test-connectors test-measure"
		setup  = `change() {
				mkdir -p "$(dirname "$1")" && echo changed >>"$1" && git add .
				git -c user.name=test -c user.email=test@example.com commit -qm change
			}
			git init -q -b main && change shard/a.go && change README.md
			git update-ref refs/remotes/origin/main HEAD`
	)
	for _, c := range []struct{ name, script, want string }{
		{"clone of main", "true", all},
		{"unknown base", "export CI_BASE=missing", all},
		{"explicit base", "export CI_BASE=HEAD~", "mutants-changed"},
		{"build file", "change Makefile", all},
		{"server in an earlier commit", "change shard/a.go; change README.md", server},
		{"untracked source", "export CI_BASE=HEAD; touch shard/b.go", server},
		{"unit test", "change shard/a_test.go", "mutants-changed"},
		{"runbook", "change docs/runbook.md", "test-host mutants-changed"},
		{"browser test", "change web/test/a.mjs", "mutants-changed test-browser"},
		{"console", "change web/src/a.tsx", "test-host mutants-changed test-browser"},
		{"client command", "change internal/cli/order.go", "test-host mutants-changed"},
		{"serve command", "change internal/cli/serve.go", server},
		{"connector test helper", "change connectors/testing/a.mjs", "mutants-changed system-deps test-medusa test-connectors"},
		{"page that Medusa tests", "change docs/reference/import-formats.md", "test-host mutants-changed system-deps test-medusa"},
		{"one connector", "change connectors/php/a.php", "mutants-changed test-connectors"},
		{"shared library", "change connectors/node/src/a.ts", "mutants-changed system-deps test-medusa test-connectors"},
	} {
		dir := t.TempDir()
		if err := os.CopyFS(filepath.Join(dir, "scripts"), os.DirFS("../scripts")); err != nil {
			t.Fatal(err)
		}
		cmd := exec.Command("bash", "-ec", setup+"\n"+c.script+"\nscripts/ci-targets.sh")
		cmd.Dir, cmd.Env = dir, []string{"PATH=" + os.Getenv("PATH")}
		out, err := cmd.Output()
		if got := strings.TrimSpace(string(out)); err != nil || got != c.want {
			t.Errorf("%s: got %q (%v), want %q", c.name, got, err, c.want)
		}
	}
}
