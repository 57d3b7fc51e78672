//go:build e2e

package test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// TestPages runs the examples of each manual page on its own server. See readme_test.go for the markup.
func TestPages(t *testing.T) {
	t.Parallel()
	runManualPages(t, currentManual)
}

// currentManual is the folder that has today's README.md and docs.
const currentManual = ".."

func runManualPages(t *testing.T, manual string) {
	pages, err := filepath.Glob(filepath.Join(manual, "docs/*/*.md"))
	if err != nil {
		t.Fatal(err)
	}
	ran := map[string]bool{}
	for _, path := range pages {
		text, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		if !strings.Contains(string(text), "\n<!-- test: ") {
			continue
		}
		for _, s := range snippets(string(text)) {
			ran[s.language] = ran[s.language] || s.name != ""
		}
		t.Run(filepath.Base(path), func(t *testing.T) {
			t.Parallel() // each waits for its server most of the time
			w := newWorkshop(t, manual)
			w.environment(t)
			w.page(t, string(text))
		})
	}
	for _, language := range []string{"sh", "js", "go"} {
		if !ran[language] {
			t.Errorf("no page has an example in %s", language)
		}
	}
}

// runbookFence matches examples that need a cluster or a damaged archive. The system tests run them.
var runbookFence = regexp.MustCompile("(?ms)^<!-- (?:runbook|archive): [a-z]+ -->\n```sh\n.*?^```$")

func (w *workshop) page(t *testing.T, text string) {
	t.Helper()
	if head, rest, _ := strings.Cut(text, "\n<!-- test: "); strings.Contains(rest, "SCRIP_") || strings.Contains(rest, "api /") {
		if !strings.Contains(head, environmentOf) && !strings.Contains(head, "quickstart.md#set-up-your-shell") {
			t.Errorf("nothing before the first example says that it needs %q", environmentOf)
		}
	}
	for _, s := range snippets(runbookFence.ReplaceAllString(text, "")) {
		switch {
		case s.name != "":
			t.Run(s.name, func(t *testing.T) { w.run(t, s) })
		case s.language == "json":
			if !json.Valid([]byte(s.text)) {
				t.Errorf("not JSON: %s", s.text)
			}
		case s.language == "text":
			w.printed(t, s)
		case s.text == environmentOf+"\n": // runs before every example
		case slices.Contains([]string{"yaml", "sql", "csv", "mermaid", "nginx", "haproxy"}, s.language): // not executable
		default:
			t.Errorf("a snippet that no test runs: put <!-- test: name --> before it\n%s", s.text)
		}
	}
}

// printed checks that the previous example printed the lines of s, in order.
func (w *workshop) printed(t *testing.T, s snippet) {
	t.Helper()
	rest := w.said
	for line := range strings.Lines(s.text) {
		var found bool
		if _, rest, found = strings.Cut(rest, line); !found {
			t.Errorf("the page shows %q, but the output is\n%s", line, w.said)
			return
		}
	}
}

// responded checks that s is an excerpt of the last JSON value the previous example printed.
func (w *workshop) responded(t *testing.T, s snippet) {
	t.Helper()
	var want, got any
	if err := json.Unmarshal([]byte(s.text), &want); err != nil {
		t.Fatal(err)
	}
	for d := json.NewDecoder(strings.NewReader(w.said)); d.More(); {
		if err := d.Decode(&got); err != nil {
			t.Fatalf("%v in\n%s", err, w.said)
		}
	}
	if !isExcerpt(want, got) {
		t.Errorf("the page shows\n%s\nbut the output is\n%s", s.text, w.said)
	}
}

// isExcerpt reports whether part equals whole, except for omitted object members and strings
// shortened with a trailing "…".
func isExcerpt(part, whole any) bool {
	switch part := part.(type) {
	case map[string]any:
		object, ok := whole.(map[string]any)
		for name, want := range part {
			if got, present := object[name]; !present || !isExcerpt(want, got) {
				return false
			}
		}
		return ok
	case []any:
		list, ok := whole.([]any)
		return ok && slices.EqualFunc(part, list, isExcerpt)
	case string:
		if prefix, shortened := strings.CutSuffix(part, "…"); shortened {
			text, ok := whole.(string)
			return ok && strings.HasPrefix(text, prefix)
		}
	}
	return part == whole
}

func TestIsExcerpt(t *testing.T) {
	t.Parallel()
	whole := map[string]any{"id": "r_1", "items": []any{map[string]any{"amount": 5.0, "name": "cup"}}}
	for text, want := range map[string]bool{
		`{"id": "r_…", "items": [{"amount": 5}]}`: true,

		`{"items": [{"amount": 6}]}`: false,
		`{"items": []}`:              false,
		`{"id": "v_…"}`:              false,
		`{"id": {}}`:                 false,
		`{"other": null}`:            false,
	} {
		var part any
		if err := json.Unmarshal([]byte(text), &part); err != nil {
			t.Fatal(err)
		}
		if got := isExcerpt(part, whole); got != want {
			t.Errorf("isExcerpt(%s) = %v, want %v", text, got, want)
		}
	}
}
