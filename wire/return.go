package wire

// Values of the policy field of a return.
const (
	// PolicyKeep refunds what was paid for the units.
	PolicyKeep = "KEEP"
	// PolicyRecompute refunds what was paid, less what the units that the customer keeps
	// would have cost with the same codes.
	PolicyRecompute = "RECOMPUTE"
)

// ReturnRequest is the body of POST /v1/redemptions/{id}/returns, which returns items of a redeemed
// order.
type ReturnRequest struct {
	Items []ReturnItem `json:"items,omitempty"`
	// Rest also refunds the unitemized amount, such as shipping and fees. A line's
	// ExclusiveTaxAmount is refunded with the line instead.
	Rest   bool   `json:"rest,omitempty"`
	Policy string `json:"policy,omitempty" enum:"KEEP,RECOMPUTE"` // KEEP when absent

	// Amount is a refund without a return, instead of Items and Rest. It lowers later refunds: those of
	// Line if that is set, and otherwise of all that is kept.
	Amount Opt[int64] `json:"amount,omitzero"`
	Line   Opt[int64] `json:"line,omitzero"`
	// Fee is kept from the cash refund for the returned goods.
	Fee int64 `json:"fee,omitempty"`
	// StoreCredit pays the cash refund onto a new gift card.
	StoreCredit bool `json:"store_credit,omitempty"`
	// OrderVersion is a precondition: it must be the order's Version.
	OrderVersion string `json:"order_version,omitempty" max:"255"`

	Reason     string `json:"reason,omitempty"`
	TrackingID string `json:"tracking_id,omitempty" max:"255"`
	Metadata   Raw    `json:"metadata,omitempty"`
	Dry        bool   `json:"dry,omitempty"` // as in RedeemRequest
	// IgnoredLimit is set by Decode to the path of an unknown field that would be a limit.
	IgnoredLimit string `json:"-"`
}

// ReturnItem identifies an order line by any unambiguous set of fields.
type ReturnItem struct {
	SourceID  string `json:"source_id,omitempty" max:"255"`
	ProductID string `json:"product_id,omitempty" max:"255"`
	SKUID     string `json:"sku_id,omitempty" max:"255"`
	// Line is the zero-based index in the redemption's order.items.
	Line     Opt[int64] `json:"line,omitzero"`
	Quantity Opt[int64] `json:"quantity,omitzero"` // units returned; defaults to 1, or to the rest of a measured line
	// Measure replaces Quantity for a part of a measured line.
	Measure Measure `json:"-"`
}

// Return is the refund for part of an order. Once everything is returned, the refunds add up to the
// amount paid.
type Return struct {
	ID         string `json:"id"`
	Object     string `json:"object"` // return
	Date       Time   `json:"date"`
	Redemption string `json:"redemption"` // of the order
	Policy     string `json:"policy"`
	Currency   string `json:"currency,omitempty"`
	// Amount is the refund in minor units, excluding gift card credits: the sum of Items and
	// RestAmount.
	Amount     int64          `json:"amount"`
	Items      []ReturnedItem `json:"items"`
	RestAmount int64          `json:"rest_amount"`
	// Redemptions lists the redemptions whose credits were restored or whose discount was reduced.
	Redemptions []ReturnedUse `json:"redemptions"`
	// Fee and StoreCredit are the parts of Amount that do not go back in cash.
	Fee         int64        `json:"fee,omitempty"`
	StoreCredit *StoreCredit `json:"store_credit,omitempty"`
	// RefundAmount is the rest of Amount. Rollbacks, changes and cancellations have the same field.
	RefundAmount Opt[int64] `json:"refund_amount,omitzero"`
	// RefundableAmount is the amount paid and not yet refunded.
	RefundableAmount int64    `json:"refundable_amount"`
	CustomerID       Nullable `json:"customer_id"`
	Reason           Nullable `json:"reason"`
	TrackingID       Nullable `json:"tracking_id"`
	Metadata         Raw      `json:"metadata"`
	// SpentCardAmount is not refunded, because it was already spent from the returned gift cards.
	SpentCardAmount Opt[int64] `json:"spent_card_amount,omitzero"`
	// SpentOfCards is zero whenever SpentCardAmount is set, because shops subtract it from Amount.
	SpentOfCards Opt[int64] `json:"spent_of_cards,omitzero"`
	// IdempotencyKey and Replayed are as in Redemption.
	IdempotencyKey string `json:"idempotency_key,omitempty"`
	Replayed       bool   `json:"replayed,omitempty"`
	Dry            bool   `json:"dry,omitempty"` // no effect and no ID
	// BranchID and TillID identify the location. Scrip extension.
	BranchID string `json:"branch_id,omitempty"`
	TillID   string `json:"till_id,omitempty"`
	// Debts lists what was spent of the points and rewards that the request reverses.
	Debts []Debt `json:"debts,omitempty"`
	// Notices warn about the request that produced this response. They are not stored.
	Notices []string `json:"notices,omitempty"`
}

// StoreCredit is a refund that was paid onto a new gift card. Only the response to the refund names the card.
type StoreCredit struct {
	Amount    int64  `json:"amount"`
	VoucherID string `json:"voucher_id,omitempty"`
	Code      string `json:"code,omitempty"`
}

// ReturnedItem is a line that was returned or partly refunded.
type ReturnedItem struct {
	Line      int64  `json:"line"`
	SourceID  string `json:"source_id,omitempty"`
	ProductID string `json:"product_id,omitempty"`
	SKUID     string `json:"sku_id,omitempty"`
	Quantity  int64  `json:"quantity"` // units in this return
	Left      int64  `json:"left_quantity"`
	Amount    int64  `json:"amount"`
	// Measured means that Quantity and Left are a Measure.
	Measured bool `json:"measured,omitempty"`
}

// ReturnedUse is a return's effect on one code. The use still counts.
type ReturnedUse struct {
	Redemption string `json:"redemption"`
	Rollback   string `json:"rollback"` // its ID in lists
	VoucherID  string `json:"voucher_id,omitempty"`
	Code       string `json:"code,omitempty"`
	TierID     string `json:"promotion_tier_id,omitempty"` // instead of a voucher
	// DiscountAmount is the reduction of the discount.
	DiscountAmount Opt[int64] `json:"discount_amount,omitzero"`
	Gift           *GiftTaken `json:"gift,omitempty"`
	// LoyaltyCard has the points refunded for DiscountAmount.
	LoyaltyCard *LoyaltyCard `json:"loyalty_card,omitempty"`
	// Notice explains why the refunded value cannot currently be spent.
	Notice string `json:"notice,omitempty"`
	// Replacement holds the refund if the gift card was deleted.
	Replacement *ReplacementCard `json:"replacement,omitempty"`
}

// ReplacementCard is the gift card that holds a refund to a deleted one.
type ReplacementCard struct {
	VoucherID string `json:"voucher_id"`
	Code      string `json:"code"`
}
