package wire

// CampaignTotals is CampaignSummary with Voucherify's field names, returned under
// DefaultsVoucherify. Amounts are in minor units and are not reduced by rollbacks.
type CampaignTotals struct {
	Object   string    `json:"object"` // campaign_summary
	Campaign *Campaign `json:"campaign"`
	// Redemptions and Rollbacks count successes only, since declines leave no record.
	Redemptions          int64 `json:"redemptions"`
	RedemptionsSucceeded int64 `json:"redemptions_succeeded"`
	Rollbacks            int64 `json:"rollbacks"`
	RollbacksSucceeded   int64 `json:"rollbacks_succeeded"`
	OrdersAmount         int64 `json:"orders_amount"`
	OrdersRolledBack     int64 `json:"orders_rolledback_amount"`
	Discounted           int64 `json:"discounted_amount"`
	DiscountedRolledBack int64 `json:"rolledback_discounted_amount"`
	VouchersCreated      int64 `json:"vouchers_created"`
	VouchersDeleted      int64 `json:"vouchers_deleted"`
	// AmountRedeemed and AmountRolledBack apply to gift cards; the points fields apply to loyalty
	// cards.
	AmountRedeemed   Opt[int64] `json:"amount_redeemed,omitzero"`
	AmountRolledBack Opt[int64] `json:"amount_rolledback,omitzero"`
	PointsRedeemed   Opt[int64] `json:"points_redeemed,omitzero"`
	PointsRolledBack Opt[int64] `json:"points_rolledback,omitzero"`
	AsOf             Time       `json:"as_of"` // Scrip extension
}
