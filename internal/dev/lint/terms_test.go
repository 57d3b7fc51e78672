package lint

import (
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// retiredTerms maps paraphrases to the standard terms that readers search for. It lists only
// wording that is wrong in every context.
var retiredTerms = map[string]string{
	"she":                     "they, you, or the customer",
	"her":                     "their or them",
	"somebody":                "a noun, such as user or customer",
	"whoever":                 "a noun, such as caller or holder",
	"mend(s|ed)?":             "fix",
	"switch(ed|es)? (off|on)": "disable, enable",
	"hand(ed|s)? out":         "assign",
	"mov(e|ed|ing) in":        "import, migrate",
	"brought along":           "imported",
	"second person":           "approver",
	"ask for (the )?release":  "request approval",
	"giv(e|es|en) back":       "refund, roll back",
	"least order":             "minimum order amount",
	"per cent":                "percent",
	"processor time":          "CPU time",
	"the way back":            "downgrade",
	"without a vote":          "non-voting",
	"operators' port":         "ops port",
}

// codeSpan matches text that may hold a released identifier.
var codeSpan = regexp.MustCompile("`[^`\n]*`|\\]\\([^)]*\\)")

func TestRetiredTerms(t *testing.T) {
	texts := map[string]string{}
	for name, text := range repository(t).texts {
		if path.Ext(name) == ".md" {
			texts[name] = string(text)
		}
	}
	read := func(name string) []byte {
		text, err := os.ReadFile(path.Join(root, name))
		if err != nil {
			t.Fatal(err)
		}
		return text
	}
	for _, name := range []string{"docs/openapi.yaml", "docs/asyncapi.json", "docs/events.schema.json", "packaging/monitoring/alerts.yaml"} {
		texts[name] = string(read(name))
	}
	var ui any
	if err := json.Unmarshal(read("web/dist/words.json"), &ui); err != nil {
		t.Fatal(err)
	}
	collectStrings(texts, "web/src/text ", ui)
	report(t, checkTerms(texts))
}

func TestTermRule(t *testing.T) {
	expect(t, checkTerms(map[string]string{
		"a.md": "Other shells.\nSwitched off codes.",
		"b.md": "The `hand out` scope.",
	}), `a.md:2: "Switched off"`)
}

// collectStrings adds the strings of a JSON value to texts, keyed by their paths.
func collectStrings(texts map[string]string, at string, value any) {
	switch v := value.(type) {
	case string:
		texts[at] = v
	case map[string]any:
		for key, child := range v {
			collectStrings(texts, at+"."+key, child)
		}
	case []any:
		for i, child := range v {
			collectStrings(texts, fmt.Sprint(at, ".", i), child)
		}
	}
}

func checkTerms(texts map[string]string) (found []finding) {
	terms := slices.Sorted(maps.Keys(retiredTerms))
	anyTerm := regexp.MustCompile(`(?i)\b(` + strings.Join(terms, "|") + `)\b`)
	for _, name := range slices.Sorted(maps.Keys(texts)) {
		for i, line := range strings.Split(codeSpan.ReplaceAllString(texts[name], "_"), "\n") {
			word := anyTerm.FindString(line)
			if word == "" {
				continue
			}
			at := slices.IndexFunc(terms, func(term string) bool { return regexp.MustCompile("(?i)^" + term + "$").MatchString(word) })
			found = append(found, finding{fmt.Sprintf("%s:%d", name, i+1), fmt.Sprintf("%q is retired: use %s", word, retiredTerms[terms[at]])})
		}
	}
	return found
}
