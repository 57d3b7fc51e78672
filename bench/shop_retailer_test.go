package bench

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/workload/retailer"
	"github.com/scrip-engine/scrip/wire"
)

func smallRetailer(t *testing.T, w *world) (*Config, *retailer.Retailer) {
	t.Helper()

	c := small(t, scenarioShop, w.http)
	c.Seed, c.Runs, c.Codes, c.Load.Requests = 1, 1, 1, 24
	c.Retailer, c.Scale, c.Weeks = true, retailer.ScaleMin, 1

	r, err := retailer.New(retailer.Config{Prefix: Name(c.Seed) + "-", Seed: c.Seed, Scale: c.Scale, Weeks: c.Weeks})
	noError(t, err)

	return c, r
}

func noError(t *testing.T, err error) {
	t.Helper()

	if err != nil {
		t.Fatal(err)
	}
}

// checkRealCart prices a cart that meets every condition of the order-level offers, except for the store.
func checkRealCart(t *testing.T, cl *client.Client, codes ...string) {
	t.Helper()

	var req wire.RedeemRequest
	noError(t, req.Decode([]byte(`{"options":{"automatic_promotions":true},
"customer":{"source_id":"ann","email":"ann@members.shop.example"},"order":{"items":[
{"source_id":"p0","related_object":"product","quantity":6,"price":10000},{"product_id":"prod_5h1pp1ng","quantity":1,"price":500}]}}`)))

	priced, err := cl.Validate(t.Context(), &req)
	noError(t, err)
	if priced.Order.TotalAmount != 60500 {
		t.Errorf("real total = %d, want 60500", priced.Order.TotalAmount)
	}

	for _, code := range codes {
		req.Order.SourceID = "real"
		req.Redeemables = []wire.Redeemable{{Object: wire.ObjectVoucher, ID: code}}
		if _, err := cl.Redeem(t.Context(), &req); !client.Is(err, wire.KeyOrderRulesViolated, wire.KeyRedemptionRulesViolated) {
			t.Errorf("redeeming %s for a real cart: error = %v, want a violated rule", code, err)
		}
	}
}

// checkCleanup deletes a benchmark's data, and checks that only a real product remains.
func checkCleanup(t *testing.T, cl *client.Client, c *Config) {
	t.Helper()
	ctx := t.Context()

	_, err := cl.PutProduct(ctx, &wire.ProductPut{SourceID: "real"})
	noError(t, err)

	left, err := FindLeftover(ctx, cl, Name(c.Seed))
	noError(t, err)
	noError(t, left.Remove(ctx, cl))

	products, err := cl.Products(ctx, client.Page{})
	noError(t, err)
	collections, err := cl.ProductCollections(ctx, client.Page{})
	noError(t, err)
	rules, err := cl.ValidationRules(ctx, client.Page{})
	noError(t, err)
	left, err = FindLeftover(ctx, cl, Name(c.Seed))
	noError(t, err)

	got := [...]int{len(products.Data), len(collections.Data), len(rules.Data), left.Campaigns, left.CatalogObjects}
	if want := [...]int{1, 0, 0, 0, 0}; got != want {
		t.Errorf("products, collections, rules, campaigns and catalog objects = %v, want %v", got, want)
	}
}

// redemptionsByOffer sums the redemptions of the tiers whose names contain text.
func redemptionsByOffer(tiers []wire.PromotionTier, text string) (sum int64) {
	for i := range tiers {
		if strings.Contains(tiers[i].Name, text) {
			sum += tiers[i].Summary.Redemptions.Total
		}
	}

	return sum
}

func TestRetailerSellsOnlyToItsOwnCarts(t *testing.T) {
	w := newWorld(t)
	cl := w.newClient(t)
	c, r := smallRetailer(t, w)
	c.Say = func(string, ...any) { checkRealCart(t, cl) } // between all steps

	if paid := measure(t, c).Figures[0].Value; paid != 24 {
		t.Errorf("orders paid as quoted = %v, want 24", paid)
	}

	tiers, err := cl.PromotionTiers(t.Context(), client.TierQuery{Page: client.Page{Limit: 100}})
	noError(t, err)
	for _, offer := range []string{"ladder", "members", "shipping", "week-1-", "week-2-"} {
		if redemptionsByOffer(tiers.Data, offer) == 0 {
			t.Errorf("no order got the offer %q", offer)
		}
	}
	if got := redemptionsByOffer(tiers.Data, "first-order"); got != 10 {
		t.Errorf("first orders = %d, want 10: 8 of 24 visits, and 2 of 4 earlier sales", got)
	}

	runCode, err := w.http.Admin.SomeCode(t.Context(), Name(c.Seed)+"-shop-1")
	noError(t, err)
	checkRealCart(t, cl, r.SharedCode(), r.GiftCard(0), runCode)
	checkCleanup(t, cl, c)
}

