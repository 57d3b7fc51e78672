package main

import (
	"context"
	"net"
	"net/http"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/workload/retailer"
	"github.com/scrip-engine/scrip/internal/workload/shopload"
)

// BenchmarkRetailer is BenchmarkCalls for the smallest reference retailer, whose carts get as many
// offers as a large one's. It has its own server, since its order offers are candidates for any cart.
func BenchmarkRetailer(b *testing.B) {
	c := newClients(b)
	c.createHotCode() // for awaitMarker
	r := c.buildRetailer(retailer.Config{Seed: 1, Scale: retailer.ScaleMin})

	shop, n := r.Shop(), *windowVisits
	v := visits{clients: c, code: r.SharedCode(), carts: n}
	for window := range 1 + *callWindows {
		run := v.measure
		if window == 0 { // fills the pools and caches
			run = v.run
		}

		for _, call := range []shopload.Call{shopload.Price, shopload.ReserveForPayment, shopload.Redeem, shopload.MarkPaid} {
			c.reconnect()
			run(shop, call, n)
		}
		v.first += n
	}
}

func (c *clients) buildRetailer(config retailer.Config) *retailer.Retailer {
	r, err := retailer.New(config)
	c.check(err)

	dial := func(context.Context, string, string) (net.Conn, error) { return c.listener.Dial() }
	api, err := client.New(client.Config{
		URL: "http://localhost", AppID: "app", AppToken: "token",
		HTTP:  &http.Client{Transport: &http.Transport{DialContext: dial, MaxIdleConnsPerHost: connections}},
		Retry: client.Retry{Attempts: 100, Total: 5 * time.Minute, Each: time.Minute}, // Valgrind is slow
	})
	c.check(err)
	defer api.Close()

	_, err = r.Build(c.b.Context(), api, func(string, ...any) {})
	c.check(err)

	return r
}
