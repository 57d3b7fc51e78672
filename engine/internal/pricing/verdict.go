package pricing

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/shard"
)

// Verdict is the result for one offer. It starts as a copy of the offer, which pricing refines.
type Verdict struct {
	Offer
	responseIndex    int               // in the response
	AdjustedCounters []shard.MeterView // counters, including the usage of preceding codes
	freeUnits        []int64           // units of each line that the code makes free
	Before           OrderAmounts      // of the order before this code, if it has rules
	Converted        bool              // the discount has several currencies, and one was selected
	maxPayment       int64             // the most that a card may pay; see balanceDue
	stageCache       stageCache
	Units            UnitGrant
	Unquoted         int64       // of the order amount, if a limit counts that; see Cart.unquotedAmount
	Quoted           *quotedCode // its result in the session's quote, if that applies
	isQuotedDecline  bool        // that quote declined it
	isRequired       bool        // it is redeemed even without an effect
	ruleContext      ruleContext // backs its requests to rules

	Use         shard.Part    // what the command takes from the code
	Check       shard.Check   // why the code is declined, if it is
	FailedLimit uint8         // the limit that check refers to, starting at 1
	Violation   RuleViolation // the first validation rule that is not met
	Skip        string        // a wire.Skip key if the code was not evaluated
	displaced   bool          // skipped in favor of a better deal

	granted    *grantedStep // in an order that is repriced as sold
	IsRestored bool         // see restore
	isAtLimit  bool         // the change would have raised the amount, but a check declined that
	hasLapsed  bool         // a retained discount no longer applies, though it stays used

	Selection *TierSelection // set for an automatic tier, unless it comes from a quote
}

// origin is where the amount of an offer comes from.
type origin uint8

const (
	originNamed     origin = iota // its current terms
	originAutomatic               // the same, on the units that it won in selection
	originQuoted                  // a step of a quote
	originReported                // the shop
	originHeld                    // the terms on which the changed order has it
)

func (p *Verdict) origin() origin {
	switch {
	case p.Held != nil:
		return originHeld
	case p.Quoted != nil && p.Quoted.step.Discount != nil:
		return originQuoted
	case p.IsReported():
		return originReported
	case p.Selection != nil:
		return originAutomatic
	}

	return originNamed
}

func (p *Verdict) copyFrom(code *Offer) {
	limits, takes, meters := p.Limits, p.Usages, p.Counters
	p.Offer = *code
	p.Limits = append(limits, code.Limits...)
	p.Usages = append(takes, code.Usages...)
	p.Counters = append(meters, code.Counters...)
	p.AdjustedCounters = append(p.AdjustedCounters, code.Counters...) // rules may be described before apply has run
}

// reset drops all references, and keeps the memory.
func (p *Verdict) reset() {
	limits, usages, counters := p.Limits[:0], p.Usages[:0], p.Counters[:0]

	*p = Verdict{AdjustedCounters: p.AdjustedCounters[:0]}
	p.Limits, p.Usages, p.Counters = limits, usages, counters
}

// recordFailure records a failed rule, unless an earlier failure takes precedence (P6).
func (p *Verdict) recordFailure(rule coupon.Outcome) {
	if found := &p.Facts.Evaluated; *found == coupon.OK || rule.Before(*found) {
		*found = rule
	}
}

func (p *Verdict) fillStep(step *discount.Step) {
	p.Use.Discount, p.Use.Applied = step.Order, step.Taken()
}

// isOptional reports whether a decline of the code only leaves it out.
func (p *Verdict) isOptional() bool { return p.Selection != nil && !p.isRetained() }

func (p *Verdict) IsUnreserved() bool { return p.Selection != nil && p.Selection.unreserved }

// NeedsCommit is false if the order's existing usage covers the request, so nothing is reserved.
func (p *Verdict) NeedsCommit() bool {
	return !p.IsUnreserved() && (!p.Own.Active || p.Use.Gift > p.Own.Credits)
}
