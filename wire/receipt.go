package wire

// Values of Receipt.State.
const (
	ReceiptUnpaid   = "UNPAID"
	ReceiptPaid     = "PAID"
	ReceiptReversed = "REVERSED" // a rollback has undone the paid order
	ReceiptCanceled = "CANCELED"
)

// Receipt is an order's money, ready to be displayed. It has neither codes nor customer data. Scrip extension.
//
// For example, two shirts at 50.00 have 10% off, a card pays 20.00, and one shirt is returned:
//
//	Amount 100.00 − ReturnedAmount 50.00 − DiscountAmount 5.00 − CardAmount 10.00 = TotalAmount 35.00
//	PaidAmount 70.00, RefundedAmount 35.00, RefundableAmount 35.00
type Receipt struct {
	Object    string `json:"object"` // receipt
	OrderID   string `json:"order_id"`
	Version   string `json:"version"` // the order's
	State     string `json:"state" enum:"UNPAID,PAID,REVERSED,CANCELED"`
	CreatedAt Time   `json:"created_at"`
	BranchID  string `json:"branch_id,omitempty"` // the store of the sale
	Currency  string `json:"currency,omitempty"`

	Items []OrderItemCalculated `json:"items"`

	// Amount is the price of the items, and ChargesAmount the part of it that no item has, such as shipping.
	Amount         int64 `json:"amount"`
	ChargesAmount  int64 `json:"charges_amount" signed:"true"`
	ReturnedAmount int64 `json:"returned_amount"`
	// DiscountAmount, GoodwillAmount and CardAmount cover what the customer keeps, and TotalAmount is the rest of
	// its price. A reversed or canceled order has none of them.
	DiscountAmount int64 `json:"discount_amount"`
	GoodwillAmount int64 `json:"goodwill_amount"` // refunds without a return
	CardAmount     int64 `json:"card_amount"`
	TotalAmount    int64 `json:"total_amount"`

	// PaidAmount and RefundedAmount are the order's. RefundableAmount is the cash that the shop still holds. They
	// are set if Scrip knows of a payment.
	PaidAmount       Opt[int64] `json:"paid_amount,omitzero"`
	RefundedAmount   Opt[int64] `json:"refunded_amount,omitzero"`
	RefundableAmount Opt[int64] `json:"refundable_amount,omitzero"`
}

// OrderCancellation is the body of POST /v1/orders/{orderId}/cancellation. Scrip extension.
type OrderCancellation struct {
	// OrderVersion is a precondition: it must be the order's Version.
	OrderVersion string `json:"order_version,omitempty" max:"255"`
}
