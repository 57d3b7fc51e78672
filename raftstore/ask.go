package raftstore

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"sync"
	"time"

	"github.com/scrip-engine/scrip/internal/invariant"
	"github.com/scrip-engine/scrip/raftstore/network"
)

// Limits on application RPCs (P10).
const (
	// RPCs share a connection with heartbeats and must not delay them. Use Fetch for larger
	// payloads.
	questionBytesMax = 1 << 20
	answerBytesMax   = 4 << 20
	// questionsMax limits concurrent inbound RPCs across all peers.
	questionsMax = 64
	// askWait applies when the context has no deadline.
	askWait = 10 * time.Second
)

// Starting appears in errors from a node that has opened its network but not yet its data.
const Starting = "it is starting"

// ErrNoAnswer means that the peer did not respond. It may have handled the request.
var ErrNoAnswer = errors.New("no response")

// handlers dispatches RPCs by kind. The host owns it, so a standalone node can call itself.
type handlers struct {
	places chan struct{} // semaphore for RPCs
	files  chan struct{} // semaphore for file transfers

	mu    sync.RWMutex // guards the fields below
	quiet bool
	tell  map[uint8]func(ctx context.Context, from string, question []byte) ([]byte, error)
	write map[uint8]func(ctx context.Context, from string, question []byte, w io.Writer) error
	// running counts active handlers. Add only while holding mu, and not after stop.
	running sync.WaitGroup
	ctx     context.Context
	cancel  context.CancelFunc
}

func newHandlers() *handlers {
	a := &handlers{
		places: make(chan struct{}, questionsMax), files: make(chan struct{}, filesMax),
		tell:  make(map[uint8]func(context.Context, string, []byte) ([]byte, error)),
		write: make(map[uint8]func(context.Context, string, []byte, io.Writer) error),
	}
	a.ctx, a.cancel = context.WithCancel(context.Background())
	return a
}

// Handle registers f for requests of the given kind sent with Ask. Calls to f run concurrently and
// own their arguments; from is the calling node. ctx is canceled when the request expires or this
// node closes.
func (h *Host) Handle(kind uint8, f func(ctx context.Context, from string, question []byte) ([]byte, error)) {
	h.handlers.mu.Lock()
	defer h.handlers.mu.Unlock()
	invariant.Check(h.handlers.tell[kind] == nil, "R15: duplicate handler for a request kind")
	h.handlers.tell[kind] = f
}

// Ask sends an RPC to a node, which may be this one, and returns its handler's result. It
// propagates the deadline of ctx and takes ownership of the request bytes.
//
// ErrNoAnswer means that the handler may have run or may still run. Any other error either came
// from the handler or means that it did not run.
func (h *Host) Ask(ctx context.Context, node string, kind uint8, question []byte) ([]byte, error) {
	fail := func(err error) ([]byte, error) { return nil, fmt.Errorf("query node %s: %w", node, err) }
	if err := h.mayAsk(ctx, node, question); err != nil {
		return fail(err)
	}
	if node == h.NodeID() {
		answer, err := h.handlers.answer(ctx, node, kind, question)
		if err = cmp.Or(err, h.failStop.err()); err != nil {
			return fail(err)
		}
		return answer, nil
	}
	body := append(append(make([]byte, 0, 1+len(question)), kind), question...)
	answer, err := h.peers.ask(ctx.Done(), node, network.Frame{Kind: askQuestion, Patience: patienceOf(ctx, askWait), Body: body})
	if err != nil {
		return fail(noAnswer(ctx, err))
	}
	return answer, nil
}

func (h *Host) mayAsk(ctx context.Context, node string, question []byte) error {
	switch {
	case h.failStop.failed.Load():
		return ErrFailed
	case ctx.Err() != nil:
		return ctx.Err()
	case len(question) > questionBytesMax:
		return fmt.Errorf("request of %d bytes exceeds the limit of %d", len(question), questionBytesMax)
	case node != h.NodeID() && h.peers == nil:
		return errors.New("this node is standalone and has no peers")
	}
	return nil
}

