package main

import (
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/exp/apidiff"
)

// exportsFile lists the exports that frozen packages have gained since the last release.
const exportsFile = "exports.txt"

const exportsHeader = "# Unreleased exports of frozen packages, written by `make compat-exports`. See README.md.\n"

// openPackages may gain exports. All other importable packages are frozen.
var openPackages = []string{"client", "engine", "wire"}

// addedExports returns the exports of frozen packages that a release lacks, as "package name".
func addedExports(t *tree, offered, recorded map[string][]byte) (added []string, err error) {
	was, is := newRecording(t, recorded), newRecording(t, offered)

	for _, path := range t.public {
		if slices.Contains(openPackages, path) || offered[path] == nil { // nil if it exports nothing
			continue
		}
		if recorded[path] == nil {
			added = append(added, path+" (package)")
			continue
		}

		old, oldErr := was.Import(t.module + path)
		now, nowErr := is.Import(t.module + path)
		if err := errors.Join(oldErr, nowErr); err != nil {
			return nil, err
		}

		for _, change := range apidiff.Changes(old, now).Changes {
			if name, ok := strings.CutSuffix(change.Message, ": added"); ok {
				added = append(added, path+" "+name)
			}
		}
	}

	slices.Sort(added)
	return slices.Compact(added), nil
}

// newExports returns the exports of frozen packages that the newest release lacks.
func newExports(t *tree, releases string) ([]string, error) {
	folders, err := filepath.Glob(filepath.Join(releases, "v*"))
	if err != nil || len(folders) == 0 {
		return nil, errors.Join(err, fmt.Errorf("%s has no release", releases))
	}

	recorded, err := readAPI(os.DirFS(filepath.Join(slices.MaxFunc(folders, compareVersions), apiFolder)))
	if err != nil {
		return nil, err
	}

	offered, err := declare(t)
	if err != nil {
		return nil, err
	}
	maps.DeleteFunc(offered, func(path string, _ []byte) bool { return !slices.Contains(t.public, path) })

	return addedExports(t, offered, recorded)
}

// compareVersions orders v1.9.0 before v1.10.0.
func compareVersions(a, b string) int {
	return slices.CompareFunc(strings.Split(a, "."), strings.Split(b, "."), func(a, b string) int {
		if len(a) != len(b) {
			return len(a) - len(b)
		}
		return strings.Compare(a, b)
	})
}

// checkExports fails unless exportsFile lists exactly the new exports.
func checkExports(t *tree, releases string) error {
	added, err := newExports(t, releases)
	if err != nil {
		return err
	}

	text, err := os.ReadFile(filepath.Join(releases, exportsFile))
	if err != nil {
		return err
	}
	listed := strings.FieldsFunc(strings.TrimPrefix(string(text), exportsHeader), func(r rune) bool { return r == '\n' })

	var problems []error
	for _, name := range added {
		if !slices.Contains(listed, name) {
			problems = append(problems, fmt.Errorf("%s is a new export of a frozen package: make it internal, or run make compat-exports", name))
		}
	}
	for _, name := range listed {
		if !slices.Contains(added, name) {
			problems = append(problems, fmt.Errorf("%s is listed but is not a new export: run make compat-exports", name))
		}
	}

	return errors.Join(problems...)
}

// writeExports accepts the new exports of the tree in dir.
func writeExports(dir, releases string) error {
	t, err := load(dir)
	if err != nil {
		return err
	}

	added, err := newExports(t, releases)
	if err != nil {
		return err
	}

	text := exportsHeader + strings.Join(append(added, ""), "\n")
	return os.WriteFile(filepath.Join(releases, exportsFile), []byte(text), 0o644)
}
