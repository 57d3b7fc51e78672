package settlement

// Payer is the source of a redemption's amount.
type Payer uint8

const (
	Budget Payer = iota // a discount
	GiftCard
	Points
)

// Use is one redemption on an order. Its amounts are money, also for points.
type Use struct {
	Payer Payer
	Held  int64 // what it still covers, after returns and rollbacks

	// Advance is what rollbacks have given back since payment, and no returned goods account for yet.
	Advance int64
}

// Order is what the customer and each redemption have paid for an order, and not got back.
type Order struct {
	Cash int64
	Uses []Use
}

// Kept is the price of the goods that the customer keeps, by payer. The zero value keeps nothing.
type Kept struct {
	Cash int64
	Uses []int64 // by Order.Uses; missing entries are zero

	// Spent is what has been spent from the sold gift cards that the customer gives back. They keep paying
	// for it: a card for 50.00 that has paid 30.00 refunds 20.00.
	Spent int64

	// Fee is kept from the cash refund, as far as there is one.
	Fee int64
	// AsStoreCredit pays the rest of that refund onto a gift card.
	AsStoreCredit bool

	// MayCharge lets a payer owe more than it has paid. Only an order change sets it.
	MayCharge bool
}

// Movements are the amounts that go back to each payer. A charge is negative.
type Movements struct {
	Cash int64
	Uses []int64 // by Order.Uses

	// Spent is the cash that the shop keeps or charges for Kept.Spent. It no longer belongs to the order.
	Spent int64

	// Fee and StoreCredit are cash that the shop keeps as well.
	Fee, StoreCredit int64
}

// Released returns the cash that no longer belongs to the order, whether or not it goes back.
func (m Movements) Released() int64 { return m.Cash + m.Spent + m.Fee + m.StoreCredit }

// Settle returns the movements that bring an order to the price of the kept goods. No payer gets back
// more than it holds.
func Settle(order Order, kept Kept) Movements {
	move := func(held, price int64) int64 {
		amount := held - max(price, 0)
		if kept.MayCharge {
			return amount
		}

		return max(amount, 0)
	}

	movements := Movements{Cash: move(order.Cash, max(kept.Cash, 0)+kept.Spent), Uses: make([]int64, len(order.Uses))}
	movements.Spent = move(order.Cash, kept.Cash) - movements.Cash

	movements.Fee = min(kept.Fee, max(movements.Cash, 0))
	movements.Cash -= movements.Fee

	if kept.AsStoreCredit && movements.Cash > 0 {
		movements.Cash, movements.StoreCredit = 0, movements.Cash
	}

	for i, use := range order.Uses {
		var price int64
		if i < len(kept.Uses) {
			price = kept.Uses[i]
		}

		movements.Uses[i] = move(use.Held, price)
	}

	return movements
}

// Without returns what the customer keeps after a return, given the shares of the returned goods.
//
// For example, a card pays 100.00, and support credits it 40.00. It then holds 60.00, with an advance of
// 40.00. Returning goods for 50.00 leaves goods for 50.00, so the card gets 10.00.
func (o Order) Without(cash int64, shares []int64) Kept {
	kept := Kept{Cash: o.Cash - cash, Uses: make([]int64, len(o.Uses))}
	for i, use := range o.Uses {
		kept.Uses[i] = use.Held + use.Advance - shares[i]
	}

	return kept
}

// To returns the sum of the movements to one kind of payer.
func (m Movements) To(payer Payer, order Order) (total int64) {
	for i, use := range order.Uses {
		if use.Payer == payer {
			total += m.Uses[i]
		}
	}

	return total
}
