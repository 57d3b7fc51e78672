package redemption

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Stacking rules determine the order and allowed combinations of codes. An excluded code is skipped
// instead of declined, since it might apply alone.

// loadStackingRules loads the project's stacking rules.
func (ld *loader) loadStackingRules() {
	ld.rules, _ = ld.Service.stacking.Find(ld.Project, func() (wire.StackingRules, error) { return domain.StackingRules(ld.Project), nil })
	if sold := ld.stackingProject(); sold != ld.Project {
		ld.rules = new(domain.StackingRules(sold))
	}
	ld.partial = ld.req.Sold || domain.IsPartial(ld.req, ld.rules)
}

// sortParts arranges the codes in order of application.
func (ev *Evaluation) sortParts() {
	rules := ev.rules
	ev.sorted = ev.sorted[:0]
	for i := range ev.Parts {
		if p := &ev.Parts[i]; !p.automatic { // see arrange
			ev.sorted = append(ev.sorted, p)
		}
	}
	if len(ev.Parts) == 1 {
		return
	}
	if rules.SortingRule == wire.SortCategory {
		slices.SortStableFunc(ev.sorted, func(a, b *Part) int { return cmp.Compare(ev.categoryRank(a.category()), ev.categoryRank(b.category())) })
	}
	for i, p := range ev.sorted {
		p.responseIndex = i
	}
	if rules.SortingRule == wire.SortItemsFirst || ev.automatic.enabled {
		slices.SortStableFunc(ev.sorted, compareStages)
	}
	if rules.GiftCards == wire.CardsLast || ev.req.Sold {
		slices.SortStableFunc(ev.sorted, func(a, b *Part) int { return cmp.Compare(a.paymentRank(), b.paymentRank()) })
	}
	if ev.req.Sold && slices.ContainsFunc(ev.sorted, (*Part).isFollower) { // returns check them in this order
		slices.SortStableFunc(ev.sorted, followersLast)
	}
	if slices.ContainsFunc(ev.sorted, (*Part).isSale) {
		slices.SortStableFunc(ev.sorted, salesFirst)
	}
}

// compareStages orders discounts by what they apply to, and payments after them.
func compareStages(a, b *Part) int {
	return cmp.Or(cmp.Compare(a.paymentRank(), b.paymentRank()), cmp.Compare(a.stage(), b.stage()))
}

// stage classifies the code's discount by the lines of the cart that it applies to.
func (p *Part) stage() promo.Stage {
	if p.discount == nil {
		return promo.StageOrder
	}

	// A quote or an order change can replace the discount.
	if cached := &p.stageCache; cached.discount != p.discount {
		cached.discount, cached.stage = p.discount, p.discount.StageIn(cached.cart.Items)
	}

	return p.stageCache.stage
}

// stageCache holds the stage of a discount in a cart, which sorting reads many times.
type stageCache struct {
	cart     *promo.Order
	discount *promo.Discount
	stage    promo.Stage
}

// paymentRank returns 0 for a discount, 1 for a payment with points and 2 for a gift card.
func (p *loadedCode) paymentRank() int {
	if v := &p.Look.View; v.Found && v.IsGift && !v.InPoints() {
		return 2
	}
	if p.paysWithPoints() {
		return 1
	}
	return 0
}

// inResponseOrder reorders per-part values for the response, where cards keep their position even if they
// paid last.
func inResponseOrder[T any](of []T, parts []*Part) []T {
	if slices.IsSortedFunc(parts, compareResponseIndex) {
		return of
	}
	out := make([]T, len(parts))
	for i := range parts {
		out[responsePosition(parts, i)] = of[i]
	}
	return out
}

// responsePosition returns the number of parts that the response lists before the i-th.
func responsePosition(parts []*Part, i int) (position int) {
	own := parts[i].responseIndex

	for k, other := range parts {
		if other.responseIndex < own || other.responseIndex == own && k < i {
			position++
		}
	}

	return position
}

func compareResponseIndex(a, b *Part) int { return cmp.Compare(a.responseIndex, b.responseIndex) }

// checkCount rejects too many codes and duplicates.
func (in *Input) checkCount() error {
	counted := int64(0)
	for i := range in.named() {
		if code := &in.Codes[i]; !in.req.Sold || !code.isTier() { // checkOfflineSale bounds those
			counted++
		}
	}
	if maximum := in.rules.RedeemablesLimit; counted > maximum {
		return core.Field(in.Call, wire.KeyInvalidPayload, "redeemables", fmt.Sprintf("The project allows at most %d per request", maximum))
	}
	for i := range in.named() {
		v := &in.Codes[i].Look.View
		for k := range i {
			if w := &in.Codes[k].Look.View; v.Found && w.Found && v.Slot == w.Slot && v.Ordinal == w.Ordinal && v.Ordinal != shard.NoCode {
				if !in.stackID.IsZero() {
					return core.Field(in.Call, wire.KeyInvalidPayload, "redeemables", "has "+in.Codes[i].requested.ID+" twice")
				}
				return core.Field(in.Call, wire.KeyInvalidPayload, in.fieldPath(i), "is the same as "+in.fieldPath(k))
			}
		}
	}
	return nil
}

// stackingFilter enforces the stacking limits during one pass.
type stackingFilter struct {
	*wire.StackingRules       // nil disables the filter
	excludes            bool  // a code has an exclusive category
	excludesSales       bool  // such a code does not spare sales
	alone               *Part // the first code of an exclusive campaign
	applied             int64
	exclusive           int64
	byCategory          map[string]int64
	onOrder             []stackedCode // codes that the order already has

	// These are set if automatic promotions count toward the limits; see promotionLimits.
	limitsPromotions, limitsPromotionsPerCategory bool
}

