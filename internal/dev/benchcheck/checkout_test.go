package main

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"reflect"
	"strconv"
	"testing"
	"time"

	"github.com/valyala/fasthttp"
	"github.com/valyala/fasthttp/fasthttputil"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/httpapi"
	"github.com/scrip-engine/scrip/internal/dev/datadir"
)

const (
	// connections is small enough that the server never sheds load, however slow the machine is.
	connections = 16
	// commitCheckouts bounds a commit of the views, which otherwise has whatever arrives in a second.
	// Its buffer would then double once more in some runs than in others, and add 5% to their bytes.
	commitCheckouts = 1024
	// serialField is replaced by a number of the same width in each request.
	serialField  = "#########"
	firstSerial  = 100_000_000
	checkoutBody = `{"redeemables":[{"object":"voucher","id":"HOT"}],` +
		`"customer":{"source_id":"c#########","email":"c#########@shop.example"},` +
		`"order":{"source_id":"o#########","amount":12500,"items":[` +
		`{"source_id":"p1","related_object":"product","quantity":1,"price":5000},` +
		`{"source_id":"p2","related_object":"product","quantity":2,"price":2500},` +
		`{"source_id":"p3","related_object":"product","quantity":1,"price":2500}]}}`
)

// BenchmarkCheckout measures everything the process does for a checkout: HTTP, evaluation, the
// log, apply and the views. The disk and network are in memory and requests are sent in lockstep,
// so that batch sizes do not depend on the machine.
func BenchmarkCheckout(b *testing.B) {
	c := newClientsWith(b, keepViewsBusy)
	c.createHotCode()
	c.checkouts(16 * connections) // fills the pools
	b.ReportAllocs()
	b.ResetTimer()
	for left := b.N; left > 0; left -= commitCheckouts {
		c.checkouts(min(left, commitCheckouts))
	}
	b.StopTimer()
}

// clients are connections to a server in this process. They do not allocate per checkout.
type clients struct {
	b        *testing.B
	engine   *engine.Engine
	listener *fasthttputil.InmemoryListener
	conns    [connections]net.Conn
	readers  [connections]*bufio.Reader
	response fasthttp.Response
	sent     int64
}

func newClients(b *testing.B) *clients { return newClientsWith(b, func(*engine.Config) {}) }

func newClientsWith(b *testing.B, configure func(*engine.Config)) *clients {
	c := &clients{b: b}
	log := slog.New(slog.DiscardHandler)
	config := engine.Config{Dir: "data", FS: withoutWAL{datadir.InMemory(b)}, Logger: log, AppID: "app", AppToken: "token"}
	disableQueueTimeout(&config)
	configure(&config)

	e, err := engine.Open(config)
	c.check(err)
	server, err := httpapi.New(httpapi.Config{Engine: e, Logger: log})
	c.check(err)
	listener := fasthttputil.NewInmemoryListener()
	served := make(chan error, 1)
	go func() { served <- server.Serve(listener) }()
	b.Cleanup(func() {
		c.check(errors.Join(server.Shutdown(context.Background()), e.Close()))
		if err := <-served; !errors.Is(err, fasthttputil.ErrInmemoryListenerClosed) {
			c.check(err)
		}
	})

	c.engine, c.listener = e, listener
	b.Cleanup(c.disconnect)
	c.reconnect()
	return c
}

// disableQueueTimeout keeps the engine from rejecting commands when Valgrind runs on a busy machine.
func disableQueueTimeout(config *engine.Config) {
	field := reflect.ValueOf(config).Elem().FieldByName("queueAge")
	reflect.NewAt(field.Type(), field.Addr().UnsafePointer()).Elem().Set(reflect.ValueOf(time.Hour))
}

// keepViewsBusy makes the views commit in large batches, as they do when BenchmarkCheckout runs at full
// speed. Valgrind slows it to about the rate at which they start to, so without this its count would
// differ by 7% between machines.
func keepViewsBusy(config *engine.Config) {
	field := reflect.ValueOf(config).Elem().FieldByName("node").FieldByName("BusyViews")
	reflect.NewAt(field.Type(), field.Addr().UnsafePointer()).Elem().SetBool(true)
}

func (c *clients) createHotCode() {
	c.send(0, request("POST", "/v1/vouchers/HOT",
		`{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null,"per_customer":1}}`))
	c.receive(0)
}

// reconnect replaces all connections. On a slow machine, the server closes those that were unused.
func (c *clients) reconnect() {
	c.disconnect()
	for i := range c.conns {
		conn, err := c.listener.Dial()
		c.check(err)
		c.conns[i], c.readers[i] = conn, bufio.NewReader(conn)
	}
}

func (c *clients) disconnect() {
	for _, conn := range c.conns {
		if conn != nil {
			c.check(conn.Close())
		}
	}
}

func request(method, path, body string) []byte {
	return fmt.Appendf(nil, "%s %s HTTP/1.1\r\nHost: localhost\r\nX-App-Id: app\r\nX-App-Token: token\r\n"+
		"Content-Type: application/json\r\nIdempotency-Key: %s\r\nContent-Length: %d\r\n\r\n%s", method, path, serialField, len(body), body)
}

// checkouts sends n checkouts and returns when the views list them.
func (c *clients) checkouts(n int) {
	parts := bytes.Split(request("POST", "/v1/redemptions", checkoutBody), []byte(serialField))
	var text []byte
	for ; n > 0; n -= connections {
		for i := range min(n, connections) {
			c.sent++
			text = append(text[:0], parts[0]...)
			for _, part := range parts[1:] {
				text = append(strconv.AppendInt(text, firstSerial+c.sent, 10), part...)
			}
			c.send(i, text)
		}
		for i := range min(n, connections) {
			c.receive(i)
		}
	}
	c.awaitViews(fmt.Appendf(nil, `"total":%d`, c.sent))
}

// awaitViews waits until the list of the newest redemption contains text.
func (c *clients) awaitViews(text []byte) {
	c.await(fmt.Sprintf("the views to list %s", text), func() bool {
		c.send(0, request("GET", "/v1/redemptions?limit=1", ""))

		return bytes.Contains(c.receive(0), text)
	})
}

func (c *clients) await(what string, isDone func() bool) {
	poll, timeout := time.Tick(200*time.Millisecond), time.After(5*time.Minute)

	for !isDone() {
		select {
		case <-poll:
		case <-timeout:
			c.b.Fatalf("timed out waiting for %s; last response: %s", what, c.response.Body())
		}
	}
}

func (c *clients) send(i int, text []byte) {
	_, err := c.conns[i].Write(text)
	c.check(err)
}

func (c *clients) receive(i int) []byte {
	c.check(c.response.Read(c.readers[i]))
	if c.response.StatusCode() != fasthttp.StatusOK {
		c.b.Fatalf("status %d: %s", c.response.StatusCode(), c.response.Body())
	}
	return c.response.Body()
}

func (c *clients) check(err error) {
	if err != nil {
		c.b.Fatal(err)
	}
}
