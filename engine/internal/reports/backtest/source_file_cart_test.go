package backtest

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/importer/orders"
	"github.com/scrip-engine/scrip/wire"
)

const freeShipping = `{"type":"UNIT","unit_off":1,"unit_type":"prod_5h1pp1ng","effect":"ADD_MISSING_ITEMS"}`

// exportsOfOneOrder all have goods of 30.00, shipping of 4.50, and mostly tax of 2.40 and 5.00 off.
var exportsOfOneOrder = map[string]string{
	"Shopify": `Name,Financial Status,Subtotal,Shipping,Taxes,Total,Discount Amount,Created at,Lineitem quantity,Lineitem price
#1,paid,25.00,4.50,2.40,31.90,5.00,2025-03-23,1,10.00
#1,,,,,,,2025-03-23,2,10.00`,
	"Shopify with tax included": `Name,Financial Status,Shipping,Taxes,Total,Created at,Lineitem quantity,Lineitem price
#1,paid,4.50,2.40,34.50,2025-03-23,2,15.00`,
	"WooCommerce": `order_id,order_date,status,shipping_total,tax_total,discount_total,order_total,line_item_1
1,2025-03-23,completed,4.50,2.40,5.00,31.90,name:Tea|quantity:2|sub_total:30.00`,
	"Magento table": `increment_id,created_at,state,grand_total,discount_amount,shipping_amount,tax_amount
1,2025-03-23,complete,31.9000,-5.0000,4.5000,2.4000`,
	"Magento grid": `ID,Purchase Date,Grand Total (Base),Status,Subtotal,Shipping and Handling
1,2025-03-23,31.90,Complete,30.00,4.50`,
	"Stripe": `id,Created (UTC),Amount,Amount Refunded,Status,Shipping Cost,Tax
ch_1,2025-03-23,36.90,0.00,Paid,4.50,2.40`,
	"Etsy orders": `Sale Date,Order ID,Order Value,Discount Amount,Shipping,Sales Tax,Order Total
2025-03-23,1,30.00,5.00,4.50,2.40,31.90`,
	"Etsy items": `Sale Date,Quantity,Price,Discount Amount,Order Shipping,Order ID
2025-03-23,1,10.00,5.00,4.50,1
2025-03-23,1,20.00,0,0,1`,
	"unrounded lines": `Order,Date,Line total,Shipping
1,2025-03-23,7.6325,4.50
1,2025-03-23,22.368,`,
	"weights and fractions of a cent": `Order,Date,Quantity,Unit price,Shipping
1,2025-03-23,1000,0.0125,4.50
1,2025-03-23,1.250,14.00,4.50`,
	"fullwidth letters": `Order,Date,Status,Currency,Total,Shipping
1,2025-03-23,ｐａｉｄ,ＵＳＤ,34.50,4.50`,
	"cents": `Order,Date,Quantity,Unit price (cents),Shipping
1,2025-03-23,2,1500,450`,
	"irrelevant bad cells": `Order,Date,Phone,Total,Discount,Refund,Tax,Coupon,Quantity,Unit price,Shipping
1,2025-03-23,4.91511E+12,#REF!,10%,soon,x,A,1,10.00,4.50
1,2025-03-23,4.91511E+12,,20%,,,B,1,20.00,`,
	"a bad line beside the total": `Order,Date,Total,Quantity,Unit price,Shipping
1,2025-03-23,34.50,1,10.00,4.50
1,2025-03-23,,some,20.00,`,
}

func TestGoodsShippingAndTax(t *testing.T) {
	w := newWorld(t)
	costs := map[string]int64{w.draft(tenPercent, ""): 300, w.draft(freeShipping, w.minimum(3000)): 450, w.draft(freeShipping, w.minimum(3001)): 0}
	german := strings.NewReplacer(",", ";", ".", ",", "2025-03-23", "23.03.2025", "\n", "\r\n")

	for name, file := range exportsOfOneOrder {
		lines := strings.Split(file, "\n")
		slices.Reverse(lines[1:])

		for _, variant := range []string{file, german.Replace(strings.Join(lines, "\n"))} {
			for campaign, want := range costs {
				r := w.backtest(campaign, `{}`, variant).Report
				w.equal(name+": cost, guests and warnings", []any{r.GrossCost, r.Coverage.Guests, r.Warnings}, []any{want, 1, "[]"})
			}
		}
	}
}

