package lint

import (
	"go/ast"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// discountType is a type of discount, by its number or its name.
var discountType = regexp.MustCompile(`^(promo\.|wire\.Discount)(Amount|Percent|Fixed|Unit)$`)

// Without this the list of files for a new type of discount is short of those that decide by the type.
func TestDiscountTypeUsersAreListed(t *testing.T) {
	tr := repository(t)
	at := slices.IndexFunc(tr.files, func(f *goFile) bool { return f.path == "promo/discount.go" })
	listed := mapped.FindAllString(comments(tr.files[at].ast)["Kind"], -1)
	var found []finding
	for _, f := range tr.files {
		if !f.test && !f.generated && decidesByDiscount(f) && !slices.Contains(listed, path.Join(path.Base(f.dir()), path.Base(f.path))) && !slices.Contains(listed, f.path) {
			found = append(found, finding{f.path, "it decides by the type of a discount: name it in the comment of Kind in promo/discount.go"})
		}
	}
	for _, name := range listed {
		if strings.HasSuffix(name, ".go") && !leadsSomewhere(tr, "", name) {
			found = append(found, finding{"promo/discount.go", "there is no " + name})
		}
	}
	report(t, found)
}

// decidesByDiscount reports a file that compares something with a type of discount.
func decidesByDiscount(f *goFile) (decides bool) {
	isType := func(e ast.Expr) bool {
		switch e := e.(type) {
		case *ast.Ident:
			return discountType.MatchString(f.dir() + "." + e.Name)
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
