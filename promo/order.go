package promo

import "github.com/scrip-engine/scrip/coupon"

// Order is what a caller wants to pay for. Evaluate reads it and keeps
// nothing of it.
type Order struct {
	// Amount is what the order costs before this discount, minor units. Without
	// HasAmount it is the sum of the items. An amount that is given wins over
	// the items: it may hold shipping or tax that no item names.
	Amount    int64
	HasAmount bool

	// AlreadyDiscounted is what earlier discounts took off this order. The base
	// of a discount is what they left, so two discounts never take off more
	// than the order. Zero for the first.
	AlreadyDiscounted int64

	// AlreadyPaid is what gift cards have paid before. The base of a discount has it, as if they paid last, but no
	// discount takes off more than the rest. A Stack alone reads it.
	AlreadyPaid int64

	// Currency is the order's, Expected the one that it has to keep. If
	// both are given and differ, the answer is CurrencyMismatch.
	Currency, Expected coupon.Currency

	// Coin is the smallest amount that people pay in Currency, as coupon.Currency.Coin has it; 0: any. CardsInCoins has the
	// shares of what cards pay be whole, too. Neither is recorded.
	Coin         int64
	CardsInCoins bool

	Items []Item
}

// Item is one line of an order.
type Item struct {
	ProductID, SKUID, SourceID string // at least one names it

	Quantity int64 // whole units; a caller writes 1 where a request says nothing
	Price    int64 // of one unit, minor units; read only with HasPrice
	HasPrice bool

	// Amount is that of the line, minor units; read only with HasAmount. It
	// wins over quantity × price.
	Amount    int64
	HasAmount bool

	// place counts from 1 in an order that is computed again from its record; else it is 0.
	place int32

	// Role and Given are for discounts OfGoods alone: what the line is by the shop's word, and how many of its units
	// other codes of the request give away. Neither is recorded here.
	Role  Role
	Given int64

	// unpaid is the number of units that earlier discounts made free. Stack.Purchase sets it.
	unpaid int64

	// Known is nil where nobody needs it. It is not recorded.
	Known Known
}

// IsSame reports two lines of one product. A redemption adds the ids of a known product to what its line says, and an order
// that the shop writes down does not: so an id that only one of them has tells nothing, where a more exact one is the same.
func (it *Item) IsSame(as *Item) bool {
	agree := func(a, b string, implied bool) bool { return a == b || implied && (a == "" || b == "") }
	return it.SourceID == as.SourceID && agree(it.SKUID, as.SKUID, it.SourceID != "") &&
		agree(it.ProductID, as.ProductID, it.SourceID != "" || it.SKUID != "")
}

// IsAtPriceOf reports two lines whose units cost the same.
func (it *Item) IsAtPriceOf(as *Item) bool {
	a, _, _ := it.amount()
	b, _, _ := as.amount()
	return comparePrices(&Line{Amount: a, Quantity: it.Quantity}, &Line{Amount: b, Quantity: as.Quantity}) == 0
}

// inRange reports that every number of the item is from 0 to coupon.AmountMax.
func (it *Item) inRange() bool {
	return amountInRange(it.Quantity) && !(it.HasPrice && !amountInRange(it.Price)) && !(it.HasAmount && !amountInRange(it.Amount))
}

// amount gives the line's amount; known is false where neither an amount nor a
// price says it, ok is false where it exceeds coupon.AmountMax.
func (it *Item) amount() (amount int64, known, ok bool) {
	if it.HasAmount {
		return it.Amount, true, true
	}
	if !it.HasPrice {
		return 0, it.Quantity == 0, true // no units cost nothing
	}
	if amount, ok = coupon.MulAmount(it.Price, it.Quantity); !ok {
		return 0, true, false
	}
	return amount, true, true
}

func amountInRange(n int64) bool { return coupon.CheckAmount(n) == nil }

// price resets r and writes the order before any discount into it: one Line an
// item, and the amount. It gives the first refusal that applies: InvalidAmount for
// numbers that no order has (below zero, numbers or sums above coupon.AmountMax, more than
// coupon.OrderItemsMax lines), MissingAmount where the amount is neither
// given nor the sum of items that all say theirs, CurrencyMismatch.
func (o *Order) price(r *Result) coupon.Outcome {
	if len(o.Items) > coupon.OrderItemsMax || o.AlreadyDiscounted < 0 || (o.HasAmount && !amountInRange(o.Amount)) {
		return coupon.InvalidAmount
	}
	var sum int64
	allKnown := len(o.Items) > 0
	for i := range o.Items {
		it := &o.Items[i]
		if !it.inRange() {
			return coupon.InvalidAmount
		}
		amount, known, ok := it.amount()
		if sum += amount; !ok || !amountInRange(sum) {
			return coupon.InvalidAmount
		}
		allKnown = allKnown && known
		r.Lines = append(r.Lines, Line{
			Quantity: it.Quantity, InitialQuantity: it.Quantity,
			Amount: amount, InitialAmount: amount,
		})
	}
	switch {
	case o.HasAmount:
		r.Amount = o.Amount
	case allKnown:
		r.Amount = sum
	default:
		return coupon.MissingAmount
	}
	if o.Currency != coupon.NoCurrency && o.Expected != coupon.NoCurrency && o.Currency != o.Expected {
		return coupon.CurrencyMismatch
	}
	r.HasOrder = true
	r.InitialAmount = r.Amount
	// Earlier discounts may exceed the order where its amount fell since. They
	// take nothing off units that are only added now.
	r.DiscountAmount = min(o.AlreadyDiscounted, r.Amount)
	r.TotalDiscountAmount = r.DiscountAmount
	r.TotalAmount = r.Amount - r.DiscountAmount
	return coupon.OK
}
