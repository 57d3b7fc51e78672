package selection

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

// giftProductsMax bounds the free products of an order's promotions. Each may add a line, and a record
// has room for 500 added lines, of which codes can take 300.
const giftProductsMax = 200

// occupancy counts an order's offers against the stacking rules, and against the size of its record.
type occupancy struct {
	tally
	size         Size
	giftProducts int
}

// allows reports whether the stacking rules admit another promotion.
func (t *occupancy) allows(c Class) bool {
	return t.exceededLimit(&Member{Class: c, IsPromotion: true}) == ""
}

func (t *occupancy) addPromotion(offer *Offer) {
	t.size = t.size.With(offer.Class)
	t.giftProducts += giftProducts(offer.Discount)
}

func giftProducts(d *discount.Discount) int { return max(len(d.Units), min(len(d.UnitType), 1)) }

// hasRoomFor reports whether an order can store another promotion.
func (t *occupancy) hasRoomFor(offer *Offer) bool {
	return t.size.With(offer.Class).Fits() && t.giftProducts+giftProducts(offer.Discount) <= giftProductsMax
}

// tallyFixed counts what the order has without any candidate.
func (s *selector) tallyFixed() *occupancy {
	t := &occupancy{tally: tally{policy: &s.rules.Policy, total: int64(s.rules.Payments)}, size: s.rules.Lapsed}

	for _, class := range s.appendFixed(make([]Class, 0, typicalFixedMax)) {
		t.add(&Member{Class: class, IsPromotion: true})
	}

	return t
}

// enforceLimits keeps the picks that save the most, as far as the count limits allow. If that is not
// all of them, it removes the rest and every candidate that could take their place. beyondSize counts
// the picks that only the size of an order excludes.
func (s *selector) enforceLimits(result *Result, removed []string) (exceeded bool, beyondSize int) {
	picks := make([]*Pick, len(result.Picks))
	for i := range picks {
		picks[i] = &result.Picks[i]
	}

	slices.SortStableFunc(picks, s.keptFirst)

	counted, kept := s.tallyFixed(), make([]bool, len(s.offers))

	for _, pick := range picks {
		switch offer := &s.offers[pick.Offer]; {
		case offer.Role != Candidate:
		case !counted.allows(offer.Class):
			exceeded = true
		case !counted.hasRoomFor(offer):
			exceeded = true
			beyondSize++
		default:
			kept[pick.Offer] = true
			counted.add(&Member{Class: offer.Class, IsPromotion: true})
			counted.addPromotion(offer)
		}
	}

	if !exceeded {
		return false, 0
	}

	for _, i := range s.candidates(removed, func(Class) bool { return true }) {
		fits := counted.allows(s.offers[i].Class) && counted.hasRoomFor(&s.offers[i])
		if !kept[i] && !fits {
			removed[i] = cmp.Or(result.Lost[i], wire.LostLimit)
		}
	}

	return true, beyondSize
}

// keptFirst orders picks by their claim to a place: those that the order holds, then by saving.
func (s *selector) keptFirst(a, b *Pick) int {
	switch isHeld := s.offers[a.Offer].IsHeld; {
	case isHeld == s.offers[b.Offer].IsHeld:
		return cmp.Compare(b.Saving, a.Saving)
	case isHeld:
		return -1
	}

	return 1
}
