package bench

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/internal/workload/rehearsal"
)

const (
	crowdSize = 200

	// Headphones cost 79.00, and 49.00 in the sale.
	headphones     = `POST /v1/products {"source_id":"headphones","price":7900}`
	onHeadphones   = `{"type":"FIXED","fixed_amount":4900,"effect":"APPLY_TO_ITEMS","applicable_to":[{"object":"product","source_id":"headphones"}]}`
	tenOff         = `{"type":"AMOUNT","amount_off":1000}`
	sharedCode     = `POST /v1/campaigns/Noon/vouchers/NOON-49 {}`
	unitLimits     = `[{"scope":"per_campaign","units":%d},{"scope":"per_customer_per_campaign","units":%d}]`
	loyaltyProgram = `POST /v1/loyalties {"name":"Club","type":"AUTO_UPDATE","auto_join":true,"voucher":{"type":"LOYALTY_CARD","loyalty_card":{"points":0}}}`
	fivePoints     = `POST /v1/loyalties/Club/earning-rules [{"loyalty":{"type":"FIXED","points":5}}]`
)

func codeCampaign(limits, discount, quantity string) string {
	return fmt.Sprintf(`POST /v1/campaigns {"name":"Noon","draft":true,"limits":%s,
		"voucher":{"type":"DISCOUNT_VOUCHER","discount":%s,"redemption":{"quantity":%s}}}`, limits, discount, quantity)
}

func promotion(fields, discount string) string {
	return fmt.Sprintf(`POST /v1/campaigns {"name":"Noon","campaign_type":"PROMOTION",%s,
		"promotion":{"tiers":[{"name":"Tier","action":{"discount":%s}}]}}`, fields, discount)
}

// send makes requests of the form "METHOD PATH BODY".
func (w *world) send(t *testing.T, requests ...string) {
	t.Helper()

	for _, text := range requests {
		parts := strings.SplitN(text, " ", 3)

		req, err := http.NewRequestWithContext(t.Context(), parts[0], "http://"+w.http.Address+parts[1], strings.NewReader(parts[2]))
		if err != nil {
			t.Fatal(err)
		}

		req.Close = true
		req.Header = http.Header{"X-App-Id": {"app"}, "X-App-Token": {"token"}, "Content-Type": {"application/json"}}

		res, err := http.DefaultClient.Do(req)
		if err != nil {
			t.Fatal(err)
		}

		body, err := io.ReadAll(res.Body)
		if err := errors.Join(err, res.Body.Close()); err != nil || res.StatusCode != http.StatusOK {
			t.Fatalf("%s: %s, error %v", text, body, err)
		}
	}
}

// rehearsal returns the configuration of a sale whose shoppers all pay.
func (w *world) rehearsal(t *testing.T, choice rehearsal.Choice) *Config {
	t.Helper()

	api, err := w.http.newClient()
	if err != nil {
		t.Fatal(err)
	}
	defer api.Close()

	c := small(t, Rehearse, w.http)
	c.Runs, c.Codes, c.People, c.Within, c.Load.Requests = 1, 0, crowdSize, 500*time.Millisecond, 0

	if c.Sale, err = rehearsal.Open(t.Context(), api, choice); err != nil {
		t.Fatal(err)
	}

	return c
}

// rehearse does not require the machine to hold, since tests share it.
func rehearse(t *testing.T, c *Config) (*Report, *Audit) {
	t.Helper()

	r, err := Run(t.Context(), c)
	if err != nil {
		t.Fatal(err)
	}

	return r, r.Phases[0].Runs[0].Audit
}

func tempFile(t *testing.T, name, text string) string {
	t.Helper()

	path := filepath.Join(t.TempDir(), name)
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}

	return path
}

