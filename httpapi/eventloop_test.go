package httpapi

import (
	"errors"
	"fmt"
	"io"
	"math"
	"math/rand/v2"
	"net"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/httpapi/internal/uring"
)

// startInLoop starts a server with connections that are all idle and, where the machine has
// epoll, in the event loop. Elsewhere they have readers of their own, which must behave in
// the same way.
func startInLoop(t *testing.T, limits Limits, count int) (*testServer, []net.Conn) {
	t.Helper()
	return startInLoopWith(t, limits, count, spreadAfter, spreadBatches)
}

func startInLoopWith(t *testing.T, limits Limits, count int, after time.Duration, batches int32) (*testServer, []net.Conn) {
	t.Helper()
	n, serve := startLater(t, limits)
	n.server.loops.spreadAfter, n.server.loops.spreadBatches = after, batches
	serve()
	conns := make([]net.Conn, count)
	for i := range conns {
		conns[i] = n.send(numbered(0, "POST /v1/validations", redeemBody))
		n.wantNumbers(readerOf(conns[i]), 0, 1)
	}
	for len(n.server.loops.all) > 0 && n.idleInLoop() < count {
		time.Sleep(time.Millisecond) // sleep: polls a state; nothing depends on how long
	}
	return n, conns
}

// idleInLoop counts the connections whose next request an event loop waits for.
func (n *testServer) idleInLoop() (count int) {
	for _, l := range n.server.loops.all {
		l.mu.Lock()
		for _, c := range l.conns {
			if c.loopState.Load() == loopIdle {
				count++
			}
		}
		l.mu.Unlock()
	}
	return count
}

// converse sends requests of all kinds, whole and in pieces, one or two at a time, and
// checks that each answer is its own.
func converse(conn net.Conn, rng *rand.Rand, from, to int) error {
	in := readerOf(conn)
	for i := from; i < to; {
		next := min(i+1+rng.IntN(2), to)
		var all string
		for k := i; k < next; k++ {
			all += mixed(k)
		}
		cut := len(all)
		if rng.IntN(4) == 0 {
			cut = rng.IntN(len(all))
		}
		for _, piece := range []string{all[:cut], all[cut:]} {
			if _, err := io.WriteString(conn, piece); err != nil {
				return err
			}
		}
		for ; i < next; i++ {
			res, err := http.ReadResponse(in, nil)
			if err != nil {
				return err
			}
			_, err = io.Copy(io.Discard, res.Body)
			if id, want := res.Header.Get("X-Request-Id"), fmt.Sprintf("n%d", i); err != nil || res.StatusCode != 200 || id != want {
				return fmt.Errorf("answer to %s: %d %s, %w", want, res.StatusCode, id, err)
			}
		}
	}
	return nil
}

// Without this a client in the event loop gets another one's answer, or none.
func TestEventLoopRespondsToEveryClient(t *testing.T) {
	_, conns := startInLoop(t, Limits{}, 3*readBatchMax)
	everyClientIsAnswered(t, conns)
}

// Without this requests are lost or served twice when several goroutines serve one batch.
func TestSpreadBatchesRespondToEveryClient(t *testing.T) {
	_, conns := startInLoopWith(t, Limits{}, 3*readBatchMax, 0, 0)
	everyClientIsAnswered(t, conns)
}

func everyClientIsAnswered(t *testing.T, conns []net.Conn) {
	t.Helper()
	const requests = 50
	done := make(chan error)
	for i, conn := range conns {
		rng := rand.New(rand.NewPCG(1, uint64(i)))
		go func() { done <- converse(conn, rng, i*requests, (i+1)*requests) }()
	}
	for range conns {
		if err := <-done; err != nil {
			t.Error(err)
		}
	}
}

