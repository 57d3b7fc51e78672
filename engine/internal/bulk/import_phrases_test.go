package bulk

import (
	"testing"

	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

// Without this what people write into a cell every day refuses its row, or a term in it is lost and the code is worth more.
func TestCellsMayBePhrases(t *testing.T) {
	w := newWorld(t, 1)
	f := func(value, limit, end string, want ...string) {
		t.Helper()
		w.hasAll(w.dry("", "Code;Value;Max uses;Issued;Expires\nP-1;"+value+";"+limit+";31 Jan 2098;"+end+"\n", ""), want...)
	}
	f("50c", "1", "", `"amount_off":50`)
	f("150 cents", "1", "", `"amount_off":150`)
	f("50p", "1", "", "is not in USD")
	f("half price", "1", "", `"percent_off":50`)
	f("$5 off $25", "1", "", `"amount_off":500`, `"least":"25.00 USD"`)
	f("$5 off when you spend $25 or more", "1", "", `"amount_off":500`, `"least":"25.00 USD"`)
	f("10% off orders over $50 (max $15)", "1", "", `"percent_off":10`, `"least":"50.00 USD"`, `"most":"15.00 USD"`)
	f("5 $ ab 25,50 $", "1", "", `"amount_off":500`, `"least":"25.50 USD"`)
	for _, unknown := range [...]string{"10% off orders up to $100", "$5 off 2 shirts", "$5 off $25 of wine", "$5 up to $20"} {
		f(unknown, "1", "", `"codes_count":0`)
	}

	f("5%", "first 50 customers", "", `"quantity":50`)
	f("5%", "once only", "", `"quantity":1`)
	f("5%", "-1", "", `"quantity":1`, `!"refused":[]`)
	f("5%", "50 per day", "", `"codes_count":0`)

	f("5%", "1", "1 month", `"last_day":"2098-02-28"`)
	f("5%", "1", "valid for 1 year from purchase", `"last_day":"2099-01-31"`)
	f("5%", "1", "2 weken", `"last_day":"2098-02-14"`)
	f("5%", "1", "t/m 30-06-2098", `"expiration_date":"2098-07-01T00`)
	f("5%", "1", "end of March 2098", `"expiration_date":"2098-04-01T00`)
	f("5%", "1", "Ende 2098", `"expiration_date":"2099-01-01T00`)
	f("5%", "1", "15.03.2098 bis 31.03.2098", `"start_date":"2098-03-15T00`, `"expiration_date":"2098-04-01T00`)
	f("5%", "1", "n.v.t.", `"codes_count":1`, `!"expiration_date":"`)
	f("5%", "1", "12 months from first use", `"codes_count":0`)
	w.hasAll(w.dry("", "Code,Value,Expires\nP-1,5%,12 months\n", ""), "is relative to a date that the row lacks")
	w.hasAll(w.dryWith("Code,Value,Expires\nP-1,5%,12 months\n", "P-1:start_date=2098-03-15").Review, `"last_day":"2099-03-15"`)

	const cards = "Card number,Balance,Sold on,Good for\nP-1,12.50,13/02/2098,12 months\nP-2,20.00,01/03/2098,6 months\n"
	w.hasAll(w.dry("", cards, "").Questions, `"column":"Good for","text":"Good for: a date`)
	w.hasAll(w.dry("", cards, w.answerAll(cards, map[string]string{"Good for": "expiration_date"})).Review, `"last_day":"2099-02-13"`, `"last_day":"2098-09-01"`)
}

// Without this a code for a department, for all but the wine, or for every third item cannot move in, or takes its money off each line.
func TestImportKeepsEligibility(t *testing.T) {
	w := newWorld(t, 1)
	w.Product(`{"source_id":"boot","price":6000,"metadata":{"Dept":"SHOES "}}`)
	const file = "Code,Value,Max uses,Good on\nSHOES,$5 off,9,shoes only\nDRY,10%,9,everything but Wine\nALL,10%,9,all\nCAPPED,50% (max $20),9,shoes\nTHREE,3 for 2,9,\nNOMUG,10%,9,\n"
	hints := wire.ImportHints{Answers: w.answerAll(file, map[string]string{"Good on": "collections"}), Fix: []string{"THREE:one_free_in_every=3", "NOMUG:except=mug"}}
	w.hasAll(w.drySaying(file, hints), "the collection shoes, with the products that have this value in Dept: 1 so far",
		"the import creates the collection Wine, which has no products yet", `"except":["mug"]`)
	if _, err := w.Campaigns.ProductCollection(w.Context(), w.Call, "shoes"); err == nil {
		t.Error("a dry run has made a collection")
	}
	w.importJob(w.Call, &ImportRequest{Format: jobs.FormatCSV, ImportHints: hints}, file)

	const cart = `,"order":{"items":[{"product_id":"boot","quantity":1},{"product_id":"clog","price":3000,"quantity":1,"metadata":{"category":"Shoes"}},` +
		`{"product_id":"rioja","price":1000,"quantity":2,"metadata":{"category":"wine"}},{"product_id":"mug","price":500,"quantity":2}]}`
	for code, off := range map[string]string{"SHOES": "500", "DRY": "1000", "ALL": "1200", "CAPPED": "2000", "THREE": "1000", "NOMUG": "1100"} {
		w.hasAll(w.Validate(code, cart), `"total_discount_amount":`+off+",")
	}

	w.importJob(w.Call, &ImportRequest{Format: jobs.FormatCSV, ImportHints: wire.ImportHints{Fix: []string{"CARD-1:collections=shoes", "CARD-2:except_collections=Wine"}}},
		"Card number,Balance\nCARD-1,12.50\nCARD-2,12.50\n")
	for _, card := range [...]string{"CARD-1", "CARD-2"} {
		w.hasAll(w.Validate(card, cart), `"valid":false`)
		w.hasAll(w.Validate(card, `,"order":{"items":[{"product_id":"boot","quantity":1}]}`), `"total_discount_amount":1250,`)
	}
}

// Without this a code that goes with no other goes with all, or next month's has the end and the conditions of this month's.
func TestExclusiveCodesShareACampaignAndNothingElse(t *testing.T) {
	w := newWorld(t, 1)
	const file = "Code,Value,Max uses,Min order,Expires,Stackable\nALONE,10%,3,$50.00,2098-01-31,no\nBESIDE,5%,3,,,yes\n"
	w.importJob(w.Call, &ImportRequest{Format: jobs.FormatCSV, ImportHints: wire.ImportHints{Answers: w.answerAll(file, map[string]string{"Stackable": "combinable"})}}, file)
	w.importJob(w.Call, &ImportRequest{Format: jobs.FormatCSV, ImportHints: wire.ImportHints{Fix: []string{"LATER:exclusive=yes"}}}, "Code,Value,Max uses\nLATER,$2.50 off,unlimited\n")
	created, err := w.Campaigns.Campaign(w.Context(), w.Call, wire.ExclusiveCampaign)
	w.OK(err)
	w.hasAll(created, `"exclusive":true`, `!"expiration_date":"`)
	w.hasAll(w.Voucher("BESIDE"), `!Not with other`)
	w.hasAll(w.Voucher("ALONE"), `Not with other`, `"expiration_date":"2098-02-01`, `"quantity":3`)
	w.hasAll(w.Voucher("LATER"), `Not with other`, `!"expiration_date":"`, `"quantity":null`)
	w.hasAll(w.Validate("ALONE", `,"order":{"amount":1000}`), `"valid":false`)
	w.hasAll(w.Validate("LATER", `,"order":{"amount":1000}`), `"total_discount_amount":250,`)
}

// Without this the foot of a till's report is a card with the money of all others, headings fail an import, names lock cards, or a slip
// in one correction is blamed on the answers.
func TestCaptionAndFooterRows(t *testing.T) {
	w := newWorld(t, 1)
	const cards = "Card number,Balance\nC-1,10.50\nC-2,10.00\nC-3,10.00\nC-4,10.00\nC-5,10.00\n"
	for _, foot := range [...]string{"TOTAL RECORDS: 5", "TOTAL ISSUED: 5", "Total records 5"} {
		w.hasAll(w.dry("", cards+foot+",47.30\n", ""), `"codes_count":5`, "left_out")
	}
	w.hasAll(w.dry("", cards+"ZZ-END,47.30\n", "").Review, "close to the total of all cards above")

	const file = "Code,Type,Value,Left,Who for,Max uses\nG-1,Gift voucher,$25,$12.50,Test One,\nG-2,Gift voucher,$25,$25,two@shop.example,\nFLYERS,,,,,\n" +
		"ALL5,Coupon,5%,,anyone,9\nOWN5,Coupon,5%,,Test Own (own@shop.example),1\nNEW5,Coupon,5%,,new customers,9\nBARE5,Coupon,5%,,,9\n"
	answers := w.answerAll(file, map[string]string{"Who for": wire.MeansAddressed})
	r := w.dry("", file, answers)
	w.hasAll(r.Rejects, `"code":"FLYERS","reason":"left_out"`)
	w.hasAll(r.Review, `Who for is \"new customers\", but anyone`, `!ALL5`, `!G-1`)
	w.hasAll(r.First, `"email":"own@shop.example"`, `!"email":"two@`, `!Test One`)
	if r = w.drySaying(file, wire.ImportHints{Answers: answers, Fix: []string{"ALL5:nonsense=1"}}); len(r.Refused) != 1 {
		t.Error(r.Refused)
	}

	const stock = "Kartennummer;Betrag;verkauft\n20994410381;25;ja\n20994410388;50;nein\n"
	w.hasAll(w.dry("", stock, "").Questions, `"value":"0.25 USD"`, `"supposes":"25.00 USD"`, `"spendable":["50.00 USD"]`)
}

// Without this a name for the codes that is nearly that of the docs refuses a list after its last question, or a column that has money
// for cards and uses for discounts has no answer.
func TestMixedCardAndDiscountFileSharesColumns(t *testing.T) {
	w := newWorld(t, 1)
	const file = "Voucher No / Code,What,Value,Used,Left\nGV-1,Gift voucher,$100,$35,$65\nGV-2,Gift voucher,$60.00,22.50,37.50\nFIVE,Offer,$5,38,12\nTEN,Offer,10%,43,\n"
	r := w.dry("", file, w.answerAll(file, map[string]string{"What": "voucher_type", "Offer": wire.MeansDiscount, "Used": "spent", "Left": "gift_balance", wire.QuestionLimit: wire.MeansUnlimited}))
	w.hasAll(r, `"refused":[]`, `"codes_count":4`)
	w.hasAll(r.First, `"balance":6500`, `"balance":3750`, `"quantity":50`, `"redeemed_quantity":38`, `"redeemed_quantity":43`)
}

// Without this what a shop owes is refused for its brackets, an overdrawn card has its debt to spend, or a till's empty day refuses a card.
func TestNegativeBalancePrompts(t *testing.T) {
	w := newWorld(t, 1)
	const file = "Card number,Description,Gift amount,Balance,Expires\nCN-1,Credit,($129.00),($39.50),  /  /    \nCN-2,Credit,$20.00,-3.20,30/12/1899\n,Subtotal CN (2),,($42.70),\n"
	w.hasAll(w.dry("", file, ""), `"kind":"minus"`, `"codes_count":0`)
	r := w.dry("", file, w.answerAll(file, map[string]string{wire.QuestionMinus: wire.MeansOwed}))
	w.hasAll(r, `"amount":12900`, `"balance":3950`, `"balance":320`, `"reason":"left_out"`, `!invalid_payload`)
	w.hasAll(w.dry("", file, w.answerAll(file, map[string]string{wire.QuestionMinus: wire.MeansSpent})).First, `"balance":0`, `!"balance":3`)
	if codefile.FormOf("C1042").Number {
		t.Error("the number of a customer is cents")
	}
}

// Without this a correction to one product leaves a code to its whole department, or members and half prices have no way in.
func TestCorrectionsNarrowACode(t *testing.T) {
	w := newWorld(t, 1)
	const file = "Code,Value,Max uses,Dept\nEARS,,9,treats\nSECOND,2nd half price,9,treats\nCLUB,10%,9,all\nFOUR,10%,2 a persona,treats\nFIVE,10%,9,treats\n"
	hints := wire.ImportHints{Answers: w.answerAll(file, map[string]string{"Dept": "collections"}),
		Fix: []string{"EARS:one_free_in_every=3", "EARS:applicable_to=ear", "SECOND:one_free_of=2 50%", "CLUB:segments=Members", "FOUR:minimum_items=4", "FIVE:minimum_items=5"}}
	w.importJob(w.Call, &ImportRequest{Format: jobs.FormatCSV, ImportHints: hints}, file)
	const cart = `,"order":{"items":[{"product_id":"ear","price":400,"quantity":3,"metadata":{"category":"treats"}},{"product_id":"chew","price":100,"quantity":1,"metadata":{"category":"treats"}}]}`
	w.hasAll(w.Validate("EARS", cart), `"total_discount_amount":400,`)
	w.hasAll(w.Validate("FOUR", cart+`,"customer":{"source_id":"two"}`), `"total_discount_amount":130,`)
	w.hasAll(w.Validate("FIVE", cart), `"valid":false`)
	w.hasAll(w.Validate("SECOND", cart), `"total_discount_amount":50,`)
	w.hasAll(w.Validate("CLUB", cart+`,"customer":{"source_id":"one","metadata":{"group":"members"}}`), `"total_discount_amount":130,`)
	w.hasAll(w.Validate("CLUB", cart+`,"customer":{"source_id":"two"}`), `"valid":false`)
}

// Without this a limit for each customer begins anew without a word, or a card that was topped up is refused.
func TestRemainingAmbiguityIsReported(t *testing.T) {
	w := newWorld(t, 1)
	const file = "Code,Type,Orig Value,Balance,Max uses,Times used,Per Cust\nUP-1,Gift card,50.00,120.50,,,\nEACH,Coupon,5.00,,100,7,1\nTWICE,Coupon,5.00,,100,0,2\n"
	r := w.dry("", file, w.answerAll(file, map[string]string{"Orig Value": "gift_amount", "Per Cust": "redemption_per_customer"}))
	w.hasAll(r.First, `"balance":12050`)
	w.hasAll(r.Review, "EACH", "no per-customer usage", "!TWICE")
}

// Without this a list that waits for the answer about a person shows its money in cents.
func TestUnresolvedColumnKeepsAmounts(t *testing.T) {
	w := newWorld(t, 1)
	const file = "Code;Value;Balance;Customer;Max uses\nOWN-1;7,50 $ off;;own@shop.example;1\nGS-1;25,00 $;12,40 $;;\nGS-2;25,00 $;25,00 $;;\n"
	w.hasAll(w.dry("", file, ""), `"column":"Customer"`, `"sum":"37.40 USD"`)
}
