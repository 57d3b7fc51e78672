package main

import (
	"bytes"
	"encoding/json"
	"flag"
	"fmt"
	"runtime"
	"strconv"
	"testing"

	"github.com/scrip-engine/scrip/internal/workload/shopload"
)

var (
	windowVisits = flag.Int("visits", connections, "requests in each window of a call")
	callWindows  = flag.Int("windows", 1, "windows for each call")
)

const callPromotions = 100

// BenchmarkCalls measures each call of a shop like BenchmarkCheckout, but in one process, since
// starting a server under Valgrind is slow. It prints a result for each window of requests, and
// ignores b.N.
func BenchmarkCalls(b *testing.B) {
	c := newClients(b)
	c.createHotCode()

	carts := shopload.GenerateCarts(2*connections, 1)
	plain, promoted := shopload.New("", carts, 0, 1), c.createPromotions(carts)

	v := visits{clients: c, code: "HOT", carts: len(carts)}
	for window := range 1 + *callWindows {
		run, n := v.measure, *windowVisits
		if window == 0 { // fills the pools and caches
			run, n = v.run, len(carts)
		}

		for _, call := range []shopload.Call{shopload.Price, shopload.Qualify, shopload.RedeemCart} {
			c.reconnect()
			run(promoted, call, n)
		}
		v.first += n

		for _, call := range shopload.Checkout() {
			c.reconnect()
			run(plain, call, n)
		}
		v.first += n
	}
}

// BenchmarkGuide is BenchmarkCalls for the two calls of docs/guides/checkout.md, with promotions.
func BenchmarkGuide(b *testing.B) {
	c := newClients(b)
	c.createHotCode()

	carts := shopload.GenerateCarts(2*connections, 1)
	shop := c.createPromotions(carts)

	v := visits{clients: c, code: "HOT", carts: len(carts), payments: map[int][]byte{}}
	v.onResponse = v.keepQuote

	for window := range 1 + *callWindows {
		run, n := v.measure, *windowVisits
		if window == 0 {
			run, n = v.run, len(carts)
		}

		for _, call := range []shopload.Call{shopload.ReserveForPayment, shopload.RedeemPaid} {
			c.reconnect()
			run(shop, call, n)
		}

		v.first += n
	}
}

func (c *clients) createPromotions(carts []shopload.Cart) *shopload.Shop {
	shop := shopload.New("", carts, callPromotions, 1)

	for _, p := range shop.Promotions {
		body, err := json.Marshal(shop.Campaign(p))
		c.check(err)
		c.send(0, bytes.ReplaceAll(request("POST", "/v1/campaigns", string(body)), []byte(serialField), []byte(p.Name)))
		c.receive(0)
	}

	return shop
}

func (v *visits) keepQuote(visit int, call shopload.Call, body []byte) {
	if call == shopload.ReserveForPayment {
		v.payments[visit] = shopload.KeepQuote(nil, body)
	}
}

// visits sends the calls of consecutive visits.
type visits struct {
	*clients
	code    string
	carts   int // visits repeat this many carts, so that all windows have the same
	first   int
	markers int
	text    []byte

	// Both are optional.
	onResponse func(visit int, call shopload.Call, body []byte)
	payments   map[int][]byte // by visit; see shopload.Visit
}

// windowBoundary is where Callgrind writes its counters. See boundarySymbol.
//
//go:noinline
func windowBoundary() {}

func (v *visits) measure(shop *shopload.Shop, call shopload.Call, n int) {
	v.measureWindow(call.String(), n, func() { v.run(shop, call, n) })
}

// measureWindow prints the cost of work for each of n visits.
func (v *visits) measureWindow(name string, n int, work func()) {
	var before, after runtime.MemStats

	runtime.ReadMemStats(&before)
	windowBoundary()
	work()
	windowBoundary()
	runtime.ReadMemStats(&after)

	fmt.Printf("\n%s/%s %d B/op %.2f allocs/op\n", v.b.Name(), name,
		(after.TotalAlloc-before.TotalAlloc)/uint64(n), float64(after.Mallocs-before.Mallocs)/float64(n))
}

// run sends a call for n visits, and returns when the views list their orders.
func (v *visits) run(shop *shopload.Shop, call shopload.Call, n int) {
	v.sendAll(shop, call, n)

	if call.Redeems() || call == shopload.MarkPaid {
		v.awaitMarker()
	}
}

func (v *visits) sendAll(shop *shopload.Shop, call shopload.Call, n int) {
	width := connections
	if call == shopload.Price || call == shopload.Qualify {
		width = 1 // concurrent browsing may be shed on a slow machine
	}

	encoder := shop.NewEncoder("localhost", "app", "token")
	visit := shopload.Visit{Code: []byte(v.code)}
	for next, end := v.first, v.first+n; next < end; next += width {
		for i := range min(width, end-next) {
			visit.Number = uint64((next + i) % v.carts)
			visit.ID = strconv.AppendUint(visit.ID[:0], uint64(firstSerial+next+i), 10)
			visit.Customer, visit.Payment = visit.ID, v.payments[next+i]
			v.text = encoder.Append(v.text[:0], call, &visit)
			v.send(i, v.text)
		}
		for i := range min(width, end-next) {
			body := v.receive(i)
			v.check(shop.Check(call, uint64(next+i), body))

			if v.onResponse != nil {
				v.onResponse(next+i, call, body)
			}
		}
	}
}

// awaitMarker sends a small redemption and waits for it. The views follow the journal in order.
func (v *visits) awaitMarker() {
	v.markers++
	id := fmt.Appendf(nil, "mark%05d", v.markers) // as wide as serialField

	v.send(0, bytes.ReplaceAll(request("POST", "/v1/redemptions", checkoutBody), []byte(serialField), id))
	v.receive(0)
	v.awaitViews(id)
}
