package dialect

import "strings"

var talonOne = system{
	name:  "talon-one",
	title: "Talon.One coupons",
	about: "Campaign → Coupons → Export. The file has no discounts, so pass a matching `--campaign`. Coupons with a " +
		"`discount_limitval` become gift cards.",
	columns: []column{
		{name: "value", to: code, parse: text, doc: "the code"},
		{name: "limitval", score: 1, to: uses, parse: limit, doc: "the usage limit; 0 for unlimited"},
		{name: "counter", to: used, parse: count, doc: "the usage count"},
		{name: "discount_limitval", score: 1, to: giftAmount, doc: "the initial gift card balance"},
		{name: "discount_counter", score: 1, to: giftBalance, doc: "the amount spent"},
		{name: "startdate", to: start, parse: timestamp, doc: "the start time"},
		{name: "expirydate", to: end, parse: startOfDay, doc: "the expiration date"},
		{name: "recipientintegrationid", score: 2, to: holder, parse: id, doc: "the owner; only this customer can use the code"},
		{name: "deleted", doc: "deleted codes are rejected"},
		{name: "deleted_changelogid", doc: "deleted codes are rejected"},
		{name: "attributes", parse: asMetadata, doc: "kept as metadata"},
		{name: "limits|reservation_limitval", parse: unsupported, doc: "further limits"},
		{name: "is_reservation_mandatory", parse: unsupported, doc: "that only customers who have reserved it can use it"},
		{name: "campaignid", parse: maybeUnsupported, doc: "the discount of the code, if the file has codes of several campaigns"},
		{name: "accountid|applicationid|batchid|created|id|importid|referralid|reservation|reservation_counter", parse: ignored, doc: "not needed"},
	},
	sets: []target{kind, giftAmount, giftBalance},
	finish: func(r *row) (rejection string) {
		if isYes(r.cell("deleted")) || !isNeutral(r.cell("deleted_changelogid")) {
			return "was deleted in the source system"
		}
		faceValue := r.cell("discount_limitval")
		if isNeutral(faceValue) {
			r.loseIfMixed("campaignid")
			return ""
		}
		if !r.has("discount_counter") {
			return "has a balance, but the column discount_counter (amount spent) is missing: include it in the export"
		}
		r.out[kind], r.out[giftAmount] = giftCard, faceValue
		r.out[giftBalance], rejection = subtract(faceValue, firstNonEmpty(r.cell("discount_counter"), "0"))
		return rejection
	},
}

// stripeDigits follows docs.stripe.com/currencies.
var stripeDigits = map[string]int{
	"ISK": 2, // kept for compatibility: 500 is 5 krónur
	"UGX": 2, // likewise: 500 is 5 shillings
	"MGA": 0, // non-decimal subunit: 5 is 5 ariary
}

const stripeTestMode = "that it works only in test mode"

func (r *row) checkLiveMode() {
	if flag, _ := yesNo(r.cell("livemode")); flag == disabled {
		r.addLoss("livemode", stripeTestMode)
	}
}

var stripeCodes = system{
	name:   "stripe",
	family: "stripe",
	title:  "Stripe promotion codes",
	about: "The fields of `GET /v1/promotion_codes` as columns. The discount belongs to the coupon, so import one coupon's codes at " +
		"a time with a matching `--campaign`.",
	unit:       Minor,
	digits:     stripeDigits,
	excludedBy: "value discounttype percentoff amountoff balance",
	columns: []column{
		{name: "code", to: code, parse: text, doc: "the code"},
		{name: "coupon|promotion", score: 1, parse: maybeUnsupported, doc: "the discount of the code, if the file has codes of several coupons"},
		{name: "max_redemptions", score: 1, to: uses, parse: limit, doc: "the usage limit; empty for unlimited"},
		{name: "times_redeemed", score: 1, to: used, parse: count, doc: "the usage count"},
		{name: "expires_at", to: end, parse: timestamp, doc: "the expiration date"},
		{name: "active", to: active, parse: state, doc: "whether the code is active"},
		{name: "customer", to: holder, parse: id, doc: "the owner; only this customer can use the code"},
		{name: "first_time_transaction|restrictions.first_time_transaction", to: firstOrder, parse: onlyYes, doc: "for a customer's first order"},
		{name: "minimum_amount|restrictions.minimum_amount", to: minimumAmount, parse: orderAmount, doc: "the minimum order amount"},
		{name: "minimum_amount_currency|restrictions.minimum_amount_currency", parse: ignored, doc: "its currency, which must be the project's"},
		{name: "restrictions", parse: unsupported, doc: "conditions"},
		{name: "livemode", parse: maybeUnsupported, doc: stripeTestMode},
		{name: "id|object|created", parse: ignored, doc: "not needed"},
	},
	finish: finishStripeCode,
	bare:   true,
}

