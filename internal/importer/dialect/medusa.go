package dialect

import "strings"

var medusa = system{
	name:  "medusa",
	title: "Medusa promotions",
	about: "From PostgreSQL, with `psql --csv` and the query `SELECT p.code, p.status, p.is_automatic, p.is_tax_inclusive, p.type AS promotion_type, " +
		"p.limit AS usage_limit, p.used, m.type AS method, m.value, m.currency_code, m.target_type, m.allocation, m.max_quantity, c.starts_at, c.ends_at, " +
		"b.limit AS campaign_budget, (SELECT count(*) FROM promotion_promotion_rule x JOIN promotion_rule r ON r.id = x.promotion_rule_id " +
		"WHERE x.promotion_id = p.id AND r.deleted_at IS NULL AND r.attribute <> 'currency_code') AS rules, " +
		"(SELECT count(*) FROM application_method_target_rules x WHERE x.application_method_id = m.id) AS target_rules " +
		"FROM promotion p JOIN promotion_application_method m ON m.promotion_id = p.id LEFT JOIN promotion_campaign c ON c.id = p.campaign_id " +
		"LEFT JOIN promotion_campaign_budget b ON b.campaign_id = c.id WHERE p.deleted_at IS NULL AND p.metadata->>'scrip' IS NULL`.",
	unit: Major,
	columns: []column{
		{name: "code", to: code, parse: text, doc: "the code"},
		{name: "is_automatic", score: 1, doc: "automatic promotions are rejected"},
		{name: "promotion_type", doc: "`standard`; others are rejected"},
		{name: "target_type", score: 1, doc: "`order` or `items`; others are rejected"},
		{name: "method", doc: "`percentage` or `fixed`"},
		{name: "value", to: value, doc: "the discount"},
		{name: "currency_code", to: currency, doc: "the currency of an amount"},
		{name: "allocation", score: 1, doc: "with `each` and `once`, the amount applies per unit"},
		{name: "usage_limit", to: uses, parse: limit, doc: "the usage limit"},
		{name: "used", to: used, parse: count, doc: "the usage count"},
		{name: "status", to: active, doc: "whether the code is active"},
		{name: "starts_at", to: start, parse: startOfDay, doc: "the start time"},
		{name: "ends_at", to: end, parse: startOfDay, doc: "the expiration date"},
		{name: "max_quantity", parse: unsupported, doc: "the maximum number of discounted units"},
		{name: "rules", parse: unsupported, doc: "customer, region or channel restrictions"},
		{name: "target_rules", parse: unsupported, doc: "the products it applies to"},
		{name: "campaign_budget", parse: unsupported, doc: "the budget of its campaign"},
		{name: "is_tax_inclusive", score: 1, parse: maybeUnsupported, doc: "whether the amount excludes tax"},
	},
	minScore: 3,
	sets:     []target{kind, discountType, value, effect},
	required: []string{"method", "value", "target_type", "rules", "target_rules"},
	finish:   finishMedusa,
}

func finishMedusa(r *row) (rejection string) {
	if r.has("status") {
		if r.out[active] = disabled; r.cell("status") == "active" {
			r.out[active] = enabled
		}
	}
	switch kind, target := r.cell("promotion_type"), r.cell("target_type"); {
	case isYes(r.cell("is_automatic")):
		return "is an automatic discount: create a promotion for it"
	case r.cell("usage_limit") == "0":
		return "has a usage limit of 0 and cannot be used"
	case kind == "buyget":
		return r.setBuyXGetY()
	case kind != "" && kind != "standard":
		return "has the unsupported type " + truncate(kind)
	case target != "order" && target != "items":
		return "has the unsupported type " + truncate(target)
	}
	switch method := r.cell("method"); method {
	case "percentage":
		return r.setDiscount(percentOff, r.cell("value"))
	case "fixed":
		if r.has("is_tax_inclusive") && !isYes(r.cell("is_tax_inclusive")) {
			r.addLoss("is_tax_inclusive", r.o.sys.describe("is_tax_inclusive"))
		}
		if each := r.cell("allocation"); r.cell("target_type") == "items" && (each == "each" || each == "once") {
			r.out[effect] = ofEveryUnit
		}
		r.out[currency] = strings.ToUpper(r.cell("currency_code"))
		return r.setDiscount(amountOff, r.cell("value"))
	default:
		return "has the unsupported type " + truncate(method)
	}
}
