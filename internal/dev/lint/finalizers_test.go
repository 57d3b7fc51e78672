package lint

import (
	"go/ast"
	"testing"
)

// In Go 1.26, setting a finalizer on an object above 128 KiB queues work for the collector even if
// marking is about to end. The process can then die with "non-empty mark queue after concurrent
// mark". runtime.AddCleanup does not scan the object.
func TestNoFinalizers(t *testing.T) {
	report(t, checkFinalizers(repository(t)))
}

func TestFinalizersAreReported(t *testing.T) {
	const source = `package shard

import "runtime"

func free(s *Shard) {
	runtime.SetFinalizer(s, (*Shard).Close)
	runtime.AddCleanup(s, closeArenas, s.arenas)
}`

	expect(t, checkFinalizers(sources(t, map[string]string{"shard/free.go": source})), "shard/free.go:6: a finalizer")
}

func checkFinalizers(tr *tree) (found []finding) {
	for _, f := range tr.files {
		inspectCalls(f.ast, func(call *ast.CallExpr, _ []ast.Node) {
			if pkg, name, _ := f.selected(call.Fun); pkg == "runtime" && name == "SetFinalizer" {
				found = append(found, finding{tr.at(call.Pos()), "a finalizer can crash the collector: use runtime.AddCleanup"})
			}
		})
	}

	return found
}