// Without this one request that waits, for a lock or another node, holds up the requests that
// were read together with it. Several of them wait, since each loop may have read its first few
// requests by themselves: of those that it reads then some still have others behind them.
func TestEventLoopContinuesWhileOneRequestWaits(t *testing.T) {
	n, conns := startInLoopWith(t, Limits{}, readBatchMax, spreadAfter, 0) // no batch is helped since the one before was slow
	leave := make(chan struct{})
	n.engine.onLook = func(code string) {
		if code == "WAITS" {
			<-leave
		}
	}
	for _, l := range n.server.loops.all {
		l.mu.Lock() // nothing is read before all have sent
	}
	waits := func(i int) bool { return i%2 == 1 && i < readBatchMax-1 }
	for i, conn := range conns {
		body := redeemBody
		if waits(i) {
			body = `{"redeemables":[{"object":"voucher","id":"WAITS"}],"session":{"type":"LOCK"}}`
		}
		if _, err := io.WriteString(conn, numbered(i, "POST /v1/validations", body)); err != nil {
			t.Fatal(err)
		}
	}
	for _, l := range n.server.loops.all {
		l.mu.Unlock()
	}
	for i, conn := range conns {
		if !waits(i) {
			n.wantNumbers(readerOf(conn), i, i+1)
		}
	}
	close(leave)
	for i, conn := range conns {
		if waits(i) {
			n.wantNumbers(readerOf(conn), i, i+1)
		}
	}
}

// Without this each request gets a goroutine of its own for a while whenever another program has
// had the processor for a moment.
func TestOneDelayedBatchIsOnlyHelped(t *testing.T) {
	n, conns := startInLoopWith(t, Limits{}, 3*readBatchMax, time.Hour, 1) // the test says when
	if len(n.server.loops.all) == 0 {
		return // every connection has its reader
	}
	l := n.server.loops.all[0]
	entered, leave := make(chan struct{}), make(chan struct{})
	n.engine.onLook = func(code string) {
		if code == "WAITS" {
			close(entered)
			<-leave
		}
	}
	b, clients := l.arrived(conns, redeemBody, redeemBody)
	b.onSlow() // whose goroutine has not begun yet
	for i, conn := range clients {
		n.wantNumbers(readerOf(conn), i, i+1)
	}
	if l.spread.Load() != 0 {
		t.Error("requests are spread after one delay")
	}
	b, clients = l.arrived(conns, `{"redeemables":[{"object":"voucher","id":"WAITS"}],"session":{"type":"LOCK"}}`, redeemBody)
	b.onSlow()
	<-entered
	b.onSlow() // the goroutine that helps is held up too
	n.wantNumbers(readerOf(clients[1]), 1, 2)
	if l.spread.Load() == 0 {
		t.Error("requests are not spread although handlers wait")
	}
	close(leave)
	n.wantNumbers(readerOf(clients[0]), 0, 1)
}

// arrived makes a batch of validations, as if l had just read them and nobody served them yet. It
// returns the clients that have sent them.
func (l *eventLoop) arrived(conns []net.Conn, bodies ...string) (*readBatch, []net.Conn) {
	b := newReadBatch(l)
	var clients []net.Conn
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, c := range l.conns {
		i := slices.IndexFunc(conns, func(conn net.Conn) bool { return conn.LocalAddr().String() == c.RemoteAddr().String() })
		if b.size == len(bodies) || i < 0 || !c.claim(false) {
			continue
		}
		request := numbered(b.size, "POST /v1/validations", bodies[b.size])
		b.conns[b.size], b.ops[b.size] = c, uring.Op{Buf: b.data[b.size][:], N: copy(b.data[b.size][:], request)}
		b.size++
		clients = append(clients, conns[i])
	}
	b.left.Store(int32(b.size))
	b.refs.Store(1) // the timer
	return b, clients
}

// Without this a client that says nothing for too long stays in the event loop for ever.
func TestEventLoopKeepsDeadlines(t *testing.T) {
	n, conns := startInLoop(t, Limits{IdleTimeout: time.Hour}, 2)
	n.server.conns.sweep(time.Now().UnixNano()) // no deadline has passed
	if _, err := io.WriteString(conns[0], numbered(7, "POST /v1/redemptions", redeemBody)); err != nil {
		t.Fatal(err)
	}
	n.wantNumbers(readerOf(conns[0]), 7, 8)
	n.server.conns.sweep(math.MaxInt64)
	for _, conn := range conns {
		if rest, err := io.ReadAll(conn); err != nil || len(rest) > 0 {
			t.Errorf("after its time: %q, %v", rest, err)
		}
	}
}

