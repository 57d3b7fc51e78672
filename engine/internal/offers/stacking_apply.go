package offers

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// The project's stacking rules: in which order codes are applied, and which of them go
// together. What they leave out is skipped, not refused: alone it might be applied.

// readRules loads the project's stacking rules.
func (ld *loader) readRules() {
	ld.rules, _ = ld.E.stacking.Find(ld.project, func() (wire.StackingRules, error) { return StackingRules(ld.project), nil })
	ld.partial = ld.req.Sold || IsPartial(ld.req, ld.rules)
}

// sort puts the codes into the order in which they are applied.
func (ev *Evaluation) sort() {
	rules := ev.rules
	ev.sorted = ev.sorted[:0]
	for i := range ev.Parts {
		ev.sorted = append(ev.sorted, &ev.Parts[i])
	}
	if len(ev.Parts) == 1 {
		return
	}
	if rules.SortingRule == wire.SortCategory {
		slices.SortStableFunc(ev.sorted, func(a, b *part) int { return cmp.Compare(ev.placeOf(a.category()), ev.placeOf(b.category())) })
	}
	for i, p := range ev.sorted {
		p.place = i
	}
	if rules.GiftCards == wire.CardsLast || ev.req.Sold {
		slices.SortStableFunc(ev.sorted, func(a, b *part) int { return cmp.Compare(a.paysOnOrder(), b.paysOnOrder()) })
	}
}

// paysOnOrder is 0 for what takes off, 1 for points that pay what is left of the goods, and 2 for a gift card.
func (p *redeemable) paysOnOrder() int {
	if v := &p.Look.View; v.Found && v.IsGift && !v.InPoints() {
		return 2
	}
	if p.pays() {
		return 1
	}
	return 0
}

// inRequest puts what there is of each part into the order of answers: cards may pay last, and stand where the request
// has them.
func inRequest[T any](of []T, parts []*part) []T {
	if slices.IsSortedFunc(parts, comparePlaces) {
		return of
	}
	out := make([]T, 0, len(of))
	for _, p := range slices.SortedStableFunc(slices.Values(parts), comparePlaces) {
		out = append(out, of[slices.Index(parts, p)])
	}
	return out
}

func comparePlaces(a, b *part) int { return cmp.Compare(a.place, b.place) }

// checkCount refuses more codes than the project takes, and one that is named twice.
func (in *input) checkCount() error {
	if most := in.rules.RedeemablesLimit; int64(len(in.Codes)) > most {
		return core.Field(in.C, wire.KeyInvalidPayload, "redeemables", fmt.Sprintf("The project allows at most %d per request", most))
	}
	for i := range in.Codes {
		v := &in.Codes[i].Look.View
		for k := range i {
			if w := &in.Codes[k].Look.View; v.Found && w.Found && v.Slot == w.Slot && v.Ordinal == w.Ordinal && v.Ordinal != shard.NoCode {
				if !in.stacked.IsZero() {
					return core.Field(in.C, wire.KeyInvalidPayload, "redeemables", "has "+in.Codes[i].asked.ID+" twice")
				}
				return core.Field(in.C, wire.KeyInvalidPayload, in.place(i), "is the same as "+in.place(k))
			}
		}
	}
	return nil
}

// stackingFilter counts what is applied, in one pass over the codes.
type stackingFilter struct {
	*wire.StackingRules       // nil: nothing is filtered
	excludes            bool  // one of an exclusive category is there
	alone               *part // the first one of an exclusive campaign
	applied             int64
	exclusive           int64
	byCategory          map[string]int64
	onOrder             []stackedCode // codes that the order already has
}

// newFilter begins a pass by counting the codes that the order already has. A code that conflicts
// with them, or that an earlier pass left out, excludes no other. The only code of an order is
// always applied, since every limit allows one.
func (ev *Evaluation) newFilter() (f stackingFilter) {
	if len(ev.Parts) == 1 && (len(ev.paid.stack.codes) == 0 || !ev.Parts[0].there) {
		return f
	}
	f = stackingFilter{StackingRules: ev.rules, byCategory: map[string]int64{}, onOrder: slices.Clip(ev.paid.stack.codes)}
	for _, p := range ev.sorted {
		if p.was != nil && !ev.isLeftOut(p) {
			f.onOrder = append(f.onOrder, p.stackedCode())
		}
	}
	for _, code := range f.onOrder {
		f.count(code.category)
	}
	competes := func(p *part) bool {
		return !ev.isLeftOut(p) && !ev.isOnOrder(p) && !f.conflictsWithOrder(p.stackedCode())
	}
	if i := slices.IndexFunc(ev.sorted, func(p *part) bool { return p.stackedCode().alone && competes(p) }); i >= 0 {
		f.alone = ev.sorted[i]
	}
	f.excludes = slices.ContainsFunc(ev.sorted, func(p *part) bool {
		return slices.Contains(f.ExclusiveCategories, p.category()) && competes(p) && !f.yieldsToAlone(p)
	})
	return f
}

// yieldsToAlone reports whether an exclusive campaign in the same request displaces the code.
func (f *stackingFilter) yieldsToAlone(p *part) bool {
	return f.alone != nil && p != f.alone && p.paysOnOrder() == 0
}

// conflictsWithOrder reports whether the code excludes one on the order, or is excluded by one.
func (f *stackingFilter) conflictsWithOrder(code stackedCode) bool {
	excludes := func(a, b stackedCode) bool {
		return a.alone && b.discount || slices.Contains(f.ExclusiveCategories, a.category) &&
			!slices.Contains(f.ExclusiveCategories, b.category) && !slices.Contains(f.JointCategories, b.category)
	}
	return slices.ContainsFunc(f.onOrder, func(other stackedCode) bool { return excludes(code, other) || excludes(other, code) })
}

// skip returns why the code is not to be tried, or counts it.
func (f *stackingFilter) skip(p *part) string {
	if f.StackingRules == nil {
		return ""
	}
	code := p.stackedCode()
	category := code.category
	exclusive := slices.Contains(f.ExclusiveCategories, category)
	same := f.byCategory[category]
	switch {
	case f.yieldsToAlone(p), f.conflictsWithOrder(code):
		return wire.SkipExclusion
	case f.excludes && !exclusive && !slices.Contains(f.JointCategories, category):
		return wire.SkipExclusion
	case exclusive && f.exclusive >= f.ApplicableExclusive:
		return wire.SkipExclusiveLimit
	case exclusive && same >= f.ApplicableExclusivePerCategory:
		return wire.SkipExclusiveCategoryLimit
	case f.applied >= f.ApplicableLimit:
		return wire.SkipLimit
	case category != "" && same >= f.ApplicablePerCategory:
		return wire.SkipCategoryLimit
	}
	f.count(category)
	return ""
}

func (f *stackingFilter) count(category string) {
	f.applied++
	f.byCategory[category]++
	if slices.Contains(f.ExclusiveCategories, category) {
		f.exclusive++
	}
}
