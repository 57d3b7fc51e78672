package ledger

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/orderlines"
	"github.com/scrip-engine/scrip/wire"
)

// QuotedCart is what the shop ordered in a sale that lists its gifts as ordered units.
type QuotedCart struct {
	Version

	sold  []wire.OrderItem
	gifts []Gift
}

// NewQuotedCart returns the cart of a sale. ordered has the quantity without gifts, for each line that has some.
func NewQuotedCart(sale *Sale, ordered map[int]int64) *QuotedCart {
	cart := &QuotedCart{sold: sale.Items}
	amount := sale.Amount()

	for i := range sale.Items {
		line := orderlines.ToItem(&sale.Items[i])
		gift := Gift{Item: &sale.Items[i]}

		if quantity, hasGifts := ordered[i]; hasGifts {
			gift.Units = line.Quantity - quantity
			gift.Cost = prorate(CostOf(&line), gift.Units, line.Quantity)

			cart.gifts = append(cart.gifts, gift)
			amount -= gift.Cost
		}

		if rest, remains := LessUnits(sale.Items[i], gift.Units); remains {
			cart.Items = append(cart.Items, rest)
		}
	}

	purchased := orderlines.AppendItems(nil, cart.Items)

	for i := range cart.gifts {
		product := orderlines.ToItem(cart.gifts[i].Item)
		cart.gifts[i].purchased = countProduct(&product, purchased)
	}

	cart.Amounts = []int64{amount}

	return cart
}

// Complete returns an order with the gifts that it omits. current is the ledger of the sale.
func (c *QuotedCart) Complete(order *wire.Order, current *Ledger) *wire.Order {
	complete, listed := *order, order.Items
	complete.Items = slices.Clone(order.Items)

	if len(listed) == 0 {
		listed = c.Items
	}

	var omitted int64

	for i, line := range linesOfGifts(c.gifts, listed) {
		if gift := &c.gifts[i]; line == None {
			complete.Items = append(complete.Items, gift.AsItem(gift.Units, gift.Cost))
			omitted += gift.Cost
		}
	}

	isSameCart := c.HasGoods(listed)

	switch {
	case len(order.Items) == 0:
		complete.Items = nil
	case isSameCart:
		complete.Items = c.sold
	}

	// A balance due is the same with and without the gifts.
	statesSale := isSameCart && slices.ContainsFunc(current.Versions(), func(v Version) bool { return v.HasAmount(order.Amount.Value) })
	if order.Amount.Set && !statesSale {
		complete.Amount.Value += omitted
	}

	return &complete
}
