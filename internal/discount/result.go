package discount

// Result is an evaluated order, with the API's field names. Reuse one per goroutine to avoid
// allocation. It is empty after a decline.
type Result struct {
	// HasOrder is false where there was no order; the amounts of the order are
	// then unknown, not zero.
	HasOrder bool

	InitialAmount int64 // original amount
	Amount        int64 // with the units that were added

	DiscountAmount      int64 // off the order as a whole, earlier discounts included
	ItemsDiscountAmount int64 // off single items
	TotalDiscountAmount int64 // both

	AppliedDiscountAmount      int64 // off the order as a whole, by this evaluation: one code's or a stack's
	ItemsAppliedDiscountAmount int64 // off single items, by this evaluation
	TotalAppliedDiscountAmount int64 // both

	TotalAmount int64 // Amount − TotalDiscountAmount, the base of the next discount

	// UnitemisedDiscount is the share of AppliedDiscountAmount that belongs to no line (M2).
	UnitemisedDiscount int64

	// GiftMaximum is the lesser of the remaining total and the requested credits. Apply debits
	// min(balance, GiftMaximum).
	GiftMaximum int64

	// Lines has one Line for each item of the order, in its order, then one for
	// each of Added.
	Lines []Line
	// Added are units that the discount put into the order as lines of their own.
	Added []Item

	// Holds is the result's validity interval. It is unbounded until the caller intersects it with
	// start and expiration.
	Holds Interval

	credit     int64  // by which negative lines lower Amount
	coin       int64  // cash rounding unit (coin.go); 0 or 1 for none
	parts      []part // scratch of split
	remainders []remainder
}

// Line is the result for one order line.
type Line struct {
	Quantity         int64 // with added units
	InitialQuantity  int64 // as ordered
	DiscountQuantity int64 // units that are free
	Measure          int32 // see Item

	Amount         int64 // with added units
	InitialAmount  int64 // as ordered
	DiscountAmount int64 // line-level discount
	OrderShare     int64 // this line's share of AppliedDiscountAmount
}

// SubtotalAmount returns the amount after line-level discounts only, the API's subtotal_amount.
func (l *Line) SubtotalAmount() int64 { return l.Amount - l.DiscountAmount }

// TotalDiscountAmount returns the line's own discount plus its order share.
func (l *Line) TotalDiscountAmount() int64 { return l.DiscountAmount + l.OrderShare }

// TotalAmount returns the amount due for the line, which is 0 for a negative one.
func (l *Line) TotalAmount() int64 { return max(l.Amount-l.TotalDiscountAmount(), 0) }

// reset empties r and keeps its memory.
func (r *Result) reset() {
	clear(r.Added) // release the last order's strings
	*r = Result{
		Lines: r.Lines[:0], Added: r.Added[:0], parts: r.parts[:0], remainders: r.remainders[:0],
		Holds: Always(),
	}
}

// item returns the ordered or added item for a line index.
func (r *Result) item(o *Order, line int) *Item {
	if line < len(o.Items) {
		return &o.Items[line]
	}
	return &r.Added[line-len(o.Items)]
}

// addDiscount adds order-level and item-level discounts to the totals. Their sum must not exceed
// TotalAmount.
func (r *Result) addDiscount(order, items int64) {
	r.DiscountAmount += order
	r.ItemsDiscountAmount += items
	r.TotalDiscountAmount += order + items
	r.AppliedDiscountAmount += order
	r.ItemsAppliedDiscountAmount += items
	r.TotalAppliedDiscountAmount += order + items
	r.TotalAmount = r.Amount - r.TotalDiscountAmount
}
