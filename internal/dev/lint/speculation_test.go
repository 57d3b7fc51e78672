package lint

import (
	"go/ast"
	"go/types"
	"slices"
	"strings"
	"testing"
)

// A checkout that skips the read barrier may read only what the shard verifies (docs/adr/0065). The
// interface verifiedState declares those reads. The compiler cannot hold other packages to it, so this
// rule follows every call from the entry points of a speculation.

const (
	checkoutDir = "engine/internal/checkout/redemption"

	speculationRemedy = "a checkout can get here before the read barrier: call endSpeculation or requireBarrier " +
		"first, or extend verifiedState if the shard verifies the result"
)

// speculationRoots are the entry points, as methods or whole types. Package pricing calls the latter.
var speculationRoots = []string{
	"Redemption.begin", "Redemption.Attempt", "validation.begin", "validation.Attempt",
	"checkout.buildCommand", "checkout.Command", "customerFacts", "decodedCatalog",
}

// speculationGuards end a speculation for the rest of the block that calls them.
var speculationGuards = []string{"requestState.endSpeculation", "requestState.requireBarrier", "loader.confirm"}

// stateTypes hold replicated state other than the catalog, or change it.
var stateTypes = []string{"shard.Shard", "views.Views", "archive.Store", "core.shardLog"}

// verifiedHelpers are functions that read more than verifiedState, and the reason why that is safe.
var verifiedHelpers = map[string]string{
	"Core.CheckArchive":          "the health of this node",
	"Core.CapacityDetails":       "the text of an error",
	"Core.CheckWritable":         "the health of this node",
	"Shard.Groupings":            "a code that they lead to ends the speculation",
	"Shard.OneState":             "only synchronizes with Apply",
	"Shard.BetweenEntries":       "only synchronizes with Apply",
	"Views.WaitFor":              "only waits",
	"Views.HasOrder":             "FlagPaid verifies an absent order, and any other ends the speculation",
	"Views.HasRedemptions":       "as HasOrder",
	"ShardGroup.Receipt":         "the shard looks for the key again, and a replay ends the speculation",
	"ShardGroup.ArchivedReceipt": "as Receipt",
	"loader.loadArchivedReceipt": "as Receipt",
	"MetadataCipher.EncryptFor":  "a customer's key changes only by erasure, which FlagCustomerGuard detects",
}

func TestSpeculationReadsOnlyVerifiedState(t *testing.T) { report(t, checkSpeculation(repository(t))) }

type functionBody struct {
	block *ast.BlockStmt
	info  *types.Info
}

type speculationWalk struct {
	tr       *tree
	verified types.Object
	bodies   map[*types.Func]functionBody
	visited  map[*types.Func]bool
	found    []finding
}

func checkSpeculation(tr *tree) []finding {
	c := newChecker(tr, nil)
	checkout := c.check(checkoutDir)

	w := &speculationWalk{tr: tr, bodies: map[*types.Func]functionBody{}, visited: map[*types.Func]bool{}}
	w.verified = checkout.pkg.Scope().Lookup("verifiedState")

	for _, pkg := range c.done {
		w.addBodies(pkg)
	}

	for _, root := range speculationRoots {
		methods := methodsNamed(checkout.pkg, root)
		if len(methods) == 0 {
			w.found = append(w.found, finding{pos: tr.at(w.verified.Pos()), text: "speculationRoots lists the unknown " + root})
		}

		for _, method := range methods {
			w.visit(method, "")
		}
	}

	return w.found
}

func (w *speculationWalk) addBodies(pkg *checked) {
	for _, file := range pkg.files {
		for _, decl := range file.ast.Decls {
			if d, ok := decl.(*ast.FuncDecl); ok && d.Body != nil {
				function, _ := pkg.info.Defs[d.Name].(*types.Func)
				w.bodies[function] = functionBody{d.Body, pkg.info}
			}
		}
	}
}

func methodsNamed(pkg *types.Package, root string) (methods []*types.Func) {
	typeName, name, _ := strings.Cut(root, ".")

	object := pkg.Scope().Lookup(typeName)
	if object == nil {
		return nil
	}

	for method := range object.Type().(*types.Named).Methods() {
		if name == "" || method.Name() == name {
			methods = append(methods, method)
		}
	}

	return methods
}

