package test

import (
	"cmp"
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

var (
	kettleLine = goodsLine("kettle", 1, 7000)
	cupsLine   = goodsLine("cup", 2, 1100)
)

func itemsField(lines ...string) string { return `"items":[` + strings.Join(lines, ",") + `]` }

// newKettleShop has sold a kettle and two cups for 92.00, as order 1. Its code has added a free tray.
func newKettleShop(t *testing.T) *world {
	w := newWorld(t, 1)
	w.shop().Product(`{"source_id":"tray","price":600}`)
	w.shop().Create("TRAY", `{"discount":{"type":"UNIT","unit_off":1,"unit_type":"tray","effect":"ADD_NEW_ITEMS"}}`)

	_, err := w.tryStack("", "TRAY", `,"order":{"source_id":"1","status":"PAID",`+itemsField(kettleLine, cupsLine)+`}`)
	w.ok(err)

	return w
}

func TestResentOrderMovesNoMoney(t *testing.T) {
	t.Parallel()

	cup := goodsLine("cup", 1, 1100)
	spellings := map[string]string{
		"as placed":              itemsField(kettleLine, cupsLine),
		"split and reordered":    itemsField(cup, kettleLine, cup),
		"with a leaflet":         itemsField(kettleLine, cupsLine, goodsLine("leaflet", 1, 0)),
		"with a free gift":       itemsField(kettleLine, cupsLine, goodsLine("tray", 1, 0)),
		"with a priced gift":     itemsField(kettleLine, cupsLine, goodsLine("tray", 1, 600)),
		"gift and charged total": itemsField(kettleLine, cupsLine, goodsLine("tray", 1, 600)) + `,"amount":9200`,
		"with an empty list":     itemsField(),
		"only the amount":        `"amount":9200`,
		"without a discount":     itemsField(kettleLine, cupsLine) + `,"discount_amount":0`,
	}
	events := map[string]struct {
		happen func(*world)
		left   int64
	}{
		"nothing":  {func(*world) {}, 9200},
		"a change": {func(w *world) { w.changes("1", `{"order":{`+itemsField(kettleLine)+`}}`, "-2200 0") }, 7000},
		"a return": {func(w *world) { w.wantCashBack(`{"items":[{"line":1}]}`, 1100) }, 8100},
	}

	for event, before := range events {
		t.Run("after "+event, func(t *testing.T) {
			w := newKettleShop(t)
			before.happen(w)

			for name, goods := range spellings {
				written, err := w.changeOrder("1", `{"status":"FULFILLED",`+goods+`}`)
				w.ok(err)

				stored := w.order("1")
				same(t, "a change by the write "+name, written.DifferenceDue != nil, false)
				same(t, "cash after the write "+name, stored.PaidAmount.Value-stored.RefundedAmount.Value, before.left)
			}

			w.wantCancellation(before.left)
		})
	}
}

func TestResentOrderKeepsTheLinesBesideItsGift(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Product(`{"source_id":"shoes","price":5000}`)
	w.shop().Create("PAIR", `{"discount":{"type":"UNIT","unit_off":1,"unit_type":"shoes","effect":"ADD_NEW_ITEMS"}}`)

	small := `{"product_id":"shoes","sku_id":"shoes-s","price":5000,"quantity":3}`
	sold := itemsField(goodsLine("shoes", 1, 5000), small)

	_, err := w.tryStack("", "PAIR", `,"order":{"source_id":"1","status":"PAID",`+sold+`}`)
	w.ok(err)
	w.changes("1", `{"order":{`+itemsField(small)+`}}`, "-5000 0")
	w.wantCashBack(`{"items":[{"line":0,"quantity":2}]}`, 10000)

	_, err = w.changeOrder("1", `{"status":"FULFILLED","amount":20000,`+sold+`}`)
	w.ok(err)
	w.wantCancellation(5000)
}

func TestNetAmountsAfterAReturnMoveNoMoney(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10}}`)
	w.shop().Create("CARD", `{"gift":{"amount":2500}}`)

	jacket := goodsLine("jacket", 1, 6000)
	sold := itemsField(jacket, goodsLine("shirt", 2, 2000))

	_, err := w.tryStack("", "TEN CARD", `,"order":{"source_id":"1","status":"PAID",`+sold+`}`)
	w.ok(err)
	w.wantCashBack(`{"items":[{"line":1}],"fee":500}`, 800)

	for _, goods := range []string{
		itemsField(goodsLine("jacket", 1, 5400), goodsLine("shirt", 2, 1800)),
		sold + `,"amount":9000`,
		sold + `,"amount":6500`,
		itemsField(jacket, goodsLine("shirt", 1, 2000)) + `,"amount":5700`,
		itemsField(jacket, goodsLine("shirt", 1, 2000)) + `,"amount":7700`,
	} {
		written, err := w.changeOrder("1", `{`+goods+`}`)
		w.ok(err)
		same(t, "a change by "+goods, written.DifferenceDue != nil, false)
	}

	_, err = w.changeOrder("1", `{`+itemsField(jacket, goodsLine("shirt", 2, 1950))+`}`)
	w.wants(err, wire.KeyOutdatedCopy)
	w.wantCancellation(5200)
}

func TestChangeToNoGoodsKeepsOnlyTheShipping(t *testing.T) {
	t.Parallel()

	for _, goods := range []string{
		`"items":[],"amount":500`,
		`"items":[{"product_id":"kettle","price":7000,"quantity":1,"returned_quantity":1}]`,
	} {
		t.Run(goods, func(t *testing.T) {
			w := newWorld(t, 1)
			w.shop().Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10}}`)

			sale, err := w.tryStack("", "TEN", `,"order":{"source_id":"1","status":"PAID","amount":7500,`+itemsField(kettleLine)+`}`)
			w.ok(err)

			w.changes("1", `{"order":{`+goods+`}}`, fmt.Sprint(500-sale.Order.TotalAmount, " 0"))
			same(t, "lines that are left", len(w.order("1").Items), 0)
			w.wantCancellation(500)
		})
	}
}

