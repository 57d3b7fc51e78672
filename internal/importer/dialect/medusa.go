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
		{name: "code", to: code, how: text, says: "the code"},
		{name: "is_automatic", mark: 1, says: "automatic promotions are rejected"},
		{name: "promotion_type", says: "`standard`; others are rejected"},
		{name: "target_type", mark: 1, says: "`order` or `items`; others are rejected"},
		{name: "method", says: "`percentage` or `fixed`"},
		{name: "value", to: value, says: "the discount"},
		{name: "currency_code", to: currency, says: "the currency of an amount"},
		{name: "allocation", mark: 1, says: "with `each` and `once`, the amount applies per unit"},
		{name: "usage_limit", to: uses, how: limit, says: "the usage limit"},
		{name: "used", to: used, how: count, says: "the usage count"},
		{name: "status", to: active, says: "whether the code is active"},
		{name: "starts_at", to: start, how: morning, says: "the start time"},
		{name: "ends_at", to: end, how: morning, says: "the expiration date"},
		{name: "max_quantity", how: lost, says: "the maximum number of discounted units"},
		{name: "rules", how: lost, says: "customer, region or channel restrictions"},
		{name: "target_rules", how: lost, says: "the products it applies to"},
		{name: "campaign_budget", how: lost, says: "the budget of its campaign"},
		{name: "is_tax_inclusive", mark: 1, how: loses, says: "whether the amount excludes tax"},
	},
	proof:  3,
	sets:   []target{kind, discountType, value, effect},
	needs:  []string{"method", "value", "target_type", "rules", "target_rules"},
	finish: finishMedusa,
}

func finishMedusa(r *row) (refused string) {
	if r.has("status") {
		if r.out[active] = worksNot; r.theirs("status") == "active" {
			r.out[active] = works
		}
	}
	switch what, target := r.theirs("promotion_type"), r.theirs("target_type"); {
	case yes(r.theirs("is_automatic")):
		return "is an automatic discount: create a promotion for it"
	case r.theirs("usage_limit") == "0":
		return "has a usage limit of 0 and cannot be used"
	case what == "buyget":
		return r.buysAndGets()
	case what != "" && what != "standard":
		return "has the unsupported type " + short(what)
	case target != "order" && target != "items":
		return "has the unsupported type " + short(target)
	}
	switch method := r.theirs("method"); method {
	case "percentage":
		return r.takes(percentOff, r.theirs("value"))
	case "fixed":
		if r.has("is_tax_inclusive") && !yes(r.theirs("is_tax_inclusive")) {
			r.lose("is_tax_inclusive", r.o.sys.says("is_tax_inclusive"))
		}
		if each := r.theirs("allocation"); r.theirs("target_type") == "items" && (each == "each" || each == "once") {
			r.out[effect] = ofEveryUnit
		}
		r.out[currency] = strings.ToUpper(r.theirs("currency_code"))
		return r.takes(amountOff, r.theirs("value"))
	default:
		return "has the unsupported type " + short(method)
	}
}
