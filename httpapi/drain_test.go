package httpapi

import (
	"context"
	"errors"
	"fmt"
	"io"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/wire"
)

const (
	rawRead   = "GET /v1/vouchers/ALIVE HTTP/1.1\r\n" + authHeaders + "\r\n"
	rawRedeem = "POST /v1/redemptions HTTP/1.1\r\n" + authHeaders + "Content-Type: application/json\r\nContent-Length: %d\r\n\r\n%s"
)

// Without it a client that asks while the server stops finds nobody, or its request is lost, and the engine
// may be asked after it was closed.
func TestDrainRejectsNewRequests(t *testing.T) {
	n := start(t, Limits{ReadTimeout: time.Hour, IdleTimeout: time.Hour})
	redeem := fmt.Sprintf(rawRedeem, len(redeemBody), redeemBody)
	entered, leave := make(chan struct{}), make(chan struct{})
	n.engine.onRedeem = func(ctx context.Context, _ *wire.RedeemRequest, _ *wire.RedeemResponse) error {
		close(entered)
		<-leave
		return ctx.Err()
	}
	stream := n.open("/v1/events/stream")
	keptFast, keptSlow := n.send(rawRead), n.send(rawRead)
	inFast, inSlow := readerOf(keptFast), readerOf(keptSlow)
	n.readAnswer(inFast)
	n.readAnswer(inSlow)
	half := readerOf(n.send("POST /v1/vouchers/NEW HTTP/1.1\r\n" + authHeaders + "Content-Type: application/json\r\nContent-Length: 50000\r\n\r\n{"))
	running := readerOf(n.send(redeem))
	<-entered
	drained := make(chan error, 1)
	go func() { drained <- n.server.Drain(context.Background()) }()
	if _, err := io.Copy(io.Discard, stream.Body); err != nil { // ends with the stop, which has begun then
		t.Errorf("the stream broke: %v", err)
	}
	asks := func(what string, in interface{ Read([]byte) (int, error) }, a answer) {
		t.Helper()
		if e := n.wantError(a, 503, wire.KeyDraining); e.Outcome != wire.NotDone {
			t.Errorf("%s: %+v", what, e)
		}
		if rest, err := io.ReadAll(in); err != nil || len(rest) > 0 {
			t.Errorf("%s: the connection goes on: %q, %v", what, rest, err)
		}
	}
	asks("half a request", half, n.readAnswer(half))
	n.engine.took()
	for _, request := range []string{redeem, rawRead} {
		in := readerOf(n.send(request))
		asks("a new connection", in, n.readAnswer(in))
	}
	for _, err := range []error{write(keptFast, redeem), write(keptSlow, rawRead)} {
		if err != nil {
			t.Fatal(err)
		}
	}
	asks("a kept connection", inFast, n.readAnswer(inFast))
	asks("a kept connection", inSlow, n.readAnswer(inSlow))
	select {
	case err := <-drained:
		t.Errorf("it did not wait for the request under way: %v", err)
	default:
	}
	close(leave)
	if a := n.readAnswer(running); a.status != 200 {
		t.Errorf("the request under way: %d %s", a.status, a.body)
	}
	if err := <-drained; err != nil {
		t.Error(err)
	}
	in := readerOf(n.send(redeem))
	asks("the engine is closed by now", in, n.readAnswer(in))
	if requested := n.engine.took(); requested != "" {
		t.Errorf("the engine was asked: %s", requested)
	}
}

func write(to io.Writer, text string) error {
	_, err := io.WriteString(to, text)
	return err
}

// Without it a request that hangs keeps the process from ending.
func TestDrainGivesUp(t *testing.T) {
	n := start(t, Limits{})
	entered := make(chan struct{})
	n.engine.onRedeem = func(ctx context.Context, _ *wire.RedeemRequest, _ *wire.RedeemResponse) error {
		close(entered)
		<-ctx.Done()
		return reject(wire.KeyOutcomeUnknown, "")
	}
	conn := n.send(fmt.Sprintf(rawRedeem, len(redeemBody), redeemBody))
	<-entered
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if err := n.server.Drain(ctx); !errors.Is(err, context.Canceled) {
		t.Errorf("%v", err)
	}
	_, _ = io.Copy(io.Discard, conn) // cut or answered, but not left waiting
}

// Without it a load balancer that knows connections and no requests sends to a server that stops until the
// end; or each request of that time needs a connection of its own.
func TestConnectionsMoveOnce(t *testing.T) {
	n := start(t, Limits{})
	redeem := fmt.Sprintf(rawRedeem, len(redeemBody), redeemBody)
	f := func(request string) {
		t.Helper()
		before := n.send(request)
		in := readerOf(before)
		n.readAnswer(in)
		n.server.MoveClients()
		if err := write(before, request); err != nil {
			t.Fatal(err)
		}
		if a := n.readAnswer(in); a.status != 200 {
			t.Errorf("%d %s", a.status, a.body)
		}
		if rest, err := io.ReadAll(in); err != nil || len(rest) > 0 {
			t.Errorf("after the answer: %q, %v", rest, err)
		}
		after := n.send(request)
		in = readerOf(after)
		n.readAnswer(in)
		if err := write(after, request); err != nil {
			t.Fatal(err)
		}
		n.readAnswer(in) // fails if a new connection ends, too
	}
	f(rawRead)
	f(redeem)
}
