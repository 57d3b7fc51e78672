package backtest

import (
	"bytes"
	"encoding/csv"
	"fmt"
	"io"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap"
	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/wire"
)

const (
	tenPercent = `{"type":"PERCENT","percent_off":10}`
	fileHeader = "Order,Date,Customer ID,Total,SKU,Quantity,Unit price\n"
	// fiveOrders runs from a Monday to a Wednesday. Order 3 is a guest's.
	fiveOrders = fileHeader + `1,2025-03-03 09:00:00,a,100.00,tea,4,25.00
2,2025-03-03 23:30:00,b,50.00,,,
3,2025-03-04 10:00:00,,300.00,cup,3,100.00
4,2025-03-05 10:00:00,a,200.00,tea,8,25.00
5,2025-03-05 11:00:00,c,20.00,cup,1,20.00
`
)

// world runs queued backtests only when asked, so tests need not wait.
type world struct {
	*bootstraptest.World
	service *Service
	names   int
}

func newWorld(t testing.TB, change ...func(*bootstrap.Config)) *world {
	return worldOf(bootstraptest.New(t, 1, change...))
}

func worldOf(w *bootstraptest.World) *world {
	return &world{World: w, service: New(w.Base)}
}

func (w *world) name() string {
	w.names++
	return fmt.Sprint("name-", w.names)
}

// draft creates a campaign with reusable codes. more holds JSON fields, each with a leading comma.
func (w *world) draft(discount, more string) string {
	w.Helper()
	return w.Campaign(fmt.Sprintf(`{"name":%q,"draft":true,"voucher":{"type":"DISCOUNT_VOUCHER","discount":%s,"redemption":{"quantity":null}}%s}`, w.name(), discount, more)).ID
}

func (w *world) promotion(more string, discounts ...string) string {
	w.Helper()
	var tiers []string
	for _, discount := range discounts {
		tiers = append(tiers, fmt.Sprintf(`{"name":%q,"action":{"discount":%s}}`, w.name(), discount))
	}
	return w.Campaign(fmt.Sprintf(`{"name":%q,"campaign_type":"PROMOTION","promotion":{"tiers":[%s]}%s}`, w.name(), strings.Join(tiers, ","), more)).ID
}

// rule creates a rule with one condition and returns the campaign field that assigns it.
func (w *world) rule(condition, operator string, value any) string {
	w.Helper()
	rule, err := w.Campaigns.CreateValidationRule(w.Context(), w.Call, bootstraptest.Decode[wire.ValidationRuleCreate](w,
		fmt.Sprintf(`{"name":%q,"rules":{"1":{"name":%q,"conditions":{%q:[%#v]}},"logic":"1"}}`, w.name(), condition, operator, value)))
	w.OK(err)
	return fmt.Sprintf(`,"validation_rules":[%q]`, rule.ID)
}

func (w *world) minimum(amount int) string {
	return w.rule("order.amount", "$more_than_or_equal", amount)
}

func amountOff(amount int) string { return fmt.Sprintf(`{"type":"AMOUNT","amount_off":%d}`, amount) }

func budget(amount int) string {
	return fmt.Sprintf(`,"limits":[{"scope":"per_campaign","discount_amount":%d}]`, amount)
}

const oncePerCustomer = `,"limits":[{"scope":"per_customer_per_campaign","redemptions":1}]`

// create queues a backtest on a file, or on the project's orders if file is empty.
func (w *world) create(c core.Call, campaign, request, file string) (*wire.Backtest, error) {
	w.Helper()
	var upload io.Reader
	if file != "" {
		upload = strings.NewReader(file)
	}
	return w.service.CreateBacktest(w.Context(), c, campaign, bootstraptest.Decode[wire.BacktestRequest](w, request), upload)
}

func (w *world) enqueue(campaign, request, file string) string {
	w.Helper()
	b, err := w.create(w.Call, campaign, request, file)
	w.OK(err)
	return b.ID
}

func (w *world) get(id string) *wire.Backtest {
	w.Helper()
	b, err := w.service.Backtest(w.Context(), w.Call, id)
	w.OK(err)
	return b
}

func (w *world) finish(id string) *wire.Backtest {
	w.Helper()
	w.OK(w.service.runQueue(w.Context()))
	return w.get(id)
}

func (w *world) backtest(campaign, request, file string) *wire.Backtest {
	w.Helper()
	b := w.finish(w.enqueue(campaign, request, file))
	if b.Status != wire.AsyncDone {
		w.Fatalf("the backtest is %s: %v", b.Status, b.Error)
	}
	return b
}

// rows returns the per-order results without their header.
func (w *world) rows(id string) [][]string {
	w.Helper()
	write, err := w.service.BacktestCSV(w.Context(), w.Call, id, "")
	w.OK(err)
	var file bytes.Buffer
	w.OK(write(w.Context(), &file))
	rows, err := csv.NewReader(&file).ReadAll()
	w.OK(err)
	return rows[1:]
}

// outcomes lists each order's discount, or the reason why it has none.
func (w *world) outcomes(id string) string {
	w.Helper()
	var all []string
	for _, row := range w.rows(id) {
		all = append(all, strings.Replace(row[6], "applied", row[4], 1))
	}
	return strings.Join(all, " ")
}

func (w *world) equal(what string, got, want any) {
	w.Helper()
	if fmt.Sprint(got) != fmt.Sprint(want) {
		w.Errorf("%s:\n got %v\nwant %v", what, got, want)
	}
}