func TestWeightsAndDeposits(t *testing.T) {
	w := newWorld(t)

	const file = `Order,Date,SKU,Quantity,Unit price
1,2025-03-23,DEPOSIT,3,-1.10
1,2025-03-23,CHEESE,2.5,24.00
2,2025-03-23,DEPOSIT,1,-3.30
`

	for discount, want := range map[string]int64{tenPercent: 600, `{"type":"FIXED","fixed_amount":1800,"effect":"APPLY_TO_ITEMS"}`: 1500} {
		r := w.backtest(w.draft(discount, ""), `{}`, file).Report
		w.equal("cost of "+discount, r.GrossCost, want)
		w.equal("errors", r.Coverage.Errors, []string{"line 4: Unit price is negative, as in a credit note"})
	}
}

// Scales write three decimals, also for a whole quantity.
func TestWholeQuantityWithThreeDecimals(t *testing.T) {
	w := newWorld(t)
	draft := w.draft(`{"type":"FIXED","fixed_amount":1800,"effect":"APPLY_TO_ITEMS"}`, "")

	for _, file := range []string{
		"Order,Date,SKU,Quantity,Unit price\n1,2025-03-23,CHEESE,2.000,24.00\n",
		"Order,Date,SKU,Quantity,Line total\n1,2025-03-23,CHEESE,2.000,48.00\n",
		"Order;Date;SKU;Quantity;Unit price\n1;2025-03-23;CHEESE;2,000;24,00\n",
	} {
		w.equal("cost of "+file, w.backtest(draft, `{}`, file).Report.GrossCost, int64(1200))
	}
}

// The cost is the same whether a file has lines, totals or both, and in any sequence of rows.
func TestCostOfRandomExports(t *testing.T) {
	w := newWorld(t)
	percent, free := w.draft(tenPercent, ""), w.draft(freeShipping, "")
	money := func(cents int64) string { return fmt.Sprintf("%d.%02d", cents/100, cents%100) }

	for seed := range uint64(3) {
		rng := rand.New(rand.NewPCG(seed, 0))
		var rows []string
		var allGoods, allShipping int64
		for number := range 40 {
			start := fmt.Sprintf("A%d,2025-03-%02d,", number, 1+rng.IntN(28))
			var goods int64
			for line := range 1 + rng.IntN(3) {
				units, price := 1+rng.Int64N(4), 10+10*rng.Int64N(900)
				goods += units * price
				rows = append(rows, fmt.Sprintf("%s,,,,P%d,%d,%s", start, line, units, money(price)))
			}

			off, shipping, tax := rng.Int64N(goods), 495*rng.Int64N(3), rng.Int64N(goods)
			rows = append(rows, start+strings.Join([]string{money(goods - off + shipping + tax), money(off), money(shipping), money(tax), ",,"}, ","))
			allGoods += goods
			allShipping += shipping
		}
		rng.Shuffle(len(rows), func(i, j int) { rows[i], rows[j] = rows[j], rows[i] })
		file := "Order,Date,Total,Discount,Carriage,Tax,SKU,Quantity,Unit price\n" + strings.Join(rows, "\n")

		for _, ignored := range []string{"SKU", "Total", "Unit price"} {
			request := `{"map":["Carriage=shipping_amount","` + ignored + `=ignore"]}`
			got := []int64{w.backtest(percent, request, file).Report.GrossCost, w.backtest(free, request, file).Report.GrossCost}
			w.equal(fmt.Sprintf("seed %d without %s", seed, ignored), got, []int64{allGoods / 10, allShipping})
		}
	}
}

