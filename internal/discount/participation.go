package discount

import "slices"

// Participation is the part that a product can take in a discount, in ascending order of benefit.
type Participation uint8

// Values of Participation.
const (
	NotInvolved Participation = iota
	AsRequired                // it only counts toward the buy or bundle
	AsDiscounted
	AsGift
)

// Matcher tests products against many discounts, regardless of what else a cart would need.
type Matcher struct {
	items []Item
	names lineNames
}

// NewMatcher returns a matcher for at most coupon.OrderItemsMax items, which must not change.
func NewMatcher(items []Item) *Matcher { return &Matcher{items: items} }

// Each visits the items that take part in d. An order-level discount and a purchase condition count only
// for the products that they name.
func (m *Matcher) Each(d *Discount, visit func(item int, as Participation)) {
	filter := d.lineFilter()

	for _, i := range m.names.appendCandidates(nil, m.items, &filter) {
		if as := d.participationOf(&m.items[i]); as != NotInvolved {
			visit(i, as)
		}
	}
}

func (d *Discount) participationOf(it *Item) Participation {
	var match lineMatch
	d.match(&match, it, nil)
	isNamed := slices.ContainsFunc(d.Scopes, func(scope Scope) bool { return scope.names(it) })

	switch {
	case d.Gives(it):
		return AsGift
	case match.discountable && len(d.bundle) > 0 && !anyMatches(d.discountedTargets(), it):
		return AsRequired
	case match.discountable && (d.Effect.onItems() || isNamed):
		return AsDiscounted
	case match.qualifies && len(d.Buy.Of) > 0:
		return AsRequired
	}

	return NotInvolved
}
