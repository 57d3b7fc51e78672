package ledger

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/pricing/orderlines"
	"github.com/scrip-engine/scrip/wire"
)

// Complete adds the charged gifts that a changed order does not list, since the customer has paid for
// them. For example, they bought two mugs and have paid for a free third. An order that lists two mugs
// or three has three. It returns the units that it added to the lines.
func (k *Kept) Complete(order *wire.Order) (added []wire.OrderItem) {
	listed, purchased := orderlines.AppendItems(nil, order.Items), orderlines.AppendItems(nil, k.Items)

	for _, gift := range k.ChargedItems() {
		product := orderlines.ToItem(&gift)
		if unitsOf(&product, listed) > unitsOf(&product, purchased) {
			continue
		}

		order.Amount.Value += gift.Amount.Value

		if len(listed) > 0 || k.hadLines {
			order.Items = withUnits(order.Items, gift)
			added = append(added, gift)
		}
	}

	return added
}

// withUnits adds units to a line of their product and price, or else as a new line.
func withUnits(lines []wire.OrderItem, units wire.OrderItem) []wire.OrderItem {
	added := newLot(&units, 0)

	for i := range lines {
		line := newLot(&lines[i], 0)
		if !samePrice(&line, &added) {
			continue
		}

		lines[i].Quantity = wire.Some(line.Quantity + added.Quantity)
		lines[i].InitialQuantity, lines[i].InitialAmount = wire.Opt[int64]{}, wire.Opt[int64]{}

		if line.HasAmount {
			lines[i].Amount = wire.Some(line.Amount + added.Amount)
		}

		return lines
	}

	return append(lines, units)
}

// withoutLaterGifts reduces each copy of a line to its purchased units, if a code has added gifts to it
// that no return covers. Otherwise those would count as returned first.
func (l *Ledger) withoutLaterGifts(copied []wire.OrderItem) []wire.OrderItem {
	copied = slices.Clone(copied)

	for _, line := range l.Lines {
		if line.Returned == 0 || !slices.ContainsFunc(line.Gifts, func(gift *Gift) bool { return gift.Free() > 0 }) {
			continue
		}

		units, cost, returned := line.WithGifts()
		isCopy := func(item wire.OrderItem) bool {
			sameUnits := item.Quantity.Value == units && item.InitialQuantity == wire.Some(line.Purchased)

			return sameUnits && item.Amount.Or(cost) == cost && item.ReturnedQuantity.Or(0) >= returned
		}

		if i := slices.IndexFunc(copied, isCopy); i != None {
			item := &copied[i]
			item.ReturnedQuantity.Value += line.Returned - returned
			item.Quantity, item.Amount = item.InitialQuantity, wire.Some(line.Cost)
			item.InitialQuantity, item.InitialAmount = wire.Opt[int64]{}, wire.Opt[int64]{}
		}
	}

	return copied
}
