package main

import (
	"path"
	"slices"
	"strings"
)

// selection restricts a run. The zero value selects all mutants.
type selection struct {
	only      string   // regular expression for names
	byChanges bool     // select only mutants that changed affects
	changed   []string // paths relative to the root
}

// affectedBy reports whether the mutated file, or a test or test data of the package that must
// catch the mutant, is among the changed files.
func (m mutant) affectedBy(changed []string) bool {
	pkg := path.Clean(m.test[0])
	return slices.ContainsFunc(changed, func(file string) bool {
		isTest := path.Dir(file) == pkg && strings.HasSuffix(file, "_test.go")
		return file == m.file || isTest || strings.HasPrefix(file, pkg+"/testdata/")
	})
}
