package test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

const someTea = `{"source_id":"tea","quantity":1,"price":2000}`

// paidWithCode redeems 5.00 off on an order of Bob, and writes it down as paid.
func (w *world) paidWithCode(id string, lines ...string) (redemption string) {
	w.t.Helper()
	w.shop().Create("FIVE-"+id, `{"discount":{"type":"AMOUNT","amount_off":500}}`)
	red := w.shop().Redeem("FIVE-"+id, `,"customer":{"source_id":"bob"},"order":{"source_id":"`+id+`","items":[`+strings.Join(lines, ",")+`]}`)
	w.writeOrder(bobs(id, "PAID", lines...))
	return red.ID
}

func (w *world) comesBack(c Call, redemption, body string) *wire.Return {
	w.t.Helper()
	back, err := w.Return(w.t.Context(), c, redemption, bootstraptest.Decode[wire.ReturnRequest](w.t, body))
	w.ok(err)
	w.settle()
	return back
}

func (w *world) changesTo(c Call, order, more string, lines ...string) *wire.RedeemResponse {
	w.t.Helper()
	out := new(wire.RedeemResponse)
	w.ok(w.ChangeOrder(w.t.Context(), c, order, bootstraptest.Decode[wire.OrderChange](w.t, `{"order":{"items":[`+strings.Join(lines, ",")+`]}`+more+`}`), out))
	w.settle()
	return out
}

// Without it a checkout that sends only the sum sells 100.00 for 90.00.
func TestAnAmountAloneSparesTheCardsOfItsOrder(t *testing.T) {
	w, _ := cardShop(t, 1)
	f := func(id, says string, want int64) {
		t.Helper()
		w.writeOrder(bobs(id, "CREATED", someTea, present(1, 10000, "")))
		w.shop().Create("TEN-"+id, `{"discount":{"type":"PERCENT","percent_off":10}}`)
		order := `,"order":{"source_id":"` + id + `"` + says + `}`
		same(t, "validated", w.shop().Validate("TEN-"+id, order).Order.TotalDiscountAmount, want)
		same(t, "redeemed", w.shop().Redeem("TEN-"+id, order).Order.TotalDiscountAmount, want)
	}
	f("all", `,"amount":12000`, 200)
	f("unsaid", ``, 200)
	f("goods", `,"amount":2000`, 200)
	f("shipped", `,"amount":12500`, 200)
}

// Without it the status FULFILLED, sent with the lines after the product got a new price, ends a card and makes a second one.
func TestALineOfCardsKeepsItsPrice(t *testing.T) {
	w, _ := cardShop(t, 1)
	w.shop().Product(`{"source_id":"present","price":5000}`)
	const line = `{"source_id":"present","quantity":1}`
	w.paidWithCode("17", someTea, line)
	w.shop().Product(`{"source_id":"present","price":6000}`)
	w.writeOrder(bobs("17", "FULFILLED", line, someTea))
	w.cardsAre("17", "DELIVERED 5000")
	same(t, "due", w.changesTo(w.c, "17", "", someTea, someTea, line).DifferenceDue.Value, 2000)
	w.cardsAre("17", "DELIVERED 5000")
}

// Without it Ann's card goes to Cleo's new address, and Cleo's ends.
func TestAmbiguousCardRemovalIsRejected(t *testing.T) {
	w, _ := cardShop(t, 1)
	ann, cleo, moved := present(1, 5000, forAnn), present(1, 5000, `"email":"cleo@old.example"`), present(1, 5000, `"email":"cleo@new.example"`)
	w.writeOrder(bobs("17", "PAID", ann, cleo))
	w.wants(w.orderAs(w.c, bobs("17", "PAID", moved)), wire.KeyInvalidOrder)
	w.wants(w.orderAs(w.c, bobs("17", "PAID", `{"source_id":"present","quantity":1,"price":5000}`)), wire.KeyInvalidOrder)
	w.writeOrder(bobs("17", "PAID", cleo))
	w.writeOrder(bobs("17", "PAID", moved))
	w.cardsAre("17", "ENDED 0, DELIVERED 5000")

	w.writeOrder(bobs("alike", "PAID", present(2, 5000, `"email":"cleo@old.example"`)))
	w.writeOrder(bobs("alike", "PAID", moved))
	w.cardsAre("alike", "DELIVERED 5000, ENDED 0")
}

