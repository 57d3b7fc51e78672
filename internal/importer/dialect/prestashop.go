package dialect

import (
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/spelling"
)

var prestashop = system{
	name:  "prestashop",
	title: "PrestaShop cart rules",
	about: "Advanced Parameters → Database → SQL Manager, with the query `SELECT * FROM ps_cart_rule`. Currencies are internal IDs, " +
		"so amounts are read in the project's currency. Per-customer usage is not included, so those limits reset.",
	columns: []column{
		{name: "code", to: code, how: text, says: "the code; automatic rules have none and are rejected"},
		{name: "reduction_percent", mark: 1, to: value, says: "the percentage off"},
		{name: "reduction_amount", mark: 1, to: discountType, how: either, says: "the amount off"},
		{name: "quantity", to: uses, says: "the **remaining** uses: 0 means none"},
		{name: "quantity_per_user", mark: 1, to: perCustomer, how: limit, says: "the per-customer usage limit"},
		{name: "date_from", to: start, how: morning, says: "the start time"},
		{name: "date_to", to: end, how: morning, says: "the expiration date"},
		{name: "active", to: active, how: state, says: "whether the code is active"},
		{name: "id_customer", to: holder, says: "the owner; only this customer can use the code. 0 means anyone"},
		{name: "description", to: info, how: text, says: "`additional_info`"},
		{name: "minimum_amount", to: minimumAmount, how: atLeast, says: "the minimum order amount"},
		{name: "country_restriction|carrier_restriction|group_restriction|cart_rule_restriction|product_restriction|shop_restriction", how: lost,
			says: "country, carrier, customer, code, product or shop restrictions, which the file does not list"},
		{name: "reduction_product", how: lost, says: "the products it applies to"},
		{name: "reduction_exclude_special", how: lost, says: "the exclusion of sale products"},
		{name: "free_shipping", how: loses, says: "free shipping; **lost** if the code also has a discount"},
		{name: "gift_product", how: lost, says: "a free product"},
		{name: "partial_use", how: loses, says: "whether an unused amount becomes a new code"},
		{name: "id_cart_rule", mark: 2, how: left, says: "not needed"},
		{name: "reduction_currency", how: loses, says: "the currency of an amount, if the file has several"},
		{name: "minimum_amount_currency", how: loses, says: "the currency of the minimum amount, if the file has several"},
		{name: "reduction_tax", how: loses, says: "whether the amount excludes tax"},
		{name: "minimum_amount_tax", how: loses, says: "whether the minimum amount excludes tax"},
		{name: "priority|minimum_amount_shipping|gift_product_attribute|highlight|date_add|date_upd", how: left, says: "not needed"},
	},
	sets:   []target{kind, used, discountType, value, effect, unitType},
	needs:  []string{"reduction_percent|reduction_amount"},
	finish: finishPrestaShop,
	notes: []string{"amounts are read in the project's currency",
		"the file does not list who used a code: per-customer limits are reset"},
}

func finishPrestaShop(r *row) (refused string) {
	if r.out[code] == "" {
		return "has no code: it is an automatic discount, so create a promotion for it"
	}
	if who := r.theirs("id_customer"); !neutral(who) {
		r.out[holder] = spelling.Whole(who)
	}
	if uses := r.theirs("quantity"); uses != "" {
		if refused = leaves(r, uses); refused != "" {
			return refused
		}
	}
	percent, amount := r.theirs("reduction_percent"), r.theirs("reduction_amount")
	r.ofMoney("minimum_amount")
	ships := !neutral(r.theirs("free_shipping"))
	if ships && !(neutral(percent) && neutral(amount)) {
		r.lose("free_shipping", "free shipping")
	}
	switch {
	case !neutral(percent):
		return r.takes(percentOff, percent)
	case !neutral(amount):
		if yes(r.theirs("partial_use")) {
			r.lose("partial_use", r.o.sys.says("partial_use"))
		}
		r.ofMoney("reduction_amount")
		return r.takes(amountOff, amount)
	case ships:
		return r.shipsFree()
	}
	return "gives no discount"
}

// ofMoney records a loss if an amount excludes tax or differs in currency from other rows.
func (r *row) ofMoney(amount string) {
	if neutral(r.theirs(amount)) {
		return
	}
	column := strings.TrimSuffix(amount, "_amount")
	if column == "minimum" {
		column = amount
	}
	if currency := column + "_currency"; r.has(currency) && r.differs(currency) {
		r.lose(currency, r.o.sys.says(currency))
	}
	if tax := column + "_tax"; r.theirs(tax) != "" && neutral(r.theirs(tax)) {
		r.lose(tax, r.o.sys.says(tax))
	}
}

// leaves represents zero remaining uses as a used single-use code.
func leaves(r *row, left string) (refused string) {
	left, bad := whole(left)
	if bad != "" {
		return "has no usage limit: enter a number such as 100"
	}
	r.out[uses] = left
	if left == "0" {
		r.out[uses], r.out[used] = "1", "1"
		r.out[perCustomer] = "" // irrelevant once exhausted
	}
	return ""
}
