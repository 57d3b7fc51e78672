package main

import (
	"bufio"
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"net/http"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/valyala/fasthttp"

	"github.com/scrip-engine/scrip/internal/workload/shopload"
)

// shedPause is the wait before a request that got 429 is repeated. It is far below Retry-After, so
// that the server stays saturated.
const shedPause = 10 * time.Millisecond

// visitLoad sends the same calls for consecutive visits, in a closed loop.
type visitLoad struct {
	shop  *shopload.Shop
	calls []shopload.Call
	// prefix starts the IDs of orders and customers. Loads with the same prefix continue the same visits.
	prefix      string
	connections int
	// The load ends with either limit, or with its context. Zero is unlimited.
	visits   int64
	duration time.Duration
	// interval, if set, opens the loop: visits are due at this interval, and a late start counts as latency.
	interval time.Duration
}

// visitors is a load with its open connections. It runs once.
type visitors struct {
	visitLoad
	target                            *target
	conns                             []net.Conn
	started, finished, shed, received atomic.Int64
}

// connect opens the connections in advance, so that TLS handshakes are not measured.
func (t *target) connect(ctx context.Context, load visitLoad) (*visitors, error) {
	dial := new(net.Dialer).DialContext
	if t.tls != nil {
		dial = (&tls.Dialer{Config: t.tls}).DialContext
	}

	addrs := t.spread
	if len(addrs) == 0 {
		addrs = []string{t.addr}
	}

	v := &visitors{visitLoad: load, target: t}
	for i := range load.connections {
		conn, err := dial(ctx, "tcp", addrs[i%len(addrs)])
		if err != nil {
			return nil, errors.Join(err, v.close())
		}
		v.conns = append(v.conns, conn)
	}

	return v, nil
}

func (v *visitors) close() (err error) {
	for _, conn := range v.conns {
		err = errors.Join(err, conn.Close())
	}

	return err
}

// run returns the rate and latency of whole visits. Visits in progress finish after ctx ends.
func (v *visitors) run(ctx context.Context) (round, error) {
	ctx, cancel := context.WithTimeout(ctx, cmp.Or(v.duration, time.Hour))
	defer cancel()

	latencies, errs := make([][]time.Duration, len(v.conns)), make([]error, len(v.conns))
	start := time.Now()
	var running sync.WaitGroup
	for i, conn := range v.conns {
		running.Go(func() {
			if latencies[i], errs[i] = v.serve(ctx, conn, start); errs[i] != nil {
				cancel()
			}
		})
	}
	running.Wait()
	elapsed := time.Since(start)
	if err := cmp.Or(errs...); err != nil {
		return round{}, err
	}

	all := slices.Concat(latencies...)
	if len(all) == 0 {
		return round{}, errors.New("no visit completed")
	}
	slices.Sort(all)

	n := float64(len(all))
	return round{
		Rate:     n / elapsed.Seconds(),
		P50:      1000 * all[len(all)/2].Seconds(),
		P99:      1000 * all[len(all)*99/100].Seconds(),
		Response: float64(v.received.Load()) / n,
		Shed:     float64(v.shed.Load()) / n,
	}, nil
}

func (v *visitors) serve(ctx context.Context, conn net.Conn, began time.Time) (latencies []time.Duration, err error) {
	visitor := v.newVisitor(conn)

	for ctx.Err() == nil {
		number := v.started.Add(1) - 1
		if v.visits > 0 && number >= v.visits {
			break
		}

		start := v.awaitTurn(began, number)
		if err := visitor.visit(uint64(number)); err != nil {
			return nil, err
		}
		latencies = append(latencies, time.Since(start))
	}

	return latencies, nil
}

// visitor makes the visits of one connection.
type visitor struct {
	load    *visitors
	link    httpConn
	encoder *shopload.Encoder
	current shopload.Visit
}

func (v *visitors) newVisitor(conn net.Conn) *visitor {
	return &visitor{
		load:    v,
		link:    httpConn{conn: conn, reader: bufio.NewReaderSize(conn, 64<<10)},
		encoder: v.shop.NewEncoder(v.target.addr, appID, appToken),
		current: shopload.Visit{Code: []byte(cmp.Or(v.target.code, hotCode))},
	}
}

func (v *visitor) visit(number uint64) error {
	load, visit := v.load, &v.current

	visit.Number = number
	visit.ID = strconv.AppendUint(append(visit.ID[:0], load.prefix...), number, 10)
	visit.Customer = visit.ID
	if len(load.shop.Promotions) > 0 { // releases without automatic promotions lack expected_total
		visit.Quote = load.shop.Total(number)
	}

	for _, call := range load.calls {
		v.link.request = v.encoder.Append(v.link.request[:0], call, visit)
		if err := load.send(&v.link, call, visit); err != nil {
			return err
		}
	}
	load.finished.Add(1)

	return nil
}

// awaitTurn waits until a visit is due, and returns the time from which its latency counts.
func (v *visitors) awaitTurn(began time.Time, number int64) time.Time {
	if v.interval == 0 {
		return time.Now()
	}

	due := began.Add(time.Duration(number) * v.interval)
	if time.Now().After(due) {
		return due
	}
	time.Sleep(time.Until(due))

	return time.Now()
}

// send repeats a request until it is admitted or times out, and checks its response.
func (v *visitors) send(link *httpConn, call shopload.Call, visit *shopload.Visit) error {
	if err := link.conn.SetDeadline(time.Now().Add(responseTimeout)); err != nil {
		return err
	}

	for {
		if err := link.exchange(); err != nil {
			return fmt.Errorf("%s: %w", call, err)
		}

		switch status, body := link.response.StatusCode(), link.response.Body(); status {
		case http.StatusOK:
			v.received.Add(int64(len(body)))
			return v.shop.CheckVisit(call, visit, body)
		case http.StatusTooManyRequests:
			v.shed.Add(1)
			time.Sleep(shedPause)
		default:
			return fmt.Errorf("%s: status %d: %.400s", call, status, body)
		}
	}
}

// httpConn is a connection with reusable buffers.
type httpConn struct {
	conn     net.Conn
	reader   *bufio.Reader
	request  []byte
	response fasthttp.Response
}

func (c *httpConn) exchange() error {
	if _, err := c.conn.Write(c.request); err != nil {
		return err
	}

	return c.response.Read(c.reader)
}

// drive runs a load and records its redemptions for the audit.
func (t *target) drive(ctx context.Context, v *visitors) (round, error) {
	defer t.acknowledge(v)

	return v.run(ctx)
}

func (t *target) acknowledge(v *visitors) {
	if slices.ContainsFunc(v.calls, shopload.Call.Redeems) {
		t.acks.Acknowledged += v.finished.Load()
	}
}

// measureVisits runs a load and waits for the background work that it caused.
func (t *target) measureVisits(ctx context.Context, load visitLoad) (_ round, err error) {
	v, err := t.connect(ctx, load)
	if err != nil {
		return round{}, err
	}
	defer func() { err = errors.Join(err, v.close()) }()

	before, err := t.usage(ctx)
	if err != nil {
		return round{}, err
	}

	r, err := t.drive(ctx, v)
	if err != nil {
		return round{}, err
	}

	after, err := t.usageWhenIdle(ctx)
	visits := float64(v.finished.Load())
	r.CPU = float64((after.cpu - before.cpu).Microseconds()) / visits
	r.Heap = (after.heap - before.heap) / visits

	return r, err
}
