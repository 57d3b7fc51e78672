package test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

// Without this a customer pays again for what she has brought back, or loses what she has kept, at the next change of her order.
func TestAChangeAfterAReturnCostsWhatChanges(t *testing.T) {
	w := newWorld(t, 1)
	const many = `,"redemption":{"quantity":null}}`
	w.shop().Create("FIFTH", `{"discount":{"type":"PERCENT","percent_off":20}`+many)
	w.shop().Create("HALF", `{"discount":{"type":"PERCENT","percent_off":50,"effect":"APPLY_TO_CHEAPEST","aggregated_quantity_limit":1}`+many)
	_, err := w.campaigns.PutProduct(t.Context(), w.c, "", bootstraptest.Decode[wire.ProductPut](t, `{"source_id":"mug","name":"Mug","price":1500}`))
	w.ok(err)
	w.shop().Create("MUG", `{"discount":{"type":"UNIT","unit_off":1,"unit_type":"mug","effect":"ADD_NEW_ITEMS"}`+many)
	w.shop().Create("SHIP", `{"discount":{"type":"UNIT","unit_off":1,"unit_type":"prod_5h1pp1ng","effect":"ADD_MISSING_ITEMS"}`+many)
	shirt, coat := goodsLine("shirt", 1, 10000), goodsLine("coat", 1, 30000)
	for i, c := range []struct {
		code, lines   string
		back          string // a line
		policy        string
		refund        int64
		change, costs string
	}{
		{"FIFTH", shirt + "," + goodsLine("shirt", 1, 5000) + "," + coat, "1", "KEEP", 4000, `{"reason":"a look"}`, "0 0"},
		{"HALF", goodsLine("mug", 1, 2000) + "," + shirt + "," + coat, "0", "RECOMPUTE", 2000, `{"reason":"a look"}`, "0 0"},
		{"HALF", goodsLine("mug", 1, 2000) + "," + shirt + "," + coat, "0", "RECOMPUTE", 2000, `{"redeemables":[]}`, "1000 0"},
		{"MUG", shirt, "1", "KEEP", 0, `{"order":` + items(shirt, goodsLine("cup", 1, 1000)) + `}`, "1000 0"},
		{"MUG", shirt, "1", "KEEP", 0, `{"redeemables":[]}`, "0 0"},
		{"SHIP", shirt + "," + coat + `,{"product_id":"prod_5h1pp1ng","price":1490}`, "0", "RECOMPUTE", 10000,
			`{"order":` + items(coat, `{"product_id":"prod_5h1pp1ng","price":1490}`, goodsLine("cup", 1, 1000)) + `}`, "1000 0"},
	} {
		number := fmt.Sprint("o-", i)
		sold, err := w.tryStack("", c.code, `,"order":{"source_id":"`+number+`","items":[`+c.lines+`]}`)
		w.ok(err)
		back, err := w.Return(t.Context(), w.c, sold.Redemptions[0].ID, bootstraptest.Decode[wire.ReturnRequest](t, `{"items":[{"line":`+c.back+`}],"policy":"`+c.policy+`"}`))
		if w.ok(err); back.Amount != c.refund {
			t.Errorf("%s, %s: %d goes back, want %d", number, c.code, back.Amount, c.refund)
		}
		w.changes(number, c.change, c.costs)
	}

}

// Without this a shop that has taken all codes off an order would have to compute refunds itself, and could give one twice.
func TestReturnOnOrderWithoutCodes(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("FIFTH", `{"discount":{"type":"PERCENT","percent_off":20},"redemption":{"quantity":null}}`)
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":3000}}`)
	sold, err := w.tryStack("", "FIFTH CARD", `,"order":{"source_id":"bare","items":[`+goodsLine("shirt", 3, 10000)+`]}`)
	w.ok(err)
	none := w.changes("bare", `{"redeemables":[]}`, "9000 -3000")
	for i, want := range []int64{10000, 20000, 0} {
		req := bootstraptest.Decode[wire.ReturnRequest](t, fmt.Sprintf(`{"items":[{"line":0,"quantity":%d}]}`, min(i+1, 2)))
		for _, req.Dry = range []bool{true, false} {
			back, err := w.Return(t.Context(), w.shop().Keyed(fmt.Sprint("back", i)), sold.Redemptions[0].ID, req)
			if want == 0 {
				w.wants(err, wire.KeyInvalidRollbackParams)
			} else if w.ok(err); back.Amount != want || len(back.Redemptions) != 0 || back.Dry != req.Dry {
				t.Errorf("%s comes back, want %d", jsonOf(t, back), want)
			}
		}
	}
	_, err = w.orders.Rollbacks(t.Context(), w.c, none.Parent.ID, &wire.RollbackRequest{})
	w.wants(err, wire.KeyAlreadyRolledBack)
	if o, err := w.Order(t.Context(), w.c, "bare"); err != nil || o.ReturnedAmount.Value != 30000 || o.TotalAmount != 30000 {
		t.Errorf("%v: %s", err, jsonOf(t, o))
	}

	// A code that comes to the order later takes part in what comes back, whichever redemption is named.
	sold, err = w.tryStack("", "FIFTH", `,"order":{"source_id":"later","items":[`+goodsLine("shirt", 2, 10000)+`]}`)
	w.ok(err)
	w.changes("later", `{"redeemables":[]}`, "4000 0")
	w.shop().Redeem("CARD", `,"order":{"source_id":"later","items":[`+goodsLine("shirt", 2, 10000)+`]}`)
	back, err := w.Return(t.Context(), w.c, sold.Redemptions[0].ID, bootstraptest.Decode[wire.ReturnRequest](t, `{"items":[{"line":0,"quantity":2}]}`))
	if w.ok(err); back.Amount != 17000 || w.shop().Voucher("CARD").Gift.Balance.Value != 3000 {
		t.Errorf("%s", jsonOf(t, back))
	}
}

