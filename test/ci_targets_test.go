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
		server = "test-host mutants-changed test-browser test-connectors"
		onMain = "test-host test-browser test-connectors"
		setup  = `change() {
				mkdir -p "$(dirname "$1")" && echo changed >>"$1" && git add .
				git -c user.name=test -c user.email=test@example.com commit -qm change
			}
			push() { git update-ref refs/remotes/origin/main HEAD; }
			git init -q -b main && change shard/a.go
			change README.md && push`
	)
	for _, c := range []struct{ name, script, want string }{
		{"clone of main", "true", onMain},
		{"server on main", "change shard/a.go; push", onMain},
		{"Medusa on main", "change connectors/medusa/a.ts; push", onMain},
		{"Medusa", "change connectors/medusa/a.ts", "mutants-changed test-medusa test-connectors"},
		{"harness", "change bench/measure/a.go", "mutants-changed test-measure"},
		{"mutation tool", "change internal/dev/mutants/run.go", "test-host mutants test-browser test-connectors"},
		{"unknown base", "export CI_BASE=missing", onMain},
		{"explicit base", "export CI_BASE=HEAD~", "mutants-changed"},
		{"build file", "change Makefile", server},
		{"server in an earlier commit", "change shard/a.go; change README.md", server},
		{"untracked source", "export CI_BASE=HEAD; touch shard/b.go", server},
		{"unit test", "change shard/a_test.go", "mutants-changed"},
		{"runbook", "change docs/runbook.md", "test-host mutants-changed"},
		{"browser test", "change web/test/a.mjs", "mutants-changed test-browser"},
		{"console", "change web/src/a.tsx", "test-host mutants-changed test-browser"},
		{"client command", "change internal/cli/order.go", "test-host mutants-changed"},
		{"serve command", "change internal/cli/serve.go", server},
		{"connector test helper", "change connectors/testing/a.mjs", "mutants-changed test-medusa test-connectors"},
		{"connector page", "change connectors/medusa/README.md", "mutants-changed test-connectors"},
		{"one connector", "change connectors/php/a.php", "mutants-changed test-connectors"},
		{"shared library", "change connectors/node/src/a.ts", "mutants-changed test-medusa test-connectors"},
	} {
		dir := t.TempDir()
		if err := os.CopyFS(filepath.Join(dir, "tools/scripts"), os.DirFS("../tools/scripts")); err != nil {
			t.Fatal(err)
		}
		cmd := exec.Command("bash", "-ec", setup+"\n"+c.script+"\ntools/scripts/ci-targets.sh")
		cmd.Dir, cmd.Env = dir, []string{"PATH=" + os.Getenv("PATH")}
		out, err := cmd.Output()
		if got := strings.TrimSpace(string(out)); err != nil || got != c.want {
			t.Errorf("%s: got %q (%v), want %q", c.name, got, err, c.want)
		}
	}
}
