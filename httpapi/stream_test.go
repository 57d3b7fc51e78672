package httpapi

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"runtime"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

// open sends a request whose answer the test reads as it comes.
func (n *testServer) open(path string, headers ...string) *http.Response {
	n.t.Helper()
	ctx, cancel := context.WithCancel(context.Background())
	req, err := http.NewRequestWithContext(ctx, "GET", "http://"+n.addr+path, nil)
	if err != nil {
		n.t.Fatal(err)
	}
	req.Header.Set("X-App-Id", "viewer")
	req.Header.Set("X-App-Token", goodToken)
	for i := 0; i+1 < len(headers); i += 2 {
		req.Header.Set(headers[i], headers[i+1])
	}
	res, err := n.client.Do(req)
	if err != nil {
		n.t.Fatal(err)
	}
	n.t.Cleanup(func() {
		cancel()
		_ = res.Body.Close()
	})
	return res
}

// whole reports whether an answer ends in order. A break may show before the
// header has arrived, or after.
func (n *testServer) whole(path string) bool {
	n.t.Helper()
	req, err := http.NewRequest("GET", "http://"+n.addr+path, nil)
	if err != nil {
		n.t.Fatal(err)
	}
	req.Header.Set("X-App-Id", "viewer")
	req.Header.Set("X-App-Token", goodToken)
	res, err := n.client.Do(req)
	if err != nil {
		return false
	}
	defer res.Body.Close()
	_, err = io.Copy(io.Discard, res.Body)
	return err == nil
}

// Without this a proxy as it is installed gets no downloads, or takes half of one for the whole.
func TestStreamsForClientsWithoutChunks(t *testing.T) {
	n := start(t, Limits{})
	fails := false
	n.engine.onExport = func(_ context.Context, w io.Writer) error {
		if _, err := io.WriteString(w, strings.Repeat("CODE\n", 100_000)); err != nil {
			return err
		}
		if fails {
			return reject(wire.KeyUnavailable, "")
		}
		return nil
	}
	get := func() (header, body string, err error) {
		all, err := io.ReadAll(readerOf(n.send("GET /v1/campaigns/spring/codes.csv HTTP/1.0\r\n" + authHeaders + "\r\n")))
		header, body, _ = strings.Cut(string(all), "\r\n\r\n")
		return header, body, err
	}
	header, body, err := get()
	if err != nil || body != strings.Repeat("CODE\n", 100_000) {
		t.Errorf("%d bytes, %v", len(body), err)
	}
	if !strings.HasPrefix(header, "HTTP/1.1 200 ") || !strings.Contains(header, "Connection: close") ||
		strings.Contains(header, "Transfer-Encoding") || strings.Contains(header, "Content-Length") {
		t.Errorf("header %s", header)
	}
	n.streamsEnd() // before the hook changes
	fails = true
	if _, _, err := get(); !errors.Is(err, syscall.ECONNRESET) {
		t.Errorf("a download that broke off ended with %v, not with a reset", err)
	}
	n.streamsEnd()
	n.alive()
}

// failingConn is a connection that fails between the request and the answer.
type failingConn struct{ net.Conn }

func (failingConn) SetDeadline(time.Time) error { return net.ErrClosed }

// Without this a server that stops waits for ever for a download that never began.
func TestStreamThatNeverBegins(t *testing.T) {
	n := start(t, Limits{})
	client, server := net.Pipe()
	go func() {
		_, _ = io.WriteString(client, "GET /v1/campaigns/spring/codes.csv HTTP/1.0\r\n"+authHeaders+"\r\n") // else the next line fails
	}()
	if err := n.server.http.ServeConn(failingConn{server}); !errors.Is(err, net.ErrClosed) {
		t.Fatal(err)
	}
	n.server.cancel() // as Shutdown does
	n.server.writers.Wait()
	n.streamsEnd()
	_ = client.Close()
}