// finishStripeCode flags files with several coupons, and appends the minimum amount's currency for
// the reader to validate.
func finishStripeCode(r *row) (rejection string) {
	r.checkLiveMode()
	if r.differs("coupon") {
		r.addLoss("coupon", r.o.sys.describe("coupon"))
	}
	unit := strings.ToUpper(r.cell("minimum_amount_currency"))
	if minimum := r.out[minimumAmount]; minimum != "" && !isNull(unit) && !strings.HasSuffix(minimum, unit) {
		if strings.ContainsAny(unit, "0123456789") {
			return "has a minimum amount in the currency " + truncate(unit) + ": use a currency code, such as EUR"
		}
		r.out[minimumAmount] += unit
	}
	return ""
}

var stripeCoupons = system{
	name:       "stripe-coupons",
	family:     "stripe",
	title:      "Stripe coupons",
	about:      "The fields of `GET /v1/coupons` as columns.",
	unit:       UnknownUnit, // minor in the API, major in hand-made files
	digits:     stripeDigits,
	excludedBy: "code",
	columns: []column{
		{name: "id", to: code, parse: text, doc: "the code"},
		{name: "percent_off", score: 1, to: value, doc: "the percentage off"},
		{name: "amount_off", score: 1, to: discountType, parse: fallbackAmount, doc: "the amount off"},
		{name: "currency", to: currency, parse: word, doc: "the currency"},
		{name: "max_redemptions", score: 1, to: uses, parse: limit, doc: "the usage limit; empty for unlimited"},
		{name: "times_redeemed", score: 1, to: used, parse: count, doc: "the usage count"},
		{name: "redeem_by", score: 1, to: end, parse: timestamp, doc: "the expiration date"},
		{name: "valid", to: active, parse: state, doc: "whether the code is active"},
		{name: "name", to: info, parse: text, doc: "`additional_info`"},
		{name: "duration", score: 1, parse: maybeUnsupported, doc: "whether it applies to several subscription payments"},
		{name: "duration_in_months", score: 1, parse: ignored, doc: "not needed"},
		{name: "livemode", parse: maybeUnsupported, doc: stripeTestMode},
		{name: "object|created", parse: ignored, doc: "not needed"},
	},
	sets:     []target{kind, discountType, value},
	required: []string{"percent_off|amount_off"},
	finish: func(r *row) string {
		r.checkLiveMode()
		if d := fold(r.cell("duration")); d != "" && d != "once" {
			r.addLoss("duration", r.o.sys.describe("duration"))
		}
		if percent := r.cell("percent_off"); !isNeutral(percent) {
			return r.setDiscount(percentOff, percent)
		}
		return r.setDiscount(amountOff, firstNonEmpty(r.cell("amount_off"), "0"))
	},
}

var squareCards = system{
	name:  "square",
	title: "Square gift cards",
	about: "The fields of `POST /v2/gift-cards` and `GET /v2/gift-cards` as columns.",
	unit:  UnknownUnit,
	columns: []column{
		{name: "gan", score: 2, to: code, parse: text, doc: "the card number"},
		{name: "balance_money.amount|balance_money|balance|amount", to: giftBalance, parse: money, doc: "the remaining balance"},
		{name: "balance_money.currency|currency", to: currency, parse: word, doc: "the currency"},
		{name: "state", to: status, parse: word, doc: "only `ACTIVE` cards are enabled"},
		{name: "customer_ids", parse: asMetadata, doc: "kept as metadata"},
		{name: "Activated|Last used", parse: asMetadata, doc: "kept as metadata"},
		{name: "Buyer|Recipient", parse: personalData, doc: "skipped, because it would be visible to anyone who can see the code"},
		{name: "id|type|gan_source|created_at", parse: ignored, doc: "not needed"},
	},
	sets:     []target{kind},
	required: []string{"balance_money.amount"},
	finish:   onlyCards,
}

var lightspeedCards = system{
	name:  "lightspeed",
	title: "Lightspeed gift cards",
	about: "The gift card export of Retail (R-Series).",
	columns: []column{
		{name: "Code", to: code, parse: text, doc: "the card number, without spaces"},
		{name: "Balance", to: giftBalance, parse: money, doc: "the remaining balance"},
		{name: "Expiry", to: end, parse: timestamp, doc: "the last valid day"},
		{name: "Status", to: status, parse: word, doc: "only `active` cards are enabled; transferred cards are rejected"},
		{name: "Customer source", score: 1, parse: ignored, doc: "not needed"},
		{name: "Last recipient email", score: 2, parse: personalData, doc: "skipped, because it would be visible to anyone who can see the code"},
		{name: "Customer ID", parse: asMetadata, doc: "kept as metadata"},
		{name: "Last used", score: 1, parse: ignored, doc: "not needed"},
		{name: "Created at|Created", parse: ignored, doc: "not needed"},
	},
	sets:     []target{kind},
	required: []string{"Balance"},
	finish: func(r *row) string {
		r.out[kind] = giftCard
		r.out[code] = strings.ReplaceAll(r.out[code], " ", "")
		return ""
	},
}
