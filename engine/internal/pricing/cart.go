package pricing

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/pricing/orderlines"
	"github.com/scrip-engine/scrip/engine/internal/pricing/saleterms"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

// Cart is an order with the steps that have been applied to it.
type Cart struct {
	orderlines.Cart
	cartState

	Stack discount.Stack

	lines     []resolvedLine  // catalog data of each line; empty if the project has no products
	purchased discount.Goods  // the purchased part of the order
	freeUnits []int64         // free units of each line; empty if there are none
	scratch   *discount.Stack // for evaluating a single code
}

// cartState holds the fields of a Cart that are zeroed on release.
type cartState struct {
	in *Input

	Completed    *wire.Order    // the input's order, completed from the catalog
	Outcome      coupon.Outcome // OK if the order has a valid amount
	TiesBySource bool           // see chooseTies

	resolved *resolvedCart   // nil if the project has no catalog
	soldCart *saleterms.Cart // in an order change: the lines as the terms of the sale see them
	change   *cartChange     // see Cart.cartChange
	added    []int64         // see Cart.addedUnits

	isStarted  bool // Cart.Stack has the current lines
	hasCapture bool // Cart.purchased belongs to this order

	priorSteps  []PriorStep // of earlier requests, on the current lines
	stepsBefore int         // leading steps of Stack that belong to earlier requests
	saleSaving  int64       // of Input.Sales, whose steps count among those

	// deferredCards is what the cards among priorSteps paid for a reported sale. They are not replayed,
	// because they limit the total of its discounts, but not their split by line.
	deferredCards int64

	quotedAmount int64 // what the quote that a report matches has reserved as the order amount, or 0
}

func (c *Cart) load(in *Input, ws *Workspace) {
	c.in, c.priorSteps = in, in.Earlier.Steps
	c.resolveLines(ws)
	c.Fill(in.Project, c.Completed)
}

func (c *Cart) reset() {
	clear(c.lines)
	c.cartState = cartState{}
}

// prepare reduces the lines to what is bought.
func (c *Cart) prepare() {
	c.Order.Expected = c.in.FixedCurrency
	c.normalizeFreeItemLines()

	if c.HasOrder {
		c.alignPriorSteps()
		c.chooseTies()
	}

	c.AttachProducts()
}

// Start computes the order's amounts before any code, and reports why it has none.
func (c *Cart) Start() coupon.Outcome {
	c.Outcome, c.isStarted = c.Stack.Start(c.OrNil()), true

	if other := c.in.sameLines; other != nil {
		c.Stack.RankLike(other)
	}

	return c.Outcome
}

// OutcomeDetails explains an order that costs less than nothing, or returns "".
func (c *Cart) OutcomeDetails() string {
	if c.Completed != nil && ledger.OrderAmount(c.Completed) < 0 {
		return ledger.NegativeOrderReason
	}

	return ""
}

// restart returns the cart to its state before the request's offers, which are about to be applied in a
// sequence.
func (c *Cart) restart(sequence []*Verdict) {
	c.countFreeUnits(sequence, nil)

	if c.isStarted {
		c.Outcome = c.Stack.Restart()
	} else {
		c.Start()
	}

	c.replayPriorSteps(sequence)
}

// stageOf classifies a discount by the lines that it applies to.
func (c *Cart) stageOf(d *discount.Discount) discount.Stage {
	if c.isStarted && c.HasOrder {
		return c.Stack.StageOf(d)
	}

	return d.StageIn(c.Order.Items)
}

func (c *Cart) LastStep() *discount.Step {
	steps := c.Stack.Steps()
	return &steps[len(steps)-1]
}

func (c *Cart) OwnSteps() []discount.Step { return c.Stack.Steps()[c.stepsBefore:] }

// OwnResult returns the order with only this request's steps, as its record stores it.
func (c *Cart) OwnResult() (*discount.Result, coupon.Outcome) {
	if c.stepsBefore == 0 {
		return c.Stack.Result(), coupon.OK
	}
	own := new(discount.Result)

	return own, discount.Replay(c.OrNil(), c.OwnSteps(), own)
}

// checkPriced returns why the order has no amount in the project's currency, or OK.
func (c *Cart) checkPriced() coupon.Outcome {
	switch {
	case c.in.Assume.AnyOrder:
		return coupon.OK
	case !c.HasOrder:
		return coupon.MissingOrder
	case c.Outcome == coupon.OK && c.IsForeign():
		return coupon.CurrencyMismatch
	}
	return c.Outcome
}

// DiscountOf returns the code's discount for this order. Cards and unreadable discounts have none.
func (c *Cart) DiscountOf(p *Verdict) (*discount.Discount, bool) {
	if p.Discount == nil {
		return nil, false
	}
	return p.Discount, true
}

// SellsCards reports whether a line is a gift card.
func (c *Cart) SellsCards() bool {
	return slices.ContainsFunc(c.lines, func(k resolvedLine) bool { return k.IsCard() })
}

func (c *Cart) ForbidsCardPayment() bool {
	return !c.in.IsReconciled && (c.SellsCards() || c.in.HasStoredCards)
}
