package plans

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/catalog"
)

// A list that repeats a row of an earlier list keeps it. The row then belongs to both, and is withdrawn when the last of
// them is undone.

func (d *draft) keptPages() ([]catalog.DocumentEntry, error) {
	if len(d.kept) == 0 {
		return nil, nil
	}

	return catalog.PlanPages(catalog.PlanKept, d.kept)
}

// basisWithKept adds the kept rows to the basis of a plan. It changes only if they are edited.
func basisWithKept(v catalog.View, basis string, kept []uint32) string {
	if len(kept) == 0 {
		return basis
	}

	parts := []any{basis}

	for _, ordinal := range kept {
		m := *v.Campaign(ordinal)
		own := m.OwnDates()
		m.Start, m.End = own.Start, own.End

		parts = append(parts, fingerprint(v, &m, -1))
	}

	return digestOf(parts...)
}

// listsInEffect holds the stored price lists that are applied and not undone.
type listsInEffect struct {
	view  catalog.View
	plans map[uint32]bool // by ordinal
	kept  map[uint32]bool // their kept rows, by campaign ordinal
}

// listsInEffectWithout returns them as if a plan were undone.
func (s *shop) listsInEffectWithout(undone *catalog.Document) (*listsInEffect, error) {
	lists := &listsInEffect{view: s.view, plans: map[uint32]bool{}, kept: map[uint32]bool{}}
	undoneBy := map[string][]string{}

	for plan, h := range s.storedPlans() {
		if isApplied(plan) {
			undoneBy[h.Job.Undoes] = append(undoneBy[h.Job.Undoes], plan.Key)
		}
	}

	var isInEffect func(job string) bool

	isInEffect = func(job string) bool { return !slices.ContainsFunc(undoneBy[job], isInEffect) }

	for plan, h := range s.storedPlans() {
		if h.PriceList == "" || !isApplied(plan) || plan.Ordinal == undone.Ordinal || !isInEffect(plan.Key) {
			continue
		}

		kept, err := s.view.KeptRows(plan)
		if err != nil {
			return nil, err
		}

		lists.plans[plan.Ordinal] = true
		for _, ordinal := range kept {
			lists.kept[ordinal] = true
		}
	}

	return lists, nil
}

// has reports whether one of the lists has a row. A list that is no longer stored cannot be undone.
func (l *listsInEffect) has(m *catalog.Campaign) bool {
	list := m.Listing.List

	return l.kept[m.Ordinal] || l.plans[list] || l.view.Document(list) == nil
}
