package wire

// OrderCalculated is an order after discounts, where total_discount_amount = discount_amount +
// items_discount_amount and total_amount = max(0, amount − total_discount_amount). The applied
// amounts are the share of this request's redeemable.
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
	// ReturnedAmount is the part of TotalAmount that was for returned items, set when the order is read directly.
	// ReturnedDiscountAmount is what was deducted from them; TotalDiscountAmount excludes it. Scrip extension.
	ReturnedAmount         Opt[int64] `json:"returned_amount,omitzero"`
	ReturnedDiscountAmount int64      `json:"returned_discount_amount,omitempty"`
	// PaidAmount is the cash that the customer has paid, and RefundedAmount the part of it that was
	// refunded. They are set when a paid order is read directly, or listed for a team member. Scrip extension.
	PaidAmount     Opt[int64] `json:"paid_amount,omitzero"`
	RefundedAmount Opt[int64] `json:"refunded_amount,omitzero"`
	// Version changes with the order's goods and money. It is set when the order is read directly. Scrip extension.
	Version string `json:"version,omitempty"`
	// DifferenceDue is as in a change. Only the response to a write that edits a sale has it. Scrip extension.
	DifferenceDue *int64 `json:"difference_due,omitempty" signed:"true"`
	// RefundAmount is the cash that a cancellation or such a write refunds. Only its response has it. Scrip extension.
	RefundAmount Opt[int64] `json:"refund_amount,omitzero"`
	// SpentCardAmount is what RefundAmount excludes, as in Return. Scrip extension.
	SpentCardAmount Opt[int64] `json:"spent_card_amount,omitzero"`
	// Past marks a historical order from before the migration to Scrip. Scrip extension.
	Past       bool                  `json:"past,omitempty"`
	Items      []OrderItemCalculated `json:"items,omitempty"`
	Metadata   Raw                   `json:"metadata"`
	CustomerID Nullable              `json:"customer_id"`
	Customer   *OrderCustomer        `json:"customer,omitempty"` // set when the order is read directly or validated
	ReferrerID Nullable              `json:"referrer_id"`
	CreatedAt  Time                  `json:"created_at,omitzero"`
	UpdatedAt  Time                  `json:"updated_at,omitzero"`
	Object     string                `json:"object"` // order
	// Redemptions holds a stack's redemptions by ID.
	Redemptions map[string]OrderRedemption `json:"redemptions,omitempty"`
	// Notice warns that a card remains charged for a cancelled order. Scrip extension.
	Notice string `json:"notice,omitempty"`
	// AppliedPaymentAmount is the part of TotalAppliedDiscountAmount paid by gift cards and points.
	// It does not reduce tax. Scrip extension.
	AppliedPaymentAmount Opt[int64] `json:"applied_payment_amount,omitzero"`
	// Debts is as in Return. Only the response to an update or a change of the order has it.
	Debts []Debt `json:"debts,omitempty"`
	// Offers is set with Options.AutomaticPromotions, in order of application. Scrip extension.
	Offers []AppliedOffer `json:"offers,omitempty"`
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
	// Stacked and RollbackStacked list the child redemptions and their rollbacks.
	Stacked         []string `json:"stacked,omitempty"`
	RollbackStacked []string `json:"rollback_stacked,omitempty"`
}

// OrderItemCalculated is a line after discounts. SubtotalAmount is Amount less the line's
// discounts.
type OrderItemCalculated struct {
	OrderItem
	AppliedDiscountAmount      Opt[int64] `json:"applied_discount_amount,omitzero"`
	TotalAppliedDiscountAmount Opt[int64] `json:"total_applied_discount_amount,omitzero"`
	SubtotalAmount             Opt[int64] `json:"subtotal_amount,omitzero" signed:"true"`
	Object                     string     `json:"object"` // order_item
	// AppliedPaymentAmount is as in OrderCalculated. Scrip extension.
	AppliedPaymentAmount Opt[int64] `json:"applied_payment_amount,omitzero"`
	// Adjustments lists the item discounts of OrderCalculated.Offers. With
	// Options.AutomaticPromotions every line has the list, even if it is empty. Scrip extension.
	Adjustments []Adjustment `json:"adjustments,omitzero" none:"absent"`
	// Shares divides the deductions from the kept units. It is set when the order is read directly. Scrip extension.
	Shares []OfferShare `json:"shares,omitempty"`
	// Line is the position by which a return names the item; see ReturnItem. Only a stored order has
	// it, and requests ignore it. Scrip extension.
	Line Opt[int64] `json:"line,omitzero"`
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

// Values of OfferShare.Type.
const (
	ShareDiscount   = "DISCOUNT"
	SharePayment    = "PAYMENT"    // by a gift card or points
	ShareUnredeemed = "UNREDEEMED" // the shop's own discount, or an amount over a limit
	ShareRefund     = "REFUND"     // refunds without a return
)

// OfferShare is what one offer or card covers of a line.
type OfferShare struct {
	Type         string `json:"type" enum:"DISCOUNT,PAYMENT,UNREDEEMED,REFUND"`
	RedemptionID string `json:"redemption_id,omitempty"`
	CampaignID   string `json:"campaign_id,omitempty"`
	Amount       int64  `json:"amount"`
}
