package pricing

import (
	"cmp"
	"math"
	"slices"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

// sortCodes arranges the codes in order of application.
func (r *Result) sortCodes() {
	rules := r.Input.Stacking
	r.Sequence = r.Sequence[:0]
	for i := range r.Verdicts {
		if p := &r.Verdicts[i]; !p.IsAutomatic() { // see arrange
			r.Sequence = append(r.Sequence, p)
		}
	}
	if len(r.Verdicts) == 1 {
		return
	}
	if rules.SortingRule == wire.SortCategory {
		slices.SortStableFunc(r.Sequence, r.Input.compareCategories)
	}
	for i, p := range r.Sequence {
		p.responseIndex = i
	}
	if rules.SortingRule == wire.SortItemsFirst || r.Input.hasPromotions() {
		slices.SortStableFunc(r.Sequence, compareStages)
	}
	slices.SortStableFunc(r.Sequence, func(a, b *Verdict) int { return cmp.Compare(a.PaymentRank(), b.PaymentRank()) })
	if r.Input.isReport() && slices.ContainsFunc(r.Sequence, (*Verdict).isFollower) { // returns check them in this order
		slices.SortStableFunc(r.Sequence, followersLast)
	}
	if slices.ContainsFunc(r.Sequence, (*Verdict).isSale) {
		slices.SortStableFunc(r.Sequence, salesFirst)
	}

	r.Input.Change.deferCards(r.Sequence)
}

// deferCards moves each held card behind the discounts that preceded its last payment. A change joins the
// payments of a card, and their sum would leave too little for those discounts. c may be nil.
func (c *Change) deferCards(sequence []*Verdict) {
	if c == nil || c.ListsCodes {
		return
	}

	for position, card := range slices.Backward(sequence) {
		if card.Held == nil || !card.Held.IsCard() {
			continue
		}

		earlier, target := c.beforeLastUse(card.Held), position

		for i := position + 1; i < len(sequence); i++ {
			other := sequence[i].Held
			isOther := func(w HeldOffer) bool { return w.Record.ID == other.Record.ID }

			if other != nil && !other.IsCard() && slices.ContainsFunc(earlier, isOther) {
				target = i
			}
		}

		copy(sequence[position:target], sequence[position+1:])
		sequence[target] = card
	}
}

// beforeLastUse returns the order's redemptions before the last one of a code.
func (c *Change) beforeLastUse(code *HeldOffer) []HeldOffer {
	for i := len(c.Offers) - 1; i > 0; i-- {
		if c.Offers[i].IsOf(code.Record.ID.Slot, code.Record.Ordinal) {
			return c.Offers[:i]
		}
	}

	return nil
}

func (in *Input) compareCategories(a, b *Verdict) int {
	return cmp.Compare(in.categoryRank(a.Category()), in.categoryRank(b.Category()))
}

// categoryRank returns a category's sort key: the project's hierarchy first, then stored categories by
// their own hierarchy, then the rest.
func (in *Input) categoryRank(category string) int64 {
	order := in.Stacking.CategoryHierarchy
	if i := slices.Index(order, category); i >= 0 {
		return int64(i)
	}
	if category != "" && in.View.HasDocuments() {
		if d, ok := in.View.DocumentByRef(in.Project.Ordinal, catalog.DocumentCategory, category); ok {
			return int64(len(order)) + in.Decoded.HierarchyOf(d)
		}
	}
	return math.MaxInt64
}

// compareStages orders discounts by what they apply to, and payments after them.
func compareStages(a, b *Verdict) int {
	return cmp.Or(cmp.Compare(a.PaymentRank(), b.PaymentRank()), cmp.Compare(a.stage(), b.stage()))
}

// comparePositions orders promotions, codes and payments by their stage.
func comparePositions(a, b *Verdict) int {
	// Item codes follow the gifts, because only the promotions compete.
	position := func(p *Verdict) int {
		if p.isSale() {
			return -1
		}

		if p.stage() == discount.StageItems && !p.IsAutomatic() {
			return 2*int(discount.StageGifts) + 1
		}

		if p.stage() == discount.StageShipping && p.isFollower() {
			return 2*int(discount.StageShipping) + 1
		}

		return 2 * int(p.stage())
	}

	return cmp.Or(cmp.Compare(a.PaymentRank(), b.PaymentRank()), cmp.Compare(position(a), position(b)))
}

func salesFirst(a, b *Verdict) int {
	switch {
	case a.isSale() == b.isSale():
		return 0
	case a.isSale():
		return -1
	}

	return 1
}

// stage classifies the code's discount by the lines of the cart that it applies to.
func (p *Verdict) stage() discount.Stage {
	if p.Discount == nil {
		return discount.StageOrder
	}

	// A quote or an order change can replace the discount.
	if cached := &p.stageCache; cached.discount != p.Discount {
		cached.discount, cached.stage = p.Discount, cached.cart.stageOf(p.Discount)
	}

	return p.stageCache.stage
}

// stageCache holds the stage of a discount in a cart, which sorting reads many times.
type stageCache struct {
	cart     *Cart
	discount *discount.Discount
	stage    discount.Stage
}

// InResponseOrder reorders per-part values for the response, where cards keep their position even if they
// paid last.
func InResponseOrder[T any](of []T, parts []*Verdict) []T {
	if slices.IsSortedFunc(parts, compareResponseIndex) {
		return of
	}
	out := make([]T, len(parts))
	for i := range parts {
		out[ResponsePosition(parts, i)] = of[i]
	}
	return out
}

// ResponsePosition returns the number of parts that the response lists before the i-th.
func ResponsePosition(parts []*Verdict, i int) (position int) {
	own := parts[i].responseIndex

	for k, other := range parts {
		if other.responseIndex < own || other.responseIndex == own && k < i {
			position++
		}
	}

	return position
}

func compareResponseIndex(a, b *Verdict) int { return cmp.Compare(a.responseIndex, b.responseIndex) }
