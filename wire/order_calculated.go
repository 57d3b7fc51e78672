package wire

// OrderCalculated is an order as discounts left it. The sums hold:
// total_discount_amount = discount_amount + items_discount_amount,
// total_amount = amount − total_discount_amount, never below zero. The applied
// amounts are the part of them that this request's redeemable gave.
type OrderCalculated struct {
	ID                         string     `json:"id,omitempty"`
	SourceID                   string     `json:"source_id,omitempty"`
	Status                     string     `json:"status,omitempty"`
	Currency                   string     `json:"currency,omitempty"`
	Amount                     int64      `json:"amount"`
	InitialAmount              Opt[int64] `json:"initial_amount,omitzero"`
	DiscountAmount             Opt[int64] `json:"discount_amount,omitzero"`
	ItemsDiscountAmount        Opt[int64] `json:"items_discount_amount,omitzero"`
	TotalDiscountAmount        int64      `json:"total_discount_amount"`
	TotalAmount                int64      `json:"total_amount"`
	AppliedDiscountAmount      Opt[int64] `json:"applied_discount_amount,omitzero"`
	ItemsAppliedDiscountAmount Opt[int64] `json:"items_applied_discount_amount,omitzero"`
	TotalAppliedDiscountAmount int64      `json:"total_applied_discount_amount"`
	// ReturnedAmount is ours, of an order that is read by itself: what the goods cost that came back. TotalAmount without it is
	// what the customer has paid for the rest.
	ReturnedAmount Opt[int64] `json:"returned_amount,omitzero"`
	// Past is ours: the order is from before the shop moved here.
	Past       bool                  `json:"past,omitempty"`
	Items      []OrderItemCalculated `json:"items,omitempty"`
	Metadata   Raw                   `json:"metadata"`
	CustomerID Nullable              `json:"customer_id"`
	Customer   *OrderCustomer        `json:"customer,omitempty"` // of an order that is read by itself, or validated
	ReferrerID Nullable              `json:"referrer_id"`
	CreatedAt  Time                  `json:"created_at,omitzero"`
	UpdatedAt  Time                  `json:"updated_at,omitzero"`
	Object     string                `json:"object"` // order
	// Redemptions are those of a stack, by their ids.
	Redemptions map[string]OrderRedemption `json:"redemptions,omitempty"`
	// Notice is ours: that a card which paid for an order stays charged after the order was cancelled.
	Notice string `json:"notice,omitempty"`
	// AppliedPaymentAmount is ours: the part of TotalAppliedDiscountAmount that gift cards and points have paid. It lowers no tax.
	AppliedPaymentAmount Opt[int64] `json:"applied_payment_amount,omitzero"`
	// Debts is as in Return. Only the response to an update or a change of the order has it.
	Debts []Debt `json:"debts,omitempty"`
}

// OrderCustomer names the customer of an order.
type OrderCustomer struct {
	ID     string `json:"id"`
	Object string `json:"object"` // customer
}

// OrderRedemption is a redemption as its order lists it.
type OrderRedemption struct {
	Date              Time   `json:"date"`
	RollbackID        string `json:"rollback_id,omitempty"`
	RollbackDate      Time   `json:"rollback_date,omitzero"`
	RelatedObjectType string `json:"related_object_type"` // redemption
	RelatedObjectID   string `json:"related_object_id"`
	// Stacked are the redemptions of the single codes, RollbackStacked their rollbacks.
	Stacked         []string `json:"stacked,omitempty"`
	RollbackStacked []string `json:"rollback_stacked,omitempty"`
}

// OrderItemCalculated is a line as discounts left it: SubtotalAmount is Amount
// less the line's discounts.
type OrderItemCalculated struct {
	OrderItem
	AppliedDiscountAmount      Opt[int64] `json:"applied_discount_amount,omitzero"`
	TotalAppliedDiscountAmount Opt[int64] `json:"total_applied_discount_amount,omitzero"`
	SubtotalAmount             Opt[int64] `json:"subtotal_amount,omitzero"`
	Object                     string     `json:"object"` // order_item
	// AppliedPaymentAmount is ours: as that of the order.
	AppliedPaymentAmount Opt[int64] `json:"applied_payment_amount,omitzero"`
}

func (o *OrderCalculated) appendMinimal(w *writer) {
	w.open()
	w.optStr("id", o.ID)
	w.optStr("source_id", o.SourceID)
	o.appendAmounts(w)
	w.str("object", o.Object)
	w.close()
}

func (o *OrderCalculated) appendAmounts(w *writer) {
	w.int("amount", o.Amount)
	w.optInt("initial_amount", o.InitialAmount)
	w.optInt("discount_amount", o.DiscountAmount)
	w.optInt("items_discount_amount", o.ItemsDiscountAmount)
	w.int("total_discount_amount", o.TotalDiscountAmount)
	w.int("total_amount", o.TotalAmount)
	w.optInt("applied_discount_amount", o.AppliedDiscountAmount)
	w.optInt("items_applied_discount_amount", o.ItemsAppliedDiscountAmount)
	w.int("total_applied_discount_amount", o.TotalAppliedDiscountAmount)
	w.optInt("applied_payment_amount", o.AppliedPaymentAmount)
}
