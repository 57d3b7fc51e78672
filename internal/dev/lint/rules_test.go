package lint

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// The tests of this file break each rule on purpose: a rule that finds nothing
// looks exactly like a clean tree.

// sources builds a tree from "path: content" lines and longer texts.
func sources(t *testing.T, files map[string]string) *tree {
	t.Helper()
	content := map[string][]byte{"go.mod": []byte("module m\n\ngo 1.26.0\n")}
	for name, text := range files {
		content[name] = []byte(text)
	}
	tr, err := parseTree(content)
	if err != nil {
		t.Fatal(err)
	}
	return tr
}

// expect compares findings with the wanted beginnings, in any order.
func expect(t *testing.T, found []finding, want ...string) {
	t.Helper()
	var texts []string
	for _, f := range found {
		texts = append(texts, f.String())
	}
	for _, w := range want {
		i := slices.IndexFunc(texts, func(text string) bool { return strings.HasPrefix(text, w) })
		if i < 0 {
			t.Errorf("no finding begins with %q; left: %q", w, texts)
			continue
		}
		texts = slices.Delete(texts, i, i+1)
	}
	for _, text := range texts {
		t.Errorf("unexpected finding: %s", text)
	}
}

func TestLayerRule(t *testing.T) {
	f := func(name, imports string, want ...string) {
		t.Helper()
		pkg := "p"
		if strings.HasPrefix(imports, "external ") {
			pkg, imports = "p_test", strings.TrimPrefix(imports, "external ")
		}
		text := fmt.Sprintf("package %s\nimport _ \"m/%s\"\n", pkg, imports)
		expect(t, checkLayers(sources(t, map[string]string{name: text})), want...)
	}
	f("engine/a.go", "shard")
	f("engine/sub/a.go", "engine/other")
	f("shard/a.go", "internal/sys/clock")
	f("internal/sys/arena/a.go", "internal/sys/invariant")
	f("cmd/scrip/a.go", "httpapi")
	f("wire/a.go", "internal/coupon")
	f("shard/a.go", "engine", "shard/a.go:2: shard imports engine, which is in a higher layer")
	f("shard/a_test.go", "engine", "shard/a_test.go:2: shard imports engine")
	f("shard/a.go", "internal/catalog", "shard/a.go:2: shard and internal/catalog are in one layer")
	f("client/a_test.go", "httpapi", "client/a_test.go:2: client and httpapi are in one layer")
	f("client/a_test.go", "external httpapi")
	f("engine/a_test.go", "external httpapi", "engine/a_test.go:2: engine imports httpapi")
	f("raftstore/a.go", "shard", "raftstore/a.go:2: raftstore must not know shard")
	f("raftstore/a.go", "internal/coupon")
	f("internal/sys/clock/a.go", "internal/coupon", "internal/sys/clock/a.go:2: internal/sys/clock imports internal/coupon")
	f("engine/a.go", "internal/dev/sim", "engine/a.go:2: internal/dev is only for tests")
	f("engine/a_test.go", "internal/dev/sim")
	f("engine/internal/bulk/a_test.go", baseTest)
	f("engine/internal/bulk/a.go", baseTest, "engine/internal/bulk/a.go:2: "+baseTest+" is only for tests")
	f(baseTest+"/a.go", "internal/dev/sim")
	f("internal/dev/sim/a.go", "engine")
	f("internal/dev/sim/a.go", "internal/dev/linear")
	f("internal/storage/new/a.go", "wire", "internal/storage/new/a.go: package internal/storage/new has no layer")
	f("engine/internal/orders/ledger/a.go", "engine/internal/orders", "engine/internal/orders/ledger/a.go:2: engine/internal/orders/ledger imports")
	f("internal/sim/a.go", "engine", "internal/sim/a.go: package internal/sim has no layer")
	f("surprise/a.go", "internal/coupon", "surprise/a.go: package surprise has no layer")
	f("engine/a.go", "surprise", "engine/a.go:2: imports surprise, which has no layer")
}

