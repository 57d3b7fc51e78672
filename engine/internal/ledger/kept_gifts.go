package ledger

import (
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/wire"
)

// Complete adds the charged gifts that a changed order does not list, since the customer has paid for
// them. For example, they bought two mugs and have paid for a free third. An order that lists two mugs
// or three has three.
func (k *Kept) Complete(order *wire.Order) {
	listed, purchased := domain.AppendItems(nil, order.Items), domain.AppendItems(nil, k.Items)

	for _, gift := range k.ChargedItems() {
		product := domain.ToItem(&gift)
		if unitsOf(&product, listed) > unitsOf(&product, purchased) {
			continue
		}

		order.Amount.Value += gift.Amount.Value

		if len(listed) > 0 || k.hadLines {
			order.Items = withUnits(order.Items, gift)
		}
	}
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
