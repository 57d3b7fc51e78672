package raftstore

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"sync"
	"time"

	"github.com/scrip-engine/scrip/internal/sys/cpugate"
	"github.com/scrip-engine/scrip/internal/sys/invariant"
	"github.com/scrip-engine/scrip/raftstore/network"
)

// Limits on application RPCs (P10).
const (
	// RPCs share a connection with heartbeats and must not delay them. Use Fetch for larger
	// payloads.
	rpcRequestBytesMax  = 1 << 20
	rpcResponseBytesMax = 4 << 20
	// concurrentRPCsMax limits concurrent inbound RPCs across all peers.
	concurrentRPCsMax = 64
	// defaultRPCTimeout applies when the context has no deadline.
	defaultRPCTimeout = 10 * time.Second
)

// Starting appears in errors from a node that has opened its network but not yet its data.
const Starting = "it is starting"

// ErrNoAnswer means that the peer did not respond. It may have handled the request.
var ErrNoAnswer = errors.New("no response")

// handlers dispatches RPCs by kind. The host owns it, so a standalone node can call itself.
type handlers struct {
	rpcSlots chan struct{} // semaphore for RPCs
	files    chan struct{} // semaphore for file transfers

	mu      sync.RWMutex // guards the fields below
	stopped bool
	rpc     map[uint8]func(ctx context.Context, from string, request []byte) ([]byte, error)
	fetch   map[uint8]func(ctx context.Context, from string, request []byte, w io.Writer) error
	// running counts active handlers. Add only while holding mu, and not after stop.
	running sync.WaitGroup
	ctx     context.Context
	cancel  context.CancelFunc
}

func newHandlers() *handlers {
	a := &handlers{
		rpcSlots: make(chan struct{}, concurrentRPCsMax), files: make(chan struct{}, filesMax),
		rpc:   make(map[uint8]func(context.Context, string, []byte) ([]byte, error)),
		fetch: make(map[uint8]func(context.Context, string, []byte, io.Writer) error),
	}
	a.ctx, a.cancel = context.WithCancel(context.Background())
	return a
}

// Handle registers f for requests of the given kind sent with Ask. Calls to f run concurrently and
// own their arguments; from is the calling node. ctx is canceled when the request expires or this
// node closes.
func (h *Host) Handle(kind uint8, f func(ctx context.Context, from string, request []byte) ([]byte, error)) {
	h.handlers.mu.Lock()
	defer h.handlers.mu.Unlock()
	invariant.Check(h.handlers.rpc[kind] == nil, "R15: duplicate handler for a request kind")
	h.handlers.rpc[kind] = f
}

// Ask sends an RPC to a node, which may be this one, and returns its handler's result. It
// propagates the deadline of ctx and takes ownership of the request bytes.
//
// ErrNoAnswer means that the handler may have run or may still run. Any other error either came
// from the handler or means that it did not run.
func (h *Host) Ask(ctx context.Context, node string, kind uint8, request []byte) ([]byte, error) {
	defer cpugate.Suspend(ctx).Resume()
	fail := func(err error) ([]byte, error) { return nil, fmt.Errorf("query node %s: %w", node, err) }
	if err := h.checkRPC(ctx, node, request); err != nil {
		return fail(err)
	}
	if node == h.NodeID() {
		response, err := h.handlers.serveRPC(ctx, node, kind, request)
		if err = cmp.Or(err, h.failStop.err()); err != nil {
			return fail(err)
		}
		return response, nil
	}
	body := append(append(make([]byte, 0, 1+len(request)), kind), request...)
	response, err := h.peers.roundTrip(ctx.Done(), node, network.Frame{Kind: rpcApplication, Patience: timeoutOf(ctx, defaultRPCTimeout), Body: body})
	if err != nil {
		return fail(classifyRPCError(ctx, err))
	}
	return response, nil
}

