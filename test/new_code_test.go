//go:build e2e

package test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

func TestLintersReportOnlyNewCode(t *testing.T) {
	t.Parallel()

	const setup = `git init -q -b main
		seq 1 9 >edited.go && seq 11 19 >old.go && seq 21 29 >before.go
		git add . && git -c user.name=test -c user.email=test@example.com commit -qm base
		printf '%s\n' 1 new new 2 3 4 5 6 new 8 >edited.go
		git mv before.go renamed.go
		echo new >untracked.go
		report() { echo "$1" | tools/scripts/new-code.sh findings errcheck; }
		commit() { git -c user.name=test -c user.email=test@example.com commit -qam "$1"; }
		requalify() {
			export LINT_BASE=$(git rev-parse HEAD)
			sed -i s/12/new.12/ old.go && commit move && git rev-parse HEAD >.git-blame-ignore-revs
			sed -i s/15/new.15/ old.go && commit edit
		}
		rewrite_and_move() {
			export LINT_BASE=$(git rev-parse HEAD)
			seq 31 39 >old.go && commit rewrite
			git mv old.go moved.go && commit move && git rev-parse HEAD >.git-blame-ignore-revs
		}
		`

	for _, c := range []struct {
		name, command, want string
		status              int
	}{
		{"old file", "report 'old.go:2: errcheck'", "", 0},
		{"renamed file", "report 'renamed.go:2: errcheck'", "", 0},
		{"shifted line", "report 'edited.go:4: errcheck'", "", 0},
		{"absolute path", `report "$(pwd -P)/old.go:2: errcheck"`, "", 0},
		{"inserted line", "report 'edited.go:3: errcheck'", "edited.go:3: errcheck", 1},
		{"replaced line", "report 'edited.go:9: errcheck'", "edited.go:9: errcheck", 1},
		{"untracked file", "report 'untracked.go:1: errcheck'", "untracked.go:1: errcheck", 1},
		{"rule for all code", "report 'old.go:2: govet'", "old.go:2: govet", 1},
		{"line of a package move", "requalify; report 'old.go:2: errcheck'", "", 0},
		{"edit after a package move", "requalify; report 'old.go:5: errcheck'", "old.go:5: errcheck", 1},
		{"linter error", "report 'errcheck crashed'", "errcheck crashed", 1},
		{"added files", "tools/scripts/new-code.sh added '*.go'", "untracked.go", 0},
		{"added files after a move", "rewrite_and_move; tools/scripts/new-code.sh added '*.go'", "untracked.go", 0},
		{"changed files", "tools/scripts/new-code.sh changed '*.go'", "edited.go\nrenamed.go\nuntracked.go", 0},
		{"missing base", "LINT_BASE=missing tools/scripts/new-code.sh added", "", 2},
	} {
		t.Run(c.name, func(t *testing.T) {
			dir := t.TempDir()
			if err := os.CopyFS(filepath.Join(dir, "tools/scripts"), os.DirFS("../tools/scripts")); err != nil {
				t.Fatal(err)
			}

			cmd := exec.Command("bash", "-ec", setup+c.command)
			cmd.Dir = dir
			cmd.Env = []string{"PATH=" + os.Getenv("PATH"), "LINT_BASE=HEAD"}
			out, err := cmd.Output()

			if status := cmd.ProcessState.ExitCode(); status != c.status {
				t.Errorf("exit status = %d (%v), want %d", status, err, c.status)
			}
			if got := strings.TrimSpace(string(out)); got != c.want {
				t.Errorf("output = %q, want %q", got, c.want)
			}
		})
	}
}
