package lint

import (
	"go/ast"
	"strings"
	"testing"
)

// A test that chooses its own seed can give one commit two verdicts.
func TestTestsUseTheSharedSeed(t *testing.T) {
	report(t, checkSeeds(repository(t)))
}

func checkSeeds(tr *tree) (found []finding) {
	for _, f := range tr.files {
		if !f.test {
			continue
		}

		inspectCalls(f.ast, func(call *ast.CallExpr, _ []ast.Node) {
			if remedy := unseeded(f, call); remedy != "" {
				found = append(found, finding{tr.at(call.Pos()), "this differs in every run: use " + remedy})
			}
		})
	}

	return found
}

// unseeded returns the replacement for a call that ignores SCRIP_SEED, or "".
func unseeded(f *goFile, call *ast.CallExpr) string {
	switch pkg, name, _ := f.selected(call.Fun); pkg {
	case "pgregory.net/rapid", "testing/quick":
		if strings.Contains(name, "Check") {
			return "suite.Check"
		}
	case "math/rand", "math/rand/v2":
		if !strings.HasPrefix(name, "New") || name != "New" && readsClock(f, call) {
			return "suite.Rand"
		}
	}

	return ""
}

func readsClock(f *goFile, call *ast.CallExpr) bool {
	for node := range ast.Preorder(call) {
		if selector, ok := node.(*ast.SelectorExpr); ok {
			if pkg, name, _ := f.selected(selector); pkg == "time" && name == "Now" {
				return true
			}
		}
	}

	return false
}

func TestSeedRule(t *testing.T) {
	const header = "package p\nimport (\"math/rand/v2\"; \"time\"; \"pgregory.net/rapid\")\nfunc f() {\n"

	differs := []string{"shard/a_test.go:4: this differs in every run"}

	for body, want := range map[string][]string{
		"rand.New(rand.NewPCG(1, 2)).IntN(3)":                     nil,
		"rand.IntN(3)":                                            differs,
		"rapid.Check(t, property)":                                differs,
		"rand.New(rand.NewPCG(1, uint64(time.Now().UnixNano())))": differs,
	} {
		expect(t, checkSeeds(sources(t, map[string]string{"shard/a_test.go": header + body + "\n}\n"})), want...)
	}
}
