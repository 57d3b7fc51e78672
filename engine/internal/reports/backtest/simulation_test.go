package backtest

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

func TestOutcomes(t *testing.T) {
	w := newWorld(t)
	singleUse := w.TenPercent("single", "", `,"holder_only":true`).ID
	shared := w.draft(tenPercent, "")
	w.Add(shared, "SHARED", `{"discount":`+amountOff(700)+`,"redemption":{"quantity":3}}`)
	exclusive := w.promotion(`,"exclusive":true`, amountOff(1000))
	for _, c := range []struct{ name, campaign, request, want string }{
		{"dates are ignored", w.draft(tenPercent, `,"start_date":"2099-01-01"`), `{}`, "1000 500 3000 2000 200"},
		{"period", w.draft(tenPercent, ""), `{"from":"2025-03-04","to":"2025-03-05T11:00:00Z"}`, "3000 2000"},
		{"weekdays", w.draft(tenPercent, `,"validity_day_of_week":[1,3]`), `{}`, "1000 500 voucher_not_active_now 2000 200"},
		{"recurring window", w.draft(tenPercent, `,"start_date":"2029-03-04","validity_timeframe":{"interval":"P2D","duration":"P1D"}`), `{}`, "1000 500 voucher_not_active_now 2000 200"},
		{"once per customer", w.draft(tenPercent, oncePerCustomer), `{}`, "1000 500 missing_customer quantity_exceeded 200"},
		{"history", w.draft(tenPercent, w.rule("customer.first_order", "$is", true)), `{"from":"2025-03-05"}`, "customer_rules_violated 200"},
		{"uptake", w.draft(tenPercent, ""), `{"uptake_percent":50,"seed":2}`, "1000 500 not_entered 2000 not_entered"},
		{"unlimited codes", singleUse, `{}`, "1000 500 3000 2000 200"},
		{"four codes", singleUse, `{"vouchers_count":4}`, "1000 500 3000 2000 quantity_exceeded"},
		{"terms of the only code", shared, `{}`, "700 700 700 quantity_exceeded quantity_exceeded"},
		{"best tier", w.promotion("", amountOff(800), tenPercent), `{}`, "1000 800 3000 2000 800"},
		{"the better offer wins", w.draft(tenPercent, ""), `{"with":["` + exclusive + `"]}`, "not_combinable not_combinable 3000 2000 not_combinable"},
		{"offers stack", w.draft(tenPercent, ""), `{"with":["` + w.promotion("", amountOff(1000)) + `"]}`, "900 400 3000 2000 100"},
	} {
		w.equal(c.name, w.outcomes(w.backtest(c.campaign, c.request, fiveOrders).ID), c.want)
	}
}

func TestReport(t *testing.T) {
	w := newWorld(t, bootstraptest.InZone("America/New_York"))
	other := w.promotion(`,"exclusive":true`, amountOff(600))
	r := w.backtest(w.draft(tenPercent, w.minimum(3000)+budget(3500)), `{"with":["`+other+`"]}`, fiveOrders).Report
	w.equal("totals", []int64{r.Uses, r.Customers, r.GrossCost, r.NetCost, r.Budget.Value}, "[2 1 3000 1800 3500]")
	w.equal("times", []any{r.ExhaustedAt, r.LastUseAt}, "[2025-03-04T15:00:00.000Z 2025-03-05T15:00:00.000Z]")
	w.equal("days", r.Days, "[{2025-03-03 1 1000 400} {2025-03-04 0 0 0} {2025-03-05 1 2000 1400}]")
	w.equal("largest", r.Largest, "[{4 2025-03-05T15:00:00.000Z 20000 2000} {1 2025-03-03T14:00:00.000Z 10000 1000}]")
	w.equal("competitor", []int64{r.Competitors[0].CostWithout, r.Competitors[0].CostWith}, "[3000 1800]")
	var declines []string
	for _, d := range r.Declines {
		declines = append(declines, fmt.Sprint(d.Key, ":", d.LimitScope+d.Condition, ":", d.Orders))
	}
	w.equal("declines", declines, "[not_combinable::1 budget_exceeded:per_campaign:1 order_rules_violated:order.amount:1]")

	r = w.backtest(w.draft(tenPercent, w.minimum(6000)+budget(1000)), `{}`, fiveOrders).Report
	w.equal("the first eligible order over budget", r.ExhaustedAt, "2025-03-04T15:00:00.000Z")

	r = w.backtest(w.draft(tenPercent, w.minimum(40000)+oncePerCustomer), `{}`, fiveOrders).Report
	w.equal("a guest below the minimum", []string{r.Declines[1].Key, r.Declines[1].Condition}, "[missing_customer order.amount]")

	r = w.backtest(w.draft(tenPercent, w.rule("campaign.orders.amount_discounted", "$less_than_or_equal", 3500)), `{}`, fiveOrders).Report
	w.equal("a rule's budget", []any{r.Budget.Value, r.ExhaustedAt}, "[3500 2025-03-04T15:00:00.000Z]")
}