// Without this a shop refunds what nobody has paid, if it takes a code off an order by a rollback and changes the order then.
func TestARollbackAndAChangeCostWhatAChangeAloneDoes(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("FIFTH", `{"discount":{"type":"PERCENT","percent_off":20},"redemption":{"quantity":null}}`)
	const look = `{"reason":"a look"}`
	back := func(id, body string, want int64) {
		t.Helper()
		got, err := w.Return(t.Context(), w.c, id, bootstraptest.Decode[wire.ReturnRequest](t, body))
		if w.ok(err); got.Amount != want {
			t.Errorf("%s: %d goes back, want %d", body, got.Amount, want)
		}
	}
	const one, both = `{"items":[{"line":0}]}`, `{"items":[{"line":0,"quantity":2}]}`
	for i, c := range []struct {
		gone   int // the code that is rolled back
		amount string
		change string
		due    string
		back   int64
	}{
		{0, `{}`, "", "", 13000},
		{0, `{}`, look, "4000 0", 17000},
		{0, `{}`, `{"redeemables":[{"object":"voucher","id":"CARD%d"}]}`, "4000 0", 17000},
		{1, `{}`, "", "", 13000},
		{1, `{}`, look, "3000 0", 16000},
		{1, `{"amount":1000}`, "", "", 13000},
		{1, `{"amount":1000}`, look, "1000 0", 14000},
		{1, `{"amount":1000}`, `{"redeemables":[{"object":"voucher","id":"FIFTH"},{"object":"voucher","id":"CARD%d"}]}`, "0 1000", 13000},
	} {
		for _, first := range []bool{false, true} { // a shirt comes back before
			card, number := fmt.Sprint("CARD", 2*i), fmt.Sprint("o-", i, first)
			if first {
				card = fmt.Sprint("CARD", 2*i+1)
			}
			w.shop().Create(card, `{"type":"GIFT_VOUCHER","gift":{"amount":3000}}`)
			sold, err := w.tryStack("", "FIFTH "+card, `,"order":{"source_id":"`+number+`","items":[`+goodsLine("shirt", 2, 10000)+`]}`)
			w.ok(err)
			if first {
				if c.change != "" {
					continue
				}
				back(sold.Parent.ID, one, 6500)
			}
			_, err = w.orders.Rollback(t.Context(), w.c, sold.Redemptions[c.gone].ID, bootstraptest.Decode[wire.RollbackRequest](t, c.amount))
			w.ok(err)
			if c.change != "" {
				w.changes(number, strings.ReplaceAll(c.change, "%d", fmt.Sprint(2*i)), c.due)
			}
			if first {
				back(sold.Parent.ID, one, c.back-6500)
			} else {
				back(sold.Parent.ID, both, c.back)
			}
			if got := w.shop().Voucher(card).Gift.Balance.Value; got != 3000 {
				t.Errorf("%s: the card has %d", number, got)
			}
		}
	}

	// Of half an order only the half is missing.
	w.shop().Create("HALF", `{"type":"GIFT_VOUCHER","gift":{"amount":3000}}`)
	sold, err := w.tryStack("", "FIFTH HALF", `,"order":{"source_id":"half","items":[`+goodsLine("shirt", 2, 10000)+`]}`)
	w.ok(err)
	back(sold.Parent.ID, one, 6500)
	_, err = w.orders.Rollback(t.Context(), w.c, sold.Redemptions[0].ID, &wire.RollbackRequest{})
	w.ok(err)
	w.changes("half", look, "2000 0")
	back(sold.Parent.ID, one, 8500)
}

