package main

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"strings"
)

// decl is a declaration in an internal package.
type decl struct {
	name, pkg string
	kind      token.Token
	doc       *ast.CommentGroup
	signature *ast.FuncType // nil unless kind is token.FUNC
	file      *ast.File
}

// load returns the declarations that api.txt lists.
func load(fsys fs.FS) ([]decl, error) {
	list, err := fs.ReadFile(fsys, "api.txt")
	if err != nil {
		return nil, err
	}
	var listed []decl
	packages := map[string]map[string]decl{}
	for i, line := range strings.Split(string(list), "\n") {
		words := strings.Fields(line)
		if len(words) == 0 || words[0][0] == '#' {
			continue
		}
		pkg := words[0]
		if packages[pkg] == nil {
			if packages[pkg], err = parsePackage(fsys, pkg); err != nil {
				return nil, err
			}
		}
		for _, name := range words[1:] {
			d, ok := packages[pkg][name]
			if !ok {
				return nil, fmt.Errorf("api.txt:%d: package %s does not declare %s", i+1, pkg, name)
			}
			d.name, d.pkg = name, pkg
			listed = append(listed, d)
		}
	}
	return listed, nil
}

// parsePackage indexes declarations by name, and methods by "*Type.Name".
func parsePackage(fsys fs.FS, pkg string) (map[string]decl, error) {
	paths, err := fs.Glob(fsys, "internal/"+pkg+"/*.go")
	if err != nil {
		return nil, err
	}
	index := map[string]decl{}
	for _, path := range paths {
		if strings.HasSuffix(path, "_test.go") {
			continue
		}
		source, err := fs.ReadFile(fsys, path)
		if err != nil {
			return nil, err
		}
		file, err := parser.ParseFile(token.NewFileSet(), path, source, parser.ParseComments|parser.SkipObjectResolution)
		if err != nil {
			return nil, err
		}
		indexFile(index, file)
	}
	return index, nil
}

func indexFile(index map[string]decl, file *ast.File) {
	for _, d := range file.Decls {
		switch d := d.(type) {
		case *ast.FuncDecl:
			name := d.Name.Name
			if d.Recv != nil {
				name = types.ExprString(d.Recv.List[0].Type) + "." + name
			}
			index[name] = decl{kind: token.FUNC, doc: d.Doc, signature: d.Type, file: file}
		case *ast.GenDecl:
			doc := d.Doc
			if len(d.Specs) > 1 {
				doc = nil // describes the group
			}
			for _, spec := range d.Specs {
				switch s := spec.(type) {
				case *ast.TypeSpec:
					index[s.Name.Name] = decl{kind: d.Tok, doc: cmp.Or(s.Doc, doc)}
				case *ast.ValueSpec:
					for _, name := range s.Names {
						index[name.Name] = decl{kind: d.Tok, doc: cmp.Or(s.Doc, doc, s.Comment)}
					}
				}
			}
		}
	}
}
