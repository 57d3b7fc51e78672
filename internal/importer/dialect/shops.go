package dialect

import "strings"

var odooCards = system{
	name:    "odoo",
	title:   "Odoo gift cards, coupons and loyalty cards",
	about:   "List of cards → Export, with \"import-compatible\" ticked and the fields `code`, `points`, `expiration_date` and `program_id/program_type`.",
	escaped: true,
	columns: []column{
		{name: "code", to: code, parse: text, doc: "the code"},
		{name: "points", score: 1, to: giftBalance, doc: "the balance: an amount for gift cards and eWallets, points for loyalty cards"},
		{name: "expiration_date", to: end, parse: timestamp, doc: "the last valid day"},
		{name: "program_id/program_type|program_type", score: 1, to: kind, doc: "`gift_card`, `ewallet`, `loyalty`; other cards get the campaign's discount"},
		{name: "program_id/id|program_id", score: 1, doc: "the same, for Odoo's built-in programs"},
		{name: "partner_id/id|partner_id", score: 1, parse: asMetadata, doc: "kept as metadata"},
		{name: "use_count", doc: "a coupon that was used, or has no points left, stays used"},
		{name: "id|create_date|write_date", parse: ignored, doc: "not needed"},
	},
	sets:   []target{kind, uses, used, giftBalance, loyaltyBalance},
	finish: finishOdoo,
}

func finishOdoo(r *row) (rejection string) {
	program := strings.ToLower(r.cell("program_id/program_type"))
	if program == "" { // built-in program IDs include the type
		program, _ = strings.CutPrefix(strings.ToLower(r.cell("program_id/id")), "loyalty.")
		program = strings.ReplaceAll(program, " ", "_") // Gift Cards, in a file that is not "import-compatible"
	}
	has, bad := parseDecimal(firstNonEmpty(r.cell("points"), "0"))
	switch {
	case bad != "":
		return "points is " + truncate(r.cell("points")) + ": " + bad
	case program == "" || strings.HasPrefix(program, "__"):
		return "may be a gift card or a loyalty card: include the field program_id/program_type in the export"
	case !r.has("points") && (strings.HasPrefix(program, "gift_card") || strings.HasPrefix(program, "ewallet") || strings.HasPrefix(program, "loyalty")):
		return "is a card, but the column points (its balance) is missing: include it in the export"
	case strings.HasPrefix(program, "gift_card"), strings.HasPrefix(program, "ewallet"):
		r.out[kind], r.out[giftBalance] = giftCard, has
	case strings.HasPrefix(program, "loyalty"):
		r.out[kind], r.out[loyaltyBalance] = loyaltyCard, has
	default: // the program defines the discount
		r.out[kind] = discount
		r.keepOdooCouponUsed()
	}
	return ""
}

// keepOdooCouponUsed exhausts a coupon that has been redeemed, which takes its points.
func (r *row) keepOdooCouponUsed() {
	isUsed := !isNeutral(r.cell("use_count"))
	if points := r.cell("points"); points != "" {
		isUsed = isNeutral(points)
	}

	if isUsed {
		r.out[uses], r.out[used] = "1", "1"
	}
}

var shopwareCodes = system{
	name:   "shopware",
	family: "shopware",
	title:  "Shopware promotion codes",
	about: "Settings → Import/Export, profile \"Default promotion codes\". The file has no discounts and does not mark used codes. " +
		"Remove used codes, and pass a matching `--campaign`.",
	strict: true,
	columns: []column{
		{name: "code", to: code, parse: text, doc: "the code"},
		{name: "promotion_id", score: 2, parse: maybeUnsupported, doc: "the discount of the code, if the file has codes of several promotions"},
		{name: "id|promotion_name", parse: ignored, doc: "not needed"},
	},
	finish: func(r *row) string {
		if r.differs("promotion_id") {
			r.addLoss("promotion_id", r.o.sys.describe("promotion_id"))
		}
		return ""
	},
	bare:  true,
	notes: []string{"the file does not show which codes were used"},
}

var shopwareDiscounts = system{
	name:   "shopware-discounts",
	family: "shopware",
	title:  "Shopware promotion discounts",
	about:  "This file has no codes and is rejected. Create a campaign with the discount, and import the codes into it.",
	columns: []column{
		{name: "consider_advanced_rules", score: 2},
	},
	rejectReason: "the file has promotion discounts but no codes: create a campaign with the discount, then import the separate export of codes",
}

