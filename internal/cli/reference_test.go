package cli

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"text/template"

	"github.com/alecthomas/kong"

	"github.com/scrip-engine/scrip/internal/server"
)

// TestReference checks that the CLI and configuration pages match the command tree, and
// regenerates them with -rewrite. It is a test because package main cannot be imported.
func TestReference(t *testing.T) {
	t.Parallel()
	pages, err := template.New("").Funcs(template.FuncMap{
		"markdown":   markdown,
		"anchor":     strings.NewReplacer(" ", "-").Replace,
		"title":      func(g *kong.Group) string { return strings.TrimSuffix(g.Title, ":") },
		"syntax":     flagSyntax,
		"reloadable": func(name string) bool { return slices.Contains(server.LiveSettings, name) },
	}).ParseGlob("testdata/*.md.tmpl")
	if err != nil {
		t.Fatal(err)
	}
	data := newReferenceData(t)
	for _, name := range []string{"cli.md", "configuration.md"} {
		var page strings.Builder
		if err := pages.ExecuteTemplate(&page, name+".tmpl", data); err != nil {
			t.Fatal(err)
		}
		golden(t, "../../../docs/reference/"+name, page.String())
	}
}

type referenceData struct {
	Global   []*kong.Flag
	Sets     []flagSet
	Commands []referenceCommand
}

// flagSet is a set of flags that several commands share and that is documented once.
type flagSet struct {
	Name  string
	Flags []*kong.Flag
}

type referenceCommand struct {
	*kong.Node
	StartsGroup bool
	IsDefault   bool
	Sets        []string
	OwnFlags    []*kong.Flag
}

func newReferenceData(t *testing.T) referenceData {
	root := commandTree(t)
	moveAliasesToHelp(root)
	commands := root.Leaves(true)
	flags := map[string][]*kong.Flag{}
	for _, command := range commands {
		flags[command.Path()] = visibleFlags(command)
	}
	data := referenceData{
		Global: visibleFlags(root),
		// These commands have no flags other than the shared ones.
		Sets: []flagSet{{"server", flags["serve"]}, {"client", flags["order"]}, {"ops", flags["status"]}},
	}
	for i, node := range commands {
		command := referenceCommand{
			Node:        node,
			StartsGroup: i == 0 || node.ClosestGroup().Key != commands[i-1].ClosestGroup().Key,
			IsDefault:   node.Parent.DefaultCmd == node,
			OwnFlags:    flags[node.Path()],
		}
		for _, set := range data.Sets {
			rest := slices.DeleteFunc(slices.Clone(command.OwnFlags), set.contains)
			if len(rest)+len(set.Flags) == len(command.OwnFlags) {
				command.Sets = append(command.Sets, set.Name)
				command.OwnFlags = rest
			}
		}
		data.Commands = append(data.Commands, command)
	}
	return data
}

func (s flagSet) contains(flag *kong.Flag) bool {
	return slices.ContainsFunc(s.Flags, func(f *kong.Flag) bool { return f.Name == flag.Name && f.Help == flag.Help })
}

func visibleFlags(node *kong.Node) []*kong.Flag {
	return slices.DeleteFunc(slices.Clone(node.Flags), func(f *kong.Flag) bool { return f.Hidden })
}

func flagSyntax(f *kong.Flag) string {
	text := "--" + f.Name
	if f.Short != 0 {
		text = fmt.Sprintf("-%c, %s", f.Short, text)
	}
	switch {
	case f.IsBool():
		return text
	case f.PlaceHolder != "":
		return text + "=" + strings.ReplaceAll(f.PlaceHolder, "|", `\|`)
	}
	return text + "=VALUE"
}

var codeInHelp = regexp.MustCompile(`--[a-z][a-z0-9-]*|\w+://\S*\w|<\S+>`)

// markdown formats help text for a table cell.
func markdown(help string) string {
	return strings.ReplaceAll(codeInHelp.ReplaceAllString(help, "`$0`"), "|", `\|`)
}
