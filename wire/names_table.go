package wire

// aliasRow lists a field's aliases.
type aliasRow struct {
	name    string // documented name
	aliases string // other names, folded by foldName
}

// significantColumns lists columns that limit, expire, lock, spend or discount. Near misses are
// rejected rather than imported as metadata.
const significantColumns = " code voucher_type value discount_type discount_amount_limit discount_unit_type discount_unit_effect gift_amount gift_balance " +
	"loyalty_points loyalty_balance currency holder_id holder_only start_date expiration_date active redemption_quantity " +
	"redemption_per_customer redeemed_quantity redeemed_amount redeemed_points spent minimum_order_amount maximum_order_amount " +
	"with_products without_products applicable_to only_emails first_order validation_rules "

// fieldAliases maps object types to field aliases for aliasedField. Ignoring these would be costly: a
// code might never expire, or a partial refund become a full one.
//
// Add missing aliases to their field's row.
var fieldAliases = map[string][]aliasRow{
	"Order": {{name: "amount", aliases: "total totalamount totalprice ordertotal orderamount grandtotal subtotal"}},
	"RedeemRequest": {
		{name: "customer", aliases: "customerid customersourceid customeremail"},
		{name: "order", aliases: "orders cart basket"},
		{name: "order.amount", aliases: "amount total totalamount orderamount ordertotal subtotal"},
		{name: "order.items", aliases: "items lineitems orderitems"},
		{name: "gift.credits", aliases: "credits credit giftcredits giftamount"},
		{name: "reward.points", aliases: "points loyaltypoints"},
	},
	"Redeemable": {
		{name: "gift.credits", aliases: "credits credit giftcredits amount total value giftamount"},
		{name: "reward.points", aliases: "points loyaltypoints"},
	},
	"GiftUse":   {{name: "credits", aliases: "amount total value points"}},
	"RewardUse": {{name: "points", aliases: "amount total value credits"}},
	"RollbackRequest": {
		{name: "amount", aliases: "gift reward credits credit points total totalamount value refund refundamount refundedamount partialamount " +
			"rollbackamount giftamount"},
		{name: "POST /v1/redemptions/{id}/returns", aliases: "items lineitems orderitems"},
	},
	"ExportCreate": {{name: "parameters.filters", aliases: "filters filter where query conditions"}, {name: "parameters.fields", aliases: "fields columns"},
		{name: "parameters.order", aliases: "order sort sortby orderby"}, {name: "parameters.campaign_id", aliases: "campaign campaignid campaignname"}},
	"ExportParameters": {{name: "filters", aliases: "filter where query conditions"}, {name: "campaign_id", aliases: "campaign campaignname"},
		{name: "fields", aliases: "columns"}, {name: "order", aliases: "sort sortby orderby"}},
	"MatchingChange":          {{name: "filters", aliases: "filter where conditions"}},
	"PromotionsChange":        {{name: "filters", aliases: "filter where conditions"}},
	"PublicationCreate":       {{name: "campaign.count", aliases: "count quantity voucherscount"}},
	"ReturnItem":              {{name: "quantity", aliases: "qty count units pieces"}},
	"EarlierOrders":           {{name: "count", aliases: "orders orderscount ordercount quantity totalcount"}, {name: "amount", aliases: "total totalamount spent sum value revenue"}},
	"RewardAssign":            {{name: "parameters.loyalty.points", aliases: "points cost price loyalty"}},
	"SegmentCreate":           {{name: "customers", aliases: "customerids members sourceids"}, {name: "filter", aliases: "filters conditions rules"}},
	"ProductCollectionCreate": {{name: "products", aliases: "productids items skus"}, {name: "filter", aliases: "filters conditions rules"}},
	"qualificationTerms":      {{name: "options.filters", aliases: "filters filter"}, {name: "options.limit", aliases: "limit"}},
	"APIKeyCreate": {
		{name: "expires_at", aliases: "expire expires expiry expiration expirydate expirationdate expirationtime expiresat expireat expireson expiresin " +
			"expiresafter ttl lifetime validuntil validto enddate endsat notafter"},
		{name: "role", aliases: "rol permission permissions scope access accesslevel privileges rights readonly"},
	},
}

// dryAliases lists aliases of "dry" in any object, so that an intended dry run never redeems.
const dryAliases = "dryrun isdry simulate simulated simulation preview whatif validateonly testrun"

// significantFields lists fields that limit, expire, lock, spend or discount, in any object. Near misses are
// rejected, since ignoring one could drop a limit or consume a code without its discount. Other
// unknown names are ignored because clients echo whole objects.
var significantFields = fieldNames{
	"redeemables", "order", "customer", "options", "session", "identifiers", "dry", "now", "gift", "reward",
	"credits", "points", "amount", "currency", "items", "application_mode", "ttl", "ttl_unit", "source_id",
	"limits", "voucher", "vouchers_count", "redemption", "quantity", "per_customer", "start_date",
	"expiration_date", "active", "holder_id", "holder_only", "time_zone", "session_ttl_max", "loyalty_card",
	"code_config", "campaign", "campaign_id", "discount", "amount_off", "percent_off", "fixed_amount",
	"unit_off", "unit_type", "units", "effect", "amount_limit", "aggregated_amount_limit",
	"aggregated_quantity_limit", "applicable_to", "buy", "repeat", "scope", "identifier", "period",
	"redemptions", "discount_amount", "gift_amount", "validity_timeframe", "validity_hours",
	"validity_day_of_week", "validation_rules", "activity_duration_after_publishing", "expiration_rules",
	"join_once", "role", "scopes", "networks", "expires_at", "rollback_window_seconds", "sessions_per_customer",
	"stacking_rules", "idempotency_source", "email_identity", "redeemables_limit",
	"applicable_redeemables_limit", "applicable_redeemables_per_category_limit",
	"applicable_exclusive_redeemables_limit", "applicable_exclusive_redeemables_per_category_limit",
	"exclusive_categories", "joint_categories", "redeemables_application_mode", "redeemables_sorting_rule",
	"category_hierarchy",
}

// nearMissExemptions lists valid Voucherify fields that would otherwise be near misses.
var nearMissExemptions = fieldNames{
	"$active", "applicable_redeemables_category_limits", "campaigns", "campaigns_id", "customers",
	"discounted_amount", "identified", "inapplicable_to", "orders", "redeemable", "redeemable_id", "redemption",
	"redemptions", "rewards", "source_ids", "unit", "validation_rule_id", "vouchers",
}
