package wire

// OrderChange is the body of POST /v1/orders/{orderId}/changes: what is to be another in an order that codes were
// redeemed on.
type OrderChange struct {
	// Order has items, amount and metadata as they are from now on. What is absent stays.
	Order *Order `json:"order,omitempty"`
	// Redeemables are all codes that the order has from now on. Absent: those that it has.
	Redeemables Opt[[]Redeemable] `json:"redeemables,omitzero" most:"30"`
	// DifferenceDue is what the caller expects of the answer's. With another result nothing happens.
	DifferenceDue Opt[int64] `json:"difference_due,omitzero" signed:"true"`
	Session       *Session   `json:"session,omitempty"`
	Reason        string     `json:"reason,omitempty"`
	TrackingID    string     `json:"tracking_id,omitempty" max:"255"`
	Metadata      Raw        `json:"metadata,omitempty"`
	Dry           bool       `json:"dry,omitempty"`  // as in RedeemRequest
	Sold          bool       `json:"sold,omitempty"` // as in RedeemRequest
}

// OrderChanged is an entry of GET /v1/orders/{id}/changes. The amounts are those of the answer to the change.
type OrderChanged struct {
	Date          Time   `json:"date"`
	RedemptionID  string `json:"redemption_id"` // what the order has redeemed anew
	DifferenceDue int64  `json:"difference_due"`
	CreditsDue    int64  `json:"credits_due"`
	Reason        string `json:"reason,omitempty"`
	// The lines of the order before and after.
	ItemsBefore []OrderItem `json:"items_before,omitempty"`
	Items       []OrderItem `json:"items,omitempty"`
	Object      string      `json:"object"` // order_change
}
