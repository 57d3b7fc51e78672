package wire

// Debt is value that a customer spent before the order or referral that earned it was reversed.
type Debt struct {
	// VoucherID is the card that carries the debt, or the reward code that was used.
	VoucherID string `json:"voucher_id"`
	// Type is the voucher's type. It determines the unit of Amount: points for LOYALTY_CARD, minor
	// units of Currency for GIFT_VOUCHER, and rewards for DISCOUNT_VOUCHER.
	Type     string `json:"type" enum:"LOYALTY_CARD,GIFT_VOUCHER,DISCOUNT_VOUCHER"`
	Amount   int64  `json:"amount"`
	Currency string `json:"currency,omitempty"`
}
