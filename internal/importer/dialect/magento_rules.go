package dialect

import (
	"strings"

	"github.com/scrip-engine/scrip/internal/text/spelling"
)

var magentoRules = system{
	name:   "magento-rules",
	family: "magento",
	title:  "Magento and Adobe Commerce cart price rules",
	about: "Export codes and their terms from the database: `SELECT code, usage_limit, usage_per_customer, " +
		"salesrule_coupon.times_used, from_date, to_date, is_active, simple_action, discount_amount, discount_qty, " +
		"apply_to_shipping, stop_rules_processing, discount_step, conditions_serialized, actions_serialized FROM salesrule JOIN salesrule_coupon USING (rule_id)`. " +
		"Customer group restrictions are not included.",
	columns: []column{
		{name: "code|coupon_code", to: code, parse: text, doc: "the code"},
		{name: "simple_action", score: 2, to: discountType, doc: "`by_percent`, `by_fixed` or `cart_fixed`; others are rejected"},
		{name: "discount_amount", to: value, doc: "the discount"},
		{name: "usage_limit|uses_per_coupon", to: uses, parse: limit, doc: "the usage limit; empty or 0 for unlimited"},
		{name: "usage_per_customer|uses_per_customer", to: perCustomer, parse: limit, doc: "the usage limit per customer"},
		{name: "times_used", to: used, parse: count, doc: "the usage count"},
		{name: "from_date", to: start, parse: timestamp, doc: "the first valid day"},
		{name: "to_date", to: end, parse: timestamp, doc: "the last valid day"},
		{name: "expiration_date", to: end, doc: "the same, if there is no `to_date`"},
		{name: "is_active", to: active, parse: state, doc: "whether the code is active"},
		{name: "name", to: info, parse: text, doc: "`additional_info`"},
		{name: "conditions_serialized", parse: maybeUnsupported, doc: "conditions on the order"},
		{name: "actions_serialized", parse: maybeUnsupported, doc: "the products it applies to"},
		{name: "discount_qty", parse: unsupported, doc: "the number of items it applies to"},
		{name: "apply_to_shipping", parse: unsupported, doc: "whether it also applies to shipping"},
		{name: "stop_rules_processing", parse: unsupported, doc: notCombinable},
		{name: "product_ids", parse: unsupported, doc: "the products it applies to"},
		{name: "discount_step", parse: maybeUnsupported, doc: "that it applies only to full sets of items"},
		{name: "updated_in", parse: maybeUnsupported, doc: "the scheduled update that replaces these terms"},
		{name: "rule_id|coupon_id|description|is_advanced|sort_order|is_rss|coupon_type|use_auto_generation|" +
			"simple_free_shipping|is_primary|created_at|type|generated_by_dotmailer|row_id|created_in", parse: ignored, doc: "not needed"},
	},
	sets:     []target{kind, discountType, value, effect},
	required: []string{"discount_amount"},
	finish:   finishMagentoRule,
	notes:    []string{"the file does not include customer group or website restrictions"},
}

func finishMagentoRule(r *row) (rejection string) {
	if r.out[code] == "" {
		return "has no code: it is an automatic discount, so create a promotion for it"
	}
	r.couponEnd()
	for _, column := range []string{"conditions_serialized", "actions_serialized"} {
		if hasConditions(r.cell(column)) {
			r.addLoss(column, r.o.sys.describe(column))
		}
	}
	r.checkMagentoRule()
	switch how := r.cell("simple_action"); how {
	case "by_percent":
		return r.setDiscount(percentOff, r.cell("discount_amount"))
	case "cart_fixed":
		return r.setDiscount(amountOff, r.cell("discount_amount"))
	case "by_fixed":
		r.out[effect] = ofEveryUnit
		return r.setDiscount(amountOff, r.cell("discount_amount"))
	case "buy_x_get_y":
		return r.setBuyXGetY()
	default:
		return "has the unsupported action " + truncate(how)
	}
}

// checkMagentoRule records the losses of a quantity step and of a scheduled update.
func (r *row) checkMagentoRule() {
	const neverUpdated = "2147483647"

	step := r.cell("discount_step")
	if !isNeutral(step) && spelling.Whole(step) != "1" && r.cell("simple_action") != "buy_x_get_y" {
		r.addLoss("discount_step", r.o.sys.describe("discount_step"))
	}

	if until := r.cell("updated_in"); !isNeutral(until) && spelling.Whole(until) != neverUpdated {
		r.addLoss("updated_in", r.o.sys.describe("updated_in"))
	}
}

// couponEnd sets the last valid day from the coupon table, which stores the start of that day.
func (r *row) couponEnd() {
	if at := r.cell("expiration_date"); r.out[end] == "" && !isNull(at) {
		r.out[end], _, _ = strings.Cut(normalizeTime(at, false), "T")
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
		{name: "code", to: code, parse: text, doc: "the code"},
		{name: "usage_limit", to: uses, parse: limit, doc: "the usage limit; empty or 0 for unlimited"},
		{name: "usage_per_customer", score: 1, to: perCustomer, parse: limit, doc: "the usage limit per customer"},
		{name: "times_used", to: used, parse: count, doc: "the usage count"},
		{name: "expiration_date", to: end, doc: "the last valid day"},
		{name: "rule_id", parse: maybeUnsupported, doc: "the discount of the code, if the file has codes of several rules"},
		{name: "is_primary", score: 1, parse: ignored, doc: "not needed"},
		{name: "coupon_id|created_at|type|generated_by_dotmailer", parse: ignored, doc: "not needed"},
	},
	finish: func(r *row) string {
		r.couponEnd()
		if r.differs("rule_id") {
			r.addLoss("rule_id", r.o.sys.describe("rule_id"))
		}
		return ""
	},
	bare: true,
}
