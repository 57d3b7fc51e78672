package httpapi

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"net"
	"runtime"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/wire"
)

// numbered is a raw request whose answer has the same number in X-Request-Id.
func numbered(i int, line, body string) string {
	head := line + " HTTP/1.1\r\n" + authHeaders + "X-Request-Id: n" + strconv.Itoa(i) + "\r\n"
	if body == "" {
		return head + "\r\n"
	}
	return head + "Content-Type: application/json\r\nContent-Length: " + strconv.Itoa(len(body)) + "\r\n\r\n" + body
}

// mixed are requests for the fast path, for fasthttp, and one whose body is sent in chunks.
func mixed(i int) string {
	switch i % 5 {
	case 1:
		return numbered(i, "GET /v1/vouchers/ALIVE", "")
	case 2:
		return numbered(i, "POST /v1/validations", redeemBody)
	case 3:
		return "POST /v1/redemptions HTTP/1.1\r\n" + authHeaders + "X-Request-Id: n" + strconv.Itoa(i) + "\r\n" +
			fmt.Sprintf("Content-Type: application/json\r\nTransfer-Encoding: chunked\r\n\r\n%x\r\n%s\r\n0\r\n\r\n", len(redeemBody), redeemBody)
	}
	return numbered(i, "POST /v1/redemptions", redeemBody)
}

func (n *testServer) wantNumbers(in *bufio.Reader, from, to int) {
	n.t.Helper()
	for i := from; i < to; i++ {
		if a := n.readAnswer(in); a.status != 200 || a.header.Get("X-Request-Id") != "n"+strconv.Itoa(i) {
			n.t.Fatalf("answer %d: %d %v %s", i, a.status, a.header, a.body)
		}
	}
}

// Without this a client that does not wait for its answers gets somebody else's.
func TestPipelinedRequests(t *testing.T) {
	n := start(t, Limits{})
	const count = 300 // many buffers
	var all strings.Builder
	for i := range count {
		all.WriteString(mixed(i))
	}
	conn := n.dial()
	sent := make(chan error, 1)
	go func() {
		_, err := io.WriteString(conn, all.String())
		sent <- err
	}()
	n.wantNumbers(readerOf(conn), 0, count)
	if err := <-sent; err != nil {
		t.Fatal(err)
	}
}

// Without this requests that did not fit into the buffer are answered only when the client
// sends more: the poll reports them once.
func TestDataExceedsOneBuffer(t *testing.T) {
	n := start(t, Limits{})
	sent := make(chan struct{})
	n.engine.onRedeem = func(context.Context, *wire.RedeemRequest, *wire.RedeemResponse) error {
		<-sent
		return nil
	}
	all := numbered(0, "POST /v1/redemptions", redeemBody)
	count := 1
	for ; len(all) < 3*requestBufferBytes; count++ {
		all += numbered(count, "POST /v1/validations", redeemBody)
	}
	conn := n.send(all)
	close(sent)
	n.wantNumbers(readerOf(conn), 0, count)
}

// Without this a request that comes in pieces is lost, served twice, or taken for two.
func TestFragmentedRequests(t *testing.T) {
	n := start(t, Limits{})
	conn := n.dial()
	in := readerOf(conn)
	for i, size := range []int{1, 7, 100, 200, 450} {
		for rest := numbered(i, "POST /v1/redemptions", redeemBody); rest != ""; {
			piece := rest[:min(size, len(rest))]
			if _, err := io.WriteString(conn, piece); err != nil {
				t.Fatal(err)
			}
			rest = rest[len(piece):]
		}
		n.wantNumbers(in, i, i+1)
	}
	if got := strings.Count(n.engine.took(), "Redeem"); got != 5 {
		t.Errorf("%d redemptions for 5 requests", got)
	}
}

// largeAnswer is more than the sockets of dialSmall hold.
const largeAnswer = 1 << 20

// dialSmall opens a connection whose sockets hold little, so that an answer which the client
// does not read gets stuck.
func (n *testServer) dialSmall() net.Conn {
	n.t.Helper()
	w, client := pair(n.t)
	err := errors.Join(w.SetWriteBuffer(largeAnswer/16), client.(*net.TCPConn).SetReadBuffer(largeAnswer/16), client.SetDeadline(time.Now().Add(waitMax)))
	if err != nil {
		n.t.Fatal(err)
	}
	n.goOn(w, 0)
	return client
}

