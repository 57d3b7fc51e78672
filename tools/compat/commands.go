package main

import (
	"regexp"
	"slices"
	"strings"
)

// commands derives CLI facts from the help text.
func commands(p *program) (facts, error) {
	text, err := p.help()
	if err != nil {
		return nil, err
	}
	out := facts{}
	exitCodes(text, out)
	for _, name := range parseCommandNames(text) {
		text, err := p.help(strings.Fields(name)...)
		if err != nil {
			return nil, err
		}
		describe(name, text, out)
	}
	return out, p.settings(out)
}

// parseCommandNames returns the commands under every heading such as "Commands:" or "Server commands:".
func parseCommandNames(text string) (names []string) {
	inList := false
	for line := range strings.Lines(text) {
		if !strings.HasPrefix(line, "  ") {
			inList = strings.HasSuffix(strings.ToLower(line), "commands:\n")
			continue
		}
		if !inList || strings.HasPrefix(line, "   ") {
			continue // another section, or a wrapped description
		}
		name, _, _ := strings.Cut(strings.TrimSpace(line), "  ")
		names = append(names, name)
	}
	return names
}

var (
	exitCode = regexp.MustCompile(`(\d+) ([^,.]+)`)
	// flagLine is "-o, --output="text"    Print text (text,json) ($SCRIP_OUTPUT)."
	flagLine = regexp.MustCompile(`^ +(?:-(\w), |)--([\w-]+)(?:=(".*?"|\S+))?(?:  |$)`)
	wrapped  = regexp.MustCompile(`\n {12,}`) // continuation line
	variable = regexp.MustCompile(`\$(SCRIP_\w+)`)
	choices  = regexp.MustCompile(`\(([\w,]+,[\w,]+)\)`)
	// placeholder matches the value name of a flag without a default, such as FILE or HOST:PORT.
	placeholder = regexp.MustCompile(`^@?[A-Z][A-Z0-9:-]*$`)
)

func exitCodes(text string, out facts) {
	_, text, _ = strings.Cut(text, "Exit codes:")
	text, _, _ = strings.Cut(text, "\n\n")
	text = regexp.MustCompile(`\([^)]*\)`).ReplaceAllString(text, "")
	for _, m := range exitCode.FindAllStringSubmatch(text, -1) {
		out["exit code "+m[1]] = strings.TrimSpace(m[2])
	}
}

// describe reads the help of one command.
func describe(name, text string, out facts) {
	subject := "command " + name
	out.add("%s", subject)
	usage, _, _ := strings.Cut(text, "\n")
	for _, word := range strings.Fields(strings.TrimPrefix(usage, "Usage: scrip "+name)) {
		switch {
		case strings.HasPrefix(word, "--"):
			flag, _, _ := strings.Cut(word, "=")
			out.addConstraint(subject, "requires "+flag, true)
		case strings.HasPrefix(word, "<"):
			out.add("%s takes %s", subject, word)
			out.addConstraint(subject, "requires "+word, true)
		case strings.HasPrefix(word, "[<"):
			out.add("%s takes %s", subject, strings.Trim(word, "[]"))
		}
	}
	_, text, _ = strings.Cut(text, "\nFlags:\n")
	text = wrapped.ReplaceAllString(text, " ")
	for line := range strings.Lines(text) {
		m := flagLine.FindStringSubmatch(strings.TrimRight(line, "\n"))
		if m == nil {
			continue
		}
		flag := "flag " + name + " --" + m[2]
		out.add("%s", flag)
		if m[1] != "" {
			out.add("flag %s -%s", name, m[1])
		}
		describeValue(flag, m[3], out)
		if v := variable.FindStringSubmatch(line); v != nil {
			out.add("%s from %s", flag, v[1])
		}
		if c := choices.FindStringSubmatch(line); c != nil {
			for choice := range strings.SplitSeq(c[1], ",") {
				out.add("%s may be %s", flag, choice)
			}
		}
	}
}

// describeValue reads what follows the equals sign of a flag. The help quotes a default that is text.
func describeValue(flag, value string, out facts) {
	isQuoted := strings.HasPrefix(value, `"`)

	switch {
	case value == "":
		out.add("%s alone", flag) // a switch, which takes no value
	case !isQuoted && strings.Contains(value, "|"):
		for choice := range strings.SplitSeq(value, "|") {
			out.add("%s may be %s", flag, choice)
		}
	case !placeholder.MatchString(value):
		out[flag+" default"] = strings.Trim(value, `"`)
	}
}

// recordedChoices are the lists of choices that the records up to v1.6.0 have as defaults.
var recordedChoices = []string{"scrip|voucherify", "auto|@FILE", "ID|all"}

// restateChoices replaces those defaults with their choices, each of which must remain.
func restateChoices(was facts) {
	for key, value := range was {
		flag, isDefault := strings.CutSuffix(key, " default")
		if isDefault && slices.Contains(recordedChoices, value) {
			delete(was, key)
			describeValue(flag, value, was)
		}
	}
}

// addHidden adds deprecated commands and flags that still work but are hidden from help. A trailing
// invalid flag prevents execution.
func addHidden(p *program, was, now facts) error {
	const wrong = "--no-flag-has-this-name"
	for key := range was {
		kind, rest, _ := strings.Cut(key, " ")
		if _, ok := now[key]; ok || kind != "flag" && kind != "command" {
			continue
		}
		words, message := strings.Fields(rest), "unexpected argument"
		if kind == "flag" {
			at := len(words) - 1
			if !strings.HasPrefix(words[at], "-") {
				continue // a fact about a flag
			}
			message = "unknown flag " + words[at]
		}
		_, stderr, _, err := p.call(append(words, wrong)...)
		if err != nil {
			return err
		}
		if strings.Contains(stderr, message) {
			continue
		}
		now.add("%s", key)
		for detail := range was { // no longer visible in help
			if kind == "flag" && strings.HasPrefix(detail, key+" ") {
				now[detail] = was[detail]
			}
		}
	}
	return nil
}