// Without this an export holds all codes in memory, or loses some.
func TestExportStreams(t *testing.T) {
	n := start(t, Limits{})
	const rows = 200_000
	n.engine.onExport = func(_ context.Context, w io.Writer) error {
		for i := range rows {
			if _, err := fmt.Fprintf(w, "CODE-%06d\n", i); err != nil {
				return err
			}
		}
		return nil
	}
	res := n.open("/v1/campaigns/spring/codes.csv")
	if res.StatusCode != 200 || res.Header.Get("Content-Type") != contentCSV || res.ContentLength != -1 {
		t.Fatalf("%d %v", res.StatusCode, res.Header)
	}
	lines, in := 0, bufio.NewScanner(res.Body)
	for in.Scan() {
		if want := fmt.Sprintf("CODE-%06d", lines); in.Text() != want {
			t.Fatalf("line %d: %q", lines, in.Text())
		}
		lines++
	}
	if in.Err() != nil || lines != rows {
		t.Fatalf("%d lines, %v", lines, in.Err())
	}
	n.engine.onExport = func(_ context.Context, w io.Writer) error {
		_, err := io.WriteString(w, "Code\n007\n")
		return err
	}
	if sheet, err := io.ReadAll(n.open("/v1/campaigns/spring/codes.csv?for=spreadsheet").Body); err != nil || string(sheet) != "\ufeffCode\n'007\n" {
		t.Errorf("%q, %v", sheet, err)
	}

	job := "/v1/async-actions/" + n.importRejected(`[{"code":"=1+1","redemption":{"quantity":-5}}]`)
	if sheet, err := io.ReadAll(n.open(job + "/rejects.csv?for=spreadsheet").Body); err != nil || !strings.HasPrefix(string(sheet), "\ufeffrow,code,reason,details\n1,'=1+1,") {
		t.Errorf("rejected rows: %q, %v", sheet, err)
	}
	if all, err := io.ReadAll(n.open("/v1/codes.csv").Body); err != nil || string(all) != "Code\n007\n" {
		t.Errorf("%q, %v", all, err)
	}
	n.wantError(n.as("viewer", "GET", "/v1/campaigns/none/codes.csv", ""), 404, wire.KeyNotFound)
}

// importRejected imports codes into the real engine, and returns the finished job's ID.
func (n *testServer) importRejected(codes string) string {
	n.t.Helper()

	e := n.server.engine
	request := &engine.ImportRequest{Campaign: "spring", Format: jobs.FormatJSON, ByJob: true}
	job, _, err := e.Bulk.ImportFile(n.t.Context(), e.Campaigns.Default(), request, strings.NewReader(codes))
	check(n.t, err)

	await.Until(n.t, "the import has ended", func() bool {
		status := n.setUp(get, "/v1/async-actions/"+job.AsyncActionID, "")["status"]
		return status == "DONE" || status == "FAILED"
	})

	return job.AsyncActionID
}

// Without this a client takes half an export for all codes: fasthttp ends a
// stream in order whatever happened to its writer.
func TestExportThatFailsBreaksItsConnection(t *testing.T) {
	n := start(t, Limits{})
	f := func(name string, fail func() error) {
		t.Helper()
		n.engine.onExport = func(_ context.Context, w io.Writer) error {
			if _, err := io.WriteString(w, strings.Repeat("CODE\n", 10_000)); err != nil {
				return err
			}
			return fail()
		}
		if n.whole("/v1/campaigns/spring/codes.csv") {
			t.Errorf("%s: the answer ended as if it were whole", name)
		}
		n.streamsEnd() // before the hook changes
		n.alive()
	}
	f("error", func() error { return reject(wire.KeyUnavailable, "") })
	f("cancelled", func() error { return context.Canceled })
	f("panic", func() error { panic("S5: used 4 > 3") })
	if !strings.Contains(n.log.String(), "S5: used 4 > 3") {
		t.Error("the panic is not in the log")
	}
}

