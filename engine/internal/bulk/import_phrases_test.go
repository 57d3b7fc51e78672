package bulk

import (
	"testing"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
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
	f("5%", "-1", "", `"quantity":null`)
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
	w.hasAll(w.dry("", "Code,Value,Expires\nP-1,5%,12 months\n", ""), "counts from a day that the row does not have")
	w.hasAll(w.dryWith("Code,Value,Expires\nP-1,5%,12 months\n", "P-1:start_date=2098-03-15").Review, `"last_day":"2099-03-15"`)

	const cards = "Card number,Balance,Sold on,Good for\nP-1,12.50,13/02/2098,12 months\nP-2,20.00,01/03/2098,6 months\n"
	w.hasAll(w.dry("", cards, "").Questions, `"column":"Good for","text":"Good for: a day`)
	w.hasAll(w.dry("", cards, w.answerAll(cards, map[string]string{"Good for": "expiration_date"})).Review, `"last_day":"2099-02-13"`, `"last_day":"2098-09-01"`)
}

// Without this a code for a department, for all but the wine, or for every third item cannot move in, or takes its money off each line.
func TestACodeMovesInWithWhatItIsFor(t *testing.T) {
	w := newWorld(t, 1)
	_, err := w.Core.ChangeCatalog(w.Context(), &w.Call, core.OpUpdate, "as new", &catalog.UpdateProject{Project: w.Call.Caller.Project, Evaluation: catalog.Set[uint8](2)})
	w.OK(err)
	w.Product(`{"source_id":"boot","price":6000,"metadata":{"Dept":"SHOES"}}`)
	const file = "Code,Value,Max uses,Good on\nSHOES,$5 off,9,shoes only\nDRY,10%,9,everything but Wine\nALL,10%,9,all\nCAPPED,50% (max $20),9,shoes\nTHREE,3 for 2,9,\nNOMUG,10%,9,\n"
	hints := wire.ImportHints{Answers: w.answerAll(file, map[string]string{"Good on": "collections"}), Fix: []string{"THREE:one_free_in_every=3", "NOMUG:except=mug"}}
	w.hasAll(w.drySaying(file, hints), "the collection shoes is made with the import. It has the products that say so under Dept: 1 so far",
		"the collection Wine is made with the import, and has no product yet", `"except":["mug"]`)
	if _, err := w.Offers.ProductCollection(w.Context(), w.Call, "shoes"); err == nil {
		t.Error("a dry run has made a collection")
	}
	w.importJob(w.Call, &ImportRequest{Format: FormatCSV, ImportHints: hints}, file)

	const cart = `,"order":{"items":[{"product_id":"boot","quantity":1},{"product_id":"clog","price":3000,"quantity":1,"metadata":{"category":"Shoes"}},` +
		`{"product_id":"rioja","price":1000,"quantity":2,"metadata":{"category":"wine"}},{"product_id":"mug","price":500,"quantity":2}]}`
	for code, off := range map[string]string{"SHOES": "500", "DRY": "1000", "ALL": "1200", "CAPPED": "2000", "THREE": "1000", "NOMUG": "1100"} {
		w.hasAll(w.Validate(code, cart), `"total_discount_amount":`+off+",")
	}
	w.hasAll(w.dryWith("Card number,Balance\nCARD-1,12.50\n", "CARD-1:except=mug"), "says what a discount is not for")
}
