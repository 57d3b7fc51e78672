package wire

// nameRow lists a field's aliases.
type nameRow struct {
	name string // documented name
	also string // other names, folded by foldName
}

// ofCode selects voucher and campaign fields in meaningOf. They share the column names in package
// vocabulary. A new column needs a section there and a case in setterOf (csv_columns.go).
const ofCode = "code"

// weighingColumns lists columns that limit, expire, lock, spend or discount. Near misses are
// rejected rather than imported as metadata.
const weighingColumns = " code voucher_type value discount_type discount_amount_limit discount_unit_type discount_unit_effect gift_amount gift_balance " +
	"loyalty_points loyalty_balance currency holder_id holder_only start_date expiration_date active redemption_quantity " +
	"redemption_per_customer redeemed_quantity redeemed_amount redeemed_points spent minimum_order_amount maximum_order_amount " +
	"with_products without_products applicable_to only_emails first_order validation_rules "

// otherNames maps object types to field aliases for meaningOf. Ignoring these would be costly: a
// code might never expire, or a partial refund become a full one.
//
// Add missing aliases to their field's row.
var otherNames = map[string][]nameRow{
	"Order": {{name: "amount", also: "total totalamount totalprice ordertotal orderamount grandtotal subtotal"}},
	"RedeemRequest": {
		{name: "customer", also: "customerid customersourceid customeremail"},
		{name: "order", also: "orders cart basket"},
		{name: "order.amount", also: "amount total totalamount orderamount ordertotal subtotal"},
		{name: "order.items", also: "items lineitems orderitems"},
		{name: "gift.credits", also: "credits credit giftcredits giftamount"},
		{name: "reward.points", also: "points loyaltypoints"},
	},
	"Redeemable": {
		{name: "gift.credits", also: "credits credit giftcredits amount total value giftamount"},
		{name: "reward.points", also: "points loyaltypoints"},
	},
	"GiftUse":   {{name: "credits", also: "amount total value points"}},
	"RewardUse": {{name: "points", also: "amount total value credits"}},
	"RollbackRequest": {
		{name: "amount", also: "gift reward credits credit points total totalamount value refund refundamount refundedamount partialamount " +
			"rollbackamount giftamount"},
		{name: "POST /v1/redemptions/{id}/returns", also: "items lineitems orderitems"},
	},
	"ExportCreate": {{name: "parameters.filters", also: "filters filter where query conditions"}, {name: "parameters.fields", also: "fields columns"},
		{name: "parameters.order", also: "order sort sortby orderby"}, {name: "parameters.campaign_id", also: "campaign campaignid campaignname"}},
	"ExportParameters": {{name: "filters", also: "filter where query conditions"}, {name: "campaign_id", also: "campaign campaignname"},
		{name: "fields", also: "columns"}, {name: "order", also: "sort sortby orderby"}},
	"PublicationCreate":       {{name: "campaign.count", also: "count quantity voucherscount"}},
	"ReturnItem":              {{name: "quantity", also: "qty count units pieces"}},
	"EarlierOrders":           {{name: "count", also: "orders orderscount ordercount quantity totalcount"}, {name: "amount", also: "total totalamount spent sum value revenue"}},
	"RewardAssign":            {{name: "parameters.loyalty.points", also: "points cost price loyalty"}},
	"SegmentCreate":           {{name: "customers", also: "customerids members sourceids"}, {name: "filter", also: "filters conditions rules"}},
	"ProductCollectionCreate": {{name: "products", also: "productids items skus"}, {name: "filter", also: "filters conditions rules"}},
	"qualificationTerms":      {{name: "options.filters", also: "filters filter"}, {name: "options.limit", also: "limit"}},
	"APIKeyCreate": {
		{name: "expires_at", also: "expire expires expiry expiration expirydate expirationdate expirationtime expiresat expireat expireson expiresin " +
			"expiresafter ttl lifetime validuntil validto enddate endsat notafter"},
		{name: "role", also: "rol permission permissions scope access accesslevel privileges rights readonly"},
	},
}

// alsoDry lists aliases of "dry" in any object, so that an intended dry run never redeems.
const alsoDry = "dryrun isdry simulate simulated simulation preview whatif validateonly testrun"

// weighty lists fields that limit, expire, lock, spend or discount, in any object. Near misses are
// rejected, since ignoring one could drop a limit or consume a code without its discount. Other
// unknown names are ignored because clients echo whole objects.
var weighty = fieldNames{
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

// documented lists valid Voucherify fields that would otherwise be near misses.
var documented = fieldNames{
	"$active", "applicable_redeemables_category_limits", "campaigns", "campaigns_id", "customers",
	"discounted_amount", "identified", "inapplicable_to", "orders", "redeemable", "redeemable_id", "redemption",
	"redemptions", "rewards", "source_ids", "unit", "validation_rule_id", "vouchers",
}
