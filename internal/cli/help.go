package cli

import (
	"fmt"
	"strings"

	"github.com/alecthomas/kong"
)

// commandGroups are the headings in --help.
var commandGroups = kong.Groups{
	"server":   "Server commands:",
	"codes":    "Code and campaign commands:",
	"checkout": "Checkout commands:",
	"data":     "Import and export commands:",
	"reports":  "Event and report commands:",
	"access":   "Access and security commands:",
	"cluster":  "Cluster commands:",
	"backup":   "Backup commands:",
	"other":    "Other commands:",
}

// moveAliasesToHelp documents aliases in each command's description and removes them from the tree.
// Kong would otherwise print usage lines such as "requests (approvals) release (approve)".
func moveAliasesToHelp(root *kong.Node) {
	var walk func(parent *kong.Node, prefix string)
	walk = func(parent *kong.Node, prefix string) {
		for _, node := range parent.Children {
			alias := prefix + node.Name
			if len(node.Aliases) > 0 {
				alias = prefix + node.Aliases[0]
				node.Aliases = nil
			}
			if alias != node.Path() {
				node.Help += " Alias: " + alias + "."
			}
			walk(node, alias+" ")
		}
	}
	walk(root, "")
}

// printHelp extends kong's help to show a default subcommand's flags, as for `scrip import --help`.
func printHelp(options kong.HelpOptions, ctx *kong.Context) error {
	moveAliasesToHelp(ctx.Model.Node)
	verb := ctx.Selected()
	if verb == nil || verb.DefaultCmd == nil {
		return kong.DefaultHelpPrinter(options, ctx)
	}
	// safe: the process exits after help
	ctx.Path = append(ctx.Path, &kong.Path{Command: verb.DefaultCmd})
	if err := kong.DefaultHelpPrinter(options, ctx); err != nil {
		return err
	}
	for _, other := range verb.Children {
		if other == verb.DefaultCmd || other.Hidden {
			continue
		}
		if _, err := fmt.Fprintf(ctx.Stdout, "\nSee also `%s --help`: %s\n", other.FullPath(), other.Help); err != nil {
			return err
		}
	}
	return nil
}

// helpOfValue appends the default, which kong omits for flags with a placeholder.
func helpOfValue(v *kong.Value) string {
	if v.Flag == nil || v.Flag.PlaceHolder == "" || v.Default == "" || strings.Contains(v.Help, v.Default) {
		return kong.DefaultHelpValueFormatter(v)
	}
	clone := *v
	clone.Help += " Default: " + v.Default + "."
	return kong.DefaultHelpValueFormatter(&clone)
}