func TestWriteWithOtherGoodsIsAChange(t *testing.T) {
	w := newKettleShop(t)

	write := func(key, body string) (*wire.OrderCalculated, error) {
		return w.orders.UpdateOrder(t.Context(), w.shop().Keyed(key), "1", bootstraptest.Decode[wire.OrderPut](t, body))
	}
	wantDue := func(key, body, want string) {
		t.Helper()

		for range 2 { // with a retry
			written, err := write(key, body)
			w.ok(err)
			same(t, "difference_due and refund_amount of "+key, fmt.Sprint(*cmp.Or(written.DifferenceDue, new(int64)), written.RefundAmount.Value), want)
		}
	}

	wantDue("add", `{`+itemsField(kettleLine, cupsLine, goodsLine("spoon", 1, 300))+`}`, "300 0")
	wantDue("remove", `{`+itemsField(cupsLine, goodsLine("spoon", 1, 300))+`}`, "-7000 7000")
	w.wantCashBack(`{"items":[{"product_id":"cup"}]}`, 1100)

	_, err := write("miss the return", `{`+itemsField(cupsLine, goodsLine("spoon", 2, 300))+`}`)
	w.wants(err, wire.KeyOutdatedCopy)

	wantDue("cancel", `{"status":"CANCELED"}`, "0 1400")
}

func TestOnlyAnEditRestoresAWrittenVersion(t *testing.T) {
	w := newWorld(t, 1)

	for _, step := range []struct {
		status, goods string
		cash          int64
	}{
		{"PAID", itemsField(kettleLine), 7000},
		{"PAID", itemsField(kettleLine, cupsLine), 9200},
		{"FULFILLED", itemsField(kettleLine), 9200},
		{"FULFILLED", itemsField(kettleLine), 7000},
		{"FULFILLED", itemsField(kettleLine, cupsLine), 7000},
		{"FULFILLED", itemsField(), 7000},
	} {
		w.shop().PutOrder(`{"source_id":"1","status":"` + step.status + `",` + step.goods + `}`)

		stored := w.order("1")
		same(t, "cash after "+step.status+" with "+step.goods, stored.PaidAmount.Value-stored.RefundedAmount.Value, step.cash)
	}
}

func TestReportedCodeReplacesAWrittenDiscount(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("LATE", `{"discount":{"type":"AMOUNT","amount_off":700}}`)

	order := `"source_id":"1",` + itemsField(kettleLine)
	w.shop().PutOrder(`{` + order + `,"status":"PAID"}`)
	w.shop().PutOrder(`{` + order + `,"discount_amount":700}`)

	report := `{"sold":true,"redeemables":[{"object":"voucher","id":"LATE","given":{"amount":700}}],"order":{` + order + `}}`
	w.ok(w.Redeem(t.Context(), w.c, bootstraptest.Decode[wire.RedeemRequest](t, report), new(wire.RedeemResponse)))

	same(t, "total_amount", w.order("1").TotalAmount, 6300)
	w.wantCashBack(`{"dry":true,"items":[{"line":0}]}`, 6300)
	w.wantCancellation(6300)
	same(t, "refunded_amount", w.order("1").RefundedAmount.Value, 7000)
}

func TestEqualGoodsOfAMultibuyRefundEqually(t *testing.T) {
	t.Parallel()

	const twoForOne = `{"discount":{"type":"PERCENT","percent_off":100,"effect":"APPLY_TO_CHEAPEST","buy":{"quantity":2}}}`

	shirt := goodsLine("shirt", 1, 4000)

	for name, tt := range map[string]struct {
		goods   string
		refunds map[string]int64
	}{
		"one line":     {itemsField(goodsLine("shirt", 2, 4000)), map[string]int64{"0": 2000}},
		"two lines":    {itemsField(shirt, shirt), map[string]int64{"0": 2000, "1": 2000}},
		"other prices": {itemsField(goodsLine("coat", 1, 6000), shirt), map[string]int64{"0": 3600, "1": 2400}},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, 1)
			w.shop().Create("PAIR", twoForOne)

			_, err := w.tryStack("", "PAIR", `,"order":{"source_id":"1","status":"PAID",`+tt.goods+`}`)
			w.ok(err)

			for line, want := range tt.refunds {
				w.wantCashBack(`{"dry":true,"items":[{"line":`+line+`}]}`, want)
			}

			written, err := w.changeOrder("1", `{`+itemsField(shirt)+`}`)
			w.ok(err)
			same(t, "refund_amount of a write", written.RefundAmount.Value, tt.refunds["0"])
		})
	}
}
