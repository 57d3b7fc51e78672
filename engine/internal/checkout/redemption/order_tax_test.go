package redemption_test

import (
	"errors"
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

const taxedLamps = `{"product_id":"lamp","price":5000,"quantity":2,"exclusive_tax_amount":2000}`

func TestTaxIsReturnedWithItsLine(t *testing.T) {
	t.Parallel()
	const lamp, book = `"items":[{"product_id":"lamp"}]`, `"items":[{"product_id":"book"}]`
	const mixed = `"amount":13570,"items":[` + taxedLamps + `,{"product_id":"book","price":1000,"exclusive_tax_amount":70}]`
	type refund struct {
		body       string
		cash, card int64
	}
	w := newWorld(t, 1)
	for i, tc := range []struct {
		code, order string
		refunds     []refund
	}{
		{`{"gift":{"amount":12000}}`, `"amount":12000,"items":[` + taxedLamps + `]`, []refund{{lamp, 0, 6000}, {lamp, 0, 6000}}},
		{`{"gift":{"amount":3000}}`, `"amount":12000,"items":[` + taxedLamps + `]`, []refund{{lamp, 4500, 1500}, {lamp, 4500, 1500}}},
		{`{"gift":{"amount":3000}}`, `"amount":12000,"items":[` + taxedLamps + `]`, []refund{{lamp + `,"policy":"RECOMPUTE"`, 6000, 0}, {lamp, 3000, 3000}}},
		{`{"discount":{"type":"PERCENT","percent_off":10}}`, mixed, []refund{{book, 970, 0}, {`"rest":true`, 500, 0}, {lamp + `,"policy":"RECOMPUTE"`, 5500, 0}, {lamp, 5500, 0}}},
	} {
		code := fmt.Sprint("CODE-", i)
		w.Create(code, tc.code)
		id := w.Redeem(code, `,"order":{`+tc.order+`}`).ID
		for _, want := range tc.refunds {
			out, err := w.Orders.Return(t.Context(), w.Call, id, bootstraptest.Decode[wire.ReturnRequest](w, "{"+want.body+"}"))
			w.OK(err)
			got := refund{want.body, out.Amount, 0}
			if len(out.Redemptions) > 0 && out.Redemptions[0].Gift != nil {
				got.card = out.Redemptions[0].Gift.Amount
			}
			if got != want {
				t.Errorf("%s: refunded %+v, want %+v", code, got, want)
			}
		}
	}
}

func TestTaxFollowsAnOrderChange(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 1)
	w.Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10}}`)
	id := w.Redeem("TEN", `,"order":{"source_id":"o","amount":12500,"items":[`+taxedLamps+`]}`).ID
	_, err := w.Orders.Return(t.Context(), w.Call, id, &wire.ReturnRequest{Items: []wire.ReturnItem{{ProductID: "lamp"}}})
	w.OK(err)
	for items, want := range map[string]int64{
		``:                                   0,
		taxedLamps:                           5500,
		`{"product_id":"lamp","price":5000}`: 0,
		`{"product_id":"lamp","price":5000,"exclusive_tax_amount":0}`: -1000,
		`{"returned_quantity":1,` + taxedLamps[1:]:                    0,
	} {
		var out wire.RedeemResponse
		w.OK(w.Changes.ChangeOrder(t.Context(), w.Call, "o", bootstraptest.Decode[wire.OrderChange](w, `{"dry":true,"order":{"items":[`+items+`]}}`), &out))
		if out.DifferenceDue.Value != want {
			t.Errorf("[%s]: %d is due, want %d", items, out.DifferenceDue.Value, want)
		}
	}
}

func TestTaxNeedsTheOrderAmount(t *testing.T) {
	t.Parallel()
	w := bootstraptest.New(t, 1)
	w.Create("CARD", `{"gift":{"amount":12000}}`)
	for _, amount := range []string{``, `"amount":11999,`} {
		_, err := w.Try("", "CARD", `,"order":{`+amount+`"items":[`+taxedLamps+`]}`)
		if e, ok := errors.AsType[*wire.Error](err); !ok || e.Key != wire.KeyInvalidOrder || e.Field != "order.amount" {
			t.Errorf("got %v, want an error in order.amount", err)
		}
	}
	_, err := w.Try("", "CARD", `,"order":{"amount":12000,"items":[`+taxedLamps+`]}`)
	w.OK(err)
}

func taxedLine(product string, quantity, tax int) string {
	return fmt.Sprintf(`{"source_id":%q,"price":5000,"quantity":%d,"exclusive_tax_amount":%d}`, product, quantity, tax)
}

func TestSplitLinesKeepTheTaxThatWasNotRefunded(t *testing.T) {
	t.Parallel()

	s := newTermsShop(t)
	pair, less, more := taxedLine("lamp", 2, 1899), taxedLine("lamp", 1, 949), taxedLine("lamp", 1, 950)

	sale := s.sell(23798, automatically, `"order":{"source_id":"o","amount":23798,"items":[`+pair+`,`+pair+`]}`)
	s.PutOrder(`{"source_id":"o","status":"PAID","amount":23798,"items":[` + less + `,` + less + `,` + more + `,` + more + `]}`)

	firstPair := bootstraptest.Decode[wire.ReturnRequest](s, `{"items":[{"line":0,"quantity":2}]}`)
	s.must(s.Orders.Return(s.Context(), s.Call, sale.Parent.ID, firstPair))

	s.wantDue(0)
}

func TestRoundedTaxStaysOnTheSplitLine(t *testing.T) {
	t.Parallel()

	s := newTermsShop(t)
	vases, less, more := taxedLine("vase", 2, 1000), taxedLine("lamp", 1, 949), taxedLine("lamp", 1, 950)

	sale := s.sell(22899, automatically, `"order":{"source_id":"o","amount":22899,"items":[`+vases+`,`+taxedLine("lamp", 2, 1899)+`]}`)
	s.PutOrder(`{"source_id":"o","status":"PAID","amount":22899,"items":[` + vases + `,` + less + `,` + more + `]}`)
	s.wantSteps(sale, "KEEP vase = -5500", "KEEP lamp = -5950")

	s.wantDue(-5500, `"order":{"items":[`+more+`]}`)
}
