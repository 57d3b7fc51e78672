package lint

import (
	"go/ast"
	"go/token"
	"go/types"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// formatFiles are the engine files that may name or read a data format, besides the feature table.
var formatFiles = map[string]string{
	"engine/internal/core/version.go":         "turns the active format into features",
	"engine/internal/migrate/last_release.go": "infers the last release from the format",
	"engine/internal/migrate/format.go":       "raises the format at startup",
	"engine/internal/migrate/merge.go":        "sets the format of the merged log",
}

var (
	// formatConstant matches the format numbers that catalog and shard export.
	formatConstant = regexp.MustCompile(`^(Format\d+|Version\d+|\w+Version)$`)

	// takesFormat matches the functions whose last argument is a feature or a format. The compiler accepts
	// an untyped constant for either.
	takesFormat = regexp.MustCompile(`(\.(Require|RequireOrCheck|RequireFormat|TryActivate|CheckWrite|CheckCommand|` +
		`EndDryRun|RaiseVersion)|[fF]eatures(\(\))?\.Has|^feature\.(UpTo|Feature))$`)
)

// A format number outside the table hides a difference between finalized and unfinalized clusters.
func TestEngineNamesFeatures(t *testing.T) { report(t, checkFormats(repository(t))) }

func checkFormats(tr *tree) (found []finding) {
	files := slices.DeleteFunc(slices.Clone(tr.files), func(f *goFile) bool {
		return f.test || !strings.HasPrefix(f.path, "engine/")
	})

	constants := map[string][]string{}
	for _, f := range files {
		constants[f.dir()] = append(constants[f.dir()], constantNames(f)...)
	}

	for _, f := range files {
		if formatFiles[f.path] != "" {
			continue
		}

		for node := range ast.Preorder(f.ast) {
			if isFormatConstant(tr, f, node) || isCallWithFormat(node, constants[f.dir()]) {
				found = append(found, finding{tr.at(node.Pos()), "uses a format number: name a feature of engine/internal/core/feature"})
			}
		}
	}

	return found
}

func constantNames(f *goFile) (names []string) {
	for node := range ast.Preorder(f.ast) {
		decl, ok := node.(*ast.GenDecl)
		if !ok || decl.Tok != token.CONST {
			continue
		}

		for _, spec := range decl.Specs {
			for _, name := range spec.(*ast.ValueSpec).Names {
				names = append(names, name.Name)
			}
		}
	}

	return names
}

// isFormatConstant exempts catalog.NewestVersion, which is no particular format.
func isFormatConstant(tr *tree, f *goFile, node ast.Node) bool {
	selector, ok := node.(*ast.SelectorExpr)
	if !ok {
		return false
	}

	pkg, name, _ := f.selected(selector)
	isOfStateMachine := pkg == tr.module+"/internal/catalog" || pkg == tr.module+"/shard"

	return isOfStateMachine && name != "NewestVersion" && formatConstant.MatchString(name)
}

// isCallWithFormat reports whether a call reads a log's format, or passes a literal or one of the
// package's constants as a format.
func isCallWithFormat(node ast.Node, constants []string) bool {
	call, ok := node.(*ast.CallExpr)
	if !ok {
		return false
	}

	callee := types.ExprString(call.Fun)
	if len(call.Args) == 0 {
		return strings.HasSuffix(callee, ".ActiveVersion")
	}

	switch last := call.Args[len(call.Args)-1].(type) {
	case *ast.BasicLit:
		return takesFormat.MatchString(callee)
	case *ast.Ident:
		return slices.Contains(constants, last.Name) && takesFormat.MatchString(callee)
	}

	return false
}

func TestFormatRule(t *testing.T) {
	module := sources(t, map[string]string{}).module
	header := "package p\nimport (\"" + module + "/internal/catalog\"; \"" + module + "/shard\")\nconst coinSince = 3\nfunc f() {\n"

	number := []string{"engine/internal/orders/a.go:5: uses a format number"}

	for body, want := range map[string][]string{
		"co.Require(ctx, feature.PINs)":           nil,
		"co.Require(ctx, need)":                   nil,
		"co.RequireFormat(ctx, shard.Since(cmd))": nil,
		"l.Follow(catalog.NewestVersion)":         nil,
		"_ = catalog.Format5":                     number,
		"_ = shard.PINVersion":                    number,
		"co.Require(ctx, 3)":                      number,
		"co.RequireFormat(ctx, coinSince)":        number,
		"co.Features().Has(7)":                    number,
		"_ = co.CatLog.ActiveVersion() > 2":       number,
	} {
		t.Run(body, func(t *testing.T) {
			text := header + body + "\n}\n"

			expect(t, checkFormats(sources(t, map[string]string{
				"engine/internal/orders/a.go":      text,
				"engine/internal/orders/a_test.go": text,
				"engine/internal/core/version.go":  text,
			})), want...)
		})
	}
}
