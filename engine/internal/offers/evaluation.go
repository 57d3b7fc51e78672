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
	order       *wire.Order      // the request's order, completed from the catalog
	storedLines []wire.OrderItem // its lines as the command stores them
	priced      coupon.Outcome   // OK if the order has a valid amount
	stepsBefore int              // leading steps of stack that belong to earlier requests
	ofGoods     bool             // the current code applies to purchased items only
	full        *shard.Check     // set if the customer has too many reservations
}

// evaluationBuffers holds the fields of an Evaluation whose memory is reused.
type evaluationBuffers struct {
	Parts  []part  // in request order
	sorted []*part // in order of application
	chosen []*part // the parts of sorted that apply

	cart  cart
	lines []knownLine // catalog data of each line; empty if the project has no products
	stack promo.Stack
	goods promo.Goods           // the purchased part of the order
	given []int64               // free units of each line; empty if there are none
	alone *promo.Stack          // scratch for evaluating a single code
	asked map[coupon.Hash]int64 // usage of each limit by the codes applied so far

	body shard.Order // of the command
	buf  struct {
		details, items []byte
		lines          []int64
	}
}

// part is the result for one code. It starts as a copy of the loaded state, which evaluation refines.
type part struct {
	redeemable
	place     int               // in the response; see inRequest
	found     []shard.MeterView // counters, including the usage of preceding codes
	gives     []int64           // units of each line that the code makes free
	before    orderAmounts      // of the order before this code, if it has rules
	converted bool              // the discount has several currencies, and one was selected
	left      int64             // the most that a card may pay; see leftToPay

	use    shard.Part  // what the command takes from the code
	check  shard.Check // why the code is declined, if it is
	take   uint8       // the limit that check refers to, starting at 1
	broken brokenRule  // the first validation rule that is not met
	skip   string      // a wire.Skip key if the code was not evaluated
}

// newEvaluation returns an evaluation of the input's order to which no code has been applied.
func newEvaluation(in *input) *Evaluation {
	ev := fromPool[Evaluation](&in.E.evaluations)
	ev.input = in
	ev.Parts = slices.Grow(ev.Parts, len(in.Codes))[:len(in.Codes)]
	for i := range ev.Parts {
		ev.Parts[i].copyFrom(&in.Codes[i])
	}
	ev.knowLines()
	ev.cart.fill(in.project, ev.order)
	return ev
}

func (p *part) copyFrom(code *redeemable) {
	limits, takes, meters := p.limits, p.takes, p.meters
	p.redeemable = *code
	p.limits = append(limits, code.limits...)
	p.takes = append(takes, code.takes...)
	p.meters = append(meters, code.meters...)
	p.found = append(p.found, code.meters...) // rules may be described before apply has run
}

// release returns ev to its pool.
func (ev *Evaluation) release() {
	if len(ev.Parts) > pooledCodesMax || cap(ev.buf.items)+cap(ev.buf.details) > 2*bufferBytesMax {
		return
	}
	for i := range ev.Parts {
		p := &ev.Parts[i]
		limits, takes, meters := p.limits[:0], p.takes[:0], p.meters[:0]
		*p = part{found: p.found[:0]}
		p.limits, p.takes, p.meters = limits, takes, meters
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

// Applies reports whether a redemption of the request would succeed.
func (ev *Evaluation) Applies() bool {
	check, _ := ev.refused()
	return check == nil
}

// Refusal returns the reason why the request is declined, or nil.
func (ev *Evaluation) Refusal() *wire.Error {
	check, p := ev.refused()
	if check == nil {
		return nil
	}
	return ev.refusalOf(p, check)
}

// breaks records a failed rule, unless an earlier failure takes precedence (P6).
func (p *part) breaks(rule coupon.Outcome) {
	if found := &p.facts.Evaluated; *found == coupon.OK || rule.Before(*found) {
		*found = rule
	}
}