// Without it a shop refunds 50.00 for a card of which 30.00 are spent.
func TestARefundReportsWhatWasSpentOfItsCards(t *testing.T) {
	w, _ := cardShop(t, 1)
	ann, cleo := present(1, 5000, forAnn), present(1, 5000, `"to":"Cleo"`)
	red := w.paidWithCode("17", someTea, ann, cleo)
	cards := w.cardsAre("17", "DELIVERED 5000, DELIVERED 5000")
	w.shop().Redeem(cards[0].Code, `,"order":{"amount":3000}`)
	w.shop().Redeem(cards[1].Code, `,"order":{"amount":400}`)

	same(t, "of tea", w.comesBack(w.c, red, `{"items":[{"line":0}],"dry":true}`).SpentCardAmount.Set, false)
	same(t, "of both", w.comesBack(w.c, red, `{"items":[{"line":1},{"line":2}],"dry":true}`).SpentCardAmount.Value, 3400)
	for range 2 {
		same(t, "of a return", w.comesBack(w.shop().Keyed("back"), red, `{"items":[{"line":1}]}`).SpentCardAmount.Value, 3000)
	}
	cheaper := present(1, 4000, `"to":"Cleo"`)
	same(t, "of a change that is tried", w.changesTo(w.c, "17", `,"dry":true`, someTea, cheaper).SpentCardAmount.Value, 400)
	for range 2 {
		same(t, "of a change", w.changesTo(w.shop().Keyed("edit"), "17", "", someTea, cheaper).SpentCardAmount.Value, 400)
	}
	w.cardsAre("17", "ENDED 0, ENDED 0, DELIVERED 4000")
}

// Without it a card that left the order earlier stands for the one that comes back, and that one stays.
func TestReturnedCardIsVoidedAfterAnotherWasRemoved(t *testing.T) {
	w, _ := cardShop(t, 1)
	ann, cleo, plain := present(1, 5000, forAnn), present(1, 5000, `"to":"Cleo"`), `{"source_id":"present","quantity":1,"price":5000}`
	red := w.paidWithCode("changed", someTea, plain, plain)
	w.changesTo(w.c, "changed", "", someTea, plain)
	w.comesBack(w.c, red, `{"items":[{"line":1}]}`)
	w.cardsAre("changed", "ENDED 0, ENDED 0")

	red = w.paidWithCode("written", someTea, ann, cleo)
	w.writeOrder(bobs("written", "PAID", someTea, cleo))
	w.cardsAre("written", "ENDED 0, DELIVERED 5000")
	w.comesBack(w.c, red, `{"items":[{"line":1}]}`)
	w.cardsAre("written", "ENDED 0, ENDED 0")

	red = w.paidWithCode("same", someTea, ann, cleo)
	w.writeOrder(bobs("same", "PAID", someTea, cleo))
	w.comesBack(w.c, red, `{"items":[{"line":0}]}`)
	w.cardsAre("same", "ENDED 0, DELIVERED 5000")
}

// A redemption adds the ids of known products to its lines. Without this test what came back of them is not found in the order
// that the shop has written down: it is left out twice, or refunded again by the next change. So it is with goods for which no code
// has given anything back.
func TestReturnedKnownProductsMatchOrder(t *testing.T) {
	w, _ := cardShop(t, 1)
	w.shop().Product(`{"source_id":"tea"}`)
	w.shop().Product(`{"source_id":"pot"}`)
	for id, line := range map[string]string{"pot": `{"source_id":"pot","quantity":1,"price":5000}`, "card": present(1, 5000, "")} {
		red := w.paidWithCode(id, someTea, line)
		refund := w.comesBack(w.c, red, `{"items":[{"line":1}]}`).Amount
		w.writeOrder(bobs(id, "PAID", someTea))
		o, err := w.Order(t.Context(), w.c, id)
		w.ok(err)
		same(t, "what she pays of "+id, o.TotalAmount-o.ReturnedAmount.Value, 6500-refund)
		same(t, "what came back of "+id, o.Items[len(o.Items)-1].ReturnedQuantity.Value, 1)
		out := new(wire.RedeemResponse)
		w.ok(w.ChangeOrder(t.Context(), w.c, id, bootstraptest.Decode[wire.OrderChange](t, `{"redeemables":[]}`), out))
		same(t, "what is left of "+id, out.Order.Amount, 2000)
	}
}