func patienceOf(ctx context.Context, otherwise time.Duration) time.Duration {
	if until, ok := ctx.Deadline(); ok {
		return max(time.Until(until), time.Millisecond) // 0 would select the default
	}
	return otherwise
}

// noAnswer wraps an error from peers.ask in ErrNoAnswer if the handler may have run.
func noAnswer(ctx context.Context, err error) error {
	if err == nil {
		return nil
	}
	var said refusal
	if errors.As(err, &said) || errors.Is(err, errNotSent) {
		return err
	}
	if ended := context.Cause(ctx); ended != nil {
		err = ended
	} else if _, ok := ctx.Deadline(); ok && errors.Is(err, errNoAnswer) {
		err = context.DeadlineExceeded // the RPC timer fired just before the context's
	}
	return fmt.Errorf("%w: %w", ErrNoAnswer, err)
}

// Nodes returns the members of the lowest-numbered group, which includes every node. A node that is
// standalone or has not joined yet returns only itself.
func (h *Host) Nodes() []string {
	for _, m := range h.members() {
		if m.nodes == nil {
			continue
		}
		if all := m.nodes(); len(all) > 0 {
			return all
		}
		break
	}
	return []string{h.NodeID()}
}

// StopAnswering cancels and waits for running handlers, and rejects new requests. Call it before
// closing resources that handlers use.
func (h *Host) StopAnswering() { h.handlers.stop() }

func (a *handlers) stop() {
	a.mu.Lock()
	a.quiet = true
	a.cancel()
	a.mu.Unlock()
	a.running.Wait()
}

// begin admits a handler and returns a context that is also canceled by stop. Call end when the
// handler returns.
func (a *handlers) begin(ctx context.Context, places chan struct{}) (_ context.Context, end func(), err error) {
	a.mu.RLock()
	defer a.mu.RUnlock()
	if a.quiet {
		return nil, nil, ErrClosed
	}
	select {
	case places <- struct{}{}:
	default:
		return nil, nil, fmt.Errorf("it is already handling %d requests", cap(places))
	}
	a.running.Add(1)
	ctx, cancel := context.WithCancel(ctx)
	stop := context.AfterFunc(a.ctx, cancel)
	return ctx, func() {
		stop()
		cancel()
		<-places
		a.running.Done()
	}, nil
}

func (a *handlers) answer(ctx context.Context, from string, kind uint8, question []byte) ([]byte, error) {
	a.mu.RLock()
	f := a.tell[kind]
	a.mu.RUnlock()
	if f == nil {
		return nil, fmt.Errorf("%s and cannot handle requests of kind %d yet", Starting, kind)
	}
	ctx, end, err := a.begin(ctx, a.places)
	if err != nil {
		return nil, err
	}
	defer end()
	answer, err := f(ctx, from, question)
	if err == nil && len(answer) > answerBytesMax {
		err = fmt.Errorf("response of %d bytes exceeds the limit of %d", len(answer), answerBytesMax)
	}
	return answer, err
}

// question serves a peer's RPC on a new goroutine.
func (p *peers) question(in inbound) {
	if !p.begin() {
		return
	}
	go func() {
		defer p.requests.Done()
		ctx, cancel := context.WithDeadline(context.Background(), in.until)
		defer cancel()
		if len(in.frame.Body) == 0 {
			in.reply(nil, errors.New("request has no kind"))
			return
		}
		kind, question := in.frame.Body[0], in.frame.Body[1:]
		var answer []byte
		var err error
		if in.frame.Kind == askFile {
			answer, err = p.sendFile(ctx, in.from, kind, question)
		} else {
			answer, err = p.handlers.answer(ctx, in.from, kind, question)
		}
		if ctx.Err() == nil { // otherwise the caller has timed out
			in.reply(answer, err)
		}
	}()
}