func TestCaveats(t *testing.T) {
	w := newWorld(t)
	w.Customer(`{"source_id":"a"}`)
	segment, err := w.Segment(`{"name":"regulars","customers":["a"]}`)
	w.OK(err)
	for more, want := range map[string]string{
		w.rule("customer.segment", "$is", segment.ID):                                  "[2 current_data customer.segment 4]",
		w.rule("order.items.any", "$is", "cup"):                                        "[2 missing_data order.items.any 1]",
		`,"limits":[{"scope":"per_identifier","identifier":"device","redemptions":1}]`: "[5 ignored per_identifier 5]",
		w.minimum(5000): "[4]",
	} {
		r := w.backtest(w.draft(tenPercent, more), `{}`, fiveOrders).Report
		got := []any{r.Uses}
		for _, c := range r.Caveats {
			got = append(got, c.Kind, c.Condition, c.Orders)
		}
		w.equal("uses and caveats", got, want)
	}
}

func TestProjectOrders(t *testing.T) {
	w := newWorld(t)
	put := func(body string) {
		var req wire.OrderPut
		w.OK(req.Decode([]byte(body)))
		_, err := w.Orders.PutOrder(w.Context(), w.Call, &req)
		w.OK(err)
	}
	w.Create("GIFT", `{"discount":{"type":"UNIT","unit_off":1,"unit_type":"cup","effect":"ADD_NEW_ITEMS","product":{"price":900}},"redemption":{"quantity":null}}`)
	w.Redeem("GIFT", `,"customer":{"source_id":"a"},"order":{"items":[{"source_id":"tea","quantity":2,"price":1000}]}`)
	put(`{"source_id":"repeat","status":"PAID","amount":3000,"customer":{"source_id":"b"}}`)
	put(`{"source_id":"imported","status":"PAID","amount":4000,"customer":{"source_id":"b"},"past":true,"created_at":"2025-01-01T00:00:00Z"}`)
	put(`{"source_id":"cancelled","status":"CANCELED","amount":5000}`)
	put(`{"source_id":"foreign","status":"PAID","amount":6000,"currency":"EUR"}`)
	put(`{"source_id":"migrated","status":"PAID","amount":7000,"customer":{"source_id":"c"}}`)
	_, err := w.Customers.SetEarlierOrders(w.Context(), w.Call, "c", &wire.EarlierOrders{Count: 2, Amount: 100})
	w.OK(err)

	b := w.backtest(w.draft(tenPercent, w.rule("customer.first_order", "$is", true)), `{}`, "")
	w.equal("outcomes", w.outcomes(b.ID), "400 200 customer_rules_violated customer_rules_violated")
	c := b.Report.Coverage
	w.equal("coverage", []int64{c.Orders, c.Amount, c.Redeemed, c.WithoutItems, c.Cancelled, c.Foreign}, "[4 16000 1 3 1 1]")
}

// dailyOrders returns one order a day by 50 customers in turn. Amounts vary, so the report is large.
func dailyOrders(n int) string {
	var file strings.Builder
	for i := range n {
		fmt.Fprintf(&file, "o%d,%s,c%d,%d.00,,,\n", i, time.Date(2020, 1, 1+i, 0, 0, 0, 0, time.UTC).Format(time.DateTime), i%50, 1+i*7919%99991)
	}
	return fileHeader + file.String()
}

func TestLimitsOutliveDiscardedRecords(t *testing.T) {
	w := newWorld(t)
	campaign := w.TenPercent("single", `,"limits":[{"scope":"per_customer_per_campaign","redemptions":36}]`, "").ID
	r := w.backtest(campaign, `{}`, dailyOrders(daysMax)).Report
	w.equal("totals", []any{r.Uses, r.Customers, len(r.Days), len(r.Largest)}, []int{1800, 50, daysMax, largestShown})
}

func TestLedgerDiscardsRecords(t *testing.T) {
	t.Parallel()
	l := newLedger()
	defer l.Close()
	c := &catalog.Campaign{Ordinal: 1, Project: 1, Voucher: catalog.VoucherSpec{Quantity: catalog.Unlimited}}
	err := l.addCampaign(c)
	_, _, codeErr := l.addCode(c, "code", new(tables.Spec))
	for range 4 * recordsKept {
		err = errors.Join(err, l.redeem(&shard.Order{Project: 1, Parts: []shard.Part{{Campaign: 1}}}))
	}
	if archived, _ := l.Archived(); err != nil || codeErr != nil || l.LastSeq()-archived > recordsKept {
		t.Errorf("%d of %d records were discarded: %v, %v", archived, l.LastSeq(), err, codeErr)
	}
}

func TestUnitAndCustomerLimits(t *testing.T) {
	w := newWorld(t)
	const onTea = `{"type":"PERCENT","percent_off":10,"effect":"APPLY_TO_ITEMS","applicable_to":[{"source_id":"tea"}]}`
	b := w.backtest(w.draft(onTea, `,"limits":[{"scope":"per_campaign","units":6}]`), `{}`, fiveOrders)
	w.equal("cost of six units", b.Report.GrossCost, 1500)
	b = w.backtest(w.draft(tenPercent, `,"limits":[{"scope":"per_campaign","customers":2}]`), `{}`, fiveOrders)
	w.equal("two customers", w.outcomes(b.ID), "1000 500 missing_customer 2000 quantity_exceeded")
}
