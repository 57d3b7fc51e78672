package dialect

import "strings"

var odooCards = system{
	name:    "odoo",
	title:   "Odoo gift cards, coupons and loyalty cards",
	about:   "List of cards → Export, with \"import-compatible\" ticked and the fields `code`, `points`, `expiration_date` and `program_id/program_type`.",
	guarded: true,
	columns: []column{
		{name: "code", to: code, how: text, says: "the code"},
		{name: "points", mark: 1, to: giftBalance, says: "the balance: an amount for gift cards and eWallets, points for loyalty cards"},
		{name: "expiration_date", to: end, how: moment, says: "the last valid day"},
		{name: "program_id/program_type|program_type", mark: 1, to: kind, says: "`gift_card`, `ewallet`, `loyalty`; other cards get the campaign's discount"},
		{name: "program_id/id|program_id", mark: 1, says: "the same, for Odoo's built-in programs"},
		{name: "partner_id/id|partner_id", mark: 1, how: kept, says: "kept as metadata"},
		{name: "id|create_date|write_date|use_count", how: left, says: "not needed"},
	},
	sets:   []target{kind, giftBalance, loyaltyBalance},
	finish: finishOdoo,
}

func finishOdoo(r *row) (refused string) {
	program := strings.ToLower(r.theirs("program_id/program_type"))
	if program == "" { // built-in program IDs include the type
		program, _ = strings.CutPrefix(strings.ToLower(r.theirs("program_id/id")), "loyalty.")
		program = strings.ReplaceAll(program, " ", "_") // Gift Cards, in a file that is not "import-compatible"
	}
	has, bad := decimal(first(r.theirs("points"), "0"))
	switch {
	case bad != "":
		return "points is " + short(r.theirs("points")) + ": " + bad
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
	}
	return ""
}

var shopwareCodes = system{
	name:   "shopware",
	family: "shopware",
	title:  "Shopware promotion codes",
	about: "Settings → Import/Export, profile \"Default promotion codes\". The file has no discounts and does not mark used codes. " +
		"Remove used codes, and pass a matching `--campaign`.",
	only: true,
	columns: []column{
		{name: "code", to: code, how: text, says: "the code"},
		{name: "promotion_id", mark: 2, how: loses, says: "the discount of the code, if the file has codes of several promotions"},
		{name: "id|promotion_name", how: left, says: "not needed"},
	},
	finish: func(r *row) string {
		if r.differs("promotion_id") {
			r.lose("promotion_id", r.o.sys.says("promotion_id"))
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
		{name: "consider_advanced_rules", mark: 2},
	},
	refused: "the file has promotion discounts but no codes: create a campaign with the discount, then import the separate export of codes",
}

var bigcommerceCoupons = system{
	name:   "bigcommerce",
	family: "bigcommerce",
	title:  "BigCommerce coupons",
	about:  "The fields of `GET /v2/coupons` as columns.",
	columns: []column{
		{name: "code", to: code, how: text, says: "the code"},
		{name: "type", says: "`per_total_discount`, `percentage_discount` or `per_item_discount`; others are rejected"},
		{name: "amount", to: value, says: "the discount"},
		{name: "num_uses", mark: 1, to: used, how: count, says: "the usage count"},
		{name: "max_uses", to: uses, how: limit, says: "the usage limit; 0 for unlimited"},
		{name: "max_uses_per_customer", to: perCustomer, how: limit, says: "the usage limit per customer"},
		{name: "expires", to: end, how: moment, says: "the expiration date"},
		{name: "enabled", to: active, how: state, says: "whether the code is active"},
		{name: "name", to: info, how: text, says: "`additional_info`"},
		{name: "min_purchase", mark: 1, to: minimumAmount, how: atLeast, says: "the minimum order amount"},
		{name: "applies_to", mark: 1, how: loses, says: "the products it applies to, if restricted"},
		{name: "restricted_to", mark: 1, how: lost, says: "country or shipping method restrictions"},
		{name: "shipping_methods", how: lost, says: "shipping method restrictions"},
		{name: "id|date_created", how: left, says: "not needed"},
	},
	sets:  []target{kind, discountType, value, effect},
	needs: []string{"type", "amount"},
	finish: func(r *row) string {
		if to := r.theirs("applies_to"); !neutral(to) && !everyProduct(to) {
			r.lose("applies_to", "the products it applies to")
		}
		switch what := r.theirs("type"); what {
		case "percentage_discount":
			return r.takes(percentOff, r.theirs("amount"))
		case "per_total_discount":
			return r.takes(amountOff, r.theirs("amount"))
		case "per_item_discount":
			r.out[effect] = ofEveryUnit
			return r.takes(amountOff, r.theirs("amount"))
		default:
			return "has the unsupported type " + short(what)
		}
	},
}

// everyProduct recognizes {"entity":"categories","ids":[0]} in any serialization.
func everyProduct(appliesTo string) bool {
	says := fold(appliesTo)
	return says == "entitycategoriesids0" || says == "ids0entitycategories"
}

var bigcommerceCodes = system{
	name:   "bigcommerce-codes",
	never:  "value discounttype balance amount",
	family: "bigcommerce",
	title:  "BigCommerce promotion codes",
	about:  "The fields of `GET /v3/promotions/{id}/codes` as columns. Pass a `--campaign` with the promotion's discount.",
	columns: []column{
		{name: "code", to: code, how: text, says: "the code"},
		{name: "current_uses", mark: 2, to: used, how: count, says: "the usage count"},
		{name: "max_uses", to: uses, how: limit, says: "the usage limit; 0 for unlimited"},
		{name: "max_uses_per_customer", to: perCustomer, how: limit, says: "the usage limit per customer"},
		{name: "id|created", how: left, says: "not needed"},
	},
	bare: true,
}

var bigcommerceCards = system{
	name:   "bigcommerce-gift-certificates",
	proof:  3,
	family: "bigcommerce",
	title:  "BigCommerce gift certificates",
	about:  "The fields of `GET /v2/gift_certificates` as columns.",
	columns: []column{
		{name: "code", to: code, how: text, says: "the code"},
		{name: "balance", to: giftBalance, how: money, says: "the remaining balance"},
		{name: "amount", to: giftAmount, how: money, says: "the initial balance"},
		{name: "currency_code", mark: 1, to: currency, how: word, says: "the currency"},
		{name: "status", to: status, how: word, says: "only `active` cards are enabled"},
		{name: "expiry_date", to: end, how: moment, says: "the expiration date"},
		{name: "to_email", mark: 1, how: somebody, says: "skipped, because it would be visible to anyone who can see the code"},
		{name: "to_name|from_name|from_email", mark: 1, how: somebody, says: "skipped, because it would be visible to anyone who can see the code"},
		{name: "message", mark: 1, how: kept, says: "kept as metadata"},
		{name: "id|customer_id|order_id|template|purchase_date", how: left, says: "not needed"},
	},
	sets:   []target{kind},
	needs:  []string{"balance"},
	finish: onlyCards,
}
