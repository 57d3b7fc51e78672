package httpapi

import (
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"reflect"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/getkin/kin-openapi/openapi3"
)

// describedAndIgnored are parameters that clients of Voucherify send and that
// change nothing; the description says so.
var describedAndIgnored = map[string]bool{"force": true}

// readers are the methods of query that read the parameter of their first
// argument.
var readers = map[string]bool{"text": true, "texts": true, "number": true, "oneOf": true, "instant": true, "day": true, "Has": true}

// holdQuery holds the parameters that a handler reads against those described, in
// both directions. What is refused as not built is neither read nor described.
func holdQuery(t *testing.T, r *route, op *openapi3.Operation, sources map[string]*ast.FuncDecl) {
	t.Helper()
	read := map[string]bool{}
	if r.stale {
		read["consistency"] = true // before the handler
	}
	describesRejection := slices.ContainsFunc(op.Parameters, func(p *openapi3.ParameterRef) bool { return strings.HasSuffix(p.Ref, "/NotDry") })
	if r.dry == dryHandled || describesRejection {
		read["dry"] = true
	}
	queryReads(sources, handlerName(t, r), map[string]bool{}, read)
	for _, p := range op.Parameters {
		name := p.Value.Name
		if p.Value.In == "query" && !read[name] && !describedAndIgnored[name] {
			t.Errorf("%s: the parameter %s is described and not read", r.name, name)
		}
	}
	for name := range read {
		if op.Parameters.GetByInAndName("query", name) == nil {
			t.Errorf("%s: the parameter %s is read and not described", r.name, name)
		}
	}
}

// handlerName returns the function that contains a route's handler. It uses the source position,
// because the name of an adapter's closure depends on inlining.
func handlerName(t *testing.T, r *route) string {
	t.Helper()
	entry := reflect.ValueOf(r.handle).Pointer()
	file, line := runtime.FuncForPC(entry).FileLine(entry)

	source, err := os.ReadFile(filepath.Base(file))
	if err != nil {
		t.Fatal(err)
	}

	for _, text := range slices.Backward(strings.Split(string(source), "\n")[:line]) {
		if declaration, ok := strings.CutPrefix(text, "func "); ok {
			return declaration[:strings.IndexAny(declaration, "[(")]
		}
	}

	t.Fatalf("%s: no function at %s:%d", r.name, file, line)
	return ""
}

// parseSources returns the functions and methods of the package by name.
func parseSources(t *testing.T) map[string]*ast.FuncDecl {
	t.Helper()
	files, err := filepath.Glob("*.go")
	if err != nil {
		t.Fatal(err)
	}
	sources := map[string]*ast.FuncDecl{}
	for _, file := range files {
		// Calls are resolved by name alone, so leave out the ops server, which no route calls.
		if strings.HasSuffix(file, "_test.go") || strings.HasPrefix(file, "ops") {
			continue
		}
		parsed, err := parser.ParseFile(token.NewFileSet(), file, nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		for _, d := range parsed.Decls {
			if f, ok := d.(*ast.FuncDecl); ok && f.Body != nil {
				sources[f.Name.Name] = f
			}
		}
	}
	delete(sources, "routes") // it calls every adapter, and no handler calls it
	return sources
}

// queryReads collects the parameters that a function reads, itself or through
// the package's functions that it calls.
func queryReads(sources map[string]*ast.FuncDecl, name string, seen, read map[string]bool) {
	f := sources[name]
	if f == nil || seen[name] {
		return
	}
	seen[name] = true
	if name == "queryBody" {
		for field := range queryFields {
			read[field] = true
		}
	}
	ast.Inspect(f.Body, func(n ast.Node) bool {
		call, ok := n.(*ast.CallExpr)
		if !ok {
			return true
		}
		queryReads(sources, scheduledName(call), seen, read)
		switch called := call.Fun.(type) {
		case *ast.Ident:
			queryReads(sources, called.Name, seen, read)
			if called.Name != "queryObject" {
				return true
			}
			for _, arg := range call.Args {
				if literal, ok := arg.(*ast.BasicLit); ok {
					read[strings.Trim(literal.Value, `"`)] = true
				}
			}
		case *ast.SelectorExpr:
			if readers[called.Sel.Name] || called.Sel.Name == "Peek" && isQueryArgs(called.X) {
				if literal, ok := call.Args[0].(*ast.BasicLit); ok {
					if parameter, err := strconv.Unquote(literal.Value); err == nil {
						read[parameter] = true
					}
				}
			}
			queryReads(sources, called.Sel.Name, seen, read)
		}
		return true
	})
}

func isQueryArgs(e ast.Expr) bool {
	call, ok := e.(*ast.CallExpr)
	if !ok {
		return false
	}
	s, ok := call.Fun.(*ast.SelectorExpr)
	return ok && s.Sel.Name == "QueryArgs"
}

// scheduledName returns the name of the function that a call passes to exchange.schedule, or "".
func scheduledName(call *ast.CallExpr) string {
	method, ok := call.Fun.(*ast.SelectorExpr)
	if !ok || method.Sel.Name != "schedule" {
		return ""
	}

	if rest, ok := call.Args[1].(*ast.Ident); ok {
		return rest.Name
	}

	return ""
}
