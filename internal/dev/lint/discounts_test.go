package lint

import (
	"go/ast"
	"regexp"
	"slices"
	"testing"
)

// discountType matches the kinds that lower a price. Unit is exempt: free items affect many steps of
// a checkout, and those treat every other kind alike.
var discountType = regexp.MustCompile(`^discount\.(Amount|Percent|Fixed)$`)

// A branch on the kind in any other file would be missed when a kind is added.
func TestDiscountKindsAreDispatchedInOneFile(t *testing.T) {
	var found []finding
	for _, f := range repository(t).files {
		if !f.test && f.path != "internal/discount/kind.go" && decidesByDiscount(f) {
			found = append(found, finding{f.path, "branches on the discount kind: add a trait or method to internal/discount/kind.go instead"})
		}
	}
	report(t, found)
}

// decidesByDiscount reports a file that compares something with a type of discount.
func decidesByDiscount(f *goFile) (decides bool) {
	isType := func(e ast.Expr) bool {
		switch e := e.(type) {
		case *ast.Ident:
			return discountType.MatchString(f.ast.Name.Name + "." + e.Name)
		case *ast.SelectorExpr:
			pkg, ok := e.X.(*ast.Ident)
			return ok && discountType.MatchString(pkg.Name+"."+e.Sel.Name)
		}
		return false
	}
	ast.Inspect(f.ast, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.BinaryExpr:
			decides = decides || isType(n.X) || isType(n.Y)
		case *ast.CaseClause:
			decides = decides || slices.ContainsFunc(n.List, isType)
		}
		return !decides
	})
	return decides
}
