package discount

import (
	"math/bits"
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/money"
)

// Order is the input to a Stack, which does not modify it.
type Order struct {
	// Amount is the total before this discount, in minor units. With HasAmount it overrides the sum
	// of the items, since it may include unitemized shipping or tax.
	Amount    int64
	HasAmount bool

	// AlreadyDiscounted is the sum of earlier discounts. It reduces the base, so discounts never
	// exceed the order.
	AlreadyDiscounted int64

	// AlreadyPaid is the sum of earlier gift card payments. It does not reduce a discount's base,
	// but discounts cannot exceed the unpaid rest. Only Stack reads it.
	AlreadyPaid int64

	// Currency must equal Expected if both are set, or the outcome is CurrencyMismatch.
	Currency, Expected money.Currency

	// Coin is the cash rounding unit from money.Currency.Coin, or 0. It is not recorded.
	Coin int64

	// IsByLine marks a recorded sale without allocations, whose discounts are averaged over their lines.
	IsByLine bool

	tiesBySource bool // see BreakTiesBySource

	Items []Item

	// Floors has the minimum price of a unit of each line, or is nil if no line has one. It is not recorded here.
	Floors []int64
}

// Item is one line of an order.
type Item struct {
	ProductID, SKUID, SourceID string // at least one is set

	Quantity int64 // the caller supplies the default of 1
	Price    int64 // of one unit, minor units; read only with HasPrice
	Amount   int64 // of the line, minor units; with HasAmount it overrides quantity × price, and may be negative

	// The fields from here to Measure share one word, because orders are copied often.

	HasPrice, HasAmount bool

	Role Role // not recorded here

	// Measure is the wire.Measure of a measured line, which has a Quantity of 1 and an Amount, or else 0.
	Measure int32

	Given int64 // the units that the request's other codes make free; not recorded

	// These replace generated IDs in ties, unless they are nil; see Order.BreakTiesBySource.
	productSource, skuSource *string

	// Known is nil if no catalog data is needed. It is not recorded.
	Known Known
}

// IsSame reports whether two lines are the same product. Redemptions add catalog IDs that
// shop-written orders lack, so a missing ID is ignored if a more specific one matches. A measured line differs from
// a counted one.
func (it *Item) IsSame(as *Item) bool {
	agree := func(a, b string, implied bool) bool { return a == b || implied && (a == "" || b == "") }
	areCountedAlike := (it.Measure == 0) == (as.Measure == 0)

	return it.SourceID == as.SourceID && areCountedAlike && agree(it.SKUID, as.SKUID, it.SourceID != "") &&
		agree(it.ProductID, as.ProductID, it.SourceID != "" || it.SKUID != "")
}

// IsAtPriceOf reports whether two lines have the same unit price.
func (it *Item) IsAtPriceOf(as *Item) bool {
	a, _, _ := it.amount()
	b, _, _ := as.amount()

	if hasNegative, hasMeasure := a < 0 || b < 0, it.Measure != 0 || as.Measure != 0; hasNegative || hasMeasure {
		return a == b && it.Portions() == as.Portions()
	}
	return comparePrices(&Line{Amount: a, Quantity: it.Quantity}, &Line{Amount: b, Quantity: as.Quantity}) == 0
}

// inRange reports that every number of the item is from 0 to money.AmountMax.
func (it *Item) inRange() bool {
	return amountInRange(it.Quantity) && !(it.HasPrice && !amountInRange(it.Price)) && !(it.HasAmount && !amountInRange(it.Amount))
}

// amount returns the line's amount. known is false if it is unpriced, and ok is false above
// money.AmountMax.
func (it *Item) amount() (amount int64, known, ok bool) {
	if it.HasAmount {
		return it.Amount, true, true
	}
	if !it.HasPrice {
		return 0, it.Quantity == 0, true // no units cost nothing
	}

	// This is money.MulAmount, short enough to be inlined.
	high, low := bits.Mul64(uint64(it.Price), uint64(it.Quantity))
	if high != 0 || low > money.AmountMax || it.Price|it.Quantity < 0 {
		return 0, true, false
	}

	return int64(low), true, true
}

func amountInRange(n int64) bool { return uint64(n) <= money.AmountMax }

// price writes the undiscounted order to an empty r. It returns the first of InvalidAmount
// (a negative sum, numbers or sums above money.AmountMax, more than coupon.OrderItemsMax lines),
// MissingAmount (no amount and not all lines priced) and CurrencyMismatch.
func (o *Order) price(r *Result) coupon.Outcome {
	if len(o.Items) > coupon.OrderItemsMax || o.AlreadyDiscounted < 0 || (o.HasAmount && !amountInRange(o.Amount)) {
		return coupon.InvalidAmount
	}
	var sum int64
	allKnown := len(o.Items) > 0
	items := o.Items
	lines := slices.Grow(r.Lines, len(items))[:len(items)]
	r.Lines = lines
	for i := range items {
		it := &items[i]
		// The limit is all ones, so one test clears nearly every line.
		if !amountInRange(it.Quantity|it.Price|it.Amount) && !it.inRange() {
			if !r.addCredit(it) {
				return coupon.InvalidAmount
			}

			lines[i].start(it, it.Amount)

			continue
		}
		amount, known, ok := it.amount()
		if sum += amount; !ok || !amountInRange(sum) {
			return coupon.InvalidAmount
		}
		allKnown = allKnown && known
		lines[i].start(it, amount)
	}
	switch {
	case o.HasAmount:
		r.Amount = o.Amount
	case allKnown && sum < r.credit:
		return coupon.InvalidAmount
	case allKnown:
		r.Amount = sum - r.credit
	default:
		return coupon.MissingAmount
	}
	if o.Currency != money.NoCurrency && o.Expected != money.NoCurrency && o.Currency != o.Expected {
		return coupon.CurrencyMismatch
	}
	r.start(o, r.Amount)
	return coupon.OK
}

// start sets the amounts of an undiscounted line. A composite literal would be built and then copied.
func (l *Line) start(it *Item, amount int64) {
	l.Quantity, l.InitialQuantity, l.DiscountQuantity, l.Measure = it.Quantity, it.Quantity, 0, it.Measure
	l.Amount, l.InitialAmount, l.DiscountAmount, l.OrderShare = amount, amount, 0, 0
}

// start sets the totals of an undiscounted order.
func (r *Result) start(o *Order, amount int64) {
	r.HasOrder = true
	r.Amount, r.InitialAmount = amount, amount
	// Earlier discounts can exceed an order that has shrunk. They must not apply to units added
	// now.
	r.DiscountAmount = min(o.AlreadyDiscounted, r.Amount)
	r.TotalDiscountAmount = r.DiscountAmount
	r.TotalAmount = r.Amount - r.DiscountAmount
}

// comparePrices compares amount ÷ quantity of two lines without dividing.
func comparePrices(a, b *Line) int {
	aHigh, aLow := bits.Mul64(uint64(a.Amount), uint64(b.Quantity))
	bHigh, bLow := bits.Mul64(uint64(b.Amount), uint64(a.Quantity))
	switch {
	case aHigh < bHigh || aHigh == bHigh && aLow < bLow:
		return -1
	case aHigh == bHigh && aLow == bLow:
		return 0
	}
	return 1
}