// Without it who pays a card with a card, spends the new one and cancels, has the money twice.
func TestNoCardPaysOnAnOrderThatSellsCards(t *testing.T) {
	w, _ := cardShop(t, 1)
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":50000}}`)
	card := present(1, 5000, "")
	refused := func(order string) {
		t.Helper()
		_, err := w.shop().Try(order, "CARD", `,"order":`+order)
		if w.wants(err, wire.KeyOrderRulesViolated); !strings.Contains(err.Error(), "a separate order") {
			t.Errorf("%s: %v", order, err)
		}
	}
	refused(`{"items":[` + someTea + `,` + card + `]}`)
	w.writeOrder(bobs("written", "CREATED", someTea, card))
	refused(`{"source_id":"written","amount":7000}`)
	refused(`{"source_id":"written","items":[` + someTea + `]}`)

	red := w.shop().Redeem("CARD", `,"order":{"source_id":"17","items":[`+someTea+`]}`)
	w.wants(w.orderAs(w.c, bobs("17", "PAID", someTea, card)), wire.KeyInvalidOrder)
	w.writeOrder(bobs("17", "PAID", someTea))
	w.wants(w.ChangeOrder(t.Context(), w.c, "17", bootstraptest.Decode[wire.OrderChange](t, `{"order":{"items":[`+someTea+`,`+card+`]}}`), new(wire.RedeemResponse)), wire.KeyOrderRulesViolated)
	w.changesTo(w.c, "17", `,"redeemables":[]`, someTea, card)
	w.cardsAre("17", "DELIVERED 5000")
	w.shop().Ledger(red.Voucher.Code, 50000)
}

// Without it a card pays in the moment after the shop was told to refund all of it.
func TestCardIsVoidedBeforeRefundReturns(t *testing.T) {
	w, _ := cardShop(t, 1)
	for hints, refund := range map[string]func(red string) (told string){
		"returned": func(red string) string {
			out, err := w.Return(t.Context(), w.c, red, bootstraptest.Decode[wire.ReturnRequest](t, `{"items":[{"line":1}]}`))
			w.ok(err)
			return fmt.Sprint(out.SpentCardAmount.Value)
		},
		"changed": func(string) string {
			out := new(wire.RedeemResponse)
			w.ok(w.ChangeOrder(t.Context(), w.c, "changed", bootstraptest.Decode[wire.OrderChange](t, `{"order":{"items":[`+someTea+`]}}`), out))
			return fmt.Sprint(out.SpentCardAmount.Value)
		},
		"cancelled": func(string) string {
			out, err := w.UpdateOrder(t.Context(), w.c, "cancelled", &wire.OrderPut{Order: wire.Order{Status: wire.OrderCanceled}})
			w.ok(err)
			return fmt.Sprint(out.SpentCardAmount.Value)
		},
	} {
		red := w.paidWithCode(hints, someTea, present(1, 5000, ""))
		code := w.cardsAre(hints, "DELIVERED 5000")[0].Code
		w.shop().Redeem(code, `,"order":{"amount":1234}`)
		if told := refund(red); !strings.Contains(told, "1234") {
			t.Errorf("%s: the shop is told %q", hints, told)
		}
		same(t, "on the card that is "+hints, w.shop().Voucher(code).Gift.Balance.Value, 0)
	}
	w.settle()
	for _, d := range w.eventsOf(wire.EventCardEnded) {
		if d.SpentAmount.Value != 1234 || d.OrderSourceID == "" {
			t.Errorf("a queue is told %+v", d)
		}
	}
	if d := w.eventsOf(wire.EventGoodsReturned)[0]; d.RefundAmount.Value != 5000-1234 || d.OrderSourceID != "returned" {
		t.Errorf("of the return a queue is told %+v", d)
	}
	if !slices.ContainsFunc(w.eventsOf(wire.EventOrderUpdated), func(d wire.EventData) bool { return d.DifferenceDue.Value == 1234-5000 && d.OrderSourceID == "changed" }) {
		t.Errorf("of the change a queue is told %+v", w.eventsOf(wire.EventOrderUpdated))
	}
}

// Without it the card in another buyer's pocket gets both amounts.
func TestResoldPhysicalCardIsNotPaidTwice(t *testing.T) {
	w, _ := cardShop(t, 1)
	w.shop().Add("Presents", "BLANK", `{}`)
	w.writeOrder(bobs("first", "PAID", present(1, 5000, `"code":"BLANK"`)))
	for _, status := range []string{"CANCELED", "PAID", "CANCELED"} {
		w.writeOrder(`{"source_id":"first","status":"` + status + `"}`)
	}
	w.writeOrder(bobs("second", "PAID", present(1, 2000, `"code":"BLANK"`)))
	w.writeOrder(`{"source_id":"first","status":"PAID"}`)
	w.cardsAre("first", "FAILED 2000")
	w.cardsAre("second", "DELIVERED 2000")
}

// Without it the card in the recipient's mail is worth nothing after a restore.
func TestASoldCardHasItsCodeAgainAfterARestore(t *testing.T) {
	w, _ := cardShop(t, 1)
	_, err := w.node.Backup(t.Context(), "before")
	w.ok(err)
	order := bobs("17", "PAID", present(1, 5000, ""))
	w.writeOrder(order)
	code := w.cardsAre("17", "DELIVERED 5000")[0].Code
	again := w.restored("before", "again", 0)
	again.writeOrder(order)
	same(t, "the code", again.cardsAre("17", "DELIVERED 5000")[0].Code, code)
}

