package pricing

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/discount/units"
)

// A request without automatic promotions may name the row of a price list. The row then applies to the units that
// it would get with them.

// Rulings has the units on which rows of price lists must not apply, by the ordinal of their tier.
type Rulings map[uint32]ruling

// NamesPriceRow reports whether any offer is a row of a price list.
func NamesPriceRow(offers []*Offer) bool { return slices.ContainsFunc(offers, isListed) }

// RulePriceLists compares the rows among the automatic promotions of an input. Its result is never nil.
func RulePriceLists(in *Input, ws *Workspace) Rulings {
	rulings := Rulings{}

	r := prepare(in, ws)
	defer r.Release()

	if !r.Cart.HasOrder || r.Cart.Start() != coupon.OK {
		return rulings
	}

	for _, p := range r.rankedTiers() {
		if !p.Selection.isEmpty() {
			rulings[p.TierDocument.Ordinal] = p.Selection.ruling
		}
	}

	return rulings
}

// restrictNamed keeps a named row off the units of other lists. It returns false if none are left.
func restrictNamed(in *Input, p *Verdict, d *discount.Discount) (*discount.Discount, bool) {
	if len(in.Rulings) == 0 || !isListed(&p.Offer) {
		return d, true
	}

	named, isContested := in.Rulings[p.TierDocument.Ordinal]
	if !isContested {
		return d, true
	}

	// Only the step of a selected promotion can record that it was confined.
	return ruling{inSets: units.Union(named.overruled, named.inSets)}.restrict(d), !named.isOverruled
}