func TestDeterminismRule(t *testing.T) {
	f := func(name, text string, want ...string) {
		t.Helper()
		expect(t, checkDeterminism(sources(t, map[string]string{name: text})), want...)
	}
	f("shard/a.go", "package shard\nimport \"time\"\nconst day = 24 * time.Hour\n")
	f("shard/a.go", "package shard\nimport \"time\"\nfunc f() { time.Now() }\n", "shard/a.go:3: time.Now in shard")
	f("shard/a.go", "package shard\nimport x \"time\"\nvar g = x.Since\n", "shard/a.go:3: time.Since in shard")
	f("shard/a_test.go", "package shard\nimport \"time\"\nvar g = time.Now\n")
	f("engine/a.go", "package engine\nimport \"time\"\nvar g = time.Now\n")
	f("internal/discount/a.go", "package promo\nimport _ \"math/rand/v2\"\n", "internal/discount/a.go:2: internal/discount imports math/rand/v2")
	f("internal/catalog/a.go", "package catalog\nimport _ \"hash/maphash\"\n", "internal/catalog/a.go:2: internal/catalog imports hash/maphash")
	f("internal/catalog/a.go", "package catalog\nimport _ \"m/internal/sys/clock\"\n", "internal/catalog/a.go:2: internal/catalog imports internal/sys/clock")
	f("shard/a.go", "package shard\nvar rate float64\n", "shard/a.go:2: float64 in shard")
	f("internal/discount/a.go", "package promo\nvar rate float64\n")
}

func TestMapOrderRule(t *testing.T) {
	f := func(body string, want ...string) {
		t.Helper()
		tr := sources(t, map[string]string{
			"internal/coupon/a.go": "package coupon\ntype Set map[string]bool\ntype List []string\n",
			"shard/a.go": "package shard\nimport (\"maps\"; \"slices\"; \"m/internal/coupon\")\n" +
				"func f(m map[int]int, s coupon.Set, l coupon.List) {\n" + body + "\n}\n" +
				"var _ = slices.Sorted(maps.Keys(map[int]int{}))\n",
		})
		expect(t, checkMapOrder(tr, exportData(t, tr, deterministic)), want...)
	}
	f("for range l {}; for range 3 {}")
	f("for range m {}", "shard/a.go:4: a range over a map")
	f("for range s {}", "shard/a.go:4: a range over a map")
	f("for range m {} // order: a sum")
	f("// order: a sum\nfor range m {}")
	f("// order:\nfor range m {}", "shard/a.go:5: a range over a map")
	f("for range slices.Sorted(maps.Keys(m)) {}")
	f("for range maps.Keys(m) {}", "shard/a.go:4: maps.Keys without a sort")
	f("_ = slices.Collect(maps.Values(m))", "shard/a.go:4: maps.Values without a sort")
	f("for range missing() {}", "shard/a.go:4: a range over something of unknown type")
}

func TestTestRule(t *testing.T) {
	f := func(body string, want ...string) {
		t.Helper()
		text := "package p\nimport (\"testing\"; \"time\"; \"pgregory.net/rapid\")\nfunc TestA(t *testing.T) {\n" + body + "\n}\n"
		expect(t, checkTests(sources(t, map[string]string{"shard/a_test.go": text})), want...)
	}
	f("t.Run(\"\", func(t *testing.T) { t.Error() })")
	f("t.Skip()", "shard/a_test.go:4: a skipped test")
	f("t.Skipf(\"later\")", "shard/a_test.go:4: a skipped test")
	f("func() { t.SkipNow() }()", "shard/a_test.go:4: a skipped test")
	f("rapid.Check(t, func(t *rapid.T) { t.Skip() })")
	f("rapid.Check(t, func(rt *rapid.T) { t.Skip() })", "shard/a_test.go:4: a skipped test")
	f("rapid.Check(t, func(t *rapid.T) {}); t.Skip()", "shard/a_test.go:4: a skipped test")
	f("time.Sleep(1)", "shard/a_test.go:4: time.Sleep in a test")
	f("time.Sleep(1) // sleep: the time between two fsyncs is the subject")
	f("// sleep: the time between\n// two fsyncs is the subject\ntime.Sleep(1)")
}

func TestGlobalStateRule(t *testing.T) {
	f := func(text string, want ...string) {
		t.Helper()
		tr := sources(t, map[string]string{"engine/a.go": "package engine\n" + text + "\n"})
		expect(t, append(checkInit(tr), checkVariables(tr)...), want...)
	}
	f("import \"errors\"\nvar ErrClosed = errors.New(\"closed\")")
	f("var powers = [...]int{1, 10}\nfunc f(i int) int { return powers[i] }")
	f("var powers = [...]int{1, 10}\nfunc f(i int) *int { return &powers[i] }")
	f("var powers = [...]int{1, 10}\nfunc f(powers []int) { powers[0] = 2 }")
	f("var powers = [...]int{1, 10}\nfunc f() { powers[0] = 2 }", "engine/a.go:2: var powers: it is changed")
	f("var names = map[int]string{}\nfunc f() { delete(names, 1) }", "engine/a.go:2: var names: it is changed")
	f("var limits = struct{ a int }{1}\nfunc f() { limits.a++ }", "engine/a.go:2: var limits: it is changed")
	f("var count int", "engine/a.go:2: var count: package variables")
	f("var batchMax = 10", "engine/a.go:2: var batchMax: package variables")
	f("import \"sync\"\nvar pool = sync.Pool{}", "engine/a.go:3: var pool: package variables")
	f("var brace = []byte(\"{\")")
	f("import \"regexp\"\nvar pattern = regexp.MustCompile(\"a\")")
	f("import _ \"embed\"\n//go:embed a.csv\nvar file []byte")
	f("type I interface{}\nvar _ I = 1")
	f("var version string", "engine/a.go:2: var version: package variables")
	f("func init() {}", "engine/a.go:2: init runs before")
	f("type T struct{}\nfunc (T) init() {}")

	main := sources(t, map[string]string{"cmd/scrip/main.go": "package main\nvar version string\nvar other string\n"})
	expect(t, checkVariables(main), "cmd/scrip/main.go:3: var other: package variables")
}

