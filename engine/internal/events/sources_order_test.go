package events

import (
	"fmt"
	"slices"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/delivery/queues"
	"github.com/scrip-engine/scrip/wire"
)

// Without it a message overtakes one that calls the same order, card or customer by another name: an order that was cancelled
// ends as paid, and a card that is redeemed again after its rollback pays nothing.
func TestMessageOrderingResolvesAliases(t *testing.T) {
	w, _ := newInbox(t, new(inbox), 1)
	card := w.Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":5000}}`)
	w.Create("OTHER", plainCode)
	red := w.Redeem("CARD", `,"order":{"source_id":"17","amount":100}`)
	alone := w.Redeem("OTHER", "")
	_, err := w.Orders.PutOrder(t.Context(), w.Call, bootstraptest.Decode[wire.OrderPut](t, `{"source_id":"ann's","customer":{"source_id":"ann","email":"ann@customer.example"}}`))
	w.OK(err)
	f := func(waits bool, bodies ...string) {
		t.Helper()
		var batch []*inMessage
		for i, body := range bodies {
			batch = append(batch, readMessage(&queues.Received{ID: fmt.Sprint("m", i), Body: []byte(body)}))
		}
		w.OK(w.events.resolveSubjects(t.Context(), w.Call.Caller.Project, batch))
		order := dependencies{map[string]*inMessage{}, map[string][]string{}}
		for _, m := range batch {
			order.add(m)
		}
		if n := len(batch); slices.Contains(batch[n-1].after, batch[n-2]) != waits {
			t.Errorf("waits is not %v: %q", waits, bodies)
		}
	}
	pays := func(code, order string) string {
		return `{"type":"redemption.create","body":{"redeemables":[{"object":"voucher","id":"` + code + `"}],"order":{"source_id":"` + order + `"}}}`
	}
	back := func(how, id string) string { return `{"type":"redemption.` + how + `","redemption_id":"` + id + `"}` }
	puts := func(what, body string) string { return `{"type":"` + what + `.put","body":{` + body + `}}` }
	f(true, back("rollback", red.ID), pays("OTHER", "17"))
	f(true, back("rollback", red.ID), pays(" card", "18"))
	f(true, back("rollback", alone.ID), pays("OTHER", "18"))
	f(true, pays(card.ID, "18"), pays("CARD", "19"))
	f(true, puts("order", `"source_id":"17","status":"PAID"`), puts("order", `"id":"`+red.Order.ID+`","status":"CANCELED"`))
	f(true, `{"type":"order.change","order_id":"17"}`, back("return", red.ID))
	f(true, puts("order", `"source_id":"17","status":"CANCELED"`), pays("CARD", "18"))
	f(true, pays("OTHER", "new"), puts("order", `"source_id":"new","status":"CANCELED"`), pays("OTHER", "18"))
	f(true, puts("customer", `"source_id":"ann"`), puts("customer", `"email":"ann@customer.example"`))
	f(false, puts("order", `"source_id":"17","status":"PAID"`), pays("CARD", "18"))
	f(false, back("rollback", red.ID), pays("OTHER", "18"))
	f(false, back("rollback", "unknown"), puts("order", `"id":"ord_unknown"`))
	f(false, puts("customer", `"source_id":"bob"`), puts("customer", `"email":"ann@customer.example"`))
}

// Without it a message that another program sends again is a dead letter.
func TestMessageIdentityIgnoresFieldOrder(t *testing.T) {
	one := readMessage(&queues.Received{Body: []byte(`{"id":"1","type":"order.put","body":{"source_id":"17","amount":9007199254740991}}`)})
	other := readMessage(&queues.Received{Body: []byte(`{"body":{"amount": 9007199254740991, "source_id":"17"},"type":"order.put","id":"1"}`)})
	if string(one.content) != string(other.content) {
		t.Errorf("%s is not %s", one.content, other.content)
	}
}
