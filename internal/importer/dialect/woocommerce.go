package dialect

import (
	"encoding/json"
	"regexp"
	"strings"
)

var woocommerceCoupons = system{
	name:   "woocommerce",
	family: "woocommerce",
	title:  "WooCommerce coupons",
	about: "Use a WebToffee or Smart Coupons export, or REST API fields as columns. Your orders must identify products and customers " +
		"by their WooCommerce IDs. As in WooCommerce, codes expire at the start of the day.",
	columns: []column{
		{name: "post_title|code|coupon_code", to: code, parse: text, doc: "the code"},
		{name: "discount_type|coupon_type", to: discountType, doc: "`percent`, `fixed_cart`, `fixed_product`; `smart_coupon` is store credit and becomes a gift card"},
		{name: "coupon_amount", score: 2, to: value, doc: "the discount, or the remaining store credit"},
		{name: "amount", to: value, doc: "the same in the fields of the REST API"},
		{name: "post_excerpt", score: 1, to: info, parse: text, doc: "`additional_info`"},
		{name: "description", to: info, parse: text, doc: "`additional_info`"},
		{name: "post_status", score: 1, to: status, doc: "only `publish` and `future` are enabled; trashed coupons are rejected"},
		{name: "status", to: status, doc: "only `publish` and `future` are enabled; trashed coupons are rejected"},
		{name: "post_date", to: start, doc: "the start time of `future` coupons"},
		{name: "date_created", to: start, doc: "the same in the fields of the REST API"},
		{name: "usage_limit", to: uses, parse: limit, doc: "the usage limit; empty or 0 for unlimited"},
		{name: "usage_limit_per_user", to: perCustomer, parse: limit, doc: "the usage limit per customer"},
		{name: "usage_count", to: used, parse: count, doc: "the usage count"},
		{name: "_used_by", to: usedBy, doc: "past users, by `source_id` (their WooCommerce ID) or email"},
		{name: "date_expires", score: 1, to: end, parse: startOfDay, doc: "the expiration date; codes expire at the start of that day, as in WooCommerce"},
		{name: "expiry_date", to: end, doc: "the same, if there is no `date_expires`"},
		{name: "date_expires_gmt", to: end, doc: "the same in UTC, if there is no other"},
		{name: "customer_email", to: holderEmail, doc: "the owner; only this customer can use the code. Several addresses become a condition"},
		{name: "email_restrictions", score: 1, to: holderEmail, doc: "the owner; only this customer can use the code. Several addresses become a condition"},
		{name: "minimum_amount", to: minimumAmount, parse: orderAmount, doc: "the minimum order amount"},
		{name: "maximum_amount", to: maximumAmount, parse: orderAmount, doc: "the maximum order amount"},
		{name: "product_ids", to: applicableTo, parse: maybeUnsupported, doc: "the products it applies to; with `fixed_cart` the order must contain one of them"},
		{name: "exclude_product_ids|excluded_product_ids", to: withoutProducts, parse: maybeUnsupported, doc: "the products it excludes: with `fixed_cart` the order must not contain them; **lost** with other types"},
		{name: "product_SKUs", parse: maybeUnsupported, doc: "the products it applies to, if the file has no IDs"},
		{name: "exclude_product_SKUs", parse: maybeUnsupported, doc: "the products it excludes, if the file has no IDs"},
		{name: "product_categories|exclude_product_categories|excluded_product_categories", parse: unsupported, doc: "included or excluded categories"},
		{name: "limit_usage_to_x_items", score: 1, parse: unsupported, doc: "the number of items it applies to"},
		{name: "exclude_sale_items", parse: unsupported, doc: "the exclusion of sale items"},
		{name: "individual_use", score: 1, parse: unsupported, doc: "individual use only, which Scrip controls with stacking rules"},
		{name: "free_shipping", parse: unsupported, doc: "free shipping in addition to a discount. A code with only free shipping keeps it but loses its shipping zones"},
		{name: "sc_restrict_to_new_user", to: firstOrder, parse: onlyYes, doc: "for a customer's first order"},
		{name: "sc_disable_email_restriction", doc: "`yes`: anyone can use the store credit"},
		{name: "meta_data", parse: unsupported, doc: "the settings of plugins, which may restrict the code"},
		{name: "date_created_gmt|date_modified|date_modified_gmt|_links|ID|post_author|post_parent|menu_order|sc_coupon_validity|validity_suffix|auto_generate_coupon|coupon_title_prefix|" +
			"coupon_title_suffix|is_pick_price_of_product|sc_is_visible_storewide", parse: ignored, doc: "not needed"},
	},
	sets:         []target{kind, active, used, giftBalance, effect, unitType, start, end, onlyEmails, withProducts},
	required:     []string{"discount_type", "coupon_amount|amount"},
	finish:       finishWooCommerce,
	addsShipping: true,
	notes: []string{"codes expire at the start of their expiration day, as in WooCommerce",
		"products and customers are identified by their WooCommerce IDs: use the same IDs in your orders"},
}