func TestRehearsalSellsOutEachKindOfSale(t *testing.T) {
	const budget = `[{"scope":"per_campaign","discount_amount":20000}]`

	for name, sale := range map[string]struct {
		setUp        []string
		codes        uint64
		plan, orders string

		stock, cost int64
		declines    bool
	}{
		"units":              {setUp: []string{codeCampaign(fmt.Sprintf(unitLimits, 30, 2), onHeadphones, "null"), sharedCode}, stock: 30, cost: 30 * 3000, declines: true},
		"no code yet":        {setUp: []string{codeCampaign(budget, tenOff, "null")}, stock: 20000, cost: 20000, declines: true},
		"single-use codes":   {setUp: []string{codeCampaign("[]", tenOff, "1")}, codes: 25, stock: 25, cost: 25000, declines: true},
		"automatic":          {setUp: []string{promotion(`"automatic":true,"limits":`+budget, tenOff)}, stock: 20000, cost: 20000},
		"a named promotion":  {setUp: []string{promotion(`"automatic":false,"limits":`+budget, tenOff)}, stock: 20000, cost: 20000, declines: true},
		"outside its hours":  {setUp: []string{promotion(`"automatic":true,"validity_day_of_week":[`+fmt.Sprint((int(time.Now().UTC().Weekday())+3)%7)+`],"limits":`+budget, tenOff)}, stock: 20000, cost: 20000},
		"a plan":             {plan: "id,name,type,value,products,budget\nP-1,Noon,unit_price,49.00,headphones,30.00\n", orders: "order_id,date,sku,quantity,price\n1,2026-01-05,headphones,1,79.00\n", stock: 3000, cost: 3000},
		"the shop's exports": {setUp: []string{codeCampaign(fmt.Sprintf(unitLimits, 30, 2), onHeadphones, "null"), sharedCode}, orders: "order_id,date,sku,quantity,price\n1,2026-01-05,headphones,1,59.00\n2,2026-01-05,cap,1,5.00\n", stock: 30, cost: 30 * 1000, declines: true},
		"an identifier": {
			setUp: []string{codeCampaign(`[{"scope":"per_campaign","customers":15},{"scope":"per_identifier","identifier":"card","redemptions":1}]`, tenOff, "null")},
			stock: 15, cost: 15000, declines: true,
		},
		"a free gift": {
			setUp: []string{promotion(`"automatic":true,"limits":[{"scope":"per_campaign","redemptions":10}]`, `{"type":"UNIT","unit_off":1,"unit_type":"headphones","effect":"ADD_NEW_ITEMS"}`)},
			stock: 10, cost: 10 * 7900,
		},
		"gift cards": {
			setUp: []string{`POST /v1/campaigns {"name":"Noon","voucher":{"type":"GIFT_VOUCHER","gift":{"amount":1000}}}`},
			codes: 5, stock: 5000, declines: true,
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.send(t, append([]string{headphones, loyaltyProgram, fivePoints}, sale.setUp...)...)

			choice := rehearsal.Choice{Campaign: "Noon"}
			if sale.plan != "" {
				choice = rehearsal.Choice{Plan: tempFile(t, "plan.csv", sale.plan)}
			}

			c := w.rehearsal(t, choice)
			if c.Codes = sale.codes; sale.orders != "" {
				c.OrdersFile = tempFile(t, "orders.csv", sale.orders)
			}

			report, audit := rehearse(t, c)
			r := report.Rehearsal

			if !audit.Clean() || audit.Listed != r.Shoppers.Paid {
				t.Errorf("audit of %d paid orders: %s: %q", r.Shoppers.Paid, audit, audit.Violations)
			}

			if r.Stock == nil || r.Stock.Initial != sale.stock || r.Stock.Left != 0 || !r.Stock.SoldOutAt.Set {
				t.Errorf("stock = %+v, want %d sold out", r.Stock, sale.stock)
			}

			if r.Shoppers.Discounts != sale.cost || r.Points != 5*r.Shoppers.Paid {
				t.Errorf("cost = %d and %d points, want %d and %d", r.Shoppers.Discounts, r.Points, sale.cost, 5*r.Shoppers.Paid)
			}

			if r.Shoppers.Paid+r.Shoppers.Declined != crowdSize || (len(r.Declines) > 0) != sale.declines {
				t.Errorf("shoppers = %+v with declines %v, want all %d served", r.Shoppers, r.Declines, crowdSize)
			}
		})
	}
}

func TestRehearsalShowsWhatAbandonedQuotesBlock(t *testing.T) {
	w := newWorld(t)
	w.send(t, headphones, codeCampaign("[]", tenOff, "40"), sharedCode, `PUT /v1/campaigns/Noon {"name":"<b>Noon"}`)

	c := w.rehearsal(t, rehearsal.Choice{Campaign: "<b>Noon"})
	c.Abandon = 0.5

	report, audit := rehearse(t, c)
	shoppers, stock := report.Rehearsal.Shoppers, report.Rehearsal.Stock

	if !audit.Clean() || shoppers.Abandoned == 0 || shoppers.Paid+shoppers.Abandoned != 40 {
		t.Errorf("shoppers = %+v, want 40 quotes; violations: %q", shoppers, audit.Violations)
	}

	if stock.SoldOutAt.Set || stock.Left != shoppers.Abandoned || stock.Reserved != stock.Left {
		t.Errorf("stock = %+v, want %d left and reserved", stock, shoppers.Abandoned)
	}

	var page bytes.Buffer
	if err := WriteHTML(&page, report); err != nil {
		t.Fatal(err)
	}

	for _, want := range []string{"Shoppers per second", "Latency of quotes", "Remaining uses of &lt;b&gt;Noon", "reserved by other carts"} {
		if !strings.Contains(page.String(), want) {
			t.Errorf("the page lacks %q", want)
		}
	}

	for _, unwanted := range []string{"<b>", "NaN", "src=", "href="} {
		if strings.Contains(page.String(), unwanted) {
			t.Errorf("the page has %q", unwanted)
		}
	}
}

