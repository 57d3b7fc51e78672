//go:build soak

package test

import (
	"bufio"
	"bytes"
	"cmp"
	"fmt"
	"net"
	"os"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cespare/xxhash/v2"
	"github.com/prometheus/procfs"
	"github.com/valyala/fasthttp"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

const (
	saleCustomers   = 20_000
	saleClients     = 256
	saleResidentMax = 512 << 20
	saleCheckout    = `{"redeemables":[{"object":"voucher","id":"HOT"}],"customer":{"source_id":"c%[1]d","email":"c%[1]d@shop.example"},` +
		`"order":{"source_id":"o%[2]d","amount":12500,"items":[{"source_id":"p1","related_object":"product","quantity":1,"price":5000},` +
		`{"source_id":"p2","related_object":"product","quantity":2,"price":2500},{"source_id":"p3","related_object":"product","quantity":1,"price":2500}]}}`
)

// longSale sends numbered checkouts and keeps a hash of each one's redemption ID.
type longSale struct {
	*server
	ids            []uint64
	done, rejected atomic.Int64
}

// A sale is limited by disk: it outgrows the memory budget many times, and survives two crashes.
func TestSoakLongSale(t *testing.T) {
	count, err := strconv.Atoi(cmp.Or(os.Getenv("SCRIP_CHECKOUTS"), "5000000"))
	if err != nil || count < 300_000 {
		t.Fatalf("SCRIP_CHECKOUTS must be a number of at least 300000: %v", err)
	}
	s := &longSale{server: start(t, t.TempDir(), "--memory-budget", "96MiB"), ids: make([]uint64, count)}
	s.setUp()
	began, firstMinute, snapshots := time.Now(), 0, 0.0
	var aroundKills [][2]int
	for tenth := 0; tenth < 10 && !t.Failed(); tenth++ {
		from, to := count*tenth/10, count*(tenth+1)/10
		if time.Since(began) < time.Minute {
			firstMinute = to
		}
		cpu := s.metricSum("process_cpu_seconds_total")
		wait := s.send(from, to, 1)
		if tenth == 3 || tenth == 6 {
			eventually(t, "checkouts in flight", func() bool { return s.done.Load() > int64(from+1000) })
			snapshots += s.metricSum("scrip_raftstore_image_seconds_count")
			s.checkResident()
			s.kill()
			s.begin()
			aroundKills = append(aroundKills, [2]int{from - 5000, min(to, int(s.done.Load())+5000)})
			cpu = 0
		}
		wait()
		cpu = s.metricSum("process_cpu_seconds_total") - cpu
		t.Logf("%d checkouts after %.0f s: %.0f µs of CPU each, peak RSS %d MiB", to, time.Since(began).Seconds(), cpu*1e6/float64(to-from), s.checkResident()>>20)
	}
	if early := s.metricSum("scrip_shard_early_archived_seq"); snapshots == 0 || early < float64(count/2) || s.rejected.Load() > 0 {
		t.Errorf("%.0f snapshots, %.0f records archived early, %d capacity errors", snapshots, early, s.rejected.Load())
	}
	s.checkCounter()
	s.send(0, firstMinute, 1+firstMinute/50_000)()
	for _, keys := range aroundKills {
		s.send(keys[0], keys[1], 1)()
	}
	s.send(0, count, 1+count/20_000)()
	s.audit()
	t.Logf("audited after %.0f s, peak RSS %d MiB", time.Since(began).Seconds(), s.checkResident()>>20)
	s.stop()
}

func (s *longSale) setUp() {
	var code wire.VoucherCreate
	err := wire.Decode([]byte(`{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`), &code)
	if err == nil {
		_, err = s.client().CreateVoucher(s.t.Context(), "HOT", &code)
	}
	if err != nil {
		s.t.Fatal(err)
	}
}

// send starts every step-th checkout in [from, to). A repeated one must return its first ID.
func (s *longSale) send(from, to, step int) (wait func()) {
	var clients sync.WaitGroup
	var sent atomic.Int64
	next := func() int { return from + int(sent.Add(1)-1)*step }
	for range saleClients {
		clients.Go(func() {
			c := saleConnection{sale: s}
			defer c.close()
			for n := next(); n < to && !s.t.Failed(); n = next() {
				id, err := c.checkOut(n)
				if err != nil || s.ids[n] != 0 && s.ids[n] != id {
					s.t.Errorf("checkout %d: ID %x, earlier %x: %v", n, id, s.ids[n], err)
				}
				s.ids[n] = id
				s.done.Add(1)
			}
		})
	}
	return clients.Wait
}

// saleConnection is a minimal HTTP client, which leaves the CPU to the server.
type saleConnection struct {
	sale      *longSale
	conn      net.Conn
	in        *bufio.Reader
	body, out []byte
	res       fasthttp.Response
}

func (c *saleConnection) close() {
	if c.conn != nil {
		_ = c.conn.Close() // nothing is pending
		c.conn = nil
	}
}

func (c *saleConnection) checkOut(n int) (id uint64, err error) {
	c.body = fmt.Appendf(c.body[:0], saleCheckout, n%saleCustomers, n)
	c.out = fmt.Appendf(c.out[:0], "POST /v1/redemptions HTTP/1.1\r\nHost: localhost\r\nX-App-Id: %s\r\nX-App-Token: %s\r\n"+
		"Idempotency-Key: k%d\r\nContent-Type: application/json\r\nContent-Length: %d\r\n\r\n%s", appID, appToken, n, len(c.body), c.body)
	for deadline := time.Now().Add(waitMax); time.Now().Before(deadline); <-time.After(100 * time.Millisecond) { // backoff
		if err = c.roundTrip(deadline); err != nil {
			c.close()
			continue
		}
		status, body := c.res.StatusCode(), c.res.Body()
		if status == fasthttp.StatusOK {
			_, text, _ := bytes.Cut(body, []byte(`"id":"`))
			text, _, _ = bytes.Cut(text, []byte(`"`))
			return xxhash.Sum64(text), nil
		}
		if bytes.Contains(body, []byte(`"`+wire.KeyCapacity+`"`)) {
			c.sale.rejected.Add(1)
		}
		err = fmt.Errorf("status %d: %s", status, body)
		if status != fasthttp.StatusTooManyRequests && status < fasthttp.StatusServiceUnavailable {
			break
		}
	}
	return 0, err
}

func (c *saleConnection) roundTrip(deadline time.Time) (err error) {
	if c.conn == nil {
		if c.conn, err = net.Dial("tcp", c.sale.addr.Load().(string)); err != nil {
			return err
		}
		c.in = bufio.NewReader(c.conn)
	}
	if err := c.conn.SetDeadline(deadline); err != nil {
		return err
	}
	if _, err := c.conn.Write(c.out); err != nil {
		return err
	}
	return c.res.Read(c.in)
}

// checkResident returns the peak resident memory of the running process.
func (s *longSale) checkResident() uint64 {
	p, err := procfs.NewProc(s.cmd.Process.Pid)
	if err != nil {
		s.t.Fatal(err)
	}
	status, err := p.NewStatus()
	if err != nil || status.VmHWM > saleResidentMax {
		s.t.Errorf("peak RSS %d MiB: %v", status.VmHWM>>20, err)
	}
	return status.VmHWM
}

// audit checks that the server counts exactly the acknowledged redemptions.
func (s *longSale) audit() {
	c, ctx := s.client(), s.t.Context()
	s.checkCounter()
	slices.Sort(s.ids)
	if distinct := len(slices.Compact(s.ids)); distinct != len(s.ids) {
		s.t.Errorf("%d distinct IDs for %d checkouts", distinct, len(s.ids))
	}
	for lag := s.metricSum("scrip_views_lag_records"); lag > 0; {
		before := lag
		eventually(s.t, "the views to advance", func() bool {
			lag = s.metricSum("scrip_views_lag_records")
			return lag < before
		})
	}
	list, err := c.VoucherRedemptions(ctx, "HOT", client.Page{Limit: 1})
	if err != nil || len(list.Data) != 1 || !list.TotalIsEstimate && list.Total != int64(len(s.ids)) {
		s.t.Fatalf("want %d listed redemptions: %+v, %v", len(s.ids), list, err)
	}
	for n := range saleCustomers {
		customer, err := c.Customer(ctx, "c"+strconv.Itoa(n))
		if err != nil {
			s.t.Fatal(err)
		}
		got, want := customer.Summary, int64((len(s.ids)-n+saleCustomers-1)/saleCustomers)
		if got.Redemptions.TotalRedeemed != want || got.Orders.TotalCount != want || got.Orders.TotalAmount != want*12500 {
			s.t.Fatalf("customer %d: %+v, want %d checkouts", n, got, want)
		}
	}
}

func (s *longSale) checkCounter() {
	s.t.Helper()
	v, err := s.client().Voucher(s.t.Context(), "HOT")
	if err != nil || v.Redemption.RedeemedQuantity != int64(len(s.ids)) {
		s.t.Fatalf("want %d uses: %+v, %v", len(s.ids), v, err)
	}
}