// Without this a client that leaves keeps an export running, or one that does
// not read keeps it waiting, for ever.
func TestExportEndsWithItsClient(t *testing.T) {
	f := func(limits Limits, leave func(conn net.Conn) error) {
		t.Helper()
		n := start(t, limits)
		ended := make(chan error, 1)
		n.engine.onExport = func(_ context.Context, w io.Writer) error {
			for {
				if _, err := io.WriteString(w, strings.Repeat("CODE\n", 1000)); err != nil {
					ended <- err
					return err
				}
			}
		}
		if err := leave(n.send("GET /v1/campaigns/spring/codes.csv HTTP/1.1\r\n" + authHeaders + "\r\n")); err != nil {
			t.Fatal(err)
		}
		<-ended
		n.alive()
		n.quiet()
	}
	f(Limits{}, func(conn net.Conn) error {
		_, err := readerOf(conn).ReadString('\n')
		return errors.Join(err, conn.Close())
	})
	f(Limits{StallTimeout: 100 * time.Millisecond}, func(net.Conn) error { return nil }) // and never reads
}

// streamsEnd waits until no stream is written any more. The server's own wait is for the
// shutdown, after which none can begin.
func (n *testServer) streamsEnd() {
	open := func() int64 {
		n.server.streams.mu.Lock()
		defer n.server.streams.mu.Unlock()
		return n.server.streams.open
	}
	for open() > 0 {
		runtime.Gosched()
	}
}

// quiet checks that no stream has warned the operator of what clients do all day.
func (n *testServer) quiet() {
	n.t.Helper()
	n.streamsEnd()
	if log := n.log.String(); strings.Contains(log, `"level":"WARN"`) || strings.Contains(log, `"level":"ERROR"`) {
		n.t.Errorf("warned: %s", log)
	}
}

// Without this a consumer that was cut off misses events or reads them all again.
func TestEventsResume(t *testing.T) {
	n := start(t, Limits{})
	n.engine.onFollow = func(ctx context.Context, cursor string, deliver func(wire.Event) error) error {
		for i := range 3 {
			e := wire.Event{ID: fmt.Sprint("ev_", i), Object: "event", Type: wire.EventVoucherCreated, Cursor: fmt.Sprint(cursor, "+", i)}
			if err := deliver(e); err != nil {
				return err
			}
		}
		<-ctx.Done()
		return ctx.Err()
	}
	f := func(path, last, from string, input ...string) {
		t.Helper()
		res := n.open(path, "Last-Event-ID", last)
		if res.StatusCode != 200 || res.Header.Get("Content-Type") != contentSSE {
			t.Fatalf("%d %v", res.StatusCode, res.Header)
		}
		in := bufio.NewReader(res.Body)
		lines := append([]string{": connected", ""}, input...)
		for _, want := range append(lines, "id: "+from+"+0", "event: voucher.created", `data: {"id":"ev_0",`) {
			line, err := in.ReadString('\n')
			if err != nil || !strings.HasPrefix(line, want) {
				t.Fatalf("%s: line %q, want %q, %v", path, line, want, err)
			}
		}
	}
	position := func() string {
		cursor, err := n.server.engine.Reports.EventsNow(t.Context(), n.server.engine.Campaigns.Default())
		check(t, err)

		return cursor
	}
	c1 := position()
	n.createCode("B")
	c2 := position()
	n.createCode("C")
	now := position()

	f("/v1/events/stream", "", now, "id: "+now, "")
	f("/v1/events/stream?from=now", "", now, "id: "+now, "")
	f("/v1/events/stream?from=now", c2, c2)
	f("/v1/events/stream?from=beginning", "", "")
	f("/v1/events/stream?from=beginning", c2, c2)
	f("/v1/events/stream?cursor="+c1, "", c1)
	f("/v1/events/stream?cursor="+c1, c2, c2)
	n.wantError(n.as("viewer", "GET", "/v1/events/stream?cursor=c1&from=now", ""), 400, wire.KeyInvalidQueryParams)
	n.wantError(n.as("viewer", "GET", "/v1/events/stream?from=start", ""), 400, wire.KeyInvalidQueryParams)
	n.wantError(n.as("viewer", "GET", "/v1/events/stream?cursor=broken", ""), 400, wire.KeyInvalidQueryParams)
}

