package test

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

// Without this a customer in Budapest owes 6399.20 Ft, which nobody can pay.
func TestOrderRoundsToWholeForints(t *testing.T) {
	w := newWorld(t, 1)
	const order = `,"order":{"currency":"HUF","items":[{"product_id":"shirt","price":799900},{"product_id":"socks","quantity":3,"price":99900}]}`
	w.shop().Create("FIFTH", `{"discount":{"type":"PERCENT","percent_off":20},"redemption":{"quantity":null}}`)
	sold, err := w.tryStack("", "FIFTH", order)
	if w.ok(err); sold.Order.TotalAmount != 879700 {
		t.Errorf("%d is left to pay", sold.Order.TotalAmount)
	}
	back, err := w.Return(t.Context(), w.c, sold.Redemptions[0].ID, bootstraptest.Decode[wire.ReturnRequest](t, `{"items":[{"product_id":"socks"}]}`))
	if w.ok(err); back.Amount != 79900 {
		t.Errorf("%d goes back", back.Amount)
	}

	// So is each amount of an answer.
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":333300,"currency":"HUF"}}`)
	sold, err = w.tryStack("", "FIFTH CARD", order)
	w.ok(err)
	wholeForints(t, jsonOf(t, sold))
	for _, body := range []string{`{"items":[{"line":1}]}`, `{"items":[{"line":1}],"policy":"RECOMPUTE"}`, `{"items":[{"line":0}]}`, `{"items":[{"line":1}],"rest":true}`} {
		back, err := w.Return(t.Context(), w.c, sold.Parent.ID, bootstraptest.Decode[wire.ReturnRequest](t, body))
		w.ok(err)
		wholeForints(t, jsonOf(t, back))
	}

	// A card that pays alone, or by a request of its own.
	for i, first := range []string{"", "FIFTH"} {
		card, number := fmt.Sprint("ALONE", i), fmt.Sprint("alone-", i)
		w.shop().Create(card, `{"type":"GIFT_VOUCHER","gift":{"amount":333300,"currency":"HUF"}}`)
		numbered := strings.Replace(order, `{"currency"`, `{"source_id":"`+number+`","currency"`, 1)
		if first != "" {
			_, err = w.tryStack("", first, numbered)
			w.ok(err)
		}
		wholeForints(t, jsonOf(t, w.validateStack(card, numbered)))
		sold, err = w.tryStack("", card, numbered)
		w.ok(err)
		wholeForints(t, jsonOf(t, sold))
		backup, err := w.orders.Redemption(t.Context(), w.c, sold.Redemptions[0].ID)
		w.ok(err)
		wholeForints(t, jsonOf(t, backup.Redemption))
		wholeForints(t, jsonOf(t, w.order(number)))
		changed, err := w.reorder("", number, `{"order":`+items(goodsLine("shirt", 1, 799900), goodsLine("socks", 2, 99900))+`}`)
		w.ok(err)
		wholeForints(t, jsonOf(t, changed))
		for _, body := range []string{`{"items":[{"line":1}]}`, `{"items":[{"line":1},{"line":0}],"rest":true}`} {
			back, err := w.Return(t.Context(), w.c, sold.Redemptions[0].ID, bootstraptest.Decode[wire.ReturnRequest](t, body))
			w.ok(err)
			wholeForints(t, jsonOf(t, back))
			wholeForints(t, jsonOf(t, w.order(number)))
		}
		rolled, err := w.orders.Redemption(t.Context(), w.c, sold.Redemptions[0].ID)
		w.ok(err)
		wholeForints(t, jsonOf(t, rolled.Redemption))
	}
}

var amounts = regexp.MustCompile(`"[a-z_]*(?:amount|price|balance)":-?[0-9]+`)

// wholeForints finds each amount of an answer that nobody can pay.
func wholeForints(t testing.TB, answer string) {
	t.Helper()
	for _, field := range amounts.FindAllString(answer, -1) {
		if !strings.HasSuffix(field, "00") && !strings.HasSuffix(field, ":0") {
			t.Errorf("%s in %s", field, answer)
		}
	}
}
