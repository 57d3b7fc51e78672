package lint

import (
	"go/ast"
	"path"
	"strings"
	"testing"
)

// The shard's tables own its memory and locks (docs/adr/0084).
func TestShardRulesUseOnlyTheirTables(t *testing.T) { report(t, checkShard(repository(t))) }

func checkShard(tr *tree) (found []finding) {
	for _, f := range tr.files {
		if f.dir() != "shard" || f.test {
			continue
		}

		for _, spec := range f.ast.Imports {
			switch name := strings.TrimPrefix(importPath(spec), tr.module+"/"); name {
			case "sync", "sync/atomic", "internal/sys/arena":
				found = append(found, finding{tr.at(spec.Pos()), "shard imports " + name + ": keep memory and locks in a table"})
			}
		}

		if name := path.Base(f.path); strings.HasPrefix(name, "apply") || strings.HasPrefix(name, "rules_") {
			found = append(found, usesOfAllTables(tr, f)...)
		}
	}

	return found
}

func usesOfAllTables(tr *tree, f *goFile) (found []finding) {
	ast.Inspect(f.ast, func(n ast.Node) bool {
		isAll := false

		switch n := n.(type) {
		case *ast.Ident:
			isAll = n.Name == "Shard"
		case *ast.SelectorExpr:
			pkg, name, _ := f.selected(n)
			isAll = path.Base(pkg) == "tables" && name == "Set"
		}

		if isAll {
			found = append(found, finding{tr.at(n.Pos()), "a rule gets all tables: pass those that it needs in shard/wiring.go"})
		}

		return true
	})

	return found
}

func TestShardRule(t *testing.T) {
	const imports = `package shard; import "m/shard/tables"; `

	for _, test := range []struct {
		file, source string
		want         []string
	}{
		{"shard/apply_a.go", imports + "var _ *tables.Codes", nil},
		{"shard/read.go", imports + "var _ *tables.Set", nil},
		{"shard/apply_a.go", imports + "var _ *tables.Set", []string{"shard/apply_a.go:1: a rule gets all tables"}},
		{"shard/rules_a.go", imports + "func (*Shard) f() {}", []string{"shard/rules_a.go:1: a rule gets all tables"}},
		{"shard/read.go", imports + `import "sync"`, []string{"shard/read.go:1: shard imports sync"}},
		{"shard/read.go", imports + `import "m/internal/sys/arena"`, []string{"shard/read.go:1: shard imports internal/sys/arena"}},
	} {
		expect(t, checkShard(sources(t, map[string]string{test.file: test.source})), test.want...)
	}
}
