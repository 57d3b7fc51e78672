package dialect

import "strings"

var talonOne = system{
	name:  "talon-one",
	title: "Talon.One coupons",
	about: "Campaign → Coupons → Export. The file has no discounts, so pass a matching `--campaign`. Coupons with a " +
		"`discount_limitval` become gift cards.",
	columns: []column{
		{name: "value", to: code, how: text, says: "the code"},
		{name: "limitval", mark: 1, to: uses, how: limit, says: "the usage limit; 0 for unlimited"},
		{name: "counter", to: used, how: count, says: "the usage count"},
		{name: "discount_limitval", mark: 1, to: giftAmount, says: "the initial gift card balance"},
		{name: "discount_counter", mark: 1, to: giftBalance, says: "the amount spent"},
		{name: "startdate", to: start, how: moment, says: "the start time"},
		{name: "expirydate", to: end, how: morning, says: "the expiration date"},
		{name: "recipientintegrationid", mark: 2, to: holder, how: id, says: "the owner; only this customer can use the code"},
		{name: "deleted", says: "deleted codes are rejected"},
		{name: "attributes", how: kept, says: "kept as metadata"},
		{name: "limits|reservation_limitval", how: lost, says: "further limits"},
		{name: "accountid|applicationid|batchid|campaignid|created|deleted_changelogid|id|importid|is_reservation_mandatory|referralid|reservation|" +
			"reservation_counter", how: left, says: "not needed"},
	},
	sets: []target{kind, giftAmount, giftBalance},
	finish: func(r *row) (refused string) {
		if yes(r.theirs("deleted")) {
			return "was deleted in the source system"
		}
		worth := r.theirs("discount_limitval")
		if neutral(worth) {
			return ""
		}
		if !r.has("discount_counter") {
			return "has a balance, but the column discount_counter (amount spent) is missing: include it in the export"
		}
		r.out[kind], r.out[giftAmount] = giftCard, worth
		r.out[giftBalance], refused = minus(worth, first(r.theirs("discount_counter"), "0"))
		return refused
	},
}

// stripeDigits follows docs.stripe.com/currencies.
var stripeDigits = map[string]int{
	"ISK": 2, // kept for compatibility: 500 is 5 krónur
	"UGX": 2, // likewise: 500 is 5 shillings
	"MGA": 0, // non-decimal subunit: 5 is 5 ariary
}

var stripeCodes = system{
	name:   "stripe",
	family: "stripe",
	title:  "Stripe promotion codes",
	about: "The fields of `GET /v1/promotion_codes` as columns. The discount belongs to the coupon, so import one coupon's codes at " +
		"a time with a matching `--campaign`.",
	unit:   Minor,
	digits: stripeDigits,
	never:  "value discounttype percentoff amountoff balance",
	columns: []column{
		{name: "code", to: code, how: text, says: "the code"},
		{name: "coupon|promotion", mark: 1, how: loses, says: "the discount of the code, if the file has codes of several coupons"},
		{name: "max_redemptions", mark: 1, to: uses, how: limit, says: "the usage limit; empty for unlimited"},
		{name: "times_redeemed", mark: 1, to: used, how: count, says: "the usage count"},
		{name: "expires_at", to: end, how: moment, says: "the expiration date"},
		{name: "active", to: active, how: state, says: "whether the code is active"},
		{name: "customer", to: holder, how: id, says: "the owner; only this customer can use the code"},
		{name: "first_time_transaction|restrictions.first_time_transaction", to: firstOrder, how: onlyYes, says: "for a customer's first order"},
		{name: "minimum_amount|restrictions.minimum_amount", to: minimumAmount, how: atLeast, says: "the minimum order amount"},
		{name: "minimum_amount_currency|restrictions.minimum_amount_currency", how: left, says: "its currency, which must be the project's"},
		{name: "restrictions", how: lost, says: "conditions"},
		{name: "id|object|created|livemode", how: left, says: "not needed"},
	},
	finish: finishStripeCode,
	bare:   true,
}

// finishStripeCode flags files with several coupons, and appends the minimum amount's currency for
// the reader to validate.
func finishStripeCode(r *row) (refused string) {
	if r.differs("coupon") {
		r.lose("coupon", r.o.sys.says("coupon"))
	}
	unit := strings.ToUpper(r.theirs("minimum_amount_currency"))
	if least := r.out[minimumAmount]; least != "" && !none(unit) && !strings.HasSuffix(least, unit) {
		if strings.ContainsAny(unit, "0123456789") {
			return "has a minimum amount in the currency " + short(unit) + ": use a currency code, such as EUR"
		}
		r.out[minimumAmount] += unit
	}
	return ""
}