// Without this a client that has gone, or has sent its last request, stays in the event loop.
func TestEndedConnectionsLeaveTheEventLoop(t *testing.T) {
	long := strings.Replace(redeemBody, "{", "{"+strings.Repeat(" ", batchedReadBytes), 1)
	bodies := []string{"", redeemBody, long}
	n, conns := startInLoop(t, Limits{}, len(bodies)+1)
	gone := conns[len(bodies)].(*net.TCPConn)
	if err := errors.Join(gone.SetLinger(0), gone.Close()); err != nil { // with a reset
		t.Fatal(err)
	}
	for i, body := range bodies {
		if body == "" {
			continue
		}
		if _, err := io.WriteString(conns[i], numbered(i, "POST /v1/validations", body)); err != nil {
			t.Fatal(err)
		}
	}
	for i, body := range bodies {
		in := readerOf(conns[i])
		// A connection's own reader sees an end that comes with a later request only after
		// IdleTimeout, see TestEndOfInputWithLaterRequest. So without the loop the answer comes
		// first.
		if body != "" && len(n.server.loops.all) == 0 {
			n.wantNumbers(in, i, i+1)
		}
		if err := conns[i].(*net.TCPConn).CloseWrite(); err != nil {
			t.Fatal(err)
		}
		if body != "" && len(n.server.loops.all) > 0 {
			n.wantNumbers(in, i, i+1)
		}
		if rest, err := io.ReadAll(in); err != nil || len(rest) > 0 {
			t.Errorf("after the last request: %q, %v", rest, err)
		}
	}
	if err := n.server.Shutdown(t.Context()); err != nil { // waits for all connections
		t.Error(err)
	}
}

// withoutIOUring begins the names of tests whose server may not use io_uring.
const withoutIOUring = "TestWithoutIOUring/"

// Without this the tests of connections hold only where the machine has io_uring.
func TestWithoutIOUring(t *testing.T) { runTransportTests(t) }

// withoutEventLoop begins the names of tests whose connections keep their readers.
const withoutEventLoop = "TestWithoutEventLoop/"

func TestWithoutEventLoop(t *testing.T) { runTransportTests(t) }

func runTransportTests(t *testing.T) {
	for name, test := range map[string]func(*testing.T){
		"answers": TestEventLoopRespondsToEveryClient, "waiting": TestEventLoopContinuesWhileOneRequestWaits,
		"deadlines": TestEventLoopKeepsDeadlines, "ends": TestEndedConnectionsLeaveTheEventLoop,
		"pipelined": TestPipelinedRequests, "full buffer": TestDataExceedsOneBuffer, "pieces": TestFragmentedRequests,
		"slow client": TestSlowReaderDoesNotDelayOthers, "end with first request": TestEndOfInputWithFirstRequest,
		"end with later request": TestEndOfInputWithLaterRequest, "last answer": TestNothingIsServedAfterLastResponse,
		"reader answers": TestReaderSendsLastResponse, "reset": TestResetConnectionsAreClosed,
		"requests of a connection": TestRequestsOfAConnectionAreBounded, "write deadline": TestFasthttpLeavesNoDeadlineBehind,
		"continue": TestContinueHasADeadlineOfItsOwn, "odd headers": TestAmbiguousHeaders, "same as fasthttp": TestFastPathParsesLikeFasthttp,
		"half closed": TestHalfClosedConnections, "late": TestSlowClients, "malformed": TestMalformedRequests,
		"one request too many": TestOneRequestTooMany, "refused and served": TestRejectedConnectionIsServedLater,
		"stop": TestStopClosesIdleConnections, "stop with held answers": TestStopFlushesBufferedResponses,
		"shutdown": TestShutdownEndsStreamsAndFinishesRequests, "shutdown gives up": TestShutdownGivesUp,
		"shutdown gives up on a reader": TestShutdownGivesUpOnAReader, "panic": TestPanicEndsOneRequest,
	} {
		t.Run(name, test)
	}
}
