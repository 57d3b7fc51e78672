package dialect

import (
	"regexp"

	"github.com/scrip-engine/scrip/internal/text/spelling"
)

var woocommerceCards = system{
	name:    "woocommerce-gift-cards",
	family:  "woocommerce",
	title:   "WooCommerce Gift Cards",
	about:   "Gift Cards → Export, in the official plugin. Export in English: the plugin translates its headers.",
	escaped: true,
	columns: []column{
		{name: "Code", to: code, parse: text, doc: "the code"},
		{name: "Balance", to: giftBalance, parse: money, doc: "the remaining balance"},
		{name: "Issued value", score: 1, to: giftAmount, parse: money, doc: "the initial balance"},
		{name: "Currency", to: currency, parse: word, doc: "the currency"},
		{name: "Expiration date", to: end, parse: startOfDay, doc: "the expiration date; 0 for none"},
		{name: "Status", to: active, parse: state, doc: "`on` or `off`"},
		{name: "Redeemed by user", score: 1, to: holder, doc: "the owner who added the card to their account and is its only user; 0 for none"},
		{name: "Recipient|Sender|Sender E-mail", parse: personalData, doc: "skipped, because it would be visible to anyone who can see the code"},
		{name: "Message", parse: asMetadata, doc: "kept as metadata"},
		{name: "Order item ID|Template ID", score: 1, parse: ignored, doc: "not needed"},
		{name: "ID|Order ID|Create date|Delivery date|Redeemed date|Delivered|Virtual|Activities|Meta: *", parse: ignored, doc: "not needed"},
	},
	sets:     []target{kind},
	required: []string{"Balance"},
	finish: func(r *row) string {
		r.out[kind] = giftCard
		if customer := r.cell("Redeemed by user"); !isNeutral(customer) {
			r.out[holder] = spelling.Whole(customer)
		}
		return ""
	},
}

var yithCards = system{
	name:   "yith-gift-cards",
	family: "woocommerce",
	title:  "YITH WooCommerce Gift Cards",
	about:  "Gift Cards → Export. Export in English: the plugin translates its headers. Only published cards are in the file.",
	columns: []column{
		{name: "Code", to: code, parse: text, doc: "the code"},
		{name: "Current balance", score: 1, to: giftBalance, parse: money, doc: "the remaining balance"},
		{name: "Amount", to: giftAmount, parse: money, doc: "the initial balance"},
		{name: "Expiration date", to: end, doc: "the last valid day; two-digit years come first"},
		{name: "Sender's name|Recipient's name|Recipient's email", score: 1, parse: personalData, doc: "skipped, because it would be visible to anyone who can see the code"},
		{name: "Message|Internal note", score: 1, parse: asMetadata, doc: "kept as metadata"},
		{name: "Order ID|Gift Card ID|Delivery date", parse: ignored, doc: "not needed"},
	},
	sets:     []target{kind},
	required: []string{"Current balance"},
	finish: func(r *row) string {
		r.out[kind] = giftCard
		if cell := r.cell("Expiration date"); shortYear.MatchString(cell) {
			r.out[end] = "20" + cell
		} else if !isNull(cell) {
			r.out[end] = normalizeTime(cell, false)
		}
		return ""
	},
}

var shortYear = regexp.MustCompile(`^[0-9]{2}-[0-9]{2}-[0-9]{2}$`)

var pwCards = system{
	name:   "pw-gift-cards",
	family: "woocommerce",
	title:  "PW WooCommerce Gift Cards",
	about:  "`pw-gift-cards-export.csv`, which has the active cards. It has no initial balances.",
	strict: true,
	columns: []column{
		{name: "number", score: 1, to: code, parse: text, doc: "the code"},
		{name: "balance", to: giftBalance, parse: money, doc: "the remaining balance"},
		{name: "expiration_date", to: end, parse: startOfDay, doc: "the expiration date"},
		{name: "recipient_email", score: 1, parse: personalData, doc: "skipped, because it would be visible to anyone who can see the code"},
	},
	sets:     []target{kind},
	required: []string{"balance"},
	finish:   onlyCards,
}

func onlyCards(r *row) (rejection string) {
	r.out[kind] = giftCard
	return ""
}
