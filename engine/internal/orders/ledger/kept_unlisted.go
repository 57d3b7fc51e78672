package ledger

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/pricing/orderlines"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

// A charged gift that a change has added to the lines is unknown to the shop. Omitting it is therefore
// no request to remove it, until the shop has listed it.

// UnlistedGifts returns the units of the kept items that Scrip added. They count as returned first.
func (l *Ledger) UnlistedGifts(kept *Kept) (gifts []wire.OrderItem) {
	for i := range l.Requests {
		request := &l.Requests[i]
		if len(request.Unlisted) == 0 || !l.isCurrent(i) {
			continue
		}

		held := orderlines.AppendItems(nil, kept.Items)

		for _, gift := range request.Unlisted {
			product := orderlines.ToItem(&gift)
			returned := max(unitsOf(&product, request.lines())-unitsOf(&product, held), 0)

			if rest, some := LessUnits(gift, returned); some {
				gifts = append(gifts, rest)
			}

			// Another gift of the product must not count the same returned units.
			product.Quantity = min(product.Quantity, returned)
			held = append(held, product)
		}
	}

	return gifts
}

// OmittedBy returns the unlisted gifts that the lines of a change do not mention: they have neither more
// units than were purchased, nor a line without units.
func (k *Kept) OmittedBy(lines, unlisted []wire.OrderItem) []wire.OrderItem {
	listed, held, gifts := orderlines.AppendItems(nil, lines), orderlines.AppendItems(nil, k.Items), orderlines.AppendItems(nil, unlisted)

	return slices.DeleteFunc(slices.Clone(unlisted), func(gift wire.OrderItem) bool {
		product := orderlines.ToItem(&gift)
		purchased := unitsOf(&product, held) - unitsOf(&product, gifts)
		isEmptied := slices.ContainsFunc(listed, func(it discount.Item) bool { return it.Quantity == 0 && it.IsSame(&product) })

		return isEmptied || unitsOf(&product, listed) > purchased
	})
}

// AddGifts adds charged gifts to the lines of an order, and to its amount if it has one.
func AddGifts(order *wire.Order, gifts []wire.OrderItem) {
	for _, gift := range gifts {
		order.Items = withUnits(order.Items, gift)

		if order.Amount.Set {
			order.Amount.Value += gift.Amount.Value
		}
	}
}
