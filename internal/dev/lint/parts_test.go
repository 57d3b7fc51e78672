package lint

import (
	"fmt"
	"go/types"
	"path"
	"slices"
	"strings"
	"testing"
)

// parts are the packages of the engine.
var parts = []string{"engine/internal/core", "engine/internal/node",
	"engine/internal/domain", "engine/internal/render", "engine/internal/lists", "engine/internal/customers", "engine/internal/orders/orderstate",
	"engine/internal/checkout/redemption", "engine/internal/orders/orderchange", "engine/internal/orders", "engine/internal/vouchers", "engine/internal/campaigns", "engine/internal/reports",
	"engine/internal/bootstrap", "engine/internal/vouchers/publications", "engine/internal/checkout/qualification", "engine/internal/pricing/offerindex",
	"engine/internal/loyalty", "engine/internal/reports/backtest", "engine/internal/bulk", "engine/internal/access", "engine/internal/events", "engine/internal/events/automation"}

// serviceUsers are the packages that call the parts through engine.Services.
var serviceUsers = []string{"httpapi", "bench", "internal/cli", "internal/server/demo", "internal/server"}

// forTests are names that only tests of the whole engine use. With them a test stops between two steps of a redemption, or
// has done now what else is done in the background.
var forTests = map[string]string{
	"engine/internal/core": "ErrInvalidCommand ErrOlderNodes RequireFormat",
	"engine/internal/node": "Admit ArchiveDue ArchiveEarly ArchiveOld BackupRound Begin FlushBackup Change CheckBackup CheckDue CompareOnce Comparison " +
		"EncodeErasures CloseKeeper RevokedKeySlot EraseTraces ErasureTag EraseAll IsGone IsMember Keeper Listed MemberRecord MemoryBudget MayVote MemberIn Named " +
		"Note SaveBackupStatus OpenDestination PurgePending NeedsPurge PurgeErased PurgeIfDue ReadErasures ReportBackup RetireAll RetireDead " +
		"PlaceArchive ScanArchive WakePlacement WriteHistory",
	"engine/internal/access":            "Mail SendMail",
	"engine/internal/campaigns":         "AssignTierRule",
	"engine/internal/domain":            "CustomerName FindCustomer ProjectCounts RefByText Slot WaitForReports",
	"engine/internal/orders":            "Command FindPendingRollbacks FinishOrderWrite ItemReturn OrderToChange Redemption",
	"engine/internal/orders/orderstate": "ComposeSale OrderWrite ReadSingleSteps SlotOfOrder",
	"engine/internal/checkout/redemption": "Action ActionCommit Answer Attempt Begin Cart Command Decide InSegment NewRedemption Past Prepare Propose " +
		"Redemption Release ReloadsAfter Run SessionName Settle",
	"engine/internal/render":                 "OrderOf",
	"engine/internal/reports":                "BackfillAudit CountAtOnceMax",
	"engine/internal/orders/orderchange":     "Begin RunFresh",
	"engine/internal/vouchers":               "ErasureProgress NewCreation",
	"engine/internal/checkout/qualification": "ID MissingAmount Offers SelectTiers StoreCombination StoreStepsMax TryTogether",
	"engine/internal/bootstrap":              "FinishProject",
	"engine/internal/events/automation":      "Round",
	"engine/internal/events/follower":        "IsCaughtUp",
	"engine/internal/loyalty":                "Earnings Referrals",
}

// Without this a name is exported for a test of the whole engine, and next year another part stands on it.
func TestNoUnusedEngineExports(t *testing.T) {
	tr := repository(t)
	report(t, checkParts(tr, exportData(t, tr, append([]string{"engine", baseTest}, serviceUsers...))))
}

func checkParts(tr *tree, exports map[string]string) (found []finding) {
	c := newChecker(tr, exports)
	used := usedByOthers(tr, c)
	for _, dir := range parts {
		part := c.check(dir)
		satisfied, listed := satisfies(part.pkg), strings.Fields(forTests[dir])
		for id, o := range part.info.Defs {
			if o != nil && id.IsExported() && !used[o] && isShown(o) && !satisfied(o) && !calledThroughInterface(o, used) && !slices.Contains(listed, id.Name) {
				found = append(found, finding{tr.at(id.Pos()), fmt.Sprintf("%s is used by no other package: begin it with a small letter. "+
					"A test that needs it belongs beside it; %s opens what it stands on. If only a test of the whole engine will do, enter it in forTests", id.Name, path.Base(baseTest))})
			}
		}
	}
	slices.SortFunc(found, func(a, b finding) int { return strings.Compare(a.pos, b.pos) })
	return found
}

