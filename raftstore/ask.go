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

// Bounds of the questions that the packages above ask other nodes (P10).
const (
	// questionBytesMax and answerBytesMax share a connection with heartbeats, which they must
	// not hold up: what is larger is a file.
	questionBytesMax = 1 << 20
	answerBytesMax   = 4 << 20
	// questionsMax is how many questions of all other nodes are answered at a time.
	questionsMax = 64
	// askWait is for who sets no deadline.
	askWait = 10 * time.Second
)

// Starting is in what a node says that has opened its network, and not yet its data.
const Starting = "it is starting"

// ErrNoAnswer: the other node has not answered. It may have done what it was asked for.
var ErrNoAnswer = errors.New("no response")

// handlers answer questions of one kind each. They belong to the host, so that a node can
// ask itself, also when it is alone.
type handlers struct {
	places chan struct{} // one for each question that is being answered
	files  chan struct{} // and for each file

	mu    sync.RWMutex // guards the fields below
	quiet bool
	tell  map[uint8]func(ctx context.Context, from string, question []byte) ([]byte, error)
	write map[uint8]func(ctx context.Context, from string, question []byte, w io.Writer) error
	// running are handlers at work. Who adds one holds mu, and has seen that quiet is not set.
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

// Handle has f answer the questions of a kind that other nodes ask with Ask. from is the node
// that asks. ctx ends when nobody waits for the answer any more, or this node closes. f runs
// on a goroutine of its own, beside others, and gets nothing that somebody else uses.
func (h *Host) Handle(kind uint8, f func(ctx context.Context, from string, question []byte) ([]byte, error)) {
	h.handlers.mu.Lock()
	defer h.handlers.mu.Unlock()
	invariant.Check(h.handlers.tell[kind] == nil, "R15: duplicate handler for a request kind")
	h.handlers.tell[kind] = f
}

// Ask asks a node of the cluster, which may be this one, and returns what its handler does.
// The deadline of ctx travels along. The question is handed over: the caller must not touch
// it again.
//
// ErrNoAnswer means that the handler may have run, or may still. Every other error means that
// it has not, or is what it returned.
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

// mayAsk returns why a question cannot be asked.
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

// patienceOf is how long the answer to a question is worth something.
func patienceOf(ctx context.Context, otherwise time.Duration) time.Duration {
	if until, ok := ctx.Deadline(); ok {
		return max(time.Until(until), time.Millisecond) // 0 would mean the usual time
	}
	return otherwise
}

// noAnswer says in an error of peers.ask whether the question may have been answered.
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
		err = context.DeadlineExceeded // two timers of one instant
	}
	return fmt.Errorf("%w: %w", ErrNoAnswer, err)
}

// Nodes are the members of the group with the lowest id, in which every node of the cluster
// is; this node among them. A node that is alone, or has not joined yet, is the only one.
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

// StopAnswering ends all handlers, and lets no other one begin. Who closes what they use calls
// it before.
func (h *Host) StopAnswering() { h.handlers.stop() }

func (a *handlers) stop() {
	a.mu.Lock()
	a.quiet = true
	a.cancel()
	a.mu.Unlock()
	a.running.Wait()
}

// begin lets a handler run, with a context that ends with ctx or this node. end is called when
// it has returned.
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

// answer runs a handler.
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

// question answers one of another node, beside the goroutine that brought it.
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
		if ctx.Err() == nil { // otherwise who asked has stopped waiting, and knows why
			in.reply(answer, err)
		}
	}()
}
