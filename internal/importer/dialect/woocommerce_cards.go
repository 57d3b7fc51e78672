package dialect

import (
	"regexp"

	"github.com/scrip-engine/scrip/internal/importer/spelling"
)

var woocommerceCards = system{
	name:    "woocommerce-gift-cards",
	family:  "woocommerce",
	title:   "WooCommerce Gift Cards",
	about:   "Gift Cards → Export, in the official plugin. Export in English: the plugin translates its headers.",
	guarded: true,
	columns: []column{
		{name: "Code", to: code, how: text, says: "the code"},
		{name: "Balance", to: giftBalance, how: money, says: "the remaining balance"},
		{name: "Issued value", mark: 1, to: giftAmount, how: money, says: "the initial balance"},
		{name: "Currency", to: currency, how: word, says: "the currency"},
		{name: "Expiration date", to: end, how: morning, says: "the expiration date; 0 for none"},
		{name: "Status", to: active, how: state, says: "`on` or `off`"},
		{name: "Redeemed by user", mark: 1, to: holder, says: "the owner who added the card to their account and is its only user; 0 for none"},
		{name: "Recipient|Sender|Sender E-mail", how: somebody, says: "skipped, because it would be visible to anyone who can see the code"},
		{name: "Message", how: kept, says: "kept as metadata"},
		{name: "Order item ID|Template ID", mark: 1, how: left, says: "not needed"},
		{name: "ID|Order ID|Create date|Delivery date|Redeemed date|Delivered|Virtual|Activities|Meta: *", how: left, says: "not needed"},
	},
	sets:  []target{kind},
	needs: []string{"Balance"},
	finish: func(r *row) string {
		r.out[kind] = giftCard
		if who := r.theirs("Redeemed by user"); !neutral(who) {
			r.out[holder] = spelling.Whole(who)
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
		{name: "Code", to: code, how: text, says: "the code"},
		{name: "Current balance", mark: 1, to: giftBalance, how: money, says: "the remaining balance"},
		{name: "Amount", to: giftAmount, how: money, says: "the initial balance"},
		{name: "Expiration date", to: end, says: "the last valid day; two-digit years come first"},
		{name: "Sender's name|Recipient's name|Recipient's email", mark: 1, how: somebody, says: "skipped, because it would be visible to anyone who can see the code"},
		{name: "Message|Internal note", mark: 1, how: kept, says: "kept as metadata"},
		{name: "Order ID|Gift Card ID|Delivery date", how: left, says: "not needed"},
	},
	sets:  []target{kind},
	needs: []string{"Current balance"},
	finish: func(r *row) string {
		r.out[kind] = giftCard
		if cell := r.theirs("Expiration date"); shortYear.MatchString(cell) {
			r.out[end] = "20" + cell
		} else if !none(cell) {
			r.out[end] = when(cell, false)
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
	only:   true,
	columns: []column{
		{name: "number", mark: 1, to: code, how: text, says: "the code"},
		{name: "balance", to: giftBalance, how: money, says: "the remaining balance"},
		{name: "expiration_date", to: end, how: morning, says: "the expiration date"},
		{name: "recipient_email", mark: 1, how: somebody, says: "skipped, because it would be visible to anyone who can see the code"},
	},
	sets:   []target{kind},
	needs:  []string{"balance"},
	finish: onlyCards,
}

func onlyCards(r *row) (refused string) {
	r.out[kind] = giftCard
	return ""
}