// Without this a client that sends and does not read blocks the goroutine that brings the
// answers of other clients.
func TestSlowReaderDoesNotDelayOthers(t *testing.T) {
	n := start(t, Limits{WriteTimeout: time.Hour})
	n.engine.onRedeem = func(_ context.Context, _ *wire.RedeemRequest, out *wire.RedeemResponse) error {
		out.Redemptions = append(out.Redemptions[:0], wire.Redemption{ID: strings.Repeat("x", largeAnswer)})
		return nil
	}
	wireErr := make(chan struct{}, 3)
	n.engine.onTold = func() { wireErr <- struct{}{} }
	conn := n.dialSmall()
	if _, err := io.WriteString(conn, numbered(0, "POST /v1/redemptions", redeemBody)+
		numbered(1, "POST /v1/redemptions", redeemBody)+numbered(2, "POST /v1/redemptions", redeemBody)); err != nil {
		t.Fatal(err)
	}
	<-wireErr // the first answer is on its way, and stuck
	<-wireErr // the second was brought nevertheless
	n.wantNumbers(readerOf(conn), 0, 3)
}

// Without this a client that closes its sending side with its request waits until the
// connection has been idle for too long: the poll reports both at once.
func TestEndOfInputWithFirstRequest(t *testing.T) {
	n, serve := startLater(t, Limits{})
	conn := n.send(numbered(0, "POST /v1/validations", redeemBody))
	if err := conn.(*net.TCPConn).CloseWrite(); err != nil {
		t.Fatal(err)
	}
	serve() // both are there before it looks
	in := readerOf(conn)
	n.wantNumbers(in, 0, 1)
	if rest, err := io.ReadAll(in); err != nil || len(rest) > 0 {
		t.Errorf("after the answer: %q, %v", rest, err)
	}
}

// Without this a client that closes its sending side with a later request gets no answer, or
// keeps its connection for ever.
func TestEndOfInputWithLaterRequest(t *testing.T) {
	n := start(t, Limits{})
	w, client := pair(t)
	_, err := io.WriteString(client, numbered(0, "POST /v1/validations", redeemBody))
	if err = errors.Join(err, client.(*net.TCPConn).CloseWrite()); err != nil {
		t.Fatal(err)
	}
	n.goOn(w, 1)
	in := readerOf(client)
	n.wantNumbers(in, 0, 1)
	w.sweep(math.MaxInt64) // it has been idle for too long
	if rest, err := io.ReadAll(in); err != nil || len(rest) > 0 {
		t.Errorf("after the answer: %q, %v", rest, err)
	}
}

// goOn has the fast path serve a connection on which so many requests were served before.
func (n *testServer) goOn(w *timedConn, served int) {
	n.t.Helper()
	if ok, _ := n.server.conns.add(w); !ok {
		n.t.Fatal("the server takes no connection")
	}
	c := n.server.newFastConn(w)
	c.served = served
	go c.run() // Shutdown waits for it at the end of the test
}

// writesAreOverdue lets every deadline for writing pass.
func (n *testServer) writesAreOverdue() {
	n.server.conns.mu.Lock()
	defer n.server.conns.mu.Unlock()
	for conn := range n.server.conns.open {
		w := conn.(*timedConn)
		w.writing.sweep(math.MaxInt64, w.TCPConn.SetWriteDeadline)
	}
}

// Without this a client that gets a voucher, and redeems it after a while on the same
// connection, loses the answer to the redemption.
func TestFasthttpLeavesNoDeadlineBehind(t *testing.T) {
	n := start(t, Limits{})
	conn := n.send(numbered(0, "GET /v1/vouchers/ALIVE", ""))
	in := readerOf(conn)
	n.wantNumbers(in, 0, 1)
	n.writesAreOverdue()
	if _, err := io.WriteString(conn, numbered(1, "POST /v1/redemptions", redeemBody)); err != nil {
		t.Fatal(err)
	}
	n.wantNumbers(in, 1, 2)
}

// Without this a client that waits for 100 Continue before each body, as .NET does, and is
// quiet between two requests loses its connection at the second.
func TestContinueHasADeadlineOfItsOwn(t *testing.T) {
	n := start(t, Limits{})
	call := strings.Replace(numbered(0, "POST /v1/redemptions", redeemBody), "\r\n", "\r\nExpect: 100-continue\r\n", 1)
	conn := n.dial()
	in := readerOf(conn)
	for range 2 {
		if _, err := io.WriteString(conn, call); err != nil {
			t.Fatal(err)
		}
		if a := n.readAnswer(in); a.status != 100 {
			t.Fatalf("%d %s", a.status, a.body)
		}
		n.wantNumbers(in, 0, 1)
		n.writesAreOverdue()
	}
}

