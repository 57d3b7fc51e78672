package dialect

import (
	"strings"

	"github.com/scrip-engine/scrip/internal/text/spelling"
)

var magentoCodes = system{
	name:   "magento",
	family: "magento",
	title:  "Magento and Adobe Commerce coupon codes",
	about: "Cart price rule → Manage Coupon Codes → Export. The file has one rule's codes without their terms. Pass a `--campaign` " +
		"with the same discount, expiration date and limits. Export in English: the headers are in the language of the admin " +
		"user.",
	strict:     true,
	excludedBy: "value discount discounttype percentoff amountoff amount balance",
	columns: []column{
		{name: "Coupon Code", score: 1, to: code, parse: text, doc: "the code"},
		{name: "Times Used", score: 1, to: used, parse: count, doc: "the usage count"},
		{name: "Uses|Used", to: used, doc: "`Yes` is one use, if there is no `Times Used`"},
		{name: "Created|Created On", parse: ignored, doc: "not needed"},
	},
	finish: func(r *row) string {
		if r.out[used] == "" && !isNeutral(r.cell("Uses")) {
			r.out[used] = "1"
		}
		return ""
	},
	bare: true,
}

var mageworxCards = system{
	name:     "mageworx-gift-cards",
	family:   "magento",
	title:    "MageWorx Gift Cards for Magento",
	minScore: 3, // other formats share two of these names
	about:    "`gift_cards_export_file.csv`.",
	columns: []column{
		{name: "Card Code", score: 1, to: code, parse: text, doc: "the code"},
		{name: "Card Balance", score: 1, to: giftBalance, parse: money, doc: "the remaining balance"},
		{name: "Card Amount", score: 1, to: giftAmount, parse: money, doc: "the initial balance"},
		{name: "Card Currency", score: 1, to: currency, parse: word, doc: "the currency"},
		{name: "Card Status", score: 1, to: active, doc: "1 for active cards and 2 for empty ones; others are disabled"},
		{name: "Expiration Date", to: end, parse: timestamp, doc: "the expiration date"},
		{name: "Mail From|Mail To|User Email", parse: personalData, doc: "skipped, because it would be visible to anyone who can see the code"},
		{name: "Message", parse: asMetadata, doc: "kept as metadata"},
		{name: "Store Code", parse: maybeUnsupported, doc: "the store that accepts the card, if the file has several"},
		{name: "Group Name", parse: unsupported, doc: "the customer groups that can use the card"},
		{name: "Card ID|Card Type|Country|State|City|Street|Zip|Phone|Customer ID|Created Date", parse: ignored, doc: "not needed"},
	},
	sets:     []target{kind, active, status},
	required: []string{"Card Balance"},
	finish: func(r *row) string {
		r.out[kind] = giftCard
		r.loseIfMixed("Store Code")
		switch state := spelling.Whole(r.cell("Card Status")); {
		case state == "1", state == "2" && isNeutral(r.cell("Card Balance")):
		case strings.Trim(state, spelling.Digits) == "" && state != "":
			r.out[active] = disabled
		default:
			r.out[status] = state
		}
		return ""
	},
}

var adobeCards = system{
	name:     "adobe-gift-cards",
	family:   "magento",
	title:    "Adobe Commerce gift card accounts",
	minScore: 3,
	about:    "Marketing → Gift Card Accounts → Export.",
	columns: []column{
		{name: "Code", to: code, parse: text, doc: "the code"},
		{name: "Balance", score: 1, to: giftBalance, parse: money, doc: "the remaining balance"},
		{name: "End", score: 1, to: end, parse: timestamp, doc: "the last valid day"},
		{name: "Active", to: active, parse: state, doc: "whether the card is active"},
		{name: "Status", to: status, doc: "cards converted to store credit (`Redeemed`) are rejected"},
		{name: "Website", score: 1, parse: maybeUnsupported, doc: "the website that accepts the card, if the file has several"},
		{name: "ID|Created", parse: ignored, doc: "not needed"},
	},
	sets:     []target{kind, active, status},
	required: []string{"Balance"},
	finish: func(r *row) string {
		r.out[kind] = giftCard
		r.loseIfMixed("Website")
		switch state := r.cell("Status"); fold(state) {
		case "redeemed":
			return "was converted to a customer's store credit"
		case "available":
		case "used":
			if !isNeutral(r.cell("Balance")) {
				r.out[active] = disabled
			}
		case "expired":
			if r.out[end] == "" {
				r.out[active] = disabled
			}
		default:
			r.out[status] = state
		}
		return ""
	},
}