// Without this the first goods of an order that came back would be worth too little, if their shipping was made free later.
func TestAnOrderIsJoinedLineByLine(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("FIFTH", `{"discount":{"type":"PERCENT","percent_off":20},"redemption":{"quantity":null}}`)
	w.shop().Create("SHIP", `{"discount":{"type":"UNIT","unit_off":1,"unit_type":"prod_5h1pp1ng","effect":"ADD_MISSING_ITEMS"},"redemption":{"quantity":null}}`)
	for i, lines := range []string{ // of the first request
		`"items":[{"product_id":"shirt","quantity":2,"price":10000},{"product_id":"prod_5h1pp1ng","price":1490}]`,
		`"items":[{"product_id":"shirt","quantity":2,"amount":20000},{"product_id":"prod_5h1pp1ng","amount":1490}]`,
		`"items":[{"product_id":"shirt","quantity":2,"price":10000}]`,
	} {
		for _, policy := range []string{wire.PolicyKeep, wire.PolicyRecompute} {
			number := fmt.Sprint(i, policy)
			sold, err := w.tryStack("", "FIFTH", `,"order":{"source_id":"`+number+`",`+lines+`}`)
			w.ok(err)
			_, err = w.tryStack("", "SHIP", `,"order":{"source_id":"`+number+`","items":[`+goodsLine("shirt", 2, 10000)+`,{"product_id":"prod_5h1pp1ng","price":1490}]}`)
			w.ok(err)
			for k, want := range []int64{8000, 8000, 0} {
				back, err := w.Return(t.Context(), w.c, sold.Redemptions[0].ID, bootstraptest.Decode[wire.ReturnRequest](t, fmt.Sprintf(`{"items":[{"line":%d}],"policy":%q}`, k/2, policy)))
				if w.ok(err); back.Amount != want {
					t.Errorf("%s, return %d: %d goes back, want %d", number, k, back.Amount, want)
				}
			}
		}
	}
}

// Without this goods that were added after a sale was over would be refunded below their price, if the order had them before
// at another one.
func TestDiscountStaysOnOriginalLine(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("FIFTH", `{"discount":{"type":"PERCENT","percent_off":20},"redemption":{"quantity":null}}`)
	cheap, dear := goodsLine("shirt", 1, 5000), goodsLine("shirt", 1, 10000)
	sold, err := w.tryStack("", "FIFTH", `,"order":{"source_id":"1","items":[`+dear+`]}`)
	w.ok(err)
	_, err = w.vouchers.SetVoucherEnabled(t.Context(), w.c, "FIFTH", false)
	w.ok(err)
	w.changes("1", `{"order":`+items(cheap, dear)+`}`, "5000 0")
	for line, want := range []int64{5000, 8000} {
		back, err := w.Return(t.Context(), w.c, sold.Redemptions[0].ID, bootstraptest.Decode[wire.ReturnRequest](t, fmt.Sprintf(`{"items":[{"line":%d}]}`, line)))
		if w.ok(err); back.Amount != want {
			t.Errorf("%d goes back for line %d, want %d", back.Amount, line, want)
		}
	}
}

// Without this all refunds of an order are more than was paid for it, if its line for shipping says no quantity.
func TestShippingWithoutAQuantityIsRefundedOnce(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("FIFTH", `{"discount":{"type":"PERCENT","percent_off":20},"redemption":{"quantity":null}}`)
	w.shop().Create("SHIP", `{"discount":{"type":"UNIT","unit_off":1,"unit_type":"prod_5h1pp1ng","effect":"ADD_MISSING_ITEMS"},"redemption":{"quantity":null}}`)
	const order = `,"order":{"source_id":%q,"items":[{"product_id":"shirt","quantity":2,"price":10000},{"product_id":"prod_5h1pp1ng","price":1490}]}`
	for _, policy := range []string{"KEEP", "RECOMPUTE"} {
		for _, codes := range [][]string{{"FIFTH", "SHIP"}, {"SHIP", "FIFTH"}} {
			var sold *wire.RedeemResponse
			for _, code := range codes {
				var err error
				sold, err = w.tryStack("", code, fmt.Sprintf(order, policy+codes[0]))
				w.ok(err)
			}
			back, err := w.Return(t.Context(), w.c, sold.Redemptions[0].ID, bootstraptest.Decode[wire.ReturnRequest](t, `{"items":[{"line":0,"quantity":2},{"line":1}],"rest":true,"policy":"`+policy+`"}`))
			if w.ok(err); sold.Order.TotalAmount != 16000 || back.Amount != 16000 {
				t.Errorf("%s, %v: %d was paid, and %d goes back", policy, codes, sold.Order.TotalAmount, back.Amount)
			}
		}
	}
}

// Without this a code that comes to a changed order would be computed from what that cost before.
func TestCodeAddedToChangedOrder(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("FIFTH", `{"discount":{"type":"PERCENT","percent_off":20},"redemption":{"quantity":null}}`)
	w.shop().Create("TENTH", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`)
	_, err := w.tryStack("", "FIFTH", `,"order":{"source_id":"1","items":[`+goodsLine("shirt", 2, 10000)+`]}`)
	w.ok(err)
	one := `"items":[` + goodsLine("shirt", 1, 10000) + `]`
	w.changes("1", `{"order":{`+one+`}}`, "-8000 0")
	sold, err := w.tryStack("", "TENTH", `,"order":{"source_id":"1",`+one+`}`)
	if w.ok(err); sold.Order.TotalAmount != 7200 {
		t.Errorf("%d is left to pay", sold.Order.TotalAmount)
	}
}
