package lint

import (
	"fmt"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// wordRule keeps a word out of the tree and says what to do instead.
type wordRule struct {
	stems   string // in lower case; every match contains one of them
	pattern *regexp.Regexp
	remedy  string
}

var wordRules = []wordRule{
	{"todo fixme", regexp.MustCompile(`\b(TODO|FIXME)\b`), "do it now, or write down as a documented limit what is not done"},
	{"idempotency", regexp.MustCompile(`(?i)\bidempotency[ -](id|token)s?\b`), "one word each: the idempotency key, or key for short; a request id is for tracing"},
	{"exactly", regexp.MustCompile(`(?i)\bexactly[- ]once (delivery|semantics|processing)\b`), "a redemption happens at most once per key, an event is delivered at least once"},
	{"slave blacklist whitelist", regexp.MustCompile(`(?i)\b(slave|blacklist|whitelist)\b`), "leader and follower; deny list and allow list"},
	{"<<<<<<< >>>>>>>", regexp.MustCompile(`^(<<<<<<<|>>>>>>>)`), "a merge was left half done"},
}

// Without this a word comes to mean two things, and an unfinished corner is committed
// with a note that nobody reads.
func TestWords(t *testing.T) {
	report(t, checkWords(repository(t), wordRules))
}

// checkWords searches every text file but this package's, licences and lock files.
func checkWords(tr *tree, rules []wordRule) (found []finding) {
	for _, name := range slices.Sorted(maps.Keys(tr.texts)) {
		notOurs := slices.Contains([]string{"LICENSE", "go.sum", "package-lock.json"}, path.Base(name))
		if notOurs || path.Dir(name) == "internal/dev/lint" {
			continue
		}
		text := string(tr.texts[name])
		candidates := rulesThatMayMatch(rules, text)
		if len(candidates) == 0 {
			continue
		}
		for i, line := range strings.Split(text, "\n") {
			for _, rule := range rulesThatMayMatch(candidates, line) {
				if word := rule.pattern.FindString(line); word != "" {
					found = append(found, finding{fmt.Sprintf("%s:%d", name, i+1), fmt.Sprintf("%q: %s", word, rule.remedy)})
				}
			}
		}
	}
	return found
}

// rulesThatMayMatch returns the rules with a stem in text, which is much faster than their patterns.
func rulesThatMayMatch(rules []wordRule, text string) (candidates []wordRule) {
	text = strings.ToLower(text)
	isInText := func(stem string) bool { return strings.Contains(text, stem) }

	for _, rule := range rules {
		if slices.ContainsFunc(strings.Fields(rule.stems), isInText) {
			candidates = append(candidates, rule)
		}
	}

	return candidates
}