// Without this proxies close a quiet stream, and streams without a client pile
// up.
func TestEventStreamHeartbeatAndClose(t *testing.T) {
	in := bufio.NewScanner(start(t, Limits{Heartbeat: 5 * time.Millisecond}).open("/v1/events/stream").Body)
	for beats := 0; beats < 2; {
		if !in.Scan() {
			t.Fatalf("it ended after %d heartbeats: %v", beats, in.Err())
		}
		if in.Text() == ": alive" {
			beats++
		}
	}
	for _, life := range []time.Duration{1, 50 * time.Millisecond} { // the first is over before a word was said
		brief := start(t, Limits{StreamLife: life}).open("/v1/events/stream")
		if _, err := io.Copy(io.Discard, brief.Body); err != nil {
			t.Errorf("a stream ends in order after its life of %v: %v", life, err)
		}
	}
}

// Without this an error of the engine ends a stream as if nothing more would
// ever happen.
func TestEventStreamThatFailsBreaks(t *testing.T) {
	n := start(t, Limits{})
	n.engine.onFollow = func(context.Context, string, func(wire.Event) error) error {
		return errors.New("the journal is gone")
	}
	if n.whole("/v1/events/stream") {
		t.Error("it ended in order")
	}
	n.alive()
}

// Without this streams take all connections and goroutines.
func TestStreamsAreBounded(t *testing.T) {
	n := start(t, Limits{Streams: 2, Heartbeat: 5 * time.Millisecond})
	first, second := n.open("/v1/events/stream"), n.open("/v1/events/stream")
	n.wantError(n.as("viewer", "GET", "/v1/events/stream", ""), 503, wire.KeyCapacity)
	if err := errors.Join(first.Body.Close(), second.Body.Close()); err != nil {
		t.Fatal(err)
	}
	n.streamsEnd()
	if res := n.open("/v1/events/stream"); res.StatusCode != 200 {
		t.Errorf("the places of those who left are taken: %d", res.StatusCode)
	}
}

// Without this one key, which may only read, takes all places, and nobody else can
// download a campaign.
func TestOneKeyLeavesRoomForStreams(t *testing.T) {
	n := start(t, Limits{StreamsPerKey: 1, Heartbeat: 5 * time.Millisecond})
	first := n.open("/v1/events/stream")
	n.wantError(n.as("user", "GET", "/v1/events/stream", ""), 503, wire.KeyCapacity)
	if err := n.server.acquireStream(n.engine.admin.Key + 1); err != nil {
		t.Errorf("another key: %v", err)
	}
	n.server.releaseStream(n.engine.admin.Key + 1)
	if err := first.Body.Close(); err != nil {
		t.Fatal(err)
	}
	n.streamsEnd()
	if res := n.open("/v1/events/stream"); res.StatusCode != 200 {
		t.Errorf("the place that was left is taken: %d", res.StatusCode)
	}
}

// Without this the stream of a client that is gone, with nothing to tell it, stays
// open and counts against the bound for as long as a stream may live; and whoever
// closes a tab leaves a warning in the log.
func TestEventStreamEndsWithItsClient(t *testing.T) {
	n := start(t, Limits{Heartbeat: 5 * time.Millisecond})
	ended := make(chan struct{})
	n.engine.onFollow = func(ctx context.Context, _ string, _ func(wire.Event) error) error {
		defer close(ended)
		select {
		case <-ctx.Done():
			return reject(wire.KeyUnavailable, ctx.Err().Error()) // as the engine does
		case <-time.After(waitMax):
			t.Error("the engine follows for a client that is gone")
			return nil
		}
	}
	conn := n.send("GET /v1/events/stream HTTP/1.1\r\n" + authHeaders + "\r\n")
	if _, err := readerOf(conn).ReadString('\n'); err != nil {
		t.Fatal(err)
	}
	if err := conn.Close(); err != nil {
		t.Fatal(err)
	}
	<-ended
	n.quiet()
}
