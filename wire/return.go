package wire

// Values of the policy field of a return.
const (
	// PolicyKeep refunds what was paid for the units.
	PolicyKeep = "KEEP"
	// PolicyRecompute refunds what was paid, less what the units that the customer keeps
	// would have cost with the same codes.
	PolicyRecompute = "RECOMPUTE"
)

// ReturnRequest is the body of POST /v1/redemptions/{id}/returns: what comes back of an
// order whose codes were redeemed.
type ReturnRequest struct {
	Items []ReturnItem `json:"items,omitempty"`
	// Rest says that what no line names is refunded too: shipping, fees.
	Rest       bool   `json:"rest,omitempty"`
	Policy     string `json:"policy,omitempty" enum:"KEEP,RECOMPUTE"` // KEEP when absent
	Reason     string `json:"reason,omitempty"`
	TrackingID string `json:"tracking_id,omitempty" max:"255"`
	Metadata   Raw    `json:"metadata,omitempty"`
	Dry        bool   `json:"dry,omitempty"` // as in RedeemRequest
	// IgnoredLimit is set by Decode to the path of an unknown field that would be a limit.
	IgnoredLimit string `json:"-"`
}

// ReturnItem names a line of the order, by as much as is needed to tell it from others.
type ReturnItem struct {
	SourceID  string `json:"source_id,omitempty" max:"255"`
	ProductID string `json:"product_id,omitempty" max:"255"`
	SKUID     string `json:"sku_id,omitempty" max:"255"`
	// Line is its place in order.items of the redemption, from 0.
	Line     Opt[int64] `json:"line,omitzero"`
	Quantity Opt[int64] `json:"quantity,omitzero"` // units that come back; 1 when absent
}

// Return is what a part of an order gave back. All returns of an order together are what
// was paid, once everything came back.
type Return struct {
	ID         string `json:"id"`
	Object     string `json:"object"` // return
	Date       Time   `json:"date"`
	Redemption string `json:"redemption"` // of the order
	Policy     string `json:"policy"`
	Currency   string `json:"currency,omitempty"`
	// Amount is what the customer gets back beside the credits of gift cards, in minor
	// units: the sum of Items and RestAmount.
	Amount     int64          `json:"amount"`
	Items      []ReturnedItem `json:"items"`
	RestAmount int64          `json:"rest_amount"`
	// Redemptions are those that gave something back: credits, which are on their cards
	// again, or a part of their discount.
	Redemptions []ReturnedUse `json:"redemptions"`
	// RefundableAmount is what the customer paid and no return has refunded yet.
	RefundableAmount int64    `json:"refundable_amount"`
	CustomerID       Nullable `json:"customer_id"`
	Reason           Nullable `json:"reason"`
	TrackingID       Nullable `json:"tracking_id"`
	Metadata         Raw      `json:"metadata"`
	// SpentOfCards is what their holders have spent of the sold gift cards that come back. Amount does not leave it out.
	SpentOfCards Opt[int64] `json:"spent_of_cards,omitzero"`
	// IdempotencyKey and Replayed are as in Redemption.
	IdempotencyKey string `json:"idempotency_key,omitempty"`
	Replayed       bool   `json:"replayed,omitempty"`
	Dry            bool   `json:"dry,omitempty"` // nothing of this happened, and there is no id
	// BranchID and TillID are ours: where it was done.
	BranchID string `json:"branch_id,omitempty"`
	TillID   string `json:"till_id,omitempty"`
	// Debts lists what was spent of the points and rewards that the request reverses.
	Debts []Debt `json:"debts,omitempty"`
	// Notices warn about the request that produced this response. They are not stored.
	Notices []string `json:"notices,omitempty"`
}

// ReturnedItem is a line of which units came back, or whose price was refunded in part.
type ReturnedItem struct {
	Line      int64  `json:"line"`
	SourceID  string `json:"source_id,omitempty"`
	ProductID string `json:"product_id,omitempty"`
	SKUID     string `json:"sku_id,omitempty"`
	Quantity  int64  `json:"quantity"` // that came back now
	Left      int64  `json:"left_quantity"`
	Amount    int64  `json:"amount"`
}

// ReturnedUse is what one code of the order gave back. It stays used.
type ReturnedUse struct {
	Redemption string `json:"redemption"`
	Rollback   string `json:"rollback"` // by which lists show it
	VoucherID  string `json:"voucher_id,omitempty"`
	Code       string `json:"code,omitempty"`
	TierID     string `json:"promotion_tier_id,omitempty"` // instead of a voucher
	// DiscountAmount is how much smaller the discount became.
	DiscountAmount Opt[int64] `json:"discount_amount,omitzero"`
	Gift           *GiftTaken `json:"gift,omitempty"`
	// Notice says why what came back to a card cannot be spent as the card is now.
	Notice string `json:"notice,omitempty"`
}
