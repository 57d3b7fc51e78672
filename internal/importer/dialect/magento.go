package dialect

import (
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/spelling"
)

var magentoCodes = system{
	name:   "magento",
	family: "magento",
	title:  "Magento and Adobe Commerce coupon codes",
	about: "Cart price rule → Manage Coupon Codes → Export. The file has one rule's codes without their terms. Pass a `--campaign` " +
		"with the same discount, expiration date and limits. Export in English: the headers are in the language of the admin " +
		"user.",
	only:  true,
	never: "value discount discounttype percentoff amountoff amount balance",
	columns: []column{
		{name: "Coupon Code", mark: 1, to: code, how: text, says: "the code"},
		{name: "Times Used", mark: 1, to: used, how: count, says: "the usage count"},
		{name: "Created|Created On|Uses|Used", how: left, says: "not needed"},
	},
	bare: true,
}

var mageworxCards = system{
	name:   "mageworx-gift-cards",
	family: "magento",
	title:  "MageWorx Gift Cards for Magento",
	proof:  3, // other formats share two of these names
	about:  "`gift_cards_export_file.csv`.",
	columns: []column{
		{name: "Card Code", mark: 1, to: code, how: text, says: "the code"},
		{name: "Card Balance", mark: 1, to: giftBalance, how: money, says: "the remaining balance"},
		{name: "Card Amount", mark: 1, to: giftAmount, how: money, says: "the initial balance"},
		{name: "Card Currency", mark: 1, to: currency, how: word, says: "the currency"},
		{name: "Card Status", mark: 1, to: active, says: "1 for active cards and 2 for used ones; others are disabled"},
		{name: "Expiration Date", to: end, how: moment, says: "the expiration date"},
		{name: "Mail From|Mail To|User Email", how: somebody, says: "skipped, because it would be visible to anyone who can see the code"},
		{name: "Message", how: kept, says: "kept as metadata"},
		{name: "Card ID|Card Type|Country|State|City|Street|Zip|Phone|Customer ID|Created Date|Store Code|Group Name", how: left, says: "not needed"},
	},
	sets:  []target{kind, active, status},
	needs: []string{"Card Balance"},
	finish: func(r *row) string {
		r.out[kind] = giftCard
		switch state := spelling.Whole(r.theirs("Card Status")); {
		case state == "1", state == "2":
		case strings.Trim(state, spelling.Digits) == "" && state != "":
			r.out[active] = worksNot
		default:
			r.out[status] = state
		}
		return ""
	},
}

var adobeCards = system{
	name:   "adobe-gift-cards",
	family: "magento",
	title:  "Adobe Commerce gift card accounts",
	proof:  3,
	about:  "Marketing → Gift Card Accounts → Export.",
	columns: []column{
		{name: "Code", to: code, how: text, says: "the code"},
		{name: "Balance", mark: 1, to: giftBalance, how: money, says: "the remaining balance"},
		{name: "End", mark: 1, to: end, how: moment, says: "the last valid day"},
		{name: "Active", to: active, how: state, says: "whether the card is active"},
		{name: "Status", to: status, says: "cards converted to store credit (`Redeemed`) are rejected"},
		{name: "Website", mark: 1, how: left, says: "not needed"},
		{name: "ID|Created", how: left, says: "not needed"},
	},
	sets:  []target{kind, status},
	needs: []string{"Balance"},
	finish: func(r *row) string {
		r.out[kind] = giftCard
		switch state := r.theirs("Status"); fold(state) {
		case "redeemed":
			return "was converted to a customer's store credit"
		case "available", "used", "expired":
		default:
			r.out[status] = state
		}
		return ""
	},
}
