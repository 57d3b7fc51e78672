package main

import (
	"context"
	"net/http"
	"sync/atomic"
	"testing"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/delivery/webhooks"
	"github.com/scrip-engine/scrip/internal/workload/retailer"
	"github.com/scrip-engine/scrip/internal/workload/shopload"
	"github.com/scrip-engine/scrip/wire"
)

// BenchmarkProduction is BenchmarkRetailer for the production shop. A checkout is its two calls, the
// points and the webhook.
func BenchmarkProduction(b *testing.B) {
	p, n := newProductionShop(b), *windowVisits

	for window := range 1 + *callWindows {
		measure := p.measureWindow
		if window == 0 { // fills the pools and caches
			measure = func(_ string, _ int, work func()) { work() }
		}

		p.reconnect()
		measure("price", n, func() { p.run(p.shop, shopload.Price, n) })

		p.reconnect()
		measure("checkout", n, func() { p.checkOut(n) })

		p.first += n
	}
}

// deliveryCounter accepts webhooks without a network.
type deliveryCounter struct{ atomic.Int64 }

func (*deliveryCounter) CheckURL(string) error { return nil }

func (d *deliveryCounter) Send(context.Context, *webhooks.Message) (int, error) {
	d.Add(1)

	return http.StatusOK, nil
}

type productionShop struct {
	visits
	shop    *shopload.Shop
	program string
	admin   engine.Call

	delivered      deliveryCounter
	orders, points int64 // of the responses so far
}

func newProductionShop(b *testing.B) *productionShop {
	p := new(productionShop)

	c := newClientsWith(b, func(config *engine.Config) { config.Webhooks = &p.delivered })
	r := c.buildRetailer(retailer.Config{Seed: 1, Scale: retailer.ScaleMin, Production: true})

	p.visits = visits{clients: c, code: r.SharedCode(), carts: *windowVisits, onResponse: p.countOrder, payments: map[int][]byte{}}
	p.shop, p.program = r.Shop(), r.LoyaltyProgram()
	p.admin.Caller, _ = c.engine.Services().Access.Authenticate([]byte("app"), []byte("token")) // CreateWebhook checks it

	webhook := &wire.WebhookPut{TargetURL: "https://shop.example/paid", Events: []string{wire.EventOrderPaid}}
	_, err := c.engine.Services().Events.CreateWebhook(b.Context(), p.admin, webhook)
	c.check(err)

	return p
}

func (p *productionShop) countOrder(visit int, call shopload.Call, body []byte) {
	p.keepQuote(visit, call, body)

	if call != shopload.RedeemPaid {
		return
	}

	total, ok := p.shop.FinalTotal(body)
	if !ok {
		p.b.Fatalf("no total in %s", body)
	}

	p.orders++
	p.points += retailer.Points(total)
}

func (p *productionShop) checkOut(n int) {
	p.sendAll(p.shop, shopload.ReserveForPayment, n)
	p.sendAll(p.shop, shopload.RedeemPaid, n)

	p.await("the webhooks", func() bool { return p.delivered.Load() == p.orders })
	p.await("the points", func() bool {
		summary, err := p.engine.Services().Reports.CampaignSummary(p.b.Context(), p.admin, p.program)
		p.check(err)

		return summary.Loyalty.Outstanding == p.points
	})
}
