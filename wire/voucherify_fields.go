package wire

// harmlessFields lists, per request type, the fields that Scrip accepts without effect, because they cannot
// change an amount. They come from Voucherify's API description of August 2026, with its examples and
// responses, and from its JavaScript SDK. Those that could change an amount are in unsupportedFields.
var harmlessFields = map[string]fieldNames{
	"Order":     {"referrer"},
	"OrderItem": {"id", "applied_discount_quantity", "applied_quantity", "applied_quantity_amount"},
	"Customer":  {"Name", "country"}, // only in examples

	"CampaignCreate":      {"readonly"},
	"CampaignUpdate":      {"readonly", "options"},
	"CodeConfig":          {"initial_count"},
	"PromotionTierCreate": {"promotion_id"},
	"PromotionTierUpdate": {"promotion_id"},
	"ReferralEvent":       {"id"},
	"RuleTarget":          {"product_id", "product_source_id", "order_item_indices", "order_item_units"},
	"SegmentCreate":       {"initial_sync_status"},

	"LoyaltyCard":       {"subtracted_points"},
	"LoyaltyTierCreate": {"updated_at", "expiration"},
	"EarningRuleCreate": {"custom_event"},
	"EarningRuleUpdate": {"custom_event"},

	"ManagedProjectPut": {
		"description", "dial_code", "cluster_id", "api_version", "users", "default_code_config",
		"client_list_vouchers_enabled", "client_set_voucher_expiration_date_enabled",
		"webhook_version", "webhooks_callout_notifications", "api_usage_notifications",
	},
}