// Without this the server finds a request where a proxy before it sees the middle of one, or
// reads another host or type of body than the proxy did.
func TestAmbiguousHeaders(t *testing.T) {
	n := start(t, Limits{})
	for _, c := range [][2]string{
		{"\r\n\r\n", "\r\n\n"},
		{"\r\n\r\n", "\n\r\n"},
		{"Host: x", "Host: somebody@x"},
		{"Content-Type:", "Content-Type: text/plain\r\nContent-Type:"},
	} {
		for _, path := range []string{"/v1/vouchers", "/v1/redemptions"} {
			odd := strings.Replace(numbered(0, "POST "+path, redeemBody), c[0], c[1], 1)
			in := readerOf(n.send(odd + numbered(1, "POST /v1/redemptions", redeemBody)))
			if a := n.readAnswer(in); a.status != 400 {
				t.Errorf("%q for %s: %d %s", c[1], path, a.status, a.body)
			}
			if rest, err := io.ReadAll(in); err != nil || len(rest) > 0 || n.engine.took() != "" {
				t.Errorf("%q for %s: followed by %q, %v", c[1], path, rest, err)
			}
		}
	}
}

// Without this a request that follows the last answer is served and not answered. The client
// was told that the connection ends, may think that nothing was done, and redeems twice.
func TestNothingIsServedAfterLastResponse(t *testing.T) {
	n := start(t, Limits{})
	n.engine.onRedeem = func(_ context.Context, _ *wire.RedeemRequest, out *wire.RedeemResponse) error {
		n.server.conns.stop()
		// The connection stays open while the client has not read this.
		out.Redemptions = append(out.Redemptions[:0], wire.Redemption{ID: strings.Repeat("x", largeAnswer)})
		return nil
	}
	conn := n.dialSmall()
	if _, err := io.WriteString(conn, numbered(0, "POST /v1/redemptions", redeemBody)+numbered(1, "POST /v1/redemptions", redeemBody)); err != nil {
		t.Fatal(err)
	}
	in := readerOf(conn)
	n.wantNumbers(in, 0, 1)
	if rest, err := io.ReadAll(in); err != nil || len(rest) > 0 {
		t.Errorf("after the last answer: %q, %v", rest, err)
	}
	if err := n.server.Shutdown(t.Context()); err != nil {
		t.Error(err)
	}
	if got := strings.Count(n.engine.took(), "Redeem"); got != 1 {
		t.Errorf("%d redemptions", got)
	}
}

// busy has the reader of a new connection wait in the engine, until leave is called.
func (n *testServer) busy() (conn net.Conn, leave func()) {
	n.engine.mu.Lock()
	conn = n.send(numbered(0, "POST /v1/validations", reserveBody))
	for n.server.serving.Load() == 0 {
		runtime.Gosched()
	}
	return conn, n.engine.mu.Unlock
}

// Without this the reader that sends the last answer itself waits for itself when it closes
// the connection: neither the client nor the shutdown sees its end.
func TestReaderSendsLastResponse(t *testing.T) {
	n := start(t, Limits{})
	conn, leave := n.busy()
	n.server.conns.stop()
	leave()
	in := readerOf(conn)
	n.wantNumbers(in, 0, 1)
	if rest, err := io.ReadAll(in); err != nil || len(rest) > 0 {
		t.Errorf("after the last answer: %q, %v", rest, err)
	}
}

// Without this each client that is gone before the reader answers leaves its connection open
// for ever, until the limit of connections is reached.
func TestResetConnectionsAreClosed(t *testing.T) {
	n := start(t, Limits{})
	conn, leave := n.busy()
	err := errors.Join(conn.(*net.TCPConn).SetLinger(0), conn.Close()) // with a reset
	leave()
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithTimeout(t.Context(), waitMax)
	defer cancel()
	if err := n.server.Shutdown(ctx); err != nil {
		t.Error(err)
	}
}

// Without this a load balancer cannot move clients that read more than they redeem to another
// server: fasthttp begins to count anew with each request that falls back to it.
func TestRequestsOfAConnectionAreBounded(t *testing.T) {
	n := start(t, Limits{})
	f := func(all string) {
		t.Helper()
		w, client := pair(t)
		n.goOn(w, requestsPerConnMax-2)
		if _, err := io.WriteString(client, all); err != nil {
			t.Fatal(err)
		}
		in := readerOf(client)
		n.wantNumbers(in, 0, 2)
		if rest, err := io.ReadAll(in); err != nil || len(rest) > 0 {
			t.Errorf("after the last answer: %q, %v", rest, err)
		}
	}
	f(mixed(0) + numbered(1, "GET /v1/vouchers/ALIVE", ""))
	f(numbered(0, "GET /v1/vouchers/ALIVE", "") + numbered(1, "POST /v1/validations", redeemBody))
}