func (h *Host) checkRPC(ctx context.Context, node string, request []byte) error {
	switch {
	case h.failStop.failed.Load():
		return ErrFailed
	case ctx.Err() != nil:
		return ctx.Err()
	case len(request) > rpcRequestBytesMax:
		return fmt.Errorf("request of %d bytes exceeds the limit of %d", len(request), rpcRequestBytesMax)
	case node != h.NodeID() && h.peers == nil:
		return errors.New("this node is standalone and has no peers")
	}
	return nil
}

func timeoutOf(ctx context.Context, fallback time.Duration) time.Duration {
	if until, ok := ctx.Deadline(); ok {
		return max(time.Until(until), time.Millisecond) // 0 would select the default
	}
	return fallback
}

// classifyRPCError wraps an error from peers.ask in ErrNoAnswer if the handler may have run.
func classifyRPCError(ctx context.Context, err error) error {
	if err == nil {
		return nil
	}
	var remote remoteError
	if errors.As(err, &remote) || errors.Is(err, errNotSent) {
		return err
	}
	if ended := context.Cause(ctx); ended != nil {
		err = ended
	} else if _, ok := ctx.Deadline(); ok && errors.Is(err, errRPCTimeout) {
		err = context.DeadlineExceeded // the RPC timer fired just before the context's
	}
	return fmt.Errorf("%w: %w", ErrNoAnswer, err)
}

// Nodes returns the members of the lowest-numbered group, which includes every node. A node that is
// standalone or has not joined yet returns only itself.
func (h *Host) Nodes() []string {
	for _, m := range h.groupHandles() {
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

func (h *handlers) stop() {
	h.mu.Lock()
	h.stopped = true
	h.cancel()
	h.mu.Unlock()
	h.running.Wait()
}

// begin admits a handler and returns a context that is also canceled by stop. Call end when the
// handler returns.
func (h *handlers) begin(ctx context.Context, slots chan struct{}) (_ context.Context, end func(), err error) {
	h.mu.RLock()
	defer h.mu.RUnlock()
	if h.stopped {
		return nil, nil, ErrClosed
	}
	select {
	case slots <- struct{}{}:
	default:
		return nil, nil, fmt.Errorf("it is already handling %d requests", cap(slots))
	}
	h.running.Add(1)
	ctx, cancel := context.WithCancel(ctx)
	stop := context.AfterFunc(h.ctx, cancel)
	return ctx, func() {
		stop()
		cancel()
		<-slots
		h.running.Done()
	}, nil
}

func (h *handlers) serveRPC(ctx context.Context, from string, kind uint8, request []byte) ([]byte, error) {
	h.mu.RLock()
	f := h.rpc[kind]
	h.mu.RUnlock()
	if f == nil {
		return nil, fmt.Errorf("%s and cannot handle requests of kind %d yet", Starting, kind)
	}
	ctx, end, err := h.begin(ctx, h.rpcSlots)
	if err != nil {
		return nil, err
	}
	defer end()
	response, err := f(ctx, from, request)
	if err == nil && len(response) > rpcResponseBytesMax {
		err = fmt.Errorf("response of %d bytes exceeds the limit of %d", len(response), rpcResponseBytesMax)
	}
	return response, err
}

// serveRPC serves a peer's RPC on a new goroutine.
func (p *peers) serveRPC(in inbound) {
	if !p.begin() {
		return
	}
	go func() {
		defer p.requests.Done()
		ctx, cancel := context.WithDeadline(context.Background(), in.deadline)
		defer cancel()
		if len(in.frame.Body) == 0 {
			in.reply(nil, errors.New("request has no kind"))
			return
		}
		kind, request := in.frame.Body[0], in.frame.Body[1:]
		var response []byte
		var err error
		if in.frame.Kind == rpcFetch {
			response, err = p.sendFile(ctx, in.from, kind, request)
		} else {
			response, err = p.handlers.serveRPC(ctx, in.from, kind, request)
		}
		if ctx.Err() == nil { // otherwise the caller has timed out
			in.reply(response, err)
		}
	}()
}
