package linear

import (
	"fmt"
	"math"
	"slices"
	"sync"
	"time"

	"github.com/anishathalye/porcupine"
)

const (
	// OpsMax and UnknownsMax bound what is searched for one code: each open
	// operation may double the work.
	OpsMax      = 2000
	UnknownsMax = 8

	// stillOpen is the end time of an operation that may take effect arbitrarily late.
	stillOpen = math.MaxInt64
)

// History records requests and responses. It is safe for concurrent use.
type History struct {
	mu     sync.Mutex // guards the fields below
	clock  int64      // logical time, advanced by each Begin and End
	ops    []*Op
	frozen bool
}

// Op is an operation that has begun. One that is never ended is unknown.
type Op struct {
	h          *History
	client     int
	in         any // Input, OrderInput or LifecycleInput
	out        any
	call, done int64
	dropped    bool
}

// Begin records a request. Call it before sending.
func (h *History) Begin(client int, in Input) *Op { return h.begin(client, in) }

// BeginOrder is Begin for a multi-code request. Each must be ended or dropped, and a history must
// not mix the two kinds.
func (h *History) BeginOrder(client int, in OrderInput) *Op { return h.begin(client, in) }

func (h *History) begin(client int, in any) *Op {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.clock++
	op := &Op{h: h, client: client, in: in, out: unknown{}, call: h.clock, done: stillOpen}
	h.ops = append(h.ops, op)
	return op
}

// End records a received response. While the history is frozen, it ignores the response and returns
// false.
func (op *Op) End(out Output) bool { return op.end(out) }

// EndOrder is End for an operation from BeginOrder.
func (op *Op) EndOrder(out OrderOutput) bool { return op.end(out) }

func (op *Op) end(out any) bool {
	op.h.mu.Lock()
	defer op.h.mu.Unlock()
	if op.h.frozen {
		return false
	}
	op.h.clock++
	op.out, op.done = out, op.h.clock
	return true
}

// AddLateAttempt records that an unanswered attempt of an ended operation has taken effect by now. The
// operation keeps its own response.
func (op *Op) AddLateAttempt(out Output) {
	h := op.h

	h.mu.Lock()
	defer h.mu.Unlock()

	h.clock++
	h.ops = append(h.ops, &Op{h: h, client: op.client, in: op.in, out: out, call: op.call, done: h.clock})
}

// Drop removes an operation that did not and cannot take effect, as shown by a not-done error or by
// resolving its idempotency key.
func (op *Op) Drop() {
	op.h.mu.Lock()
	defer op.h.mu.Unlock()
	op.dropped = true
}

// Freeze ignores responses until Restart, to simulate power loss. Results recorded before it returns
// must survive.
func (h *History) Freeze() {
	h.mu.Lock()
	defer h.mu.Unlock()

	h.frozen = true
}

// Restart resumes recording responses. Call it once the server has recovered and no request is in
// flight. Each unanswered operation has then taken effect or never will, so it is no longer open.
func (h *History) Restart() {
	h.mu.Lock()
	defer h.mu.Unlock()

	h.frozen = false
	h.clock++
	for _, op := range h.ops {
		op.done = min(op.done, h.clock)
	}
}

// Check returns an error if any code's history is not linearizable or exceeds the search limits.
func (h *History) Check(timeout time.Duration) error {
	h.mu.Lock()
	defer h.mu.Unlock()
	byCode := map[string][]*Op{}
	var codes []string
	for _, op := range h.ops {
		if op.dropped {
			continue
		}
		code := "a to d" // one order touches several
		if in, ok := op.in.(Input); ok {
			code = in.Code
		}
		if byCode[code] == nil {
			codes = append(codes, code)
		}
		byCode[code] = append(byCode[code], op)
	}
	slices.Sort(codes)
	for _, code := range codes {
		if err := check(byCode[code], timeout); err != nil {
			return fmt.Errorf("code %s: %w", code, err)
		}
	}
	return nil
}

func check(ops []*Op, timeout time.Duration) error {
	if len(ops) > OpsMax {
		return fmt.Errorf("%d operations, at most %d can be searched", len(ops), OpsMax)
	}
	var history []porcupine.Operation
	open, how := 0, model()
	for _, op := range ops {
		in, single := op.in.(Input)
		switch op.in.(type) {
		case OrderInput:
			how = orderModel()
		case LifecycleInput:
			how = lifecycleModel()
		}
		if _, ok := op.out.(unknown); ok {
			switch {
			case !single:
				return fmt.Errorf("an order without an answer: %+v", op.in)
			case in.Kind == Get || in.Kind == Validate:
				continue // an unfinished read adds no constraint
			case op.done == stillOpen:
				open++
			}
		}
		history = append(history, porcupine.Operation{ClientId: op.client, Input: op.in, Output: op.out, Call: op.call, Return: op.done})
	}
	if open > UnknownsMax {
		return fmt.Errorf("%d operations without an answer, at most %d can be searched; resolve them by their keys", open, UnknownsMax)
	}
	switch porcupine.CheckOperationsTimeout(how, history, timeout) {
	case porcupine.Ok:
		return nil
	case porcupine.Illegal:
		return fmt.Errorf("no order of its %d operations agrees with the answers:\n%s", len(history), describe(history))
	}
	return fmt.Errorf("not decided within %v: %d operations, %d of them open", timeout, len(history), open)
}

func describe(history []porcupine.Operation) string {
	text := ""
	for _, op := range history {
		text += fmt.Sprintf("  client %d [%d, %d] %+v -> %+v\n", op.ClientId, op.Call, op.Return, op.Input, op.Output)
	}
	return text
}
