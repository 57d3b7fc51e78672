//go:build dataset

package backtest

import (
	"os"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap"
	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

// TestOnlineRetail compares six drafts with independently calculated results on real orders:
//
//	SCRIP_RETAIL_ORDERS=FILE go test -tags dataset ./engine/internal/reports/backtest -run OnlineRetail
//
// The orders are February and March 2011 of the UCI Machine Learning Repository's "Online Retail"
// data set, donated by Daqing Chen (Chen, Sain and Guo, 2012, doi:10.1057/dbm.2012.17), which is not
// distributed with Scrip. FILE has the columns of fileHeader. It omits credit notes, and rows whose
// quantity or price is not positive or whose price is not whole pence.
func TestOnlineRetail(t *testing.T) {
	w := newWorld(t, bootstraptest.InZone("Europe/London"), func(c *bootstrap.Config) { c.Currency = "GBP" })
	file, err := os.ReadFile(os.Getenv("SCRIP_RETAIL_ORDERS"))
	if err != nil {
		t.Fatalf("SCRIP_RETAIL_ORDERS: %v", err)
	}
	check := func(campaign, request string, uses, cost int64) *wire.BacktestReport {
		t.Helper()
		r := w.backtest(campaign, request, string(file)).Report
		w.equal("uses and cost", []int64{r.Uses, r.GrossCost}, []int64{uses, cost})
		return r
	}
	declined := func(r *wire.BacktestReport, key string) (orders int64) {
		for _, d := range r.Declines {
			if d.Key == key && d.Condition == "" {
				orders += d.Orders
			}
		}
		return orders
	}

	r := check(w.promotion("", tenPercent), `{}`, 2554, 124_129_20)
	w.equal("coverage", []int64{r.Customers, r.Coverage.Guests, r.Coverage.Amount}, []int64{1442, 236, 1_241_271_25})

	r = check(w.draft(`{"type":"PERCENT","percent_off":20}`, w.minimum(60_00)+budget(50_000_00)), `{}`, 499, 49_998_97)
	w.equal("budget", []any{declined(r, "budget_exceeded"), r.ExhaustedAt, r.LastUseAt}, "[1842 2011-02-15T09:52:00.000Z 2011-02-18T13:29:00.000Z]")

	r = check(w.draft(amountOff(15_00), w.minimum(100_00)+oncePerCustomer), `{}`, 1352, 20_280_00)
	w.equal("guests and repeat orders", []int64{declined(r, "missing_customer"), declined(r, "quantity_exceeded")}, []int64{159, 710})

	check(w.draft(tenPercent, w.rule("customer.first_order", "$is", true)), `{"from":"2011-03-01"}`, 684, 27_417_03)

	r = check(w.draft(tenPercent, ""), `{"uptake_percent":30}`, 740, 32_984_21)
	w.equal("customers", r.Customers, 552)

	running := w.promotion(w.minimum(100_00)+`,"exclusive":true`, amountOff(12_50))
	r = check(w.promotion(w.minimum(300_00)+budget(20_000_00), `{"type":"PERCENT","percent_off":5}`), `{"with":["`+running+`"]}`, 492, 19_997_45)
	w.equal("displacement", []int64{r.Competitors[0].CostWithout, r.Competitors[0].CostWith, r.NetCost}, []int64{27_762_50, 21_612_50, 13_847_45})
}
