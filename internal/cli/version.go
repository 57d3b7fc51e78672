package cli

import (
	"runtime"
	"runtime/debug"

	"github.com/alecthomas/kong"
)

// Unversioned is the version of a build for which the linker set none.
const Unversioned = "dev"

// versionOf returns the linker-set version, else the module version, else the commit.
func versionOf(linked string, info *debug.BuildInfo) string {
	if linked != Unversioned || info == nil {
		return linked
	}
	if v := info.Main.Version; v != "" && v != "(devel)" {
		return v
	}
	const short = 12
	for _, s := range info.Settings {
		if s.Key == "vcs.revision" && len(s.Value) >= short {
			return s.Value[:short]
		}
	}
	return linked
}

type versionFlag bool

// BeforeReset prints the version and exits before kong requires a command.
func (versionFlag) BeforeReset(a *app, parser *kong.Kong) error {
	if err := new(versionCmd).Run(a); err != nil {
		return err
	}
	parser.Exit(exitOK)
	return nil
}

type versionCmd struct{}

func (c *versionCmd) Run(a *app) error {
	out := struct {
		Version string `json:"version"`
		Go      string `json:"go"`
		System  string `json:"system"`
	}{a.version, runtime.Version(), runtime.GOOS + "/" + runtime.GOARCH}
	return a.show(out, func(t *table) { t.row("scrip "+out.Version, out.Go, out.System) })
}
