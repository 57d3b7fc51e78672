package backtest

import (
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

func TestExportsNeedNoMapping(t *testing.T) {
	w := newWorld(t)
	campaign := w.draft(tenPercent, "")

	// Each has goods of 30.00.
	for name, file := range map[string]string{
		"a fee": "order_id,order_date,status,fee_total,order_total\n1,2025-03-23,completed,2.00,32.00",
		"older WebToffee": `order_id,order_date,status,discount_total,order_total,line_item_1
1,2025-03-23,completed,5.00,27.00,name:Tea|quantity:2|total:25.00`,
		"Square items": `Date,Item,Qty,Gross Sales,Discounts,Net Sales,Tax,Transaction ID
2025-03-23,Tea,2.0,$10.00,$0.00,$10.00,$0.80,T1
2025-03-23,Cake,1.0,$20.00,-$3.00,$17.00,$1.36,T1`,
		"Square transactions": `Date,Gross Sales,Discounts,Net Sales,Tax,Total Collected,Fees,Transaction ID
2025-03-23,$30.00,-$3.00,$27.00,$2.16,$29.16,-$0.86,T1`,
		"an empty status": "Sale Date,Order ID,Order Total,Status\n2025-03-23,1,30.00,",
		"an address":      "Order,Date,City,State,Total\n1,2025-03-23,Reno,Nevada,30.00",
	} {
		w.equal(name, w.backtest(campaign, `{}`, file).Report.GrossCost, 300)
	}
}

func TestHoursUseTheTimeColumn(t *testing.T) {
	w := newWorld(t)
	lunch := w.draft(tenPercent, `,"validity_hours":{"daily":[{"start_time":"12:00","expiration_time":"14:00","days_of_week":[0,1,2,3,4,5,6]}]}`)
	const rows = "\n1,2025-03-23,12:30:00,40.50\n2,2025-03-24,09:05:00,20.50\n"

	detected := w.backtest(lunch, `{}`, "Order,Date,Time,Total"+rows).Report
	w.equal("detected", []any{detected.GrossCost, len(detected.Warnings)}, []any{405, 0})

	unmapped := w.backtest(lunch, `{}`, "Order,Date,Rung up,Total"+rows).Report
	w.equal("unmapped", unmapped.Warnings, []wire.BacktestWarning{{Kind: missingData, Condition: "validity_hours", Orders: 2, TotalOrders: 2}})

	mapped := w.backtest(lunch, `{"map":["Rung up=created_time"]}`, "Order,Date,Rung up,Total"+rows).Report
	w.equal("mapped", mapped.GrossCost, 405)
}
