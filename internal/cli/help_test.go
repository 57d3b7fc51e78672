package cli

import (
	"io"
	"strings"
	"testing"

	"github.com/alecthomas/kong"
)

func commandTree(t *testing.T) *kong.Node {
	t.Helper()
	l, err := newCommandLine(&app{ctx: t.Context(), out: io.Discard, err: io.Discard})
	if err != nil {
		t.Fatal(err)
	}
	return l.parser.Model.Node
}

func TestEveryCommandHasAGroup(t *testing.T) {
	t.Parallel()
	for _, command := range commandTree(t).Leaves(true) {
		if group := command.ClosestGroup(); group == nil || !strings.HasSuffix(group.Title, " commands:") {
			t.Errorf("%s has group %v; use one of commandGroups", command.Path(), group)
		}
	}
}

func TestAliases(t *testing.T) {
	t.Parallel()
	for alias, command := range map[string]string{
		"approvals approve":  "requests release",
		"requests approve":   "requests release",
		"approvals list":     "requests ls",
		"assign":             "publish",
		"declines":           "refusals",
		"users link":         "staff link",
		"keys revoke-tokens": "keys end-tokens",
		"guessers unblock":   "guessers forget",
		"backup create":      "backup make",
	} {
		r := call(t, strings.Fields(alias+" --help")...)
		if r.code != exitOK || !strings.HasPrefix(r.out, "Usage: scrip "+command+" ") || !strings.Contains(r.out, "Alias:") {
			t.Errorf("%s should select %s: %v", alias, command, r)
		}
	}
}
