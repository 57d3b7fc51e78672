package offers

import (
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Evaluation is the result of applying the codes of an input to its order. It refers to the input,
// and is valid until it is released or the input is loaded again.
type Evaluation struct {
	evaluationState
	evaluationBuffers
}

// evaluationState holds the fields of an Evaluation that are zeroed on release.
type evaluationState struct {
	*input
	order         *wire.Order      // the request's order, completed from the catalog
	storedLines   []wire.OrderItem // its lines as the command stores them
	priced        coupon.Outcome   // OK if the order has a valid amount
	stepsBefore   int              // leading steps of stack that belong to earlier requests
	purchasedOnly bool             // the current code applies to purchased items only
	sessionLimit  *shard.Check     // set if the customer has too many reservations
}

// evaluationBuffers holds the fields of an Evaluation whose memory is reused.
type evaluationBuffers struct {
	Parts  []part  // in request order
	sorted []*part // in order of application
	chosen []*part // the parts of sorted that apply

	cart         cart
	lines        []resolvedLine // catalog data of each line; empty if the project has no products
	stack        promo.Stack
	purchased    promo.Goods           // the purchased part of the order
	freeUnits    []int64               // free units of each line; empty if there are none
	scratch      *promo.Stack          // scratch for evaluating a single code
	pendingUsage map[coupon.Hash]int64 // usage of each limit by the codes applied so far

	body shard.Order // of the command
	buf  struct {
		details, items []byte
		lines          []int64
	}
}

// part is the result for one code. It starts as a copy of the loaded state, which evaluation refines.
type part struct {
	redeemable
	responseIndex    int               // in the response; see inRequest
	adjustedCounters []shard.MeterView // counters, including the usage of preceding codes
	freeUnits        []int64           // units of each line that the code makes free
	before           orderAmounts      // of the order before this code, if it has rules
	converted        bool              // the discount has several currencies, and one was selected
	maxPayment       int64             // the most that a card may pay; see balanceDue

	use         shard.Part    // what the command takes from the code
	check       shard.Check   // why the code is declined, if it is
	failedLimit uint8         // the limit that check refers to, starting at 1
	violation   ruleViolation // the first validation rule that is not met
	skip        string        // a wire.Skip key if the code was not evaluated
}

// newEvaluation returns an evaluation of the input's order to which no code has been applied.
func newEvaluation(in *input) *Evaluation {
	ev := fromPool[Evaluation](&in.E.evaluations)
	ev.input = in
	ev.Parts = slices.Grow(ev.Parts, len(in.Codes))[:len(in.Codes)]
	for i := range ev.Parts {
		ev.Parts[i].copyFrom(&in.Codes[i])
	}
	ev.resolveLines()
	ev.cart.fill(in.project, ev.order)
	return ev
}

func (p *part) copyFrom(code *redeemable) {
	limits, takes, meters := p.limits, p.usages, p.counters
	p.redeemable = *code
	p.limits = append(limits, code.limits...)
	p.usages = append(takes, code.usages...)
	p.counters = append(meters, code.counters...)
	p.adjustedCounters = append(p.adjustedCounters, code.counters...) // rules may be described before apply has run
}

// release returns ev to its pool.
func (ev *Evaluation) release() {
	if len(ev.Parts) > pooledCodesMax || cap(ev.buf.items)+cap(ev.buf.details) > 2*bufferBytesMax {
		return
	}
	for i := range ev.Parts {
		p := &ev.Parts[i]
		limits, takes, meters := p.limits[:0], p.usages[:0], p.counters[:0]
		*p = part{adjustedCounters: p.adjustedCounters[:0]}
		p.limits, p.usages, p.counters = limits, takes, meters
	}
	clear(ev.lines)
	ev.Parts, ev.sorted, ev.chosen = ev.Parts[:0], ev.sorted[:0], ev.chosen[:0]
	e := ev.E
	ev.evaluationState = evaluationState{}
	e.evaluations.Put(ev)
}

// price computes the order's amounts before any code, and reports why it has none.
func (ev *Evaluation) price() coupon.Outcome {
	ev.priced = ev.stack.Start(ev.cart.orNil())
	return ev.priced
}

// applies reports whether a redemption of the request would succeed.
func (ev *Evaluation) applies() bool {
	check, _ := ev.declined()
	return check == nil
}

// DeclineError returns the reason why the request is declined, or nil.
func (ev *Evaluation) DeclineError() *wire.Error {
	check, p := ev.declined()
	if check == nil {
		return nil
	}
	return ev.renderDecline(p, check)
}

// recordFailure records a failed rule, unless an earlier failure takes precedence (P6).
func (p *part) recordFailure(rule coupon.Outcome) {
	if found := &p.facts.Evaluated; *found == coupon.OK || rule.Before(*found) {
		*found = rule
	}
}