// usedByOthers has what the packages of the engine use of each other, by name or as the type of a value, and all that
// programs can use.
func usedByOthers(tr *tree, c *checker) map[types.Object]bool {
	used, seen := map[types.Object]bool{}, map[string]bool{}
	for _, f := range tr.files {
		dir := f.dir()
		isUser := strings.HasPrefix(dir+"/", "engine/") || slices.Contains(serviceUsers, dir)
		if f.test || seen[dir] || !isUser {
			continue
		}
		seen[dir] = true
		user := c.check(dir)
		for _, o := range user.info.Uses {
			if f, ok := o.(*types.Func); ok {
				o = f.Origin()
			}
			if o.Pkg() != user.pkg || interfaceOf(o) != nil {
				used[o] = true
			}
		}
		for _, v := range user.info.Types {
			if named := namedOf(v.Type); named != nil && named.Obj().Pkg() != user.pkg {
				used[named.Obj()] = true
			}
		}
	}
	front := c.check("engine").pkg.Scope()
	for _, name := range front.Names() { // programs use all that these types have
		if alias, ok := front.Lookup(name).(*types.TypeName); ok {
			if named := namedOf(alias.Type()); named != nil {
				for m := range named.Methods() {
					used[m] = true
				}
			}
		}
	}
	return used
}

// interfaceOf returns the interface that declares o, or nil if o is not an interface method.
func interfaceOf(o types.Object) *types.Interface {
	f, ok := o.(*types.Func)
	if !ok || f.Signature().Recv() == nil {
		return nil
	}
	i, _ := f.Signature().Recv().Type().Underlying().(*types.Interface)
	return i
}

// calledThroughInterface reports whether o implements a used method of another package's interface.
func calledThroughInterface(o types.Object, used map[types.Object]bool) bool {
	f, ok := o.(*types.Func)
	if !ok || f.Signature().Recv() == nil {
		return false
	}
	for called := range used {
		if i := interfaceOf(called); i != nil && called.Name() == f.Name() && called.Pkg() != f.Pkg() && types.Implements(f.Signature().Recv().Type(), i) {
			return true
		}
	}
	return false
}

// namedOf is the type that a type, or what it points to, is declared as; nil if it has no name.
func namedOf(t types.Type) *types.Named {
	if t == nil {
		return nil
	}
	t = types.Unalias(t)
	if p, ok := t.(*types.Pointer); ok {
		t = types.Unalias(p.Elem())
	}
	named, _ := t.(*types.Named)
	if named != nil {
		named = named.Origin()
	}
	return named
}

// satisfies reports methods that a type has for an interface of a package that this one imports, or to be an error.
func satisfies(pkg *types.Package) func(types.Object) bool {
	interfaces := []*types.Interface{types.Universe.Lookup("error").Type().Underlying().(*types.Interface)}
	for _, other := range pkg.Imports() {
		for _, name := range other.Scope().Names() {
			if i, ok := other.Scope().Lookup(name).Type().Underlying().(*types.Interface); ok && i.NumMethods() > 0 {
				interfaces = append(interfaces, i)
			}
		}
	}
	return func(o types.Object) bool {
		f, ok := o.(*types.Func)
		if !ok || f.Signature().Recv() == nil {
			return false
		}
		has := types.NewMethodSet(types.NewPointer(namedOf(f.Signature().Recv().Type())))
		return slices.ContainsFunc(interfaces, func(i *types.Interface) bool {
			named := false
			for m := range i.Methods() { // by name: an interface may have parameters
				if has.Lookup(m.Pkg(), m.Name()) == nil {
					return false
				}
				named = named || m.Name() == f.Name()
			}
			return named
		})
	}
}

// isShown reports what others can name: what a package declares, and methods of types that it shows. Methods of other
// types satisfy interfaces, and fields are encoded.
func isShown(o types.Object) bool {
	f, ok := o.(*types.Func)
	if !ok || f.Signature().Recv() == nil {
		return o.Parent() == o.Pkg().Scope()
	}
	named := namedOf(f.Signature().Recv().Type())
	return named != nil && named.Obj().Exported() && !types.IsInterface(named)
}
