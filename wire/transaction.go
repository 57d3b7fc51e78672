package wire

// Types of transactions, of gift cards and of loyalty cards.
const (
	CreditsAddition   = "CREDITS_ADDITION"
	CreditsRemoval    = "CREDITS_REMOVAL"
	CreditsRedemption = "CREDITS_REDEMPTION"
	CreditsRefund     = "CREDITS_REFUND"

	PointsAddition   = "POINTS_ADDITION"
	PointsRemoval    = "POINTS_REMOVAL"
	PointsRedemption = "POINTS_REDEMPTION"
	PointsRefund     = "POINTS_REFUND"
	PointsAccrual    = "POINTS_ACCRUAL" // earned by an order
	PointsExpired    = "POINTS_EXPIRATION"
)

// Causes of entries in the ledger of a gift card. Scrip extension.
const (
	CauseSale         = "SALE"          // an order pays for the card
	CauseSaleCanceled = "SALE_CANCELED" // the order no longer pays for it
	CauseGoodwill     = "GOODWILL"
	CauseReplacement  = "REPLACEMENT" // the money has moved from a lost card to a new one
)

// Types of balances.
const (
	BalanceGift    = "gift_voucher"
	BalanceLoyalty = "loyalty_card"
)

// Transaction is an entry in a card's ledger. Entries add up to the balance.
type Transaction struct {
	ID                   string             `json:"id"`
	SourceID             Nullable           `json:"source_id"`
	VoucherID            string             `json:"voucher_id"`
	CampaignID           Nullable           `json:"campaign_id"`
	Source               Nullable           `json:"source"`
	Reason               Nullable           `json:"reason"`
	Type                 string             `json:"type"`
	Details              TransactionDetails `json:"details"`
	RelatedTransactionID Nullable           `json:"related_transaction_id"`
	CreatedAt            Time               `json:"created_at"`
	// By is the entry's author, in a single card's ledger. API keys see it only for manual
	// adjustments by team members. Scrip extension.
	By *Actor `json:"by,omitempty"`
}

// TransactionDetails identifies the cause of a transaction.
type TransactionDetails struct {
	Balance    TransactionBalance `json:"balance"`
	Order      *OrderRef          `json:"order,omitempty"`
	Redemption *IDRef             `json:"redemption,omitempty"`
	Rollback   *IDRef             `json:"rollback,omitempty"`
	// EarningRule is the rule by which an order earned points.
	EarningRule *IDRef `json:"earning_rule,omitempty"`
	// Branch and Reward name the store and the reward, for the customer portal. Scrip extension.
	Branch string `json:"branch,omitempty"`
	Reward string `json:"reward,omitempty"`
	// Cause and OtherVoucher, the other card of a transfer, are Scrip extensions.
	Cause        string `json:"cause,omitempty"`
	OtherVoucher *IDRef `json:"other_voucher,omitempty"`
}

// TransactionBalance holds a change and the resulting balance, in minor units or points.
type TransactionBalance struct {
	Type   string `json:"type"` // gift_voucher or loyalty_card
	Total  int64  `json:"total"`
	Amount int64  `json:"amount"`
	// Points repeats Amount for loyalty cards.
	Points        Opt[int64] `json:"points,omitzero"`
	Object        string     `json:"object"` // balance
	Balance       int64      `json:"balance"`
	OperationType string     `json:"operation_type,omitempty"`
	RelatedObject ObjectRef  `json:"related_object"`
	// Debt is the card's debt afterwards. DebtChange is negative for a repayment.
	Debt       Opt[int64] `json:"debt,omitzero"`
	DebtChange Opt[int64] `json:"debt_change,omitzero"`
}

// OrderRef references an order.
type OrderRef struct {
	ID       string   `json:"id"`
	SourceID Nullable `json:"source_id"`
}

// IDRef references an object by ID.
type IDRef struct {
	ID string `json:"id"`
}
