package origin

import (
	"strings"

	"github.com/scrip-engine/scrip/internal/spelling"
)

var prestashop = system{
	name:  "prestashop",
	title: "PrestaShop cart rules",
	about: "Advanced Parameters → Database → SQL Manager, with the query `SELECT * FROM ps_cart_rule`. Currencies are internal IDs, " +
		"so amounts are read in the project's currency. Per-customer usage is not included, so those limits reset.",
	columns: []column{
		{name: "code", to: code, how: text, says: "the code; rules without one apply by themselves and are refused"},
		{name: "reduction_percent", mark: 1, to: value, says: "the discount in per cent"},
		{name: "reduction_amount", mark: 1, to: discountType, how: either, says: "or as an amount"},
		{name: "quantity", to: uses, says: "how many uses are **left**: 0 is used up"},
		{name: "quantity_per_user", mark: 1, to: perCustomer, how: limit, says: "how often each customer can use it"},
		{name: "date_from", to: start, how: morning, says: "the first instant"},
		{name: "date_to", to: end, how: morning, says: "the end"},
		{name: "active", to: active, how: state, says: "whether it works"},
		{name: "id_customer", to: holder, says: "the holder, who alone can use the code; 0 for everybody"},
		{name: "description", to: info, how: text, says: "`additional_info`"},
		{name: "minimum_amount", to: minimumAmount, how: atLeast, says: "the least that an order must cost"},
		{name: "country_restriction|carrier_restriction|group_restriction|cart_rule_restriction|product_restriction|shop_restriction", how: lost,
			says: "countries, carriers, customers, codes, products or shops that it is for, which the file does not name"},
		{name: "reduction_product", how: lost, says: "the products that it is for"},
		{name: "reduction_exclude_special", how: lost, says: "that it is not for reduced products"},
		{name: "free_shipping", how: loses, says: "free shipping; **lost** beside a discount"},
		{name: "gift_product", how: lost, says: "a free product"},
		{name: "partial_use", how: loses, says: "that what an order leaves of an amount becomes a new code"},
		{name: "id_cart_rule", mark: 2, how: left, says: "not needed"},
		{name: "reduction_currency", how: loses, says: "the currency of an amount, if the file has several"},
		{name: "minimum_amount_currency", how: loses, says: "that of the least amount, if the file has several"},
		{name: "reduction_tax", how: loses, says: "that an amount is without tax"},
		{name: "minimum_amount_tax", how: loses, says: "that the least amount is without tax"},
		{name: "priority|minimum_amount_shipping|gift_product_attribute|highlight|date_add|date_upd", how: left, says: "not needed"},
	},
	sets:   []target{kind, used, discountType, value, effect, unitType},
	needs:  []string{"reduction_percent|reduction_amount"},
	finish: finishPrestaShop,
	notes: []string{"amounts are taken for the project's currency",
		"the file does not say who used a code: limits for each customer begin again"},
}

func finishPrestaShop(r *row) (refused string) {
	if r.out[code] == "" {
		return "has no code: it applies by itself, so make a promotion of it"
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

// ofMoney notices what an amount is there and would not be here: in another currency than the others, or without tax.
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

// leaves sets how many uses are left. A code without one was used up by the first.
func leaves(r *row, left string) (refused string) {
	left, bad := whole(left)
	if bad != "" {
		return "has no number of uses: write one like 100"
	}
	r.out[uses] = left
	if left == "0" {
		r.out[uses], r.out[used] = "1", "1"
		r.out[perCustomer] = "" // nobody can use it again, so nobody needs to know who did
	}
	return ""
}
