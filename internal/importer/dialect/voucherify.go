package dialect

import (
	"slices"
	"strings"
)

var voucherify = system{
	name:  "voucherify",
	title: "Voucherify",
	about: "Vouchers → Export, or `POST /v1/exports`. Select at least `code`, `voucher_type`, `value`, `discount_type`, " +
		"`gift_balance`, `redemption_quantity`, `redemption_count`, `active`, `start_date`, `expiration_date` and " +
		"`customer_source_id`. For zero-decimal currencies, check the dry run: 500 is read as ¥500.",
	unit: Unsaid,
	never: "holderonly redemptionpercustomer redeemedby moneyorigin holdersourceid giftamount loyaltypoints discount object redemption gift loyaltycard " +
		"discountpercentoff discountamountoff discountfixedamount loyaltycardbalance loyaltycardpoints redemptionredeemedquantity redemptionredeemedamount giftcurrency",
	columns: []column{
		{name: "code", to: code, how: text, says: "the code"},
		{name: "voucher_type", mark: 1, to: kind, says: "discount, gift card or loyalty card"},
		{name: "discount_type", to: discountType, says: "the discount type"},
		{name: "value", to: value, says: "the discount, or a card's remaining balance (its initial balance if the file has `redeemed_amount`)"},
		{name: "gift_balance", to: giftBalance, says: "the balance of a gift card"},
		{name: "loyalty_balance", to: loyaltyBalance, says: "the balance of a loyalty card"},
		{name: "redeemed_amount|redeemed_points", mark: 1, says: "the amount spent from a card"},
		{name: "redemption_quantity", to: uses, how: limit, says: "the usage limit; empty or 0 for unlimited"},
		{name: "redemption_limit", mark: 1, to: uses, how: limit, says: "the usage limit; empty or 0 for unlimited"},
		{name: "redemption_count|redeemed_quantity", mark: 1, to: used, how: count, says: "the usage count"},
		{name: "active", to: active, how: state, says: "whether the code is active"},
		{name: "start_date", to: start, how: moment, says: "the start time"},
		{name: "expiration_date", to: end, how: moment, says: "the expiration date"},
		{name: "customer_source_id", mark: 1, to: holder, how: text, says: "the owner; only this customer can use the code"},
		{name: "customer_id", how: loses, says: "is Voucherify's internal ID for the owner: include customer_source_id in the export"},
		{name: "validation_rules_id", mark: 1, how: same, says: "the ID of a validation rule, which must exist in Scrip"},
		{name: "formula", mark: 1, how: lost, says: "a formula-based discount"},
		{name: "is_referral_code", mark: 1, how: same, says: "referral codes are rejected"},
		{name: "discount_amount_limit|discount_unit_type|discount_effect|discount_unit_effect|category|additional_info|metadata|campaign",
			how: same, says: "as in any file"},
		{name: "validity_timeframe_interval|validity_timeframe_duration|validity_day_of_week", mark: 1, how: same, says: "as in any file"},
		{name: "id|campaign_id|created_at|updated_at|qr_code|bar_code", how: left, says: "not needed"},
	},
	sets:   []target{kind, giftAmount, giftBalance, loyaltyBalance},
	finish: finishVoucherify,
}

// repeatsFieldAsPath reports whether the header has a field under both its path and its flat name,
// such as gift.balance and gift_balance. Only Scrip exports both. The list in never cannot express
// this, because the two names fold to the same string.
func repeatsFieldAsPath(header []string) bool {
	return slices.ContainsFunc(header, func(name string) bool {
		object, field, isPath := strings.Cut(name, ".")
		return isPath && slices.Contains(header, object+"_"+field)
	})
}

func finishVoucherify(r *row) (refused string) {
	if r.out[holder] == "" && !neutral(r.theirs("customer_id")) {
		r.lose("customer_id", "is Voucherify's internal ID for the owner: include customer_source_id in the export")
	}
	r.out[kind] = r.theirs("voucher_type")
	worth, balance := r.theirs("value"), giftBalance
	switch fold(r.out[kind]) {
	case "loyaltycard":
		balance = loyaltyBalance
		r.out[loyaltyBalance] = r.theirs("loyalty_balance")
	case "giftvoucher":
		r.out[giftBalance] = r.theirs("gift_balance")
	default:
		r.out[discountType], r.out[value] = r.theirs("discount_type"), worth
		return ""
	}
	spent, has := r.theirs("redeemed_amount"), r.has("redeemed_amount")
	if !has || r.out[balance] != "" {
		r.out[balance] = first(r.out[balance], worth)
		return ""
	}
	if spent == "" {
		spent = "0"
	}
	rest, bad := minus(worth, spent)
	if bad != "" {
		return "value is " + worth + " and redeemed_amount " + spent + ": " + bad
	}
	r.out[balance] = rest
	if balance == giftBalance {
		r.out[giftAmount] = worth
	}
	return ""
}

func first(a, b string) string {
	if strings.TrimSpace(a) != "" {
		return a
	}
	return b
}