// The server's terms change after the rehearsal has read them, so it sells more than they allowed.
func TestRehearsalCatchesAnOversale(t *testing.T) {
	units := codeCampaign(fmt.Sprintf(unitLimits, 30, 1), onHeadphones, "null")

	for name, c := range map[string]struct{ campaign, tamper, want string }{
		"units":        {units, `PUT /v1/campaigns/Noon {"limits":` + fmt.Sprintf(unitLimits, 31, 1) + `}`, "oversold: Noon gave the shoppers 31, of 30 (units)"},
		"per customer": {units, `PUT /v1/campaigns/Noon {"limits":` + fmt.Sprintf(unitLimits, 30, 3) + `}`, "of 1 (units)"},
		"budget": {
			codeCampaign(`[{"scope":"per_campaign","discount_amount":5000}]`, tenOff, "null"),
			`PUT /v1/campaigns/Noon {"limits":[{"scope":"per_campaign","discount_amount":6000}]}`, "60.00 USD, of 50.00 USD (budget)",
		},
		"code": {codeCampaign("[]", tenOff, "5"), `PUT /v1/vouchers/NOON-49 {"redemption":{"quantity":6}}`, "was used 6 times, and had 5 uses left"},
		"an unquoted sale": {
			codeCampaign("[]", tenOff, "null"),
			`POST /v1/redemptions {"redeemables":[{"object":"voucher","id":"NOON-49"}],"order":{"amount":5000}}`, "Noon counts 201, and the paid quotes have 200",
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.send(t, headphones, c.campaign, sharedCode)

			config := w.rehearsal(t, rehearsal.Choice{Campaign: "Noon"})
			config.Say = func(format string, _ ...any) {
				if strings.HasPrefix(format, "run ") {
					w.send(t, c.tamper)
				}
			}

			report, audit := rehearse(t, config)
			if failures := strings.Join(report.Failures, "; "); audit.Clean() || !strings.Contains(failures, c.want) {
				t.Errorf("failures = %q, want %q", failures, c.want)
			}
		})
	}
}

func TestRehearsalStopsIfNoCartQualifies(t *testing.T) {
	w := newWorld(t)
	w.send(t, headphones, codeCampaign("[]", onHeadphones, "null"), sharedCode)

	c := w.rehearsal(t, rehearsal.Choice{Campaign: "Noon"})
	c.OrdersFile = tempFile(t, "orders.csv", "order_id,date,sku,quantity,price\n1,2026-01-05,cap,1,5.00\n")

	if _, err := Run(t.Context(), c); err == nil || !strings.Contains(err.Error(), "none of the first 200 carts gets Noon") {
		t.Errorf("error = %v, want one about the carts", err)
	}
}

func TestRehearsalNamesTheBadColumnOfAnExport(t *testing.T) {
	w := newWorld(t)
	w.send(t, headphones, codeCampaign("[]", tenOff, "null"), sharedCode)

	for file, want := range map[string]string{
		"Order,Date,Total,SKU,Stk,Unit price\n1,2026-11-22,10.00,TEA,2,5.00\n":      "line 2: items.quantity is empty. If the file has another name",
		"Order,Date,SKU,Wieviel,Unit price\n1,2026-11-22,TEA,2,5.00\n":              "to items.quantity, total_amount or items.amount: Wieviel",
		"Order,Date,Total,SKU,Quantity\n1,2026-11-22,10.00,TEA,2\n":                 "line 2: items.amount is empty",
		"Order,Date,Total,SKU,Quantity,Unit price\n1,2026-11-22,10.00,TEA,2,five\n": "line 2: Unit price is not",
	} {
		c := w.rehearsal(t, rehearsal.Choice{Campaign: "Noon"})
		c.OrdersFile = tempFile(t, "orders.csv", file)

		if _, err := Run(t.Context(), c); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("error = %v, want %q", err, want)
		}
	}
}
