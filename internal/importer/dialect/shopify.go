package dialect

import (
	"cmp"
	"fmt"
	"strings"
)

var shopifyDiscounts = system{
	name:   "shopify",
	family: "shopify",
	title:  "Shopify discounts",
	about:  "Discounts → Export. The file has no per-customer usage.",
	columns: []column{
		{name: "Name", to: code, parse: text, doc: "the code"},
		{name: "Value", to: value, doc: "the discount: -15.0 is 15 percent or 15.00 off"},
		{name: "Value Type", score: 1, to: discountType, doc: "`percentage` or `fixed_amount`"},
		{name: "Type", parse: maybeUnsupported, doc: "`Amount Off`, or `Free Shipping`, whose countries and highest rate are **lost**. `Buy X Get Y` needs a correction; codes of apps are rejected"},
		{name: "Times Used In Total", score: 2, to: used, parse: count, doc: "the usage count"},
		{name: "Usage Limit Per Code", score: 1, to: uses, parse: limit, doc: "the usage limit; empty for unlimited"},
		{name: "Applies Once Per Customer", score: 1, to: perCustomer, doc: "one use per customer"},
		{name: "Status", to: status, doc: "an expired code without an expiration date is disabled"},
		{name: "Start", to: start, parse: timestamp, doc: "the start time"},
		{name: "End", to: end, parse: timestamp, doc: "the expiration date"},
		{name: "Discount Class", score: 1, parse: maybeUnsupported, doc: "the discount applies to some products, which the file does not list"},
		{name: "Minimum Purchase Requirements", score: 1, to: minimumAmount, parse: maybeUnsupported, doc: "the minimum order amount, such as `30.0`. Without " +
			"a decimal point it may be a quantity: write `30 EUR` for an amount"},
		{name: "Customer Selection", score: 1, parse: unsupported, doc: "the eligible customers, which the file does not list"},
		{name: "Combines with Order Discounts", score: 1, parse: maybeUnsupported, doc: notCombinable},
		{name: "Combines with Product Discounts", score: 1, parse: maybeUnsupported, doc: notCombinable},
		{name: "Combines with Shipping Discounts", score: 1, parse: maybeUnsupported, doc: notCombinable},
		{name: "Context", parse: unsupported, doc: "the eligible markets or customers, which the file does not list"},
	},
	sets:     []target{kind, active, status, discountType, value, minimumAmount, perCustomer, effect, unitType},
	required: []string{"Value Type", "Value"},
	finish:   finishShopify,
}

func finishShopify(r *row) (rejection string) {
	discountType := fold(r.cell("Type"))
	switch discountType {
	case "", "amountoff", "buyxgety":
	case "freeshipping":
		r.addLoss("Type", "free shipping may be limited by country or rate, which the file does not specify")
	default:
		return "is an app discount, whose terms are not in the file"
	}
	if strings.Contains(r.out[code], " ") {
		return "is the title of an automatic discount, not a code: create a promotion for it"
	}
	if class := fold(r.cell("Discount Class")); class != "" && class != "order" && discountType != "freeshipping" {
		r.addLoss("Discount Class", r.o.sys.describe("Discount Class"))
	}
	r.checkShopifyCombinations(discountType == "freeshipping")
	if minimum := r.cell("Minimum Purchase Requirements"); !isNeutral(minimum) && strings.Trim(minimum, "0123456789") != "" {
		amount, bad := r.amount(minimum)
		if bad != "" {
			return fmt.Sprintf("has the minimum %q: %s", truncate(minimum), bad)
		}
		r.out[minimumAmount] = amount
	} else if !isNeutral(minimum) {
		r.addLoss("Minimum Purchase Requirements", "may be an amount or a number of items: write 30 EUR, in your currency, for an amount")
	}
	if cell := r.cell("Applies Once Per Customer"); !isNeutral(cell) {
		r.out[perCustomer] = "1"
	}
	switch state := r.cell("Status"); fold(state) {
	case "", "active", "scheduled":
	case "expired":
		if r.out[end] == "" {
			r.out[active] = disabled
		}
	default:
		r.out[status] = state
	}
	switch valueType := fold(r.cell("Value Type")); {
	case discountType == "freeshipping":
		return r.setFreeShipping()
	case discountType == "buyxgety":
		return r.setBuyXGetY()
	case valueType == "percentage":
		return r.setDiscount(percentOff, r.cell("Value"))
	case valueType == "fixedamount":
		return r.setDiscount(amountOff, r.cell("Value"))
	default:
		return "has the value type " + truncate(r.cell("Value Type")) + ", whose discount is not in the file"
	}
}

// checkShopifyCombinations records a loss unless a code combines with every class of discount. The loss is
// always that of the first such column, so that one answer covers all three.
func (r *row) checkShopifyCombinations(isFreeShipping bool) {
	var first string

	for _, class := range []string{"Order", "Product", "Shipping"} {
		column := "Combines with " + class + " Discounts"
		if !r.has(column) {
			continue
		}

		first = cmp.Or(first, column)

		isMoot := isFreeShipping && class == "Shipping" // shipping cannot be free twice
		if !isMoot && !isYes(r.cell(column)) {
			r.addLoss(first, notCombinable)
		}
	}
}

var shopifyCards = system{
	name:   "shopify-gift-cards",
	family: "shopify",
	title:  "Shopify gift cards",
	about: "Products → Gift cards → Export. The export has only the last four characters of each code. Add a `Code` column with the " +
		"full codes from your own records.",
	columns: []column{
		{name: "Code", to: code, parse: text, doc: "the full code, in a column that you add"},
		{name: "Last Characters", score: 2, doc: "must be the end of the code"},
		{name: "Balance", to: giftBalance, parse: money, doc: "the remaining balance"},
		{name: "Initial Value", to: giftAmount, parse: money, doc: "the initial balance"},
		{name: "Currency", to: currency, parse: word, doc: "the currency"},
		{name: "Expires On", to: end, parse: timestamp, doc: "the last valid day"},
		{name: "Enabled?", score: 1, to: active, parse: state, doc: "whether the card is active"},
		{name: "Expired?", score: 1, doc: "expired cards cannot be redeemed"},
		{name: "Customer Name|Email", parse: personalData, doc: "skipped, because it would be visible to anyone who can see the code"},
		{name: "Order Name|Note", parse: asMetadata, doc: "kept as metadata"},
		{name: "Disabled At", doc: "cards with a date are disabled"},
		{name: "Id|Created At", parse: ignored, doc: "not needed"},
	},
	sets:     []target{kind, active},
	required: []string{"Balance"},
	finish:   finishShopifyCard,
	rejectReason: "the file has only the last characters of each code: add a Code " +
		"column with the full codes from your own records, or issue and send new cards",
}

func finishShopifyCard(r *row) (rejection string) {
	r.out[kind] = giftCard
	if ends := r.cell("Last Characters"); !strings.HasSuffix(fold(r.out[code]), fold(ends)) {
		return "has the code " + truncate(r.out[code]) + ", which does not end in " + truncate(ends)
	}
	if isYes(r.cell("Expired?")) || !isNeutral(r.cell("Disabled At")) {
		r.out[active] = disabled
	}
	return ""
}
