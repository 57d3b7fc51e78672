package main

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"strings"
)

// mutantLines is the file suffix in a mutant's line directives.
const mutantLines = ".mutant"

// weaver merges mutants into a file by prepending guarded function bodies:
//
//	func f() int {
//	    if mutantAwake == "name" {
//	        (mutated body)
//	    }
//	    (original body)
//	}
type weaver struct {
	file     string
	original *source
	bodies   [][]string // mutated bodies, by declaration
}

func newWeaver(file, content string) (*weaver, error) {
	original, err := parseSource(content)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", file, err)
	}
	return &weaver{file: file, original: original, bodies: make([][]string, len(original.decls))}, nil
}

// add puts a mutant in, unless it changes more than the bodies of functions.
func (w *weaver) add(name, content string) bool {
	mutated, err := parseSource(content)
	if err != nil || len(mutated.decls) != len(w.original.decls) {
		return false
	}
	var changed []int
	for i, d := range mutated.decls {
		switch previous := w.original.decls[i]; {
		case d.head != previous.head || d.labels || previous.labels:
			return false
		case d.body != previous.body:
			changed = append(changed, i)
		}
	}
	for _, i := range changed {
		d := mutated.decls[i]
		text := fmt.Sprintf("\nif mutantAwake == %q {\n//line %s%s:%d\n%s\n", name, name, mutantLines, d.line, d.body)
		if !d.results {
			text += "return\n"
		}
		w.bodies[i] = append(w.bodies[i], text+"}")
	}
	return true
}

func (w *weaver) packageName() string { return w.original.packageName }

func (w *weaver) text() string {
	var b strings.Builder
	done := 0
	for i, bodies := range w.bodies {
		if len(bodies) == 0 {
			continue
		}
		d := w.original.decls[i]
		b.WriteString(w.original.content[done:d.start])
		b.WriteString(strings.Join(bodies, ""))
		fmt.Fprintf(&b, "\n//line %s:%d\n", w.file, d.line)
		done = d.start
	}
	b.WriteString(w.original.content[done:])
	return b.String()
}

// source is a file's text, cut at its declarations.
type source struct {
	content     string
	packageName string
	decls       []decl
}

// decl is a declaration. All but a function's body is its head.
type decl struct {
	head, body string
	start      int // offset after the opening brace
	line       int // of the body's brace
	results    bool
	labels     bool // labels prevent duplicating the body
}

func parseSource(content string) (*source, error) {
	files := token.NewFileSet()
	parsed, err := parser.ParseFile(files, "", content, parser.SkipObjectResolution)
	if err != nil {
		return nil, err
	}
	s := &source{content: content, packageName: parsed.Name.Name}
	offset := func(p token.Pos) int { return files.Position(p).Offset }
	for _, node := range parsed.Decls {
		f, ok := node.(*ast.FuncDecl)
		if !ok || f.Body == nil {
			s.decls = append(s.decls, decl{head: content[offset(node.Pos()):offset(node.End())]})
			continue
		}
		start := offset(f.Body.Lbrace) + 1
		d := decl{
			head: content[offset(f.Pos()):start], body: content[start:offset(f.Body.Rbrace)],
			start: start, line: files.Position(f.Body.Lbrace).Line, results: f.Type.Results != nil,
		}
		ast.Inspect(f.Body, func(n ast.Node) bool {
			_, label := n.(*ast.LabeledStmt)
			d.labels = d.labels || label
			return true
		})
		s.decls = append(s.decls, d)
	}
	return s, nil
}
