package wire

import "fmt"

// unsupportedFields lists, per request type, fields that must not be ignored (W4): unsupported Voucherify
// fields that restrict, lock or discount, and Scrip fields that belong to other requests. Empty
// values (null, false, 0, "", [], {}) pass, since SDKs send them for unset fields. Remove an entry
// when its feature is implemented.
var unsupportedFields = map[string]fieldNames{
	"RewardUse":      {"assignment_id"},
	"RewardPut":      {"stock"},
	"RewardCampaign": {"balance"},
	"RewardProduct":  {"sku"},
	"RewardAssign":   {"validation_rules"},
	"RewardPrice":    {"auto_redeem"},
	"Discount": {
		"amount_off_formula", "percent_off_formula", "fixed_amount_formula", "unit_off_formula",
		"is_dynamic",
	},
	"DiscountUnits":  {"unit_off_formula"},
	"VoucherCreate":  append(fieldNames{"referrer_id", "is_referral_code"}, voucherUnsupported...),
	"VoucherUpdate":  voucherUnsupported,
	"CampaignCreate": append(fieldNames{"loyalty_card"}, campaignUnsupported...),
	"CampaignUpdate": append(fieldNames{"unset_metadata_fields"}, campaignUnsupported...),
	"CampaignVoucher": {
		"validity_timeframe", "validity_hours", "validity_day_of_week",
		"holder_id", "limits", "quantity", "per_customer",
	},
	"GenerateRequest": {
		"validation_rules", "validity_timeframe", "validity_hours", "validity_day_of_week",
		"discount", "limits", "quantity", "per_customer",
	},
	"BalanceChange": {"expiration_date"},

	"EarningRuleCreate": {"segment", "loyalty_tier"},
	"EarningRuleUpdate": {"segment", "loyalty_tier"},
	"EarnedPoints":      {"points_formula", "customer"},
	"EarningRate":       {"points_formula", "currency"},
	"CampaignLimit":     {"currency"},
	"ReturnRequest":     {"now"},
	"APIKeyCreate":      {"project", "roles"},
	"RollbackRequest":   {"dry", "now"},

	"StackingRulesUpdate": {"discount_calculation_mode", "initial_amount_mode_categories", "discounted_amount_mode_categories"},

	"ValidationRuleCreate": {"bundle_rules"},
	"ValidationRuleUpdate": {"bundle_rules"},
	"RuleTarget": append(fieldNames{"quantity_limit_formula", "aggregated_quantity_limit_formula"}, withFormulas("price", "amount_limit", "aggregated_amount_limit", "skip_initially",
		"product_campaign_quantity_limit", "product_customer_campaign_quantity_limit", "product_promotion_tier_quantity_limit", "product_customer_promotion_tier_quantity_limit",
		"product_in_collection_campaign_quantity_limit", "product_in_collection_customer_campaign_quantity_limit", "product_in_collection_promotion_tier_quantity_limit", "product_in_collection_customer_promotion_tier_quantity_limit")...),
}

var (
	voucherUnsupported = fieldNames{
		"limits", "quantity", "per_customer",
	}
	campaignUnsupported = fieldNames{
		"access_settings", "access_settings_assignments",
		"discount", "gift", "redemption", "quantity", "per_customer", "holder_id", "holder_only",
	}
)

// withFormulas returns each name and its "_formula" variant.
func withFormulas(names ...string) (all fieldNames) {
	for _, name := range names {
		all = append(all, name, name+"_formula")
	}
	return all
}

func notSupported(field, format string, args ...any) *FieldError {
	return fieldErr(KeyNotSupported, field, "%s", fmt.Sprintf(format, args...))
}

// rejectUnsupported consumes an unsupported field and rejects it unless its value is empty.
func (r *reader) rejectUnsupported(typeName, field string) *FieldError {
	r.d.Next()
	v, err := r.d.Raw()
	if err != nil {
		return syntaxErr()
	}
	if isEmptyValue(v) {
		return nil
	}
	if place := placementHint(typeName, field); place != "" {
		return notSupported("", "is not supported here and cannot be ignored; %s", place)
	}
	return notSupported("", "is not supported by this version and cannot be ignored")
}

// placementHint returns a hint for a field that belongs in another object.
func placementHint(typeName, field string) string {
	inVoucher := termsInVoucher(typeName)
	switch field {
	case "validation_rules":
		return "assign the rule to a campaign or a single code"
	case "limits":
		return "set limits on the campaign, or in redemption for a single code"
	case "quantity", "per_customer":
		if inVoucher {
			return fmt.Sprintf(`move it into voucher: {"voucher": {"redemption": {%q: …}}}`, field)
		}
		return "move it into redemption"
	case "redemption", "discount", "gift":
		if inVoucher {
			return fmt.Sprintf(`set the value of a campaign's codes in voucher: {"voucher": {%q: …}}`, field)
		}
		return "set the value of a campaign's codes in voucher"
	case "holder_only":
		return "move it into voucher"
	case "holder_id":
		return "set the holder on a single code"
	case "start_date", "expiration_date":
		return "set it on the campaign or on a code"
	}
	return ""
}

// isEmptyValue reports whether v is null, false, 0, "", [] or {}.
func isEmptyValue(v []byte) bool {
	if len(v) > 0 && (v[0] == '[' || v[0] == '{') {
		for _, c := range v[1 : len(v)-1] {
			if c != ' ' && c != '\t' && c != '\r' && c != '\n' {
				return false
			}
		}
		return true
	}
	switch string(v) {
	case "null", "false", "0", `""`:
		return true
	}
	return false
}
