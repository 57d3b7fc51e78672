package pricing

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/discount/owed"
)

// An added gift has the price of its product in the order. A cap on its offer would therefore charge for a
// unit that the customer has not ordered. With a mug of 40.00 for each coat, from an offer that has ended:
//
//	added            by the terms       capped at 40.00
//	a mug at 90.00   a gift of 90.00    the gift of 40.00, on a line of its own
//	a second coat    two gifts          one gift

// capGifts applies a discount that adds units, for at most limit. It returns false, and applies nothing,
// if the discount adds none or needs no cap.
func capGifts(cart *Cart, p *Verdict, d *discount.Discount, limit int64) bool {
	if d == nil || d.Kind != discount.Unit || cart.Stack.Discount(d) != coupon.OK {
		return false
	}

	model := *cart.LastStep()
	model.Lines, model.Units = slices.Clone(model.Lines), slices.Clone(model.Units)

	byTerms := cart.Stack.GrantOf(&model)
	cart.Stack.Undo()

	if len(byTerms.Gifts) == 0 || model.Taken() <= limit {
		return false
	}

	kept, further := splitGifts(d, byTerms.Gifts, cart.in.Change.heldGifts(p.Held))

	// What the customer has comes before any further gift.
	grant := owed.Grant{Lines: byTerms.Lines, Gifts: kept}.AtMost(limit, cart.Order.Coin)
	funded := owed.Grant{Gifts: further}.AtMost(limit-grant.Total(), cart.Order.Coin)
	grant.Gifts = joinGifts(d, grant.Gifts, funded.Gifts)

	cart.Stack.Grant(&model, grant)
	p.Use.Units = max(p.Use.Units-byTerms.GiftCount()+grant.GiftCount(), 0)

	return true
}

// heldGifts returns the units that an offer has added, and that the customer still holds for free.
func (c *Change) heldGifts(offer *HeldOffer) (gifts []owed.Gift) {
	for _, grant := range c.grantsOf(c.Held) {
		if offer.Covers(grant.rec) {
			gifts = append(gifts, grant.Gifts...)
		}
	}

	return slices.DeleteFunc(gifts, func(gift owed.Gift) bool { return gift.Count == 0 })
}

// splitGifts divides the gifts that a discount earns into held and further ones. None has a higher price
// than the held gift of its product.
func splitGifts(d *discount.Discount, earned, held []owed.Gift) (kept, further []owed.Gift) {
	for _, gift := range earned {
		i := slices.IndexFunc(held, func(other owed.Gift) bool { return isSameGift(d, gift, other) })
		if i < 0 {
			further = append(further, gift)
			continue
		}

		if asHeld := held[i].WithCount(gift.Count); asHeld.Cost < gift.Cost {
			gift = asHeld
		}

		count := min(gift.Count, held[i].Count)
		kept, further = append(kept, gift.WithCount(count)), append(further, gift.WithCount(gift.Count-count))
	}

	return kept, further
}

// joinGifts reverses splitGifts, so that each product has one line.
func joinGifts(d *discount.Discount, kept, further []owed.Gift) []owed.Gift {
	for _, gift := range further {
		i := slices.IndexFunc(kept, func(other owed.Gift) bool { return isSameGift(d, gift, other) })
		if i < 0 {
			kept = append(kept, gift)
			continue
		}

		kept[i].Count += gift.Count
		kept[i].Cost += gift.Cost
	}

	return kept
}

// isSameGift allows for the different IDs by which a shop and the catalog name a product.
func isSameGift(d *discount.Discount, a, b owed.Gift) bool {
	itemOf := func(gift owed.Gift) *discount.Item {
		return &discount.Item{ProductID: gift.ProductID, SKUID: gift.SKUID, SourceID: gift.SourceID}
	}

	return slices.ContainsFunc(giftsOf(d), func(free discount.FreeUnits) bool {
		return isGiftOf(&free, itemOf(a)) && isGiftOf(&free, itemOf(b))
	})
}

// raisesGifts reports whether the last step values the gifts of an offer above those that the order holds.
func raisesGifts(cart *Cart, p *Verdict) bool {
	earned := owed.Grant{Gifts: cart.Stack.GrantOf(cart.LastStep()).Gifts}
	if len(earned.Gifts) == 0 {
		return false
	}

	kept, further := splitGifts(p.Discount, earned.Gifts, cart.in.Change.heldGifts(p.Held))

	return owed.Grant{Gifts: slices.Concat(kept, further)}.Total() < earned.Total()
}

// namedAsHeld returns the gifts of discount d with the IDs that the order has for them now. An earlier state
// of the order may have had others.
func namedAsHeld(d *discount.Discount, gifts, held []owed.Gift) []owed.Gift {
	named := slices.Clone(gifts)

	for i, gift := range gifts {
		hasSameIDs := func(other owed.Gift) bool {
			return gift.ProductID == other.ProductID && gift.SKUID == other.SKUID && gift.SourceID == other.SourceID
		}

		same := slices.IndexFunc(held, func(other owed.Gift) bool { return isSameGift(d, gift, other) })
		if same >= 0 && !slices.ContainsFunc(held, hasSameIDs) {
			named[i] = held[same].WithCount(gift.Count)
		}
	}

	return named
}
