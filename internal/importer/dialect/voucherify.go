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
	unit: UnknownUnit,
	excludedBy: "holderonly redemptionpercustomer redeemedby moneyorigin holdersourceid giftamount loyaltypoints discount object redemption gift loyaltycard " +
		"discountpercentoff discountamountoff discountfixedamount loyaltycardbalance loyaltycardpoints redemptionredeemedquantity redemptionredeemedamount giftcurrency",
	columns: []column{
		{name: "code", to: code, parse: text, doc: "the code"},
		{name: "voucher_type", score: 1, to: kind, doc: "discount, gift card or loyalty card"},
		{name: "discount_type", to: discountType, doc: "the discount type"},
		{name: "value", to: value, doc: "the discount, or a card's remaining balance (its initial balance if the file has `redeemed_amount`)"},
		{name: "gift_balance", to: giftBalance, doc: "the balance of a gift card"},
		{name: "loyalty_balance", to: loyaltyBalance, doc: "the balance of a loyalty card"},
		{name: "redeemed_amount|redeemed_points", score: 1, doc: "the amount spent from a card"},
		{name: "redemption_quantity", to: uses, parse: limit, doc: "the usage limit; empty or 0 for unlimited"},
		{name: "redemption_limit", score: 1, to: uses, parse: limit, doc: "the usage limit; empty or 0 for unlimited"},
		{name: "redemption_count|redeemed_quantity", score: 1, to: used, parse: count, doc: "the usage count"},
		{name: "active", to: active, parse: state, doc: "whether the code is active"},
		{name: "start_date", to: start, parse: timestamp, doc: "the start time"},
		{name: "expiration_date", to: end, parse: timestamp, doc: "the expiration date"},
		{name: "customer_source_id", score: 1, to: holder, parse: text, doc: "the owner; only this customer can use the code"},
		{name: "customer_id", parse: maybeUnsupported, doc: "is Voucherify's internal ID for the owner: include customer_source_id in the export"},
		{name: "validation_rules_id", score: 1, parse: passThrough, doc: "the ID of a validation rule, which must exist in Scrip"},
		{name: "formula", score: 1, parse: unsupported, doc: "a formula-based discount"},
		{name: "is_referral_code", score: 1, parse: passThrough, doc: "referral codes are rejected"},
		{name: "discount_amount_limit|discount_unit_type|discount_effect|discount_unit_effect|category|additional_info|metadata|campaign",
			parse: passThrough, doc: "as in any file"},
		{name: "validity_timeframe_interval|validity_timeframe_duration|validity_day_of_week", score: 1, parse: passThrough, doc: "as in any file"},
		{name: "id|campaign_id|created_at|updated_at|qr_code|bar_code", parse: ignored, doc: "not needed"},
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

func finishVoucherify(r *row) (rejection string) {
	if r.out[holder] == "" && !isNeutral(r.cell("customer_id")) {
		r.addLoss("customer_id", "is Voucherify's internal ID for the owner: include customer_source_id in the export")
	}
	r.out[kind] = r.cell("voucher_type")
	faceValue, balance := r.cell("value"), giftBalance
	switch fold(r.out[kind]) {
	case "loyaltycard":
		balance = loyaltyBalance
		r.out[loyaltyBalance] = r.cell("loyalty_balance")
	case "giftvoucher":
		r.out[giftBalance] = r.cell("gift_balance")
	default:
		r.out[discountType], r.out[value] = r.cell("discount_type"), faceValue
		return ""
	}
	spent, has := r.cell("redeemed_amount"), r.has("redeemed_amount")
	if !has || r.out[balance] != "" {
		r.out[balance] = firstNonEmpty(r.out[balance], faceValue)
		return ""
	}
	if spent == "" {
		spent = "0"
	}
	rest, bad := subtract(faceValue, spent)
	if bad != "" {
		return "value is " + faceValue + " and redeemed_amount " + spent + ": " + bad
	}
	r.out[balance] = rest
	if balance == giftBalance {
		r.out[giftAmount] = faceValue
	}
	return ""
}

func firstNonEmpty(a, b string) string {
	if strings.TrimSpace(a) != "" {
		return a
	}
	return b
}
