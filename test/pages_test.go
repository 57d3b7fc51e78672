//go:build e2e

package test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// Without this an example of the documentation says what Scrip does not do. A page with
// examples is run like README.md, after ". docs/api.sh", on a server of its own, and says
// so before its first example. A fence in text holds lines that the snippet before it prints.
func TestPages(t *testing.T) {
	pages, err := filepath.Glob("../docs/*.md")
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
			w := newWorkshop(t)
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

func (w *workshop) page(t *testing.T, text string) {
	t.Helper()
	if head, rest, _ := strings.Cut(text, "\n<!-- test: "); strings.Contains(rest, "SCRIP_") || strings.Contains(rest, "api /") {
		if !strings.Contains(head, "`"+environmentOf+"`") {
			t.Errorf("nothing before the first example says that it needs %q", environmentOf)
		}
	}
	for _, s := range snippets(text) {
		switch {
		case s.name != "":
			t.Run(s.name, func(t *testing.T) { w.run(t, s) })
		case s.language == "json":
			if !json.Valid([]byte(s.text)) {
				t.Errorf("not JSON: %s", s.text)
			}
		case s.language == "text":
			w.printed(t, s)
		default:
			t.Errorf("a snippet that no test runs: put <!-- test: name --> before it\n%s", s.text)
		}
	}
}

// printed looks for lines of the page in what the snippet before them printed.
func (w *workshop) printed(t *testing.T, s snippet) {
	t.Helper()
	for line := range strings.Lines(s.text) {
		if !strings.Contains(w.said, line) {
			t.Errorf("the page says that this is printed: %q; it is\n%s", line, w.said)
		}
	}
}
