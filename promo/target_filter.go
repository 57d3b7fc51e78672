package promo

import "github.com/scrip-engine/scrip/internal/idfilter"

// targetFilter rules out most of the lines that a list of targets does not match.
type targetFilter struct {
	ids   idfilter.Filter
	byIDs bool // the targets match only lines that have one of their IDs
}

// identified is implemented by a Known that can list the IDs for which Is reports true.
type identified interface{ CatalogIDs() *idfilter.Filter }

func newTargetFilter(targets []Target) (f targetFilter) {
	for i := range targets {
		t := &targets[i]
		if t.Collection || t.SourceID == unnamedLines || t.isPositional() {
			return f
		}

		f.ids.Add(t.ID)
		f.ids.Add(t.SourceID)
	}

	f.byIDs = len(targets) > 0

	return f
}

// excludes reports whether the line certainly matches no target.
func (f *targetFilter) excludes(it *Item) bool { return f.byIDs && !f.mayName(it) }

func (f *targetFilter) mayName(it *Item) bool {
	if it.Role == RoleShipping || f.ids.MayHave(it.SourceID) || f.ids.MayHave(it.ProductID) || f.ids.MayHave(it.SKUID) {
		return true
	}

	if it.Known == nil {
		return false
	}

	known, ok := it.Known.(identified)

	return !ok || f.ids.MayIntersect(known.CatalogIDs())
}