// receiverOf returns the name of a method's type, or of a function's package.
func receiverOf(f *types.Func) string {
	receiver := f.Signature().Recv()
	if receiver == nil {
		return f.Pkg().Name()
	}

	return strings.TrimPrefix(types.TypeString(receiver.Type(), func(*types.Package) string { return "" }), "*")
}

func qualifiedName(f *types.Func) string { return receiverOf(f) + "." + f.Name() }

func (w *speculationWalk) visit(f *types.Func, path string) {
	body, hasBody := w.bodies[f]
	if !hasBody || w.visited[f] || verifiedHelpers[qualifiedName(f)] != "" {
		return
	}

	w.visited[f] = true
	w.walk(body.block, body.info, path+f.Name()+" > ")
}

func (w *speculationWalk) walk(node ast.Node, info *types.Info, path string) {
	ast.Inspect(node, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.BlockStmt:
			for _, statement := range n.List {
				if isSpeculationGuard(statement, info) {
					break
				}

				w.walk(statement, info, path)
			}

			return false
		case *ast.Ident:
			if f, ok := info.Uses[n].(*types.Func); ok && f.Pkg() != nil {
				w.use(n, f.Origin(), path)
			}
		}

		return true
	})
}

func (w *speculationWalk) use(at *ast.Ident, f *types.Func, path string) {
	owner := f.Pkg().Name() + "." + receiverOf(f)
	if !slices.Contains(stateTypes, owner) {
		w.visit(f, path)
		return
	}

	declared, _, _ := types.LookupFieldOrMethod(w.verified.Type(), false, nil, f.Name())
	isVerified := owner == "shard.Shard" && declared != nil
	returnsNothing := f.Signature().Results() == nil && strings.HasPrefix(f.Name(), "Prefetch")

	if !isVerified && !returnsNothing && verifiedHelpers[qualifiedName(f)] == "" {
		w.found = append(w.found, finding{pos: w.tr.at(at.Pos()), text: path + qualifiedName(f) + ": " + speculationRemedy})
	}
}

// isSpeculationGuard reports whether a statement always calls a guard.
func isSpeculationGuard(statement ast.Stmt, info *types.Info) bool {
	var expr ast.Expr

	switch s := statement.(type) {
	case *ast.IfStmt:
		return isSpeculationGuard(s.Init, info)
	case *ast.AssignStmt:
		expr = s.Rhs[0]
	case *ast.ExprStmt:
		expr = s.X
	}

	call, ok := expr.(*ast.CallExpr)
	if !ok {
		return false
	}

	selector, ok := call.Fun.(*ast.SelectorExpr)
	if !ok {
		return false
	}

	f, ok := info.Uses[selector.Sel].(*types.Func)

	return ok && f.Pkg() != nil && slices.Contains(speculationGuards, qualifiedName(f))
}

func TestSpeculationRule(t *testing.T) {
	const checkout = `package redemption

import "m/shard"

type verifiedState interface{ Look() }

type requestState struct{ state *shard.Shard }
func (*requestState) endSpeculation() {}

type Redemption struct{ requestState }
func (*Redemption) begin() {}
func (r *Redemption) Attempt() { BODY }

type validation struct{}
func (validation) begin() {}
func (validation) Attempt() {}

type checkout struct{}
func (checkout) buildCommand() {}
func (checkout) Command() {}

type customerFacts struct{}
func (customerFacts) History() {}

type decodedCatalog struct{}
func (decodedCatalog) ZoneOf() {}
`
	const shard = `package shard
type Shard struct{}
func (*Shard) Look() {}
func (*Shard) Customer() {}
func Profile(s *Shard) { s.Customer() }
`
	const reported = "shard/a.go:5: Attempt > Profile > Shard.Customer"

	for body, want := range map[string][]string{
		"r.state.Look()": nil,
		"r.endSpeculation(); shard.Profile(r.state)":              nil,
		"shard.Profile(r.state)":                                  {reported},
		"if false { r.endSpeculation() }; shard.Profile(r.state)": {reported},
	} {
		t.Run(body, func(t *testing.T) {
			files := map[string]string{checkoutDir + "/a.go": strings.Replace(checkout, "BODY", body, 1), "shard/a.go": shard}
			expect(t, checkSpeculation(sources(t, files)), want...)
		})
	}
}
