//go:build e2e

package test

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// ciMakefile replaces the Makefile of the project: each target logs its name and seed, and fails on request.
const ciMakefile = `Makefile: ;
%:
	@echo $@$(SEED)$(SCRIP_SEED) >>.cache/ran
	@test $@ != "$(FAILING)"
`

// ciTree is a repository with the project's CI scripts.
type ciTree struct {
	t   *testing.T
	dir string
}

func newCITree(t *testing.T) ciTree {
	tree := ciTree{t, t.TempDir()}
	for _, folder := range []string{".ci", "tools/scripts"} {
		if err := os.CopyFS(filepath.Join(tree.dir, folder), os.DirFS(filepath.Join("..", folder))); err != nil {
			t.Fatal(err)
		}
	}
	if err := os.WriteFile(filepath.Join(tree.dir, "Makefile"), []byte(ciMakefile), 0o600); err != nil {
		t.Fatal(err)
	}

	tree.want("git init -q && mkdir .cache shard && echo /.cache/ >.gitignore && touch .cache/ran shard/a.go", true)

	return tree
}

// want runs a script, checks whether it passes, and returns the make targets that it ran.
func (c ciTree) want(script string, passes bool) []string {
	c.t.Helper()

	cmd := exec.Command("bash", "-ec", "[ ! -d .cache ] || : >.cache/ran\n"+script)
	cmd.Dir = c.dir
	cmd.Env = []string{"PATH=" + os.Getenv("PATH")}
	if out, err := cmd.CombinedOutput(); (err == nil) != passes {
		c.t.Fatalf("%s: error = %v, want passing = %t\n%s", script, err, passes, out)
	}

	ran, err := os.ReadFile(filepath.Join(c.dir, ".cache", "ran"))
	if err != nil {
		c.t.Fatal(err)
	}

	return slices.Sorted(strings.FieldsSeq(string(ran)))
}

func TestReleaseGateResumesByInputs(t *testing.T) {
	t.Parallel()

	const (
		gate     = ".ci/run --release --resume"
		setup    = "test-binaries ci-deps previous-release race-packages "
		anyFile  = setup + "check mutants test-norace test-race "
		goFile   = anyFile + "bench-check "
		server   = goFile + "test-host test-browser test-medusa test-connectors test-measure test-s3 sim nemesis-short "
		complete = server + "test-chart"
	)

	tree := newCITree(t)
	for _, step := range []struct {
		name, script, want string
		fails              bool
	}{
		{name: "a failure, with a seed", script: "FAILING=test-host SEED=7 SCRIP_SEED=7 " + gate, want: complete, fails: true},
		{name: "after a failure", script: gate, want: setup + "test-host"},
		{name: "the same content", script: "touch shard/a.go; " + gate, want: setup},
		{name: "a Go test", script: "touch shard/a_test.go; " + gate, want: goFile},
		{name: "the server", script: "echo edited >shard/a.go; " + gate, want: server},
	} {
		got := tree.want(step.script, !step.fails)
		if want := slices.Sorted(strings.FieldsSeq(step.want)); !slices.Equal(got, want) {
			t.Errorf("%s: ran %v, want %v", step.name, got, want)
		}
	}
}

func TestCIStepRepeatsUnlessItsLastRunPassed(t *testing.T) {
	t.Parallel()

	const step = "CI_RESULTS=.cache tools/scripts/ci-step.sh sim"

	tree := newCITree(t)
	for _, c := range []struct {
		name, script string
		runs         int
	}{
		{"first run", step, 1},
		{"same inputs", step, 0},
		{"another size", "SCRIP_TEST_SIZE=full " + step, 1},
		{"a failure", "FAILING=sim " + step, 1},
		{"the inputs that passed before the failure", "SCRIP_TEST_SIZE=full " + step, 1},
		{"a deleted file", "git add shard; rm shard/a.go; SCRIP_TEST_SIZE=full " + step, 1},
	} {
		if ran := tree.want(c.script, true); len(ran) != c.runs {
			t.Errorf("%s: ran %v, want %d runs", c.name, ran, c.runs)
		}
	}
}
