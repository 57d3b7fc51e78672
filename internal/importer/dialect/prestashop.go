package dialect

import (
	"strings"

	"github.com/scrip-engine/scrip/internal/text/spelling"
)

var prestashop = system{
	name:  "prestashop",
	title: "PrestaShop cart rules",
	about: "Advanced Parameters → Database → SQL Manager, with the query `SELECT * FROM ps_cart_rule`. Currencies are internal IDs, " +
		"so amounts are read in the project's currency. Per-customer usage is not included, so those limits reset.",
	columns: []column{
		{name: "code", to: code, parse: text, doc: "the code; automatic rules have none and are rejected"},
		{name: "reduction_percent", score: 1, to: value, doc: "the percentage off"},
		{name: "reduction_amount", score: 1, to: discountType, parse: fallbackAmount, doc: "the amount off"},
		{name: "quantity", to: uses, doc: "the **remaining** uses: 0 means none"},
		{name: "quantity_per_user", score: 1, to: perCustomer, parse: limit, doc: "the per-customer usage limit"},
		{name: "date_from", to: start, parse: startOfDay, doc: "the start time"},
		{name: "date_to", to: end, parse: startOfDay, doc: "the expiration date"},
		{name: "active", to: active, parse: state, doc: "whether the code is active"},
		{name: "id_customer", to: holder, doc: "the owner; only this customer can use the code. 0 means anyone"},
		{name: "description", to: info, parse: text, doc: "`additional_info`"},
		{name: "minimum_amount", to: minimumAmount, parse: orderAmount, doc: "the minimum order amount"},
		{name: "country_restriction|carrier_restriction|group_restriction|cart_rule_restriction|product_restriction|shop_restriction", parse: unsupported,
			doc: "country, carrier, customer, code, product or shop restrictions, which the file does not list"},
		{name: "reduction_product", parse: unsupported, doc: "the products it applies to"},
		{name: "reduction_exclude_special", parse: unsupported, doc: "the exclusion of sale products"},
		{name: "free_shipping", parse: maybeUnsupported, doc: "free shipping; **lost** if the code also has a discount"},
		{name: "gift_product", parse: unsupported, doc: "a free product"},
		{name: "partial_use", parse: maybeUnsupported, doc: "whether an unused amount becomes a new code"},
		{name: "id_cart_rule", score: 2, parse: ignored, doc: "not needed"},
		{name: "reduction_currency", parse: maybeUnsupported, doc: "the currency of an amount, if the file has several"},
		{name: "minimum_amount_currency", parse: maybeUnsupported, doc: "the currency of the minimum amount, if the file has several"},
		{name: "reduction_tax", parse: maybeUnsupported, doc: "whether the amount excludes tax"},
		{name: "minimum_amount_tax", parse: maybeUnsupported, doc: "whether the minimum amount excludes tax"},
		{name: "priority|minimum_amount_shipping|gift_product_attribute|highlight|date_add|date_upd", parse: ignored, doc: "not needed"},
	},
	sets:         []target{kind, used, discountType, value, effect, unitType},
	required:     []string{"reduction_percent|reduction_amount"},
	finish:       finishPrestaShop,
	addsShipping: true,
	notes: []string{"amounts are read in the project's currency",
		"the file does not list who used a code: per-customer limits are reset"},
}

func finishPrestaShop(r *row) (rejection string) {
	if r.out[code] == "" {
		return "has no code: it is an automatic discount, so create a promotion for it"
	}
	if customer := r.cell("id_customer"); !isNeutral(customer) {
		r.out[holder] = spelling.Whole(customer)
	}
	if uses := r.cell("quantity"); uses != "" {
		if rejection = setRemainingUses(r, uses); rejection != "" {
			return rejection
		}
	}
	percent, amount := r.cell("reduction_percent"), r.cell("reduction_amount")
	r.checkTaxAndCurrency("minimum_amount")
	ships := !isNeutral(r.cell("free_shipping"))
	if ships && !(isNeutral(percent) && isNeutral(amount)) {
		r.addFreeShipping()
	}
	switch {
	case !isNeutral(percent):
		return r.setDiscount(percentOff, percent)
	case !isNeutral(amount):
		if isYes(r.cell("partial_use")) {
			r.addLoss("partial_use", r.o.sys.describe("partial_use"))
		}
		r.checkTaxAndCurrency("reduction_amount")
		return r.setDiscount(amountOff, amount)
	case ships:
		return r.setFreeShipping()
	}
	return "gives no discount"
}

// checkTaxAndCurrency records a loss if an amount excludes tax or differs in currency from other rows.
func (r *row) checkTaxAndCurrency(amount string) {
	if isNeutral(r.cell(amount)) {
		return
	}
	column := strings.TrimSuffix(amount, "_amount")
	if column == "minimum" {
		column = amount
	}
	if currency := column + "_currency"; r.has(currency) && r.differs(currency) {
		r.addLoss(currency, r.o.sys.describe(currency))
	}
	if tax := column + "_tax"; r.cell(tax) != "" && isNeutral(r.cell(tax)) {
		r.addLoss(tax, r.o.sys.describe(tax))
	}
}

// setRemainingUses represents zero remaining uses as a used single-use code.
func setRemainingUses(r *row, left string) (rejection string) {
	left, bad := parseCount(left)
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
