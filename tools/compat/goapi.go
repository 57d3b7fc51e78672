package main

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"maps"
	"slices"
	"strings"

	"golang.org/x/exp/apidiff"
)

// diffGoAPI returns breaking changes to the recorded Go API.
func diffGoAPI(t *tree, recorded map[string][]byte) (found []finding, err error) {
	was := newRecording(t, recorded)
	offered, err := declare(t)
	if err != nil {
		return nil, err
	}
	for path := range offered { // order: entries are independent
		if !slices.Contains(t.public, path) {
			delete(offered, path) // use the compiled package, which has all names
		}
	}
	is := newRecording(t, offered)
	for _, path := range slices.Sorted(maps.Keys(recorded)) {
		old, err := was.Import(t.module + path)
		if err != nil {
			return nil, fmt.Errorf("the recorded declarations of %s cannot be read: %w", path, err)
		}
		now, err := is.Import(t.module + path)
		if err != nil {
			found = append(found, finding{"package " + path, "is gone: " + err.Error()})
			continue
		}
		report := apidiff.Changes(old, now)
		for _, c := range report.Changes {
			if !c.Compatible {
				name, text, _ := strings.Cut(c.Message, ": ")
				found = append(found, finding{"package " + path + " " + name, text})
			}
		}
	}
	return found, nil
}

// recording imports the module's packages as they were recorded, and others as they are
// compiled.
type recording struct {
	*tree
	files map[string][]byte
	read  map[string]*types.Package
}

func newRecording(t *tree, files map[string][]byte) *recording {
	return &recording{tree: t, files: files, read: map[string]*types.Package{}}
}

// Import implements types.Importer.
func (r *recording) Import(path string) (*types.Package, error) {
	name, ours := strings.CutPrefix(path, r.module)
	if !ours || r.files[name] == nil {
		return r.tree.Import(path)
	}
	if pkg := r.read[path]; pkg != nil {
		return pkg, nil
	}
	fset := token.NewFileSet()
	file, err := parser.ParseFile(fset, name+".txt", r.files[name], parser.SkipObjectResolution)
	if err != nil {
		return nil, err
	}
	read := types.Config{Importer: r, IgnoreFuncBodies: true}
	pkg, err := read.Check(path, fset, []*ast.File{file}, nil)
	r.read[path] = pkg
	return pkg, err
}
