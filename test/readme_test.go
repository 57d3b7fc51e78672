//go:build e2e

package test

import (
	"bytes"
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"
)

// An HTML comment before a fenced block marks it as a tested example:
//
//	<!-- test: curl -->
//	```sh
//
// A page's examples run in order against one server, in a directory laid out like the
// repository (bin/, docs/, data/).
//
//   - sh runs under `set -eu -o pipefail`. Variables and functions carry over to later examples.
//   - js and go must print the values in their comments: `fmt.Println(x) // 3600`.
//   - json, if marked, is an excerpt of the last JSON value that the previous sh example printed.
//   - text needs no mark. It lists lines that the previous sh example printed, in order.

// snippet is a fenced block.
type snippet struct {
	name, language, text string
}

var (
	fence   = regexp.MustCompile("(?ms)^(?:<!-- test: ([a-z-]+) -->\n)?```([a-z]*)\n(.*?)^```$")
	printed = regexp.MustCompile(`(?m)(?:console\.log|fmt\.Println)\(.*// (.+)$`)
)

// snippetMax ends a snippet that hangs. The longest compiles the engine.
const snippetMax = 5 * time.Minute

func snippets(page string) (out []snippet) {
	for _, m := range fence.FindAllStringSubmatch(page, -1) {
		out = append(out, snippet{m[1], m[2], m[3]})
	}
	return out
}

// Without this the first thing that a newcomer tries is what nobody tried.
func TestReadme(t *testing.T) {
	t.Parallel()
	runReadme(t, currentManual)
}

func runReadme(t *testing.T, manual string) {
	page, err := os.ReadFile(filepath.Join(manual, "README.md"))
	if err != nil {
		t.Fatal(err)
	}
	w := newWorkshop(t, manual)
	ran := map[string]bool{}
	for _, s := range snippets(string(page)) {
		switch {
		case s.name != "":
			ran[s.language] = true
			t.Run(s.name, func(t *testing.T) { w.run(t, s) })
		case s.text == environmentOf+"\n":
			w.environment(t)
		case s.language == "text":
			w.printed(t, s)
		case s.language != "mermaid" && !strings.HasPrefix(s.text, "make "):
			t.Errorf("a snippet that no test runs: put <!-- test: name --> before it\n%s", s.text)
		}
	}
	if !ran["sh"] { // the other languages are in docs/guides/clients.md
		t.Error("no snippet was run")
	}
}

// workshop is the folder in which snippets run.
type workshop struct {
	dir, root string
	server    *server
	exports   string // what a snippet's shell reads first
	said      string // by the last snippet in sh
}

func newWorkshop(t *testing.T, manual string) *workshop {
	t.Helper()
	w := &workshop{dir: t.TempDir()}
	var err error
	if w.root, err = filepath.Abs(".."); err != nil {
		t.Fatal(err)
	}
	if manual, err = filepath.Abs(manual); err != nil {
		t.Fatal(err)
	}
	w.server = start(t, filepath.Join(w.dir, "data"))
	for name, parent := range map[string]string{"bin": w.root, "docs": manual} {
		if err := os.Symlink(filepath.Join(parent, name), filepath.Join(w.dir, name)); err != nil {
			t.Fatal(err)
		}
	}
	return w
}

// environmentOf is the line that pages tell their readers to type first.
const environmentOf = ". docs/api.sh"

// environment has each snippet begin after that line, and requires that it finds this
// server's credentials.
func (w *workshop) environment(t *testing.T) {
	t.Helper()
	w.exports = environmentOf + "\n"
	out := w.command(t, "bash", "-c", w.exports+`echo "$SCRIP_SERVER $SCRIP_APP_ID $SCRIP_APP_TOKEN"`)
	if want := w.server.url + " " + appID + " " + appToken; strings.TrimSpace(out) != want {
		t.Errorf("the exports give %q, want %q", out, want)
	}
}

func (w *workshop) run(t *testing.T, s snippet) {
	var out string
	switch s.language {
	case "sh":
		const restore, save = "[ ! -f .shell ] || . ./.shell\n", "{ export -p; declare -f; } >.shell\n"
		w.said = w.command(t, "bash", "-c", "set -aeu -o pipefail\n"+restore+w.exports+s.text+save)
		return
	case "json":
		w.responded(t, s)
		return
	case "js":
		w.write(t, s.name+".cjs", s.text)
		out = w.command(t, "node", s.name+".cjs")
	case "go":
		program := w.compile(t, s)
		out = w.command(t, program)
		if s.name == "embedded" { // it keeps a data directory, and must also work on the second run
			if again := w.command(t, program); again != out {
				t.Errorf("the second run printed %q, the first %q", again, out)
			}
		}
	default:
		t.Fatalf("nobody knows how to run %q", s.language)
	}
	var want []string
	for _, m := range printed.FindAllStringSubmatch(s.text, -1) {
		want = append(want, m[1])
	}
	if got := strings.Fields(out); len(want) == 0 || !slices.Equal(got, want) {
		t.Errorf("printed %q, the comments say %q", got, want)
	}
}

// compile builds a program with this module's dependencies and build cache. Its source is outside
// the module, so it cannot import internal packages.
func (w *workshop) compile(t *testing.T, s snippet) string {
	t.Helper()
	w.write(t, s.name+"/main.go", s.text)
	dir := filepath.Join(w.dir, s.name)
	w.command(t, "env", "GOPROXY=off", "go", "-C", w.root, "build", "-ldflags=-s -w", "-o", filepath.Join(dir, "program"), filepath.Join(dir, "main.go"))
	return "./" + s.name + "/program"
}

func (w *workshop) write(t *testing.T, name, text string) {
	t.Helper()
	path := filepath.Join(w.dir, name)
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
}

// command runs a program in the workshop and returns what it printed.
func (w *workshop) command(t *testing.T, name string, args ...string) string {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), snippetMax)
	defer cancel()
	cmd := exec.CommandContext(ctx, name, args...)
	cmd.Dir = w.dir
	cmd.Env = environment("SCRIP_SERVER="+w.server.url, "NODE_PATH="+filepath.Join(w.root, "test/sdk/node_modules"))
	var out, failures bytes.Buffer
	cmd.Stdout, cmd.Stderr = &out, &failures
	if err := cmd.Run(); err != nil {
		t.Fatalf("%s: %v\n%s%s", strings.Join(append([]string{name}, args...), " "), err, out.String(), failures.String())
	}
	return out.String()
}

// Without this the runner finds nothing in the page, and is satisfied.
func TestSnippetsAreFound(t *testing.T) {
	const page = "text\n```sh\nmake run\n```\n\n<!-- test: curl -->\n```sh\ncurl -sf x\n```\n<!-- test: a-b -->\n```js\nconsole.log(a) // 7\n```\n"
	want := []snippet{{"", "sh", "make run\n"}, {"curl", "sh", "curl -sf x\n"}, {"a-b", "js", "console.log(a) // 7\n"}}
	if got := snippets(page); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