func TestWarnings(t *testing.T) {
	w := newWorld(t)
	file := func(valid int) string {
		text := "Order,Date,Quantity,Unit price\nbad,2025-03-01,1,lots\n"
		for i := range valid {
			text += fmt.Sprintf("A%d,2025-03-02,1,5.00\n", i)
		}

		return text
	}
	const onTea = `{"type":"PERCENT","percent_off":10,"effect":"APPLY_TO_ITEMS","applicable_to":[{"object":"product","source_id":"tea"}]}`

	for _, tc := range []struct{ name, campaign, request, file, want string }{
		{"5% skipped", w.draft(tenPercent, ""), `{}`, file(19), "[]"},
		{"more skipped", w.draft(tenPercent, ""), `{}`, file(18), "[{skipped_orders  1 19}]"},
		{"skipped before the period", w.draft(tenPercent, ""), `{"from":"2025-03-02"}`, file(1), "[]"},
		{"no shipping", w.promotion("", freeShipping), `{}`, file(19), "[{missing_data shipping 19 19}]"},
		{"no customers", w.draft(tenPercent, oncePerCustomer), `{}`, file(19), "[{missing_data customer 19 19}]"},
		{"no SKUs", w.draft(onTea, ""), `{}`, file(19), "[{missing_data discount 19 19}]"},
		{"only a shipping line", w.draft(onTea, ""), `{}`, exportsOfOneOrder["Stripe"], "[{missing_data discount 1 1}]"},
	} {
		w.equal(tc.name, w.backtest(tc.campaign, tc.request, tc.file).Report.Warnings, tc.want)
	}
}

func TestErrorsQuoteNoCell(t *testing.T) {
	w := newWorld(t)
	r := w.backtest(w.draft(tenPercent, ""), `{}`, `Order,Date,Email,Total,Status
1,ann@example.com,5.00,,paid
2,2025-03-01,,ann@example.com,paid
3,2025-03-01,,5.00,ann@example.com
4,2025-03-01,ann@example.com,5.00,paid
4,2025-03-01,bob@example.com,5.00,paid
5,2025-03-01,,-5.00,paid
6,2025-03-01,,5.00,paid
`).Report

	w.equal("errors", r.Coverage.Errors, []string{
		"line 2: Date is not a date like 2026-03-01 09:00:00",
		"line 3: Total is not a valid amount",
		"line 4: Status is not a known status: map its values",
		"line 6: Email differs from the order's first row",
		"line 7: Total is negative, as in a credit note",
	})
	w.equal("a stored error", orders.WithoutCells(`line 2: Date is "a\"b", but "ann@exa`), "line 2: Date is …, but …")
}

func TestPreviewAgreesWithBacktest(t *testing.T) {
	w := newWorld(t)
	campaign := w.draft(tenPercent, "")
	const sales = "Order,Date,SKU,Sales,Quantity,Discount\n1,2025-03-02,POT,240.00,3,0.2\n1,2025-03-02,TEA,70.00,2,0.3\n"

	for _, tc := range []struct {
		request, file, open string
		cost                int64 // 0 if the file is rejected
	}{
		{`{}`, sales, "[Sales=items.amount]", 0},
		{`{"map":["Sales=items.amount"]}`, sales, "[]", 3100},
		{`{"map":["Sales=items.amount","Absent=status"]}`, sales, "[]", 0},
		{`{}`, "Order,Date,Total\n1,03/04/2025,1250\n", "[@amounts= @dates=]", 0},
		{`{"map":["@decimal=comma"]}`, "Order,Date,Total\n1,2025-03-02,1.250\n", "[]", 12500},
		{`{"map":["@decimal=point"]}`, "Order,Date,Total\n1,2025-03-02,1.204\n", "[]", 12},
		{`{}`, "%PDF-1.7\x00\x01", "[]", 0},
	} {
		request := bootstraptest.Decode[wire.BacktestRequest](w, tc.request)
		preview, err := w.service.PreviewBacktestFile(w.Context(), w.Call, campaign, request, strings.NewReader(tc.file))
		w.OK(err)

		var open []string
		for _, row := range preview.Mapping {
			if row.State == "open" {
				open = append(open, row.Key+"="+row.Means)
			}
		}

		var cost int64
		if b := w.finish(w.enqueue(campaign, tc.request, tc.file)); b.Report != nil {
			cost = b.Report.GrossCost
		}
		w.equal(tc.request+": open rows, refusal and cost", []any{open, len(preview.Refused) > 0, cost}, []any{tc.open, tc.cost == 0, tc.cost})
	}
}