// Without it a return refunds a card that stays good, since its redemption knew another one, or none.
func TestReturnOfUnknownCardsIsRejected(t *testing.T) {
	w, _ := cardShop(t, 1)
	w.shop().Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`)
	f := func(id, redeemed, back string, refund int64) {
		t.Helper()
		red := w.shop().Redeem("TEN", `,"order":{"source_id":"`+id+`",`+redeemed+`}`)
		w.writeOrder(bobs(id, "PAID", someTea, present(1, 7500, "")))
		_, err := w.Return(t.Context(), w.c, red.ID, bootstraptest.Decode[wire.ReturnRequest](t, back))
		w.wants(err, wire.KeyOrderRulesViolated)
		w.changesTo(w.c, id, "", someTea, present(1, 7500, ""))
		same(t, "refunded", w.comesBack(w.c, red.ID, `{"items":[{"line":1}]}`).Amount, refund)
		w.cardsAre(id, "ENDED 0")
	}
	f("amount", `"amount":9500`, `{"rest":true}`, 6750) // the shop had the whole amount discounted
	f("price", `"items":[`+someTea+`,`+present(1, 5000, "")+`]`, `{"items":[{"line":1}]}`, 7500)
}

// Without it Ben's new card is Ann's old one, and a cancellation has the shop hold back again what she has spent.
func TestReturnedCardStaysVoided(t *testing.T) {
	w, _ := cardShop(t, 1)
	for _, id := range []string{"changed", "cancelled"} {
		red := w.paidWithCode(id, someTea, present(1, 5000, forAnn))
		w.shop().Redeem(w.cardsAre(id, "DELIVERED 5000")[0].Code, `,"order":{"amount":2000}`)
		w.comesBack(w.c, red, `{"items":[{"line":1}]}`)
	}
	out := w.changesTo(w.c, "changed", "", someTea, present(1, 5000, `"to":"Ben"`))
	same(t, "due", fmt.Sprint(out.DifferenceDue.Value, out.SpentCardAmount.Value), "5000 0")
	w.cardsAre("changed", "ENDED 0, DELIVERED 5000")
	o, err := w.UpdateOrder(t.Context(), w.c, "cancelled", &wire.OrderPut{Order: wire.Order{Status: wire.OrderCanceled}})
	w.ok(err)
	same(t, "the notice", o.Notice, "")
}

// Without it a branch seems to hold money that it has paid back, or pays it back twice when the order is cancelled, too.
func TestReturnedCardIsReversedOnceInDailyTotals(t *testing.T) {
	w, _ := cardShop(t, 1)
	f := func(want string) {
		t.Helper()
		sums, err := w.reports.DaySums(t.Context(), w.c, "")
		w.ok(err)
		all := sums.Total[0]
		same(t, "cards sold and undone", fmt.Sprint(all.CardsSold, all.SoldAmount, all.CardsCanceled, all.CanceledAmount), want)
	}
	red := w.paidWithCode("17", someTea, present(3, 5000, ""), present(1, 3000, ""))
	w.comesBack(w.c, red, `{"items":[{"line":0}]}`)
	f("4 18000 0 0")
	w.comesBack(w.c, red, `{"items":[{"line":1}]}`)
	f("4 18000 1 5000")
	w.writeOrder(bobs("17", "PAID", present(2, 5000, ""), present(1, 3000, "")))
	f("4 18000 1 5000")
	w.writeOrder(bobs("17", "PAID", present(2, 5000, "")))
	f("4 18000 2 8000")
	w.comesBack(w.c, red, `{"items":[{"line":0}]}`)
	f("4 18000 3 13000")
	w.writeOrder(bobs("17", "CANCELED", present(2, 5000, "")))
	f("4 18000 4 18000")
}

func TestUndoneCardIsReversedOnceInDailyTotals(t *testing.T) {
	w, _ := cardShop(t, 1)

	totalsAre := func(want string) {
		t.Helper()

		sums, err := w.reports.DaySums(t.Context(), w.c, "")
		w.ok(err)
		same(t, "cards sold and undone", fmt.Sprint(sums.Total[0].CardsSold, sums.Total[0].CardsCanceled), want)
	}

	_, err := w.Rollbacks(t.Context(), w.c, w.paidWithCode("17", someTea, present(1, 5000, "")), &wire.RollbackRequest{})
	w.ok(err)
	totalsAre("1 1")

	w.writeOrder(`{"source_id":"17","status":"FULFILLED"}`)
	w.cardsAre("17", "ENDED 0")
	w.writeOrder(`{"source_id":"17","status":"CANCELED"}`)
	totalsAre("1 1")

	w.writeOrder(`{"source_id":"17","status":"PAID"}`)
	w.cardsAre("17", "DELIVERED 5000")
	totalsAre("2 1")
}
