package lint

import (
	"bytes"
	"fmt"
	"maps"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode"
)

// Without this a page sends its readers to a file that was renamed, or names a function or
// a metric that nobody finds.
func TestDocReferencesExist(t *testing.T) {
	report(t, checkPages(repository(t), func(name string) bool {
		_, err := os.Stat(path.Join(root, name))
		return err == nil || strings.HasPrefix(name, "bin/") // which a build makes
	}))
}

var (
	linkTarget = regexp.MustCompile(`\]\(([^)\s]+)\)`)
	quoted     = regexp.MustCompile("`([^`\n]+)`")
	fencedCode = regexp.MustCompile("(?ms)^ *```.*?^ *```$")
	heading    = regexp.MustCompile(`(?m)^#+ +(.+)$`)
	// sourcePath is a path that a page means in this tree: with a folder, or at its root.
	sourcePath = regexp.MustCompile(`^(?:[a-z][\w.-]*/)+[\w.-]*$|^[\w-]+\.md$`)
	// identifier has a capital behind a small letter, as names of code have and words have not.
	identifier = regexp.MustCompile(`^[A-Za-z]+[a-z][A-Z][A-Za-z0-9]*$`)
	// message is a text that the program prints: at least three plain words.
	message = regexp.MustCompile(`^[a-z]+( [a-z]+){2,}$`)
	metric  = regexp.MustCompile(`^scrip_[a-z_]+$`)
	// placed is a name with the file that has it.
	placed = regexp.MustCompile("`(\\w+)` (?:in|of) `([\\w/]+/\\w+\\.go)`")
)

// checkPages holds what pages link and quote against the tree.
func checkPages(tr *tree, exists func(name string) bool) (found []finding) {
	code := identifiersOf(tr)
	for _, name := range slices.Sorted(maps.Keys(tr.texts)) {
		if path.Ext(name) != ".md" {
			continue
		}
		text := fencedCode.ReplaceAllString(string(tr.texts[name]), "")
		add := func(format string, args ...any) { found = append(found, finding{name, fmt.Sprintf(format, args...)}) }
		for _, m := range linkTarget.FindAllStringSubmatch(text, -1) {
			if problem := checkLink(tr, name, m[1], exists); problem != "" {
				add("the link %s %s", m[1], problem)
			}
		}
		for _, m := range placed.FindAllStringSubmatch(text, -1) {
			if file, ok := tr.texts[m[2]]; ok && !strings.Contains(string(file), m[1]) {
				add("%s is not in %s", m[1], m[2])
			}
		}
		for _, m := range quoted.FindAllStringSubmatch(text, -1) {
			switch word := m[1]; {
			case sourcePath.MatchString(word):
				first, _, _ := strings.Cut(word, "/")
				if (first == word || exists(first)) && !exists(word) && !exists(path.Join(path.Dir(name), word)) {
					add("there is no %s", word)
				}
			case metric.MatchString(word):
				if !strings.Contains(string(tr.texts["docs/reference/metrics.md"]), "`"+word+"`") {
					add("there is no metric %s", word)
				}
			case message.MatchString(word) && !strings.HasPrefix(word, "scrip ") && !prints(tr, word):
				add("no program prints %q", word)
			case identifier.MatchString(word) && !code[word]:
				add("nothing in the code is called %s", word)
			}
		}
	}
	return found
}

// identifiersOf are all words of the tree's code and of the API's description.
func identifiersOf(tr *tree) map[string]bool {
	words := map[string]bool{}
	for name, text := range tr.texts {
		if ext := path.Ext(name); ext == ".go" || ext == ".yaml" || isConnector(name) {
			for word := range strings.FieldsFuncSeq(string(text), isSeparator) {
				words[word] = true
			}
		}
	}
	return words
}

func isSeparator(r rune) bool {
	return r > unicode.MaxASCII || !unicode.IsLetter(r) && !unicode.IsDigit(r)
}

// isConnector reports whether a file is code of a connector for shops.
func isConnector(name string) bool {
	return strings.HasPrefix(name, "connectors/") && slices.Contains([]string{".ts", ".tsx", ".js", ".mjs", ".php", ".json"}, path.Ext(name))
}

// prints reports whether a text stands in the code.
func prints(tr *tree, text string) bool {
	for name, content := range tr.texts {
		if (path.Ext(name) == ".go" || isConnector(name)) && bytes.Contains(content, []byte(text)) {
			return true
		}
	}
	return false
}

// checkLink returns what is wrong with a link of a page, or nothing.
func checkLink(tr *tree, page, target string, exists func(string) bool) string {
	file, anchor, _ := strings.Cut(target, "#")
	if strings.Contains(file, "://") {
		return ""
	}
	if file = path.Join(path.Dir(page), file); target[0] == '#' {
		file = page
	}
	if !exists(file) {
		return "leads nowhere"
	}
	if anchor == "" {
		return ""
	}
	for _, m := range heading.FindAllStringSubmatch(string(tr.texts[file]), -1) {
		if anchorOf(m[1]) == anchor {
			return ""
		}
	}
	return "names a heading that " + file + " does not have"
}

// anchorOf makes the anchor of a heading as GitHub does.
func anchorOf(title string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case r == ' ':
			return '-'
		case r == '-', r == '_', r >= '0' && r <= '9', r >= 'a' && r <= 'z', r > 127:
			return r
		}
		return -1
	}, strings.ToLower(title))
}

func TestPageRule(t *testing.T) {
	tr := sources(t, map[string]string{
		"README.md": "# Its title, in `code`\n[a](docs/a.md) [b](docs/b.md) [c](#its-title-in-code) [d](docs/a.md#there) [e](docs/a.md#gone) [f](https://x.example/y)\n" +
			"`shard/a.go` `shard/b.go` `some/where` `applyA` `applyB` `scrip_a_total` `scrip_b_total` `func apply is` `said by nobody here` `applyA` in `shard/a.go` `moved` in `shard/a.go`\n```\n`shard/b.go`\n```\n",
		"docs/a.md":                 "## There\n",
		"docs/reference/metrics.md": "`scrip_a_total`\n",
		"shard/a.go":                "package shard\n\n// func apply is\nfunc applyA() {}\n",
	})
	there := func(name string) bool { return tr.texts[name] != nil || name == "docs" || name == "shard" }
	expect(t, checkPages(tr, there), "README.md: the link docs/b.md leads nowhere", "README.md: the link docs/a.md#gone names a heading",
		"README.md: moved is not in shard/a.go", "README.md: there is no shard/b.go", "README.md: nothing in the code is called applyB", "README.md: there is no metric scrip_b_total", `README.md: no program prints "said by`)
}