var bigcommerceCoupons = system{
	name:   "bigcommerce",
	family: "bigcommerce",
	title:  "BigCommerce coupons",
	about:  "The fields of `GET /v2/coupons` as columns.",
	columns: []column{
		{name: "code", to: code, parse: text, doc: "the code"},
		{name: "type", doc: "`per_total_discount`, `percentage_discount` or `per_item_discount`; others are rejected"},
		{name: "amount", to: value, doc: "the discount"},
		{name: "num_uses", score: 1, to: used, parse: count, doc: "the usage count"},
		{name: "max_uses", to: uses, parse: limit, doc: "the usage limit; 0 for unlimited"},
		{name: "max_uses_per_customer", to: perCustomer, parse: limit, doc: "the usage limit per customer"},
		{name: "expires", to: end, parse: timestamp, doc: "the expiration date"},
		{name: "enabled", to: active, parse: state, doc: "whether the code is active"},
		{name: "name", to: info, parse: text, doc: "`additional_info`"},
		{name: "min_purchase", score: 1, to: minimumAmount, parse: orderAmount, doc: "the minimum order amount"},
		{name: "applies_to", score: 1, parse: maybeUnsupported, doc: "the products it applies to, if restricted"},
		{name: "restricted_to", score: 1, parse: unsupported, doc: "country or shipping method restrictions"},
		{name: "shipping_methods", parse: unsupported, doc: "shipping method restrictions"},
		{name: "id|date_created", parse: ignored, doc: "not needed"},
	},
	sets:     []target{kind, discountType, value, effect},
	required: []string{"type", "amount"},
	finish: func(r *row) string {
		if to := r.cell("applies_to"); !isNeutral(to) && !everyProduct(to) {
			r.addLoss("applies_to", "the products it applies to")
		}
		switch kind := r.cell("type"); kind {
		case "percentage_discount":
			return r.setDiscount(percentOff, r.cell("amount"))
		case "per_total_discount":
			return r.setDiscount(amountOff, r.cell("amount"))
		case "per_item_discount":
			r.out[effect] = ofEveryUnit
			return r.setDiscount(amountOff, r.cell("amount"))
		default:
			return "has the unsupported type " + truncate(kind)
		}
	},
}

// everyProduct recognizes {"entity":"categories","ids":[0]} in any serialization.
func everyProduct(appliesTo string) bool {
	folded := fold(appliesTo)
	return folded == "entitycategoriesids0" || folded == "ids0entitycategories"
}

var bigcommerceCodes = system{
	name:       "bigcommerce-codes",
	excludedBy: "value discounttype balance amount",
	family:     "bigcommerce",
	title:      "BigCommerce promotion codes",
	about:      "The fields of `GET /v3/promotions/{id}/codes` as columns. Pass a `--campaign` with the promotion's discount.",
	columns: []column{
		{name: "code", to: code, parse: text, doc: "the code"},
		{name: "current_uses", score: 2, to: used, parse: count, doc: "the usage count"},
		{name: "max_uses", to: uses, parse: limit, doc: "the usage limit; 0 for unlimited"},
		{name: "max_uses_per_customer", to: perCustomer, parse: limit, doc: "the usage limit per customer"},
		{name: "id|created", parse: ignored, doc: "not needed"},
	},
	bare: true,
}

var bigcommerceCards = system{
	name:     "bigcommerce-gift-certificates",
	minScore: 3,
	family:   "bigcommerce",
	title:    "BigCommerce gift certificates",
	about:    "The fields of `GET /v2/gift_certificates` as columns.",
	columns: []column{
		{name: "code", to: code, parse: text, doc: "the code"},
		{name: "balance", to: giftBalance, parse: money, doc: "the remaining balance"},
		{name: "amount", to: giftAmount, parse: money, doc: "the initial balance"},
		{name: "currency_code", score: 1, to: currency, parse: word, doc: "the currency"},
		{name: "status", to: status, parse: word, doc: "only `active` cards are enabled"},
		{name: "expiry_date", to: end, parse: timestamp, doc: "the expiration date"},
		{name: "to_email", score: 1, parse: personalData, doc: "skipped, because it would be visible to anyone who can see the code"},
		{name: "to_name|from_name|from_email", score: 1, parse: personalData, doc: "skipped, because it would be visible to anyone who can see the code"},
		{name: "message", score: 1, parse: asMetadata, doc: "kept as metadata"},
		{name: "id|customer_id|order_id|template|purchase_date", parse: ignored, doc: "not needed"},
	},
	sets:     []target{kind},
	required: []string{"balance"},
	finish:   onlyCards,
}