func TestRetailerIsDeletedAfterAnInterruption(t *testing.T) {
	w := newWorld(t)
	c, _ := smallRetailer(t, w)

	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	c.Say = func(format string, args ...any) {
		if strings.Contains(fmt.Sprintf(format, args...), "order offers") { // no campaign exists yet
			cancel()
		}
	}

	if _, err := Run(ctx, c); !errors.Is(err, context.Canceled) {
		t.Fatalf("error = %v, want a cancellation", err)
	}
	checkCleanup(t, w.newClient(t), c)
}

// failingTransport fails the requests whose method and path start with prefix.
type failingTransport struct {
	*http.Transport
	prefix string
}

func (f failingTransport) RoundTrip(r *http.Request) (*http.Response, error) {
	if strings.HasPrefix(r.Method+" "+r.URL.Path, f.prefix) {
		return nil, errors.Join(errors.New("injected failure"), r.Body.Close())
	}

	return f.Transport.RoundTrip(r)
}

func TestRetailerResumes(t *testing.T) {
	w := newWorld(t)
	ctx, cl := t.Context(), w.newClient(t)
	c, r := smallRetailer(t, w)

	for _, request := range []string{"POST /v1/skus", "PUT /v1/orders/" + r.OrderID(0, 1)} {
		failing, err := client.New(client.Config{
			URL: cl.URL(), AppID: "app", AppToken: "token", Retry: client.Retry{Attempts: 1},
			HTTP: &http.Client{Transport: failingTransport{new(http.Transport), request}},
		})
		noError(t, err)
		t.Cleanup(failing.Close)

		if _, err := r.Build(ctx, failing, t.Logf); err == nil {
			t.Fatalf("the build succeeded without %s", request)
		}
	}

	_, err := r.Build(ctx, cl, t.Logf)
	noError(t, err)
	measure(t, c) // builds again, with another store

	order, err := cl.Order(ctx, r.OrderID(0, 1))
	noError(t, err)
	card, err := cl.Voucher(ctx, r.GiftCard(0))
	noError(t, err)
	if order.Status != wire.OrderPaid || card.Redemption.RedeemedQuantity != 1 {
		t.Errorf("the interrupted order is %s, with %d card payments; want PAID with 1", order.Status, card.Redemption.RedeemedQuantity)
	}

	// Of 34 weekly promotions, 3 are deleted. Permanent offers have 8 tiers.
	for available, want := range map[bool]int{true: 42, false: 31} {
		tiers, err := cl.PromotionTiers(ctx, client.TierQuery{Page: client.Page{Limit: 100}, Available: wire.Some(available)})
		noError(t, err)
		if len(tiers.Data) != want {
			t.Errorf("tiers with availability %t = %d, want %d", available, len(tiers.Data), want)
		}
	}
}

func TestRetailerDoesNotRedeemRealPromotions(t *testing.T) {
	w := newWorld(t)
	c, _ := smallRetailer(t, w)

	var sitewide wire.CampaignCreate
	noError(t, wire.Decode([]byte(`{"name":"Sitewide","campaign_type":"PROMOTION","automatic":true,
"promotion":{"tiers":[{"name":"All","action":{"discount":{"type":"PERCENT","percent_off":5}}}]}}`), &sitewide))
	noError(t, w.http.Admin.CreateCampaign(t.Context(), &sitewide))

	for _, c.Weeks = range []int{1, 0} { // in the history, and in visits
		if _, err := Run(t.Context(), c); !errors.Is(err, retailer.ErrForeignPromotion) {
			t.Errorf("%d weeks: error = %v, want %v", c.Weeks, err, retailer.ErrForeignPromotion)
		}
	}

	tiers, err := w.newClient(t).CampaignTiers(t.Context(), "Sitewide")
	noError(t, err)
	if got := redemptionsByOffer(tiers.Data, "All"); got != 0 {
		t.Errorf("redemptions of the real promotion = %d, want 0", got)
	}
}
