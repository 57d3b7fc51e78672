package selection

import (
	"slices"

	"github.com/scrip-engine/scrip/wire"
)

// This file has the stacking rules. Select applies them to promotions, and Filter to codes.

// Class holds the properties of a discount that the stacking rules test.
type Class struct {
	Category  string
	Exclusive bool // it combines with no other discount
	Sale      bool // no count limit includes it

	// SparesSales marks a discount that leaves sale items alone. It excludes no sale, since without the
	// sale it would apply to those very items.
	SparesSales bool

	SaleCampaign uint32 // the ordinal of a sale's campaign
	CodeCampaign string // the ID of a code's campaign; see Offer.Follows

	// OneCodeOf is the ordinal of a discount code's campaign if an order can have only one of its codes.
	OneCodeOf uint32
}

// Member is a discount or payment of an order.
type Member struct {
	Class

	ID          int      // tells the members of one request apart
	IsPayment   bool     // a gift card, or points that pay
	IsPromotion bool     // the customer did not choose it
	Follows     []string // see Offer.Follows
}

// tolerates reports whether m combines with another member even if m is exclusive.
func (p *Policy) tolerates(m, other *Member) bool {
	belongTogether := slices.Contains(m.Follows, other.CodeCampaign) || slices.Contains(other.Follows, m.CodeCampaign)

	return belongTogether || p.spares(m.Class, other.Class)
}

// spares reports whether other is a sale that an exclusive discount leaves in place.
func (p *Policy) spares(exclusive, other Class) bool {
	return exclusive.SparesSales && other.Sale || areOneSale(exclusive, other)
}

// areOneSale reports whether two discounts are tiers of the same sale.
func areOneSale(a, b Class) bool {
	return a.SaleCampaign != 0 && a.SaleCampaign == b.SaleCampaign
}

// Policy holds a project's stacking rules.
type Policy struct {
	*wire.StackingRules

	// LimitsTotal and LimitsCategories are set if promotions count toward ApplicableLimit and
	// ApplicablePerCategory.
	LimitsTotal, LimitsCategories bool
}

func (p *Policy) hasExclusiveCategory(c Class) bool {
	return slices.Contains(p.ExclusiveCategories, c.Category)
}

// IsExclusive reports whether a discount excludes ordinary ones.
func (p *Policy) IsExclusive(c Class) bool { return c.Exclusive || p.hasExclusiveCategory(c) }

// IsJoint reports whether a discount combines with the exclusive categories.
func (p *Policy) IsJoint(c Class) bool {
	return !c.Exclusive && slices.Contains(p.JointCategories, c.Category)
}

// yieldsToCategories reports whether the exclusive categories exclude a class.
func (p *Policy) yieldsToCategories(c Class) bool {
	return !p.hasExclusiveCategory(c) && !slices.Contains(p.JointCategories, c.Category)
}

// Conflicts reports whether either member excludes the other.
func (p *Policy) Conflicts(a, b *Member) bool {
	areAlternatives := a.OneCodeOf != 0 && a.OneCodeOf == b.OneCodeOf

	return areAlternatives || p.excludes(a, b) || p.excludes(b, a)
}

func (p *Policy) excludes(a, b *Member) bool {
	if a.IsPromotion && b.IsPayment {
		return false // the customer must be able to pay
	}

	byCampaign := a.Exclusive && !b.IsPayment
	byCategory := p.hasExclusiveCategory(a.Class) && p.yieldsToCategories(b.Class)

	return (byCampaign || byCategory) && !p.tolerates(a, b)
}

// tally counts the members of an order against the count limits. No limit includes a sale.
type tally struct {
	policy *Policy

	total, exclusive int64
	byCategory       map[string]int64
}

func (t *tally) countsInTotal(m *Member) bool { return !m.IsPromotion || t.policy.LimitsTotal }

func (t *tally) countsInCategory(m *Member) bool {
	if m.IsPromotion && (!t.policy.LimitsCategories || t.policy.hasExclusiveCategory(m.Class)) {
		return false
	}

	return m.Category != ""
}

func (t *tally) add(m *Member) {
	if m.Sale {
		return
	}

	if t.countsInTotal(m) {
		t.total++
	}

	isExclusive := t.policy.hasExclusiveCategory(m.Class)
	if isExclusive {
		t.exclusive++
	}

	if isExclusive || t.countsInCategory(m) {
		if t.byCategory == nil {
			t.byCategory = map[string]int64{}
		}

		t.byCategory[m.Category]++
	}
}

// exceededLimit returns the wire.Skip key of the first limit that has no room for a member, or "".
func (t *tally) exceededLimit(m *Member) string {
	isExclusive, same := t.policy.hasExclusiveCategory(m.Class), t.byCategory[m.Category]

	switch {
	case m.Sale:
		return ""
	case isExclusive && t.exclusive >= t.policy.ApplicableExclusive:
		return wire.SkipExclusiveLimit
	case isExclusive && same >= t.policy.ApplicableExclusivePerCategory:
		return wire.SkipExclusiveCategoryLimit
	case t.countsInTotal(m) && t.total >= t.policy.ApplicableLimit:
		return wire.SkipLimit
	case t.countsInCategory(m) && same >= t.policy.ApplicablePerCategory:
		return wire.SkipCategoryLimit
	}

	return ""
}