func finishWooCommerce(r *row) (rejection string) {
	switch state := firstNonEmpty(r.cell("post_status"), r.cell("status")); strings.ToLower(state) {
	case "", "publish":
	case "future":
		r.startFutureCoupon()
	case "trash":
		return "is in the shop's trash"
	default: // draft, pending, private
		r.out[status] = state
	}
	r.endCoupon()
	if users := usersOf(r.cell("_used_by")); users != "" {
		r.out[usedBy] = users
	}
	credit := couponType(r) == "smart_coupon"
	if emails := firstNonEmpty(r.cell("customer_email"), r.cell("email_restrictions")); !isNeutral(emails) && !(credit && isYes(r.cell("sc_disable_email_restriction"))) {
		found := email.FindAllString(emails, -1)
		if len(found) == 1 && !strings.Contains(emails, "*") {
			r.out[holderEmail] = found[0]
		} else {
			r.out[onlyEmails] = strings.Join(found, "|")
		}
	}
	off := firstNonEmpty(r.cell("coupon_amount"), r.cell("amount"))
	number, _ := parseDecimal(off)
	ships := !credit && isYes(r.cell("free_shipping")) && (off == "" || number == "0")
	if r.couponProducts(ships || couponType(r) == "fixed_cart"); ships {
		r.loseSaleExclusion()
		return r.setFreeShipping()
	}
	r.couponShipping(credit)
	switch how := couponType(r); how {
	case "percent", "percent_product":
		return r.setDiscount(percentOff, off)
	case "fixed_cart":
		return r.setDiscount(amountOff, off)
	case "fixed_product":
		r.out[effect] = ofEveryUnit
		return r.setDiscount(amountOff, off)
	case "smart_coupon":
		r.loseSaleExclusion()
		r.out[kind] = giftCard
		r.out[giftBalance], rejection = r.amount(firstNonEmpty(off, "0"))
		return rejection
	default:
		return "has the unsupported discount type " + truncate(how)
	}
}

// startFutureCoupon sets the start of a scheduled coupon, or disables it if the file has none.
func (r *row) startFutureCoupon() {
	if at := firstNonEmpty(r.cell("post_date"), r.cell("date_created")); !isNull(at) {
		r.out[start] = normalizeTime(at, true)
	} else {
		r.out[active] = disabled
	}
}

// endCoupon sets the expiration from another column if date_expires has none.
func (r *row) endCoupon() {
	local, utc := r.cell("expiry_date"), r.cell("date_expires_gmt")

	switch {
	case r.out[end] != "":
	case !isNull(local):
		r.out[end] = normalizeTime(local, true)
	case !isNull(utc):
		r.out[end] = inUTC(normalizeTime(utc, true))
	}
}

// couponShipping handles the free shipping of a coupon that has a value. A gift card cannot keep it.
func (r *row) couponShipping(isCredit bool) {
	switch cell := r.cell(shippingColumn); {
	case isYes(cell) && !isCredit:
		r.addFreeShipping()
	case !isNeutral(cell):
		r.addLoss(shippingColumn, "free shipping")
	}
}

// couponType also accepts the admin UI's labels.
func couponType(r *row) string {
	input := r.cell("discount_type")
	switch fold(input) {
	case "percentagediscount":
		return "percent"
	case "fixedcartdiscount":
		return "fixed_cart"
	case "fixedproductdiscount":
		return "fixed_product"
	case "storecreditgiftcertificate":
		return "smart_coupon"
	}
	return input
}

// couponProducts imports product restrictions as order conditions for cart discounts, and as
// targets otherwise.
func (r *row) couponProducts(cart bool) {
	for _, by := range []struct {
		ids, skus string
		whole     target // for cart discounts
		items     target // for item discounts
	}{{"product_ids", "product_SKUs", withProducts, applicableTo}, {"exclude_product_ids", "exclude_product_SKUs", withoutProducts, noTarget}} {
		to, column := by.items, by.ids
		if cart {
			to = by.whole
		}
		if r.cell(by.ids) == "" && !isNeutral(r.cell(by.skus)) {
			to, column = noTarget, by.skus
		}
		switch list := r.cell(column); {
		case isNeutral(list):
		case to == noTarget || couponType(r) == "smart_coupon":
			r.addLoss(column, "the products it applies to or excludes")
		default:
			r.out[to] = strings.Join(strings.FieldsFunc(list, func(c rune) bool { return strings.ContainsRune("|,; []'\"", c) }), "|")
			if to == applicableTo {
				r.out[effect] = ofItems // may be overridden by the discount type
			}
		}
	}
}

func isYes(cell string) bool { flag, _ := yesNo(cell); return flag == enabled }

// email also matches inside PHP-serialized lists.
var email = regexp.MustCompile(`[^\s,;|"'<>:(){}]+@[^\s,;|"'<>:(){}]+`)

// usersOf converts a list of IDs or emails, one per use, to a Redeemed By cell.
func usersOf(list string) string {
	type user struct {
		SourceID string `json:"source_id,omitempty"`
		Email    string `json:"email,omitempty"`
		Quantity int64  `json:"quantity"`
	}
	var users []*user
	known := map[string]*user{}
	for entry := range strings.FieldsFuncSeq(list, func(c rune) bool { return strings.ContainsRune("|,; []'\"", c) }) {
		if known[entry] == nil {
			known[entry] = &user{SourceID: entry}
			if strings.Contains(entry, "@") {
				known[entry] = &user{Email: entry}
			}
			users = append(users, known[entry])
		}
		known[entry].Quantity++
	}
	if users == nil {
		return ""
	}
	text, _ := json.Marshal(users) // cannot fail
	return string(text)
}