func TestDocRule(t *testing.T) {
	f := func(files map[string]string, want ...string) {
		t.Helper()
		expect(t, checkDocs(sources(t, files)), want...)
	}
	f(map[string]string{"a/doc.go": "// Package a promises.\npackage a\n", "a/b.go": "package a\n"})
	f(map[string]string{"a/b_test.go": "package a\n"})
	f(map[string]string{"a/doc.go": "package a\n", "a/b.go": "package a\n"}, "a: no doc.go")
	f(map[string]string{"a/b.go": "// Package a promises.\npackage a\n"}, "a: no doc.go")
	f(map[string]string{"tools/go.mod": "module t\n", "tools/b.go": "package t\n"})
}

func TestMapRule(t *testing.T) {
	f := func(doc string, want ...string) {
		t.Helper()
		expect(t, checkMaps(sources(t, map[string]string{"a/doc.go": "// Package a promises.\n" + doc + "\npackage a\n",
			"a/lock.go": "package a\n", "a/lock_linux.go": "package a\n", "a/lock_test.go": "package a\n",
			"a/made.go": "// Code generated by hand. DO NOT EDIT.\npackage a\n", "b/c/key.go": "package c\n"})), want...)
	}
	f("// lock.go locks; lock_linux.go by system")
	f("// lock.go locks; lock_….go by system")
	f("// lock.go locks")
	f("// block.go locks; lock_….go by system", "a/doc.go: there is no block.go")
	f("// lock.go, lock_….go, made.go; lock_test.go shows how; the key is in c/key.go, or b/c/key.go")
	f("// lock.go, lock_….go, key.go", "a/doc.go: there is no key.go")
	f("// lock.go, lock_….go, d/key.go, key_….go", "a/doc.go: there is no d/key.go", "a/doc.go: there is no key_….go")
}

func TestWordRule(t *testing.T) {
	rules := []wordRule{{"colour", regexp.MustCompile(`\bcolour\b`), "say hue"}}
	tr := sources(t, map[string]string{
		"README.md":               "a\nthe colour\n",
		"Makefile":                "colours\n",
		"test/package-lock.json":  "colour\n",
		"internal/dev/lint/x.txt": "colour\n",
		"LICENSE":                 "colour\n",
	})
	expect(t, checkWords(tr, rules), `README.md:2: "colour": say hue`)
}

func TestPartRule(t *testing.T) {
	f := func(part, user string, want ...string) {
		t.Helper()
		tr := sources(t, map[string]string{"engine/internal/bulk/a.go": "package bulk\ntype Bulk struct{ Jobs int }\ntype row int\n" + part + "\n",
			"engine/a.go": "package engine\nimport \"m/engine/internal/bulk\"\nvar b bulk.Bulk\n" + user + "\n"})
		expect(t, checkParts(tr, exportData(t, tr, []string{"engine"})), want...)
	}
	f("func (Bulk) Undo() {}", "func f() { b.Undo() }")
	f("func (*Bulk) Undo() {}", "func f(u interface{ Undo() }) { u.Undo() }")
	f("func (*Bulk) Undo() {}", "func f(u interface{ Undo(int) }) { u.Undo(1) }", "engine/internal/bulk/a.go:4: Undo is used by no other package")
	f("func (Bulk) undo() {}\nfunc (row) Row() {}", "")
	f("func (*Bulk) Undo() {}", "", "engine/internal/bulk/a.go:4: Undo is used by no other package")
	f("const Most = 1\nfunc Each() { _ = Most }", "var _ = bulk.Most", "engine/internal/bulk/a.go:5: Each is used")
}
