package origin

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
		{name: "is_automatic", mark: 1, says: "promotions that apply by themselves are refused"},
		{name: "promotion_type", says: "`standard`; others are refused"},
		{name: "target_type", mark: 1, says: "`order` or `items`; others are refused"},
		{name: "method", says: "`percentage` or `fixed`"},
		{name: "value", to: value, says: "the discount"},
		{name: "currency_code", to: currency, says: "the currency of an amount"},
		{name: "allocation", mark: 1, says: "with `each` and `once` an amount is off each unit"},
		{name: "usage_limit", to: uses, how: limit, says: "how often the code can be used"},
		{name: "used", to: used, how: count, says: "how often it was used"},
		{name: "status", to: active, says: "whether it works"},
		{name: "starts_at", to: start, how: morning, says: "the first instant"},
		{name: "ends_at", to: end, how: morning, says: "the end"},
		{name: "max_quantity", how: lost, says: "for how many units it is at most"},
		{name: "rules", how: lost, says: "the customers, regions or channels that it is for"},
		{name: "target_rules", how: lost, says: "the products that it is for"},
		{name: "campaign_budget", how: lost, says: "the budget of its campaign"},
		{name: "is_tax_inclusive", mark: 1, how: loses, says: "that an amount is without tax"},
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
		return "applies by itself, so make a promotion of it"
	case r.theirs("usage_limit") == "0":
		return "has a limit of 0, with which nobody can use it"
	case what == "buyget":
		return r.buysAndGets()
	case what != "" && what != "standard":
		return "is of the type " + short(what) + ", which is no discount of an order here"
	case target != "order" && target != "items":
		return "is of the type " + short(target) + ", which is no discount of an order here"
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
		return "is of the type " + short(method) + ", which is no discount of an order here"
	}
}
