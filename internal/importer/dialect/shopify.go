package dialect

import (
	"fmt"
	"strings"
)

var shopifyDiscounts = system{
	name:   "shopify",
	family: "shopify",
	title:  "Shopify discounts",
	about:  "Discounts → Export. The file has no per-customer usage.",
	columns: []column{
		{name: "Name", to: code, how: text, says: "the code"},
		{name: "Value", to: value, says: "the discount: -15.0 is 15 percent or 15.00 off"},
		{name: "Value Type", mark: 1, to: discountType, says: "`percentage` or `fixed_amount`"},
		{name: "Type", how: loses, says: "`Amount Off`, or `Free Shipping`, whose countries and highest rate are **lost**. `Buy X Get Y` needs a correction; codes of apps are rejected"},
		{name: "Times Used In Total", mark: 2, to: used, how: count, says: "the usage count"},
		{name: "Usage Limit Per Code", mark: 1, to: uses, how: limit, says: "the usage limit; empty for unlimited"},
		{name: "Applies Once Per Customer", mark: 1, to: perCustomer, says: "one use per customer"},
		{name: "Status", to: status, says: "an expired code without an expiration date is disabled"},
		{name: "Start", to: start, how: moment, says: "the start time"},
		{name: "End", to: end, how: moment, says: "the expiration date"},
		{name: "Discount Class", mark: 1, how: loses, says: "the discount applies to some products, which the file does not list"},
		{name: "Minimum Purchase Requirements", mark: 1, to: minimumAmount, how: loses, says: "the minimum order amount, such as `30.0`. Without " +
			"a decimal point it may be a quantity: write `30 EUR` for an amount"},
		{name: "Customer Selection", mark: 1, how: lost, says: "the eligible customers, which the file does not list"},
		{name: "Combines with Order Discounts|Combines with Product Discounts|Combines with Shipping Discounts", mark: 1, how: left,
			says: "ignored: combinations are set by the project's stacking rules"},
		{name: "Context", how: left, says: "not needed"},
	},
	sets:   []target{kind, active, status, discountType, value, minimumAmount, perCustomer, effect, unitType},
	needs:  []string{"Value Type", "Value"},
	finish: finishShopify,
}

func finishShopify(r *row) (refused string) {
	gives := fold(r.theirs("Type"))
	switch gives {
	case "", "amountoff", "buyxgety":
	case "freeshipping":
		r.lose("Type", "free shipping may be limited by country or rate, which the file does not specify")
	default:
		return "is an app discount, whose terms are not in the file"
	}
	if strings.Contains(r.out[code], " ") {
		return "is the title of an automatic discount, not a code: create a promotion for it"
	}
	if class := fold(r.theirs("Discount Class")); class != "" && class != "order" && gives != "freeshipping" {
		r.lose("Discount Class", r.o.sys.says("Discount Class"))
	}
	if least := r.theirs("Minimum Purchase Requirements"); !neutral(least) && strings.Trim(least, "0123456789") != "" {
		amount, bad := r.amount(least)
		if bad != "" {
			return fmt.Sprintf("has the minimum %q: %s", short(least), bad)
		}
		r.out[minimumAmount] = amount
	} else if !neutral(least) {
		r.lose("Minimum Purchase Requirements", "may be an amount or a number of items: write 30 EUR, in your currency, for an amount")
	}
	if cell := r.theirs("Applies Once Per Customer"); !neutral(cell) {
		r.out[perCustomer] = "1"
	}
	switch state := r.theirs("Status"); fold(state) {
	case "", "active", "scheduled":
	case "expired":
		if r.out[end] == "" {
			r.out[active] = worksNot
		}
	default:
		r.out[status] = state
	}
	switch what := fold(r.theirs("Value Type")); {
	case gives == "freeshipping":
		return r.shipsFree()
	case gives == "buyxgety":
		return r.buysAndGets()
	case what == "percentage":
		return r.takes(percentOff, r.theirs("Value"))
	case what == "fixedamount":
		return r.takes(amountOff, r.theirs("Value"))
	default:
		return "has the value type " + short(r.theirs("Value Type")) + ", whose discount is not in the file"
	}
}

var shopifyCards = system{
	name:   "shopify-gift-cards",
	family: "shopify",
	title:  "Shopify gift cards",
	about: "Products → Gift cards → Export. The export has only the last four characters of each code. Add a `Code` column with the " +
		"full codes from your own records.",
	columns: []column{
		{name: "Code", to: code, how: text, says: "the full code, in a column that you add"},
		{name: "Last Characters", mark: 2, says: "must be the end of the code"},
		{name: "Balance", to: giftBalance, how: money, says: "the remaining balance"},
		{name: "Initial Value", to: giftAmount, how: money, says: "the initial balance"},
		{name: "Currency", to: currency, how: word, says: "the currency"},
		{name: "Expires On", to: end, how: moment, says: "the last valid day"},
		{name: "Enabled?", mark: 1, to: active, how: state, says: "whether the card is active"},
		{name: "Expired?", mark: 1, says: "expired cards cannot be redeemed"},
		{name: "Customer Name|Email", how: somebody, says: "skipped, because it would be visible to anyone who can see the code"},
		{name: "Order Name|Note", how: kept, says: "kept as metadata"},
		{name: "Id|Created At|Disabled At", how: left, says: "not needed"},
	},
	sets:   []target{kind, active},
	needs:  []string{"Balance"},
	finish: finishShopifyCard,
	refused: "the file has only the last characters of each code: add a Code " +
		"column with the full codes from your own records, or issue and send new cards",
}

func finishShopifyCard(r *row) (refused string) {
	r.out[kind] = giftCard
	if ends := r.theirs("Last Characters"); !strings.HasSuffix(fold(r.out[code]), fold(ends)) {
		return "has the code " + short(r.out[code]) + ", which does not end in " + short(ends)
	}
	if yes(r.theirs("Expired?")) {
		r.out[active] = worksNot
	}
	return ""
}
