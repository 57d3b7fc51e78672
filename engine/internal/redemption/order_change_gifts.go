package redemption

import (
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orderstate"
	"github.com/scrip-engine/scrip/wire"
)

// addChargedGifts adds the formerly free units that a return has charged for, unless the change lists
// them. purchased are the order's lines before the change.
//
// For example, a customer bought two mugs and has paid for a free third. A change that lists two mugs
// or three leaves them with three.
func (rep *replacement) addChargedGifts(shown *wire.OrderCalculated, purchased []wire.OrderItem) error {
	_, gifts, err := rep.order.UnlistedReturns(orderstate.LinesAsOrdered(shown.Items))
	if len(gifts) == 0 || err != nil {
		return err
	}

	o := rep.target
	*o = *orderstate.AsOrdered(o) // an echoed order still shows the gifts as free
	requested := slices.Clone(o.Items)

	for _, gift := range gifts {
		if isListed := unitsLike(&gift, requested) > unitsLike(&gift, purchased); isListed {
			continue
		}

		o.Amount.Value += gift.Amount.Value
		if len(requested) > 0 {
			o.Items = withGift(o.Items, gift)
		}
	}

	return nil
}

// withGift adds a gift to a line of its product and price, or else as a new line.
func withGift(lines []wire.OrderItem, gift wire.OrderItem) []wire.OrderItem {
	added := domain.ToItem(&gift)

	for i := range lines {
		it := domain.ToItem(&lines[i])
		if !it.IsSame(&added) || it.Quantity == 0 {
			continue
		}

		cost, remainder, ok := coupon.MulDiv(orderstate.CostOf(&it), added.Quantity, it.Quantity)
		if samePrice := ok && remainder == 0 && cost == added.Amount; !samePrice {
			continue
		}

		lines[i].Quantity = wire.Some(it.Quantity + added.Quantity)
		lines[i].InitialQuantity, lines[i].InitialAmount = wire.Opt[int64]{}, wire.Opt[int64]{}
		if it.HasAmount {
			lines[i].Amount = wire.Some(it.Amount + cost)
		}

		return lines
	}

	return append(lines, gift)
}

// unitsLike counts the units of a line's product among lines.
func unitsLike(line *wire.OrderItem, lines []wire.OrderItem) (units int64) {
	product := domain.ToItem(line)

	for i := range lines {
		if it := domain.ToItem(&lines[i]); it.IsSame(&product) {
			units += it.Quantity
		}
	}

	return units
}
