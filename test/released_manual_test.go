//go:build e2e

package test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// promisedManual is the commit of v1.7.0. Programs that follow its manual keep working.
const promisedManual = "580b7e717"

// upgradeStep is an edit that a program must make because of a break. The changelog lists each one.
type upgradeStep struct {
	file, before, after string
}

var upgradeSteps = []upgradeStep{
	{"docs/openapi.yaml", "defaults: scrip", "defaults: '2027-01'"},
	{"docs/openapi.yaml", "repricing: fresh, price_lists: lowest", "repricing: as_sold, price_lists: newest"},
}

// releasedManual extracts the promised manual from the Git history, and applies the upgrade steps to it.
func releasedManual(t *testing.T) (dir string) {
	t.Helper()

	dir = t.TempDir()
	const extract = `git archive "$1" README.md docs test/testdata/api_examples.txt | tar -xC "$2"`

	cmd := exec.CommandContext(t.Context(), "bash", "-o", "pipefail", "-c", extract, "bash", promisedManual, dir)
	cmd.Dir = ".."

	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s\nIn a shallow clone, run: git fetch --unshallow", err, out)
	}

	for _, step := range upgradeSteps {
		path := filepath.Join(dir, step.file)
		text := readText(t, path)

		if !strings.Contains(text, step.before) {
			t.Fatalf("%s does not contain %q", step.file, step.before)
		}

		if err := os.WriteFile(path, []byte(strings.ReplaceAll(text, step.before, step.after)), 0o600); err != nil {
			t.Fatal(err)
		}
	}

	return dir
}

func readText(t *testing.T, path string) string {
	t.Helper()

	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}

	return string(text)
}

func TestReleasedReadme(t *testing.T) {
	t.Parallel()
	runReadme(t, releasedManual(t))
}

func TestReleasedPages(t *testing.T) {
	t.Parallel()
	runManualPages(t, releasedManual(t))
}

func TestReleasedAPIExamples(t *testing.T) {
	t.Parallel()
	runAPIExamples(t, releasedManual(t))
}