var stripeCoupons = system{
	name:   "stripe-coupons",
	family: "stripe",
	title:  "Stripe coupons",
	about:  "The fields of `GET /v1/coupons` as columns.",
	unit:   Unsaid, // minor in the API, major in hand-made files
	digits: stripeDigits,
	never:  "code",
	columns: []column{
		{name: "id", to: code, how: text, says: "the code"},
		{name: "percent_off", mark: 1, to: value, says: "the percentage off"},
		{name: "amount_off", mark: 1, to: discountType, how: either, says: "the amount off"},
		{name: "currency", to: currency, how: word, says: "the currency"},
		{name: "max_redemptions", mark: 1, to: uses, how: limit, says: "the usage limit; empty for unlimited"},
		{name: "times_redeemed", mark: 1, to: used, how: count, says: "the usage count"},
		{name: "redeem_by", mark: 1, to: end, how: moment, says: "the expiration date"},
		{name: "valid", to: active, how: state, says: "whether the code is active"},
		{name: "name", to: info, how: text, says: "`additional_info`"},
		{name: "duration", mark: 1, how: loses, says: "whether it applies to several subscription payments"},
		{name: "duration_in_months", mark: 1, how: left, says: "not needed"},
		{name: "object|created|livemode", how: left, says: "not needed"},
	},
	sets:  []target{kind, discountType, value},
	needs: []string{"percent_off|amount_off"},
	finish: func(r *row) string {
		if d := fold(r.theirs("duration")); d != "" && d != "once" {
			r.lose("duration", r.o.sys.says("duration"))
		}
		if percent := r.theirs("percent_off"); !neutral(percent) {
			return r.takes(percentOff, percent)
		}
		return r.takes(amountOff, first(r.theirs("amount_off"), "0"))
	},
}

var squareCards = system{
	name:  "square",
	title: "Square gift cards",
	about: "The fields of `POST /v2/gift-cards` and `GET /v2/gift-cards` as columns.",
	unit:  Unsaid,
	columns: []column{
		{name: "gan", mark: 2, to: code, how: text, says: "the card number"},
		{name: "balance_money.amount|balance_money|balance|amount", to: giftBalance, how: money, says: "the remaining balance"},
		{name: "balance_money.currency|currency", to: currency, how: word, says: "the currency"},
		{name: "state", to: status, how: word, says: "only `ACTIVE` cards are enabled"},
		{name: "customer_ids", how: kept, says: "kept as metadata"},
		{name: "Activated|Last used", how: kept, says: "kept as metadata"},
		{name: "Buyer|Recipient", how: somebody, says: "skipped, because it would be visible to anyone who can see the code"},
		{name: "id|type|gan_source|created_at", how: left, says: "not needed"},
	},
	sets:   []target{kind},
	needs:  []string{"balance_money.amount"},
	finish: onlyCards,
}

var lightspeedCards = system{
	name:  "lightspeed",
	title: "Lightspeed gift cards",
	about: "The gift card export of Retail (R-Series).",
	columns: []column{
		{name: "Code", to: code, how: text, says: "the card number, without spaces"},
		{name: "Balance", to: giftBalance, how: money, says: "the remaining balance"},
		{name: "Expiry", to: end, how: moment, says: "the last valid day"},
		{name: "Status", to: status, how: word, says: "only `active` cards are enabled; transferred cards are rejected"},
		{name: "Customer source", mark: 1, how: left, says: "not needed"},
		{name: "Last recipient email", mark: 2, how: somebody, says: "skipped, because it would be visible to anyone who can see the code"},
		{name: "Customer ID", how: kept, says: "kept as metadata"},
		{name: "Last used", mark: 1, how: left, says: "not needed"},
		{name: "Created at|Created", how: left, says: "not needed"},
	},
	sets:  []target{kind},
	needs: []string{"Balance"},
	finish: func(r *row) string {
		r.out[kind] = giftCard
		r.out[code] = strings.ReplaceAll(r.out[code], " ", "")
		return ""
	},
}