// newFilter begins a pass by counting the codes that the order already has. A code that conflicts
// with them, has no room beside them, or was left out by an earlier pass excludes no other. The only
// code of an order is always applied, since every limit allows one.
func (ev *Evaluation) newFilter() (f stackingFilter) {
	if len(ev.Parts) == 1 && (len(ev.paid.stack.codes) == 0 || !ev.Parts[0].exists) {
		return f
	}
	f = ev.orderFilter()
	competes := func(p *Part) bool {
		isNew := !p.automatic && !ev.isOmitted(p) && !ev.isOnOrder(p)
		return isNew && !f.conflictsWithOrder(p.stackedCode()) && f.exceededLimit(p.stackedCode()) == ""
	}
	if i := slices.IndexFunc(ev.sorted, func(p *Part) bool { return p.stackedCode().alone && competes(p) }); i >= 0 {
		f.alone = ev.sorted[i]
	}
	excludes := func(p *Part) bool {
		return slices.Contains(f.ExclusiveCategories, p.category()) && competes(p) && !f.isDisplacedByExclusive(p)
	}
	f.excludes = slices.ContainsFunc(ev.sorted, excludes)
	f.excludesSales = f.excludes && slices.ContainsFunc(ev.sorted, func(p *Part) bool { return excludes(p) && !p.stackedCode().sparesSales })
	return f
}

// orderFilter returns a filter that has counted the codes on the order.
func (ev *Evaluation) orderFilter() stackingFilter {
	f := stackingFilter{StackingRules: ev.rules, byCategory: map[string]int64{}, onOrder: slices.Clip(ev.paid.stack.codes)}
	f.limitsPromotions, f.limitsPromotionsPerCategory = promotionLimits(ev.Project)
	for i := range ev.Parts {
		if p := &ev.Parts[i]; p.isRetained() && !ev.isOmitted(p) {
			f.onOrder = append(f.onOrder, p.stackedCode())
		}
	}
	for _, code := range f.onOrder {
		f.count(code)
	}
	return f
}

// isDisplacedByExclusive reports whether an exclusive campaign in the same request displaces the code.
func (f *stackingFilter) isDisplacedByExclusive(p *Part) bool {
	return f.alone != nil && p != f.alone && p.paymentRank() == 0 && !f.alone.stackedCode().tolerates(p.stackedCode())
}

// conflictsWithOrder reports whether the code excludes one on the order, or is excluded by one.
func (f *stackingFilter) conflictsWithOrder(code stackedCode) bool {
	excludes := func(a, b stackedCode) bool {
		if a.automatic && !b.discount {
			return false // the customer did not choose the promotion, and must be able to pay
		}
		if a.tolerates(b) {
			return false
		}
		return a.alone && b.discount || slices.Contains(f.ExclusiveCategories, a.category) &&
			!slices.Contains(f.ExclusiveCategories, b.category) && !slices.Contains(f.JointCategories, b.category)
	}
	return slices.ContainsFunc(f.onOrder, func(other stackedCode) bool { return excludes(code, other) || excludes(other, code) })
}

// skip returns the reason to skip a code, or else counts it.
func (f *stackingFilter) skip(p *Part) string {
	if f.StackingRules == nil {
		return ""
	}

	code := p.stackedCode()
	isOrdinary := !slices.Contains(f.ExclusiveCategories, code.category) && !slices.Contains(f.JointCategories, code.category)
	isSpared := code.followed != nil || code.sale && !f.excludesSales

	if f.isDisplacedByExclusive(p) || f.conflictsWithOrder(code) || f.excludes && isOrdinary && !isSpared {
		return wire.SkipExclusion
	}

	limit := f.exceededLimit(code)
	if limit == "" {
		f.count(code)
	}

	return limit
}

// exceededLimit returns the skip key of the first limit that has no room for a code, or "".
func (f *stackingFilter) exceededLimit(code stackedCode) string {
	exclusive := slices.Contains(f.ExclusiveCategories, code.category)
	same := f.byCategory[code.category]

	switch {
	case code.sale:
		return ""
	case exclusive && f.exclusive >= f.ApplicableExclusive:
		return wire.SkipExclusiveLimit
	case exclusive && same >= f.ApplicableExclusivePerCategory:
		return wire.SkipExclusiveCategoryLimit
	case f.countsInTotal(code) && f.applied >= f.ApplicableLimit:
		return wire.SkipLimit
	case f.countsInCategory(code) && code.category != "" && same >= f.ApplicablePerCategory:
		return wire.SkipCategoryLimit
	default:
		return ""
	}
}

func (f *stackingFilter) countsInTotal(code stackedCode) bool {
	return !code.automatic || f.limitsPromotions
}

func (f *stackingFilter) countsInCategory(code stackedCode) bool {
	return !code.automatic || f.limitsPromotionsPerCategory
}

func (f *stackingFilter) count(code stackedCode) {
	if code.sale {
		return
	}

	exclusive := slices.Contains(f.ExclusiveCategories, code.category)
	if exclusive {
		f.exclusive++
	}

	if f.countsInTotal(code) {
		f.applied++
	}

	if exclusive || f.countsInCategory(code) {
		f.byCategory[code.category]++
	}
}

// categoryRank returns a category's sort key: the project's hierarchy first, then stored categories by
// their own hierarchy, then the rest.
func (in *Input) categoryRank(category string) int64 {
	order := in.rules.CategoryHierarchy
	if i := slices.Index(order, category); i >= 0 {
		return int64(i)
	}
	if category != "" && in.View.HasDocuments() {
		if d, ok := in.View.DocumentByRef(in.Project.Ordinal, catalog.DocumentCategory, category); ok {
			return int64(len(order)) + domain.RenderCategory(d).Hierarchy
		}
	}
	return math.MaxInt64
}
