package shopsim

import (
	"encoding/json"
	"errors"
)

// Shops send the order of a response back, and resend requests without a key. The accountant tries
// both as dry runs, which replay and follow quotes like real redemptions.

// checkEchoedQuote redeems the order that a paying validation has just returned.
func (a *Accountant) checkEchoedQuote(book *orderBook, response []byte) {
	x := a.redeemDry(book, book.quote.exchange, response)

	if isReplay := book.find(x.firstID()) != nil; !isReplay {
		book.requireQuote(book.quote, x)
	}
}

// checkResends repeats a new sale with automatic promotions, as sent and as returned.
func (a *Accountant) checkResends(book *orderBook, sale *exchange, response []byte) {
	sent, _ := a.ids.Resolve(sale.Request) // it was sent, so it is bound

	for _, source := range [][]byte{[]byte(sent.Body), response} {
		x := a.redeemDry(book, sale, source)
		book.require(retriesReplay, x.resultID() == sale.resultID(), "%s", x)
	}
}

// redeemDry repeats a request without its key, and with the order of another body.
func (a *Accountant) redeemDry(book *orderBook, original *exchange, source []byte) *exchange {
	sent, _ := a.ids.Resolve(original.Request) // it was sent, so it is bound

	var echoed struct{ Order json.RawMessage }

	body := object{"dry": true}
	err := errors.Join(json.Unmarshal([]byte(sent.Body), &body), json.Unmarshal(source, &echoed))
	book.require(validResponses, err == nil, "%s (%v)", original, err)

	body["order"] = echoed.Order

	return a.try(kindResend, post("/v1/redemptions", body))
}
