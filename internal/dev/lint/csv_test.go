package lint

import (
	"fmt"
	"go/ast"
	"slices"
	"testing"
)

// internalCSV lists the code whose CSV files only Scrip itself reads.
var internalCSV = []string{"engine/internal/bulk/matching.go", "engine/internal/bulk/undo.go", "internal/importer/orders/customers.go"}

func TestCSVOutputUsesOneWriter(t *testing.T) {
	tr := repository(t)

	for _, f := range tr.files {
		if f.test || f.dir() == "internal/encoding/csvout" || slices.Contains(internalCSV, f.path) {
			continue
		}

		for node := range ast.Preorder(f.ast) {
			if call, ok := node.(*ast.SelectorExpr); ok && call.Sel.Name == "NewWriter" && fmt.Sprint(call.X) == "csv" {
				t.Errorf("%s: use internal/encoding/csvout, which escapes spreadsheet formulas", tr.at(call.Pos()))
			}
		}
	}
}
