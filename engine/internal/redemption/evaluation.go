package redemption

import (
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/orderlines"
	"github.com/scrip-engine/scrip/engine/internal/saleterms"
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
	*Input
	Order         *wire.Order      // the request's order, completed from the catalog
	resolved      *resolvedCart    // its lines with their products; nil if the project has no catalog
	storedLines   []wire.OrderItem // its lines as the command stores them
	priced        coupon.Outcome   // OK if the order has a valid amount
	stepsBefore   int              // leading steps of stack that belong to earlier requests
	saleSaving    int64            // of Input.sales, whose steps count among those
	PurchasedOnly bool             // the current code applies to purchased items only
	tiesBySource  bool             // see chooseTies
	sessionLimit  *shard.Check     // set if the customer has too many reservations
	brokenQuote   *Part            // a code of the session's quote that is now declined

	soldCart     *saleterms.Cart // in an order change: the lines as the terms of the sale see them
	saleTerms    []byte          // the encoded saleterms.Record of this request, if it has one
	followsQuote bool            // the result and its terms are those of the session's quote

	quotedTerms *saleterms.Quoted // of the quote that a reported sale matches, or nil

	change *cartChange // see Evaluation.cartChange

	assumesCode func(*Part) bool // until the codes are applied, which of them followers count on

	screening         bool // codes are checked without being applied
	omittedPromotions int  // see selection.Result.Omitted
}

// evaluationBuffers holds the fields of an Evaluation whose memory is reused.
type evaluationBuffers struct {
	Parts  []Part  // in request order
	sorted []*Part // in order of application
	chosen []*Part // the parts of sorted that apply

	Cart         orderlines.Cart
	lines        []resolvedLine // catalog data of each line; empty if the project has no products
	Stack        promo.Stack
	purchased    promo.Goods           // the purchased part of the order
	freeUnits    []int64               // free units of each line; empty if there are none
	scratch      *promo.Stack          // scratch for evaluating a single code
	pendingUsage map[coupon.Hash]int64 // usage of each limit by the codes applied so far

	selection selectionBuffers
	termsBuf  termsBuffers

	body shard.Order // of the command
	buf  struct {
		details, items, allocation, step, binding, outline, quote []byte
		lines                                                     []int64
	}
}

// Part is the result for one code. It starts as a copy of the loaded state, which evaluation refines.
type Part struct {
	loadedCode
	responseIndex    int               // in the response; see inRequest
	adjustedCounters []shard.MeterView // counters, including the usage of preceding codes
	freeUnits        []int64           // units of each line that the code makes free
	before           orderAmounts      // of the order before this code, if it has rules
	converted        bool              // the discount has several currencies, and one was selected
	maxPayment       int64             // the most that a card may pay; see balanceDue
	stageCache       stageCache
	units            unitGrant
	quoted           *quotedCode // its result in the session's quote, if that applies
	isQuotedDecline  bool        // that quote declined it

	use         shard.Part    // what the command takes from the code
	check       shard.Check   // why the code is declined, if it is
	failedLimit uint8         // the limit that check refers to, starting at 1
	violation   ruleViolation // the first validation rule that is not met
	skip        string        // a wire.Skip key if the code was not evaluated
	displaced   bool          // skipped in favor of a better deal

	granted    *grantedStep // in an order that is repriced as sold
	isRestored bool         // see restore
	hasLapsed  bool         // a retained discount no longer applies, though it stays used

	selection *tierSelection // set for an automatic tier, unless it comes from a quote
}

// NewEvaluation returns an evaluation of the input's order to which no code has been applied.
func NewEvaluation(in *Input) *Evaluation {
	ev := fromPool[Evaluation](&in.Service.evaluations)
	ev.Input = in
	ev.Parts = slices.Grow(ev.Parts, len(in.Codes))[:len(in.Codes)]
	for i := range ev.Parts {
		ev.Parts[i].copyFrom(&in.Codes[i])
		ev.Parts[i].stageCache.cart = &ev.Cart.Order
	}
	ev.resolveLines()
	ev.Cart.Fill(in.Project, ev.Order)
	return ev
}

func (p *Part) copyFrom(code *loadedCode) {
	limits, takes, meters := p.limits, p.usages, p.counters
	p.loadedCode = *code
	p.limits = append(limits, code.limits...)
	p.usages = append(takes, code.usages...)
	p.counters = append(meters, code.counters...)
	p.adjustedCounters = append(p.adjustedCounters, code.counters...) // rules may be described before apply has run
}

// Release returns ev to its pool.
func (ev *Evaluation) Release() {
	if len(ev.Parts) > pooledCodesMax || cap(ev.buf.items)+cap(ev.buf.details)+cap(ev.buf.quote)+cap(ev.termsBuf.encoded) > pooledBytesMax {
		return
	}
	for i := range ev.Parts {
		p := &ev.Parts[i]
		limits, takes, meters := p.limits[:0], p.usages[:0], p.counters[:0]
		*p = Part{adjustedCounters: p.adjustedCounters[:0]}
		p.limits, p.usages, p.counters = limits, takes, meters
	}
	clear(ev.lines)
	ev.selection.reset()
	ev.Parts, ev.sorted, ev.chosen = ev.Parts[:0], ev.sorted[:0], ev.chosen[:0]
	e := ev.Service
	ev.evaluationState = evaluationState{}
	e.evaluations.Put(ev)
}

// Price computes the order's amounts before any code, and reports why it has none.
func (ev *Evaluation) Price() coupon.Outcome {
	ev.priced = ev.Stack.Start(ev.Cart.OrNil())
	return ev.priced
}

// Applies reports whether a redemption of the request would succeed.
func (ev *Evaluation) Applies() bool {
	check, _ := ev.Declined()
	return check == nil
}

// DeclineError returns the reason why the request is declined, or nil.
func (ev *Evaluation) DeclineError() *wire.Error {
	check, p := ev.Declined()
	if check == nil {
		return nil
	}
	return ev.renderDecline(p, check)
}

// recordFailure records a failed rule, unless an earlier failure takes precedence (P6).
func (p *Part) recordFailure(rule coupon.Outcome) {
	if found := &p.facts.Evaluated; *found == coupon.OK || rule.Before(*found) {
		*found = rule
	}
}
