package dialect

import (
	"strings"
)

var magentoRules = system{
	name:   "magento-rules",
	family: "magento",
	title:  "Magento and Adobe Commerce cart price rules",
	about: "Export codes and their terms from the database: `SELECT code, usage_limit, usage_per_customer, " +
		"salesrule_coupon.times_used, from_date, to_date, is_active, simple_action, discount_amount, discount_qty, " +
		"apply_to_shipping, conditions_serialized, actions_serialized FROM salesrule JOIN salesrule_coupon USING (rule_id)`. " +
		"Customer group restrictions are not included.",
	columns: []column{
		{name: "code|coupon_code", to: code, how: text, says: "the code"},
		{name: "simple_action", mark: 2, to: discountType, says: "`by_percent`, `by_fixed` or `cart_fixed`; others are rejected"},
		{name: "discount_amount", to: value, says: "the discount"},
		{name: "usage_limit|uses_per_coupon", to: uses, how: limit, says: "the usage limit; empty or 0 for unlimited"},
		{name: "usage_per_customer|uses_per_customer", to: perCustomer, how: limit, says: "the usage limit per customer"},
		{name: "times_used", to: used, how: count, says: "the usage count"},
		{name: "from_date", to: start, how: moment, says: "the first valid day"},
		{name: "to_date", to: end, how: moment, says: "the last valid day"},
		{name: "expiration_date", to: end, says: "the same, if there is no `to_date`"},
		{name: "is_active", to: active, how: state, says: "whether the code is active"},
		{name: "name", to: info, how: text, says: "`additional_info`"},
		{name: "conditions_serialized", how: loses, says: "conditions on the order"},
		{name: "actions_serialized", how: loses, says: "the products it applies to"},
		{name: "discount_qty", how: lost, says: "the number of items it applies to"},
		{name: "apply_to_shipping", how: lost, says: "whether it also applies to shipping"},
		{name: "rule_id|coupon_id|description|stop_rules_processing|is_advanced|product_ids|sort_order|discount_step|is_rss|coupon_type|use_auto_generation|" +
			"simple_free_shipping|is_primary|created_at|type|generated_by_dotmailer|row_id|created_in|updated_in", how: left, says: "not needed"},
	},
	sets:   []target{kind, discountType, value, effect},
	needs:  []string{"discount_amount"},
	finish: finishMagentoRule,
	notes:  []string{"the file does not include customer group or website restrictions"},
}

func finishMagentoRule(r *row) (refused string) {
	if r.out[code] == "" {
		return "has no code: it is an automatic discount, so create a promotion for it"
	}
	r.couponEnd()
	for _, column := range []string{"conditions_serialized", "actions_serialized"} {
		if hasConditions(r.theirs(column)) {
			r.lose(column, r.o.sys.says(column))
		}
	}
	switch how := r.theirs("simple_action"); how {
	case "by_percent":
		return r.takes(percentOff, r.theirs("discount_amount"))
	case "cart_fixed":
		return r.takes(amountOff, r.theirs("discount_amount"))
	case "by_fixed":
		r.out[effect] = ofEveryUnit
		return r.takes(amountOff, r.theirs("discount_amount"))
	case "buy_x_get_y":
		return r.buysAndGets()
	default:
		return "has the unsupported action " + short(how)
	}
}

// couponEnd sets the last valid day from the coupon table, which stores the start of that day.
func (r *row) couponEnd() {
	if at := r.theirs("expiration_date"); r.out[end] == "" && !none(at) {
		r.out[end], _, _ = strings.Cut(when(at, false), "T")
	}
}

// hasConditions recognizes a non-empty condition tree in JSON or PHP serialization.
func hasConditions(tree string) bool {
	_, conditions, found := strings.Cut(tree, `"conditions"`)
	conditions = strings.TrimLeft(conditions, ": ;")
	return found && !strings.HasPrefix(conditions, "[]") && !strings.HasPrefix(conditions, "null") && !strings.HasPrefix(conditions, "a:0:")
}

var magentoCoupons = system{
	name:   "magento-coupons",
	family: "magento",
	title:  "Magento and Adobe Commerce table of coupons",
	about:  "The `salesrule_coupon` table has no discount values. Pass a matching `--campaign`, or export cart price rules instead.",
	columns: []column{
		{name: "code", to: code, how: text, says: "the code"},
		{name: "usage_limit", to: uses, how: limit, says: "the usage limit; empty or 0 for unlimited"},
		{name: "usage_per_customer", mark: 1, to: perCustomer, how: limit, says: "the usage limit per customer"},
		{name: "times_used", to: used, how: count, says: "the usage count"},
		{name: "expiration_date", to: end, says: "the last valid day"},
		{name: "rule_id", how: loses, says: "the discount of the code, if the file has codes of several rules"},
		{name: "is_primary", mark: 1, how: left, says: "not needed"},
		{name: "coupon_id|created_at|type|generated_by_dotmailer", how: left, says: "not needed"},
	},
	finish: func(r *row) string {
		r.couponEnd()
		if r.differs("rule_id") {
			r.lose("rule_id", r.o.sys.says("rule_id"))
		}
		return ""
	},
	bare: true,
}
