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

// readRules reads the rules as the project has them now.
func (r *Redemption) readRules() {
	if r.rulesOf != r.project {
		r.rules, r.rulesOf = StackingRules(r.project), r.project
	}
	r.partial = r.isSold || IsPartial(r.req, &r.rules)
}

// sort puts the codes into the order in which they are applied.
func (r *Redemption) sort() {
	rules := &r.rules
	r.sorted = r.sorted[:0]
	for i := range r.Parts {
		r.sorted = append(r.sorted, &r.Parts[i])
	}
	if len(r.Parts) == 1 {
		return
	}
	if rules.SortingRule == wire.SortCategory {
		slices.SortStableFunc(r.sorted, func(a, b *part) int { return cmp.Compare(r.placeOf(a.category()), r.placeOf(b.category())) })
	}
	for i, p := range r.sorted {
		p.place = i
	}
	if rules.GiftCards == wire.CardsLast || r.isSold {
		slices.SortStableFunc(r.sorted, func(a, b *part) int { return cmp.Compare(a.paysOnOrder(), b.paysOnOrder()) })
	}
}

// paysOnOrder is 0 for what takes off, 1 for points that pay what is left of the goods, and 2 for a gift card.
func (p *part) paysOnOrder() int {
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
func (r *Redemption) checkCount() error {
	if most := r.rules.RedeemablesLimit; int64(len(r.Parts)) > most {
		return core.Field(r.C, wire.KeyInvalidPayload, "redeemables", fmt.Sprintf("The project takes at most %d together", most))
	}
	for i := range r.Parts {
		v := &r.Parts[i].Look.View
		for k := range i {
			if w := &r.Parts[k].Look.View; v.Found && w.Found && v.Slot == w.Slot && v.Ordinal == w.Ordinal && v.Ordinal != shard.NoCode {
				if !r.stacked.IsZero() {
					return core.Field(r.C, wire.KeyInvalidPayload, "redeemables", "has "+r.Parts[i].asked.ID+" twice")
				}
				return core.Field(r.C, wire.KeyInvalidPayload, r.place(i), "is the same as "+r.place(k))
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
}

// newFilter begins a pass. Codes that an earlier pass has left out exclude no other. One
// code alone is always applied, since every limit lets one pass.
func (r *Redemption) newFilter() (f stackingFilter) {
	if len(r.Parts) == 1 {
		return f
	}
	f = stackingFilter{StackingRules: &r.rules, byCategory: map[string]int64{}}
	for _, p := range r.sorted {
		f.excludes = f.excludes || !r.isLeftOut(p) && slices.Contains(f.ExclusiveCategories, p.category())
		if f.alone == nil && !r.isLeftOut(p) && p.campaign != nil && p.campaign.Exclusive && p.paysOnOrder() == 0 {
			f.alone = p
		}
	}
	return f
}

// skip returns why the code is not to be tried, or counts it.
func (f *stackingFilter) skip(p *part) string {
	if f.StackingRules == nil {
		return ""
	}
	category := p.category()
	exclusive := slices.Contains(f.ExclusiveCategories, category)
	same := f.byCategory[category]
	switch {
	case f.alone != nil && p != f.alone && p.paysOnOrder() == 0:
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
	f.applied++
	f.byCategory[category]++
	if exclusive {
		f.exclusive++
	}
	return ""
}
