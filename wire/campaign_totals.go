package wire

// CampaignTotals is the answer of GET /v1/campaigns/{id}/summary with DefaultsVoucherify: the figures of
// CampaignSummary by the names of Voucherify's description. Amounts are in minor units, and are not lowered by
// what was rolled back.
type CampaignTotals struct {
	Object   string    `json:"object"` // campaign_summary
	Campaign *Campaign `json:"campaign"`
	// Redemptions and Rollbacks are those that succeeded: refused ones leave no record.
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
	// AmountRedeemed and AmountRolledBack are of gift cards, PointsRedeemed and PointsRolledBack of loyalty cards.
	AmountRedeemed   Opt[int64] `json:"amount_redeemed,omitzero"`
	AmountRolledBack Opt[int64] `json:"amount_rolledback,omitzero"`
	PointsRedeemed   Opt[int64] `json:"points_redeemed,omitzero"`
	PointsRolledBack Opt[int64] `json:"points_rolledback,omitzero"`
	AsOf             Time       `json:"as_of"` // ours
}
