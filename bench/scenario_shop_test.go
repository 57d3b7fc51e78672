package bench

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

func (w *world) newClient(t *testing.T) *client.Client {
	t.Helper()

	c, err := client.New(client.Config{URL: "http://" + w.http.Address, AppID: "app", AppToken: "token"})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(c.Close)

	return c
}

// behind returns a target whose visits pass through intercept.
func (w *world) behind(t *testing.T, intercept func(out http.ResponseWriter, r *http.Request, body string, server http.Handler)) Target {
	transport := new(http.Transport)
	proxy := httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: w.http.Address})
	proxy.Transport = transport

	front := httptest.NewServer(http.HandlerFunc(func(out http.ResponseWriter, r *http.Request) {
		body, err := io.ReadAll(r.Body)
		if err != nil {
			t.Error(err)
		}
		r.Body = io.NopCloser(bytes.NewReader(body))

		if isAudit := r.UserAgent() != ""; isAudit {
			proxy.ServeHTTP(out, r)
			return
		}
		intercept(out, r, string(body), proxy)
	}))
	t.Cleanup(transport.CloseIdleConnections)
	t.Cleanup(front.Close)

	target := w.http
	target.Address = front.Listener.Addr().String()

	return target
}

func TestShopUnderFaults(t *testing.T) {
	w := newWorld(t)
	pricing := func(body string) bool { return strings.Contains(body, "items") && !strings.Contains(body, "session") }
	redeeming := func(body string) bool { return strings.Contains(body, "expected_total") }
	paying := func(body string) bool { return strings.Contains(body, "PAID") }

	for i, tc := range []struct {
		name      string
		affects   func(body string) bool
		applied   bool // the request reaches the server
		status    int
		response  string
		violation string
	}{
		{"shed pricing", pricing, false, 429, `{"key":"too_many_requests"}`, ""},
		{"lost redemption", redeeming, false, 502, "", ""},
		{"lost redemption response", redeeming, true, 502, "", ""},
		{"lost payment", paying, false, 502, "", ""},
		{"payment acknowledged but not stored", paying, false, 200, `{"status":"PAID","total_amount":1}`, "is not paid"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			var affected atomic.Int64
			c := small(t, scenarioShop, w.behind(t, func(out http.ResponseWriter, r *http.Request, body string, server http.Handler) {
				if !tc.affects(body) {
					server.ServeHTTP(out, r)
					return
				}

				affected.Add(1)
				if tc.applied {
					server.ServeHTTP(httptest.NewRecorder(), r)
				}
				http.Error(out, tc.response, tc.status)
			}))
			c.Runs, c.Codes, c.Load.Requests, c.Load.Connections = 1, 1, 4, 2
			c.Seed += uint64(i)

			r, err := Run(t.Context(), c)
			if err != nil {
				t.Fatal(err)
			}

			failures := strings.Join(r.Failures, "; ")
			if affected.Load() != 4 || !strings.Contains(failures, tc.violation) {
				t.Errorf("%d faults caused %q, want 4 and %q", affected.Load(), failures, tc.violation)
			}
			if paid := r.Figures[0].Value; tc.violation == "" && (paid != 4 || failures != "") {
				t.Errorf("paid orders = %v, want 4; failures: %s", paid, failures)
			}
		})
	}
}

func TestAuditRejectsWrongOrders(t *testing.T) {
	t.Parallel()

	for name, stored := range map[string]storedOrder{"missing": {}, "another total": {exists: true, paid: true, total: 99}} {
		var a Audit
		if a.checkSale("o", sale{quote: 100, state: saleFinished}, stored) || a.Clean() {
			t.Errorf("%s: the audit is clean", name)
		}
	}
}

func TestShopDoesNotDiscountRealCarts(t *testing.T) {
	w := newWorld(t)
	cl := w.newClient(t)

	text, order := "Order,Date,Thing,Quantity,Unit price\n", new(wire.Order)
	for i := range 25 { // the whole catalog of one promotion
		text += fmt.Sprintf("1,2025-01-02,p%d,1,10.00\n", i)
		order.Items = append(order.Items, wire.OrderItem{
			SourceID: fmt.Sprint("p", i), RelatedObject: "product", Quantity: wire.Some[int64](1), Price: wire.Some[int64](1000),
		})
	}

	c := small(t, scenarioShop, w.http)
	c.Runs, c.Promotions, c.Load.Requests = 1, 1, 1
	c.OrdersFile, c.OrdersMap = writeOrders(t, text), []string{"Thing=items.source_id"}
	measure(t, c)

	shape := newBench(c).shape()
	replayed, err := cl.Order(t.Context(), shape.Key(0))
	if err != nil {
		t.Fatal(err)
	}
	if replayed.TotalAmount != 22050 { // 10% off five lines, then 10% off the rest
		t.Errorf("replayed total = %d, want 22050", replayed.TotalAmount)
	}

	req := &wire.RedeemRequest{Order: order}
	req.Options.AutomaticPromotions = true
	priced, err := cl.Validate(t.Context(), req)
	if err != nil {
		t.Fatal(err)
	}
	if priced.Order.TotalAmount != 25000 {
		t.Errorf("real total = %d, want 25000", priced.Order.TotalAmount)
	}
}

func TestShopDoesNotRedeemRealPromotions(t *testing.T) {
	w := newWorld(t)

	var sitewide wire.CampaignCreate
	err := wire.Decode([]byte(`{"name":"Sitewide","campaign_type":"PROMOTION","automatic":true,
"promotion":{"tiers":[{"name":"All","action":{"discount":{"type":"PERCENT","percent_off":5}}}]}}`), &sitewide)
	if err := errors.Join(err, w.http.Admin.CreateCampaign(t.Context(), &sitewide)); err != nil {
		t.Fatal(err)
	}

	r, err := Run(t.Context(), small(t, scenarioShop, w.http))
	if !errors.Is(err, errForeignPromotion) {
		t.Fatalf("error = %v, want %v", err, errForeignPromotion)
	}
	if run := r.Phases[0].Runs[0]; run.Kind("reserve-for-payment") != nil || run.Audit.Listed != 0 {
		t.Error("a visit reserved or redeemed the promotion")
	}
}

func TestShopCodesDoNotFollowFromTheSeed(t *testing.T) {
	w := newWorld(t)
	c := small(t, scenarioShop, w.http)
	c.Runs, c.Codes, c.Promotions, c.Load.Requests = 1, 1, 0, 1
	measure(t, c)

	codes := NewCodes(c.Seed)
	guess := string(codes.Append(nil, 0))
	if _, err := w.http.Admin.Voucher(t.Context(), guess); !client.IsNotFound(err) {
		t.Errorf("reading the seed's code: error = %v, want not found", err)
	}
}

func TestShopNotesARunWithoutMeaning(t *testing.T) {
	w := newWorld(t)
	c := small(t, scenarioShop, w.http)
	c.Seed, c.Runs, c.Promotions = 1, 1, 1
	c.Load.Requests, c.Load.WarmUp = 1, time.Hour
	c.OrdersFile = writeOrders(t, "Order,Date,SKU,Quantity,Unit price\n1,2025-01-02,cup,1,10.00\n2,2025-01-02,pot,1,10.00\n")

	r, err := Run(t.Context(), c)
	if err != nil {
		t.Fatal(err)
	}

	for _, want := range []string{"measured nothing", "less than one promotion"} {
		if !strings.Contains(strings.Join(r.Notes, "\n"), want) {
			t.Errorf("notes = %q, want one with %q", r.Notes, want)
		}
	}
}
