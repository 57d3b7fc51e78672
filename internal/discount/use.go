package discount

import (
	"crypto/sha256"
	"encoding/binary"
	"slices"

	"github.com/scrip-engine/scrip/internal/discount/units"
)

// Use describes how a discount takes part in a sale that is priced by unit. With the zero value it
// may take any unit.
type Use struct {
	// Benefit identifies the discounts that may not count the same paid unit.
	Benefit Benefit

	// Once keeps an item discount off the units that already have one.
	Once bool

	// Automatic marks a promotion that Scrip selected. If it Competes, it claims the units that it
	// discounts or requires, and leaves out those that an earlier one claimed. Sales compete only
	// with each other.
	Automatic, Competes bool

	// Late marks a promotion that joined the order in a change, for added units only.
	Late bool

	// Revised marks a per-unit promotion that has given added units more than its own terms would,
	// because it was edited after the sale. Its allocation then has their savings.
	Revised bool

	// Confined marks a row of a price list that another list has kept off some units. It moves to other units of its
	// sale only where the terms of the sale allow that.
	Confined bool

	// Excluded units take no part. They are not recorded.
	Excluded units.Set

	// savings is set by WithSavings, and is not recorded.
	savings *units.Runs

	// trial skips the preparation of the step for storage; see Stack.Try.
	trial bool

	// matched is an earlier bid of the same discount; see Bid.Use.
	matched *Bid
}

// Benefit identifies what a purchase condition earns. A paid unit qualifies once for each benefit.
type Benefit struct {
	campaign uint32 // 0 for a standalone code
	terms    uint64 // digest of the discount; 0 if it has no purchase condition
}

// BenefitIn returns the benefit of the discount in the campaign with the given ordinal.
func (d *Discount) BenefitIn(campaign uint32) Benefit {
	if !d.Buy.exists() && len(d.bundle) == 0 {
		return Benefit{}
	}

	digest := sha256.Sum256(AppendDiscount(nil, d))

	return Benefit{campaign: campaign, terms: binary.LittleEndian.Uint64(digest[:]) | 1}
}

// Is reports whether two benefits come from one campaign or have equal terms.
func (b Benefit) Is(other Benefit) bool {
	sameCampaign := b.campaign != 0 && b.campaign == other.campaign
	sameTerms := b.terms != 0 && b.terms == other.terms

	return sameCampaign || sameTerms
}

// WithUse returns a copy of d for the given use.
func (d *Discount) WithUse(use Use) *Discount { return new(discountInUse).set(d, use) }

// discountInUse holds a discount and its use in one allocation.
type discountInUse struct {
	discount Discount
	use      Use
}

func (u *discountInUse) set(d *Discount, use Use) *Discount {
	u.discount, u.use = *d, use
	u.discount.use = &u.use

	return &u.discount
}

// Use returns the argument of WithUse, or the zero value. d may be nil.
func (d *Discount) Use() Use {
	if d == nil || d.use == nil {
		return Use{}
	}

	return *d.use
}

// Stage is the position of a discount when those of an order are sorted by what they apply to.
type Stage uint8

// Stages in order of application.
const (
	StageItems    Stage = iota // sales, then item discounts, bundles and "buy X, get Y"
	StageGifts                 // free products without a purchase condition
	StageOrder                 // discounts on the whole order
	StageShipping              // discounts on shipping only
)

// Stage classifies the discount by its terms.
func (d *Discount) Stage() Stage {
	switch {
	case d.isSale:
		return StageItems
	case d.discountsOnlyShipping():
		return StageShipping
	case d.Kind == Unit && d.Buy.Quantity == 0:
		return StageGifts
	case d.Effect == ApplyToOrder:
		return StageOrder
	}

	return StageItems
}

// StageIn is Stage for an order with these lines. A shop names its shipping methods itself, so only
// the lines show that a discount on a product, SKU or collection is one on shipping.
func (d *Discount) StageIn(items []Item) Stage {
	stage := d.Stage()
	if stage == StageShipping || d.isSale || d.coversWholeOrder() {
		return stage
	}

	if d.discountsAny(items, (*Item).IsShipping) && !d.discountsAny(items, isNotShipping) {
		return StageShipping
	}

	return stage
}

// StageOf returns the stage of a discount in the stack's order.
func (s *Stack) StageOf(d *Discount) Stage {
	if s.hasShipping == Unknown {
		s.hasShipping = AnswerOf(s.order.hasShipping())
	}

	if s.hasShipping == No {
		return d.Stage()
	}

	return d.StageIn(s.order.Items)
}

// hasShipping reports whether any line is shipping.
func (o *Order) hasShipping() bool {
	for i := range o.Items {
		if o.Items[i].IsShipping() {
			return true
		}
	}

	return false
}

func isNotShipping(it *Item) bool { return !it.IsShipping() }

// discountsAny reports whether the discount applies to one of the selected lines. Several free
// products never count, since they can add lines.
func (d *Discount) discountsAny(items []Item, selected func(*Item) bool) bool {
	for i := range items {
		it := &items[i]

		switch {
		case !selected(it):
		case d.Kind == Unit:
			if d.Effect != AddManyItems && d.Gives(it) {
				return true
			}
		case d.inScope(it):
			return true
		}
	}

	return false
}

func (d *Discount) discountsOnlyShipping() bool {
	isOther := func(t Target) bool { return !isShipping(t.ID) && !isShipping(t.SourceID) }

	return isShipping(d.UnitType) || len(d.ApplicableTo) > 0 && !slices.ContainsFunc(d.ApplicableTo, isOther)
}

// coversWholeOrder reports whether the discount is recorded as an order-level amount.
func (d *Discount) coversWholeOrder() bool {
	return d.Effect == ApplyToOrder && !d.IsNarrowed() && !d.limitsUnits
}

// IsNarrowed reports whether a rule's scope or ExcludeSaleItems can keep the discount off some of its
// targets.
func (d *Discount) IsNarrowed() bool { return len(d.Scopes) > 0 || d.ExcludeSaleItems }

// countsUnits reports whether the discount applies to a limited number of units per purchase.
func (d *Discount) countsUnits() bool {
	return d.Kind == Unit || len(d.bundle) > 0 || d.AggregatedQuantityLimit > 0 || d.Buy.Get > 0
}
