package lint

import (
	"fmt"
	"go/ast"
	"slices"
	"strings"
	"testing"
)

// Without this programs read at engine.Engine what a method did once, since its comment there is a copy: they
// cannot see that of engine/internal, where it is changed.
func TestReleasedNamesSayWhatTheirPartsSay(t *testing.T) {
	report(t, checkReleased(repository(t)))
}

// releasedFiles begin so.
const releasedFiles = "engine/api"

func checkReleased(tr *tree) (found []finding) {
	parts := map[string]string{} // comments by the name of what they are about
	for _, f := range tr.files {
		if strings.HasPrefix(f.dir(), "engine/internal/") && !f.test {
			for name, doc := range comments(f.ast) {
				parts[name] = doc
			}
		}
	}
	for _, f := range tr.files {
		if !strings.HasPrefix(f.path, releasedFiles) {
			continue
		}
		for name, doc := range comments(f.ast) {
			if theirs, ok := parts[name]; ok && doc != theirs {
				found = append(found, finding{f.path, fmt.Sprintf("%s has another comment than its part: copy that, which reads\n%s", name, theirs)})
			}
		}
	}
	return found
}

// isWhole reports the type whose methods a part lends to engine.Engine, and that itself.
func isWhole(recv ast.Expr) bool {
	if p, ok := recv.(*ast.StarExpr); ok {
		recv = p.X
	}
	name, ok := recv.(*ast.Ident)
	return ok && slices.Contains([]string{"Engine", "Core", "Node", "Offers", "Service", "Loyalty", "Bulk", "People", "Events", "Due"}, name.Name)
}

// comments are those of exported functions, methods and types.
func comments(f *ast.File) map[string]string {
	docs := map[string]string{}
	for _, decl := range f.Decls {
		switch d := decl.(type) {
		case *ast.FuncDecl:
			switch {
			case !d.Name.IsExported():
			case d.Recv == nil:
				docs[d.Name.Name] = d.Doc.Text()
			case isWhole(d.Recv.List[0].Type):
				docs["method "+d.Name.Name] = d.Doc.Text()
			}
		case *ast.GenDecl:
			for _, s := range d.Specs {
				if s, ok := s.(*ast.TypeSpec); ok && s.Name.IsExported() {
					docs[s.Name.Name] = s.Doc.Text()
					if len(d.Specs) == 1 && s.Doc == nil {
						docs[s.Name.Name] = d.Doc.Text()
					}
				}
			}
		}
	}
	return docs
}
