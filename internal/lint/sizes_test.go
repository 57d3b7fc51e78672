package lint

import (
	"fmt"
	"go/ast"
	"testing"
)

const functionLinesMax = 70

func TestSizes(t *testing.T) {
	report(t, checkSizes(repository(t)))
}

// checkSizes reports long functions in hand-written, non-test source.
func checkSizes(tr *tree) (found []finding) {
	for _, f := range tr.files {
		if f.test || f.generated {
			continue
		}
		for _, decl := range f.ast.Decls {
			fn, ok := decl.(*ast.FuncDecl)
			if !ok || isTable(fn) {
				continue
			}
			if lines := tr.fset.Position(fn.End()).Line - tr.fset.Position(fn.Pos()).Line + 1; lines > functionLinesMax {
				found = append(found, finding{tr.at(fn.Pos()), fmt.Sprintf("%s has %d lines, the limit is %d: make its steps functions", fn.Name.Name, lines, functionLinesMax)})
			}
		}
	}
	return found
}

// isTable: a function that only returns one composite literal may be as long as
// its rows are many.
func isTable(fn *ast.FuncDecl) bool {
	if fn.Body == nil || len(fn.Body.List) != 1 {
		return false
	}
	ret, ok := fn.Body.List[0].(*ast.ReturnStmt)
	if !ok || len(ret.Results) != 1 {
		return false
	}
	_, ok = ret.Results[0].(*ast.CompositeLit)
	return ok
}
