package cli

import (
	"slices"
	"strings"

	"github.com/alecthomas/kong"

	"github.com/scrip-engine/scrip/wire"
)

const variablePrefix = "SCRIP_"

// warnUnknownEnv warns of misspelled variables such as SCRIP_MEMORY_BUDGT, which would be silently
// ignored.
func (a *app) warnUnknownEnv(model *kong.Application, environment []string) {
	known := variablesOf(model.Node)
	for _, entry := range environment {
		name, _, _ := strings.Cut(entry, "=")
		if !strings.HasPrefix(name, variablePrefix) || slices.Contains(known, name) {
			continue
		}
		if setting := strings.ToLower(strings.ReplaceAll(name[len(variablePrefix):], "_", "-")); removedFlags[setting] != "" {
			a.notef("scrip: environment variable %s: %v", name, removedFlagError(setting))
			continue
		}
		if i := slices.IndexFunc(known, func(k string) bool { return wire.IsNear(name, k) }); i >= 0 {
			a.notef("scrip: unknown environment variable %s; did you mean %s?", name, known[i])
		}
	}
}

// variablesOf lists the variables of a command and of those below it.
func variablesOf(node *kong.Node) (names []string) {
	for _, flag := range node.Flags {
		names = append(names, flag.Envs...)
	}
	for _, below := range node.Children {
		names = append(names, variablesOf(below)...)
	}
	return names
}
