package pricing

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/pricing/selection"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/journal"
)

// Codes sent in separate requests discount an order as if they were stacked in one. The steps of
// earlier requests are replayed first, but a record stores only its own.

// Earlier summarizes the active redemptions of earlier requests on the order.
type Earlier struct {
	Initial int64 // largest order amount before any code
	Amount  int64 // the same, plus the free items that codes added
	IsLess  bool  // the order amount has dropped since a redemption

	Discount   int64 // by codes not in this request
	OtherCards int64 // paid by cards not in this request
	Taken      int64 // by all codes and cards

	// OwnDiscount is the part of Taken that the shop wrote on the order, and that no record has yet.
	OwnDiscount int64

	Cards []PaidByCard

	FreeItems []ledger.Gift // added by codes; nil once the order has returns
	Repriced  int64         // cost of the free items that this request's codes added before

	Steps     []PriorStep
	OverLimit PriorOverLimit

	Members        []selection.Member // for the stacking rules
	RepeatedOffers []int              // indexes of the request's offers that are among them
}

// PaidByCard is what a card of the request has paid for the order.
type PaidByCard struct {
	Index int // in Input.Offers
	Sum   int64
	First journal.Record
}

// PriorStep is the step of a code in an earlier request.
type PriorStep struct {
	discount.Step
	Redemption coupon.ID
	Off        int64           // net of rollbacks and added units
	OrderItems []discount.Item // the lines at that time; nil if partly rolled back
}

// PriorOverLimit is what earlier requests mean for the over-limit amounts of a new one.
type PriorOverLimit struct {
	Amounts  ledger.OverLimits // without lines
	Redeemed []int             // indexes of the reported codes that are active on the order
	IsSale   bool              // the order has an active redemption or empty selection

	// EndsOwnDiscount means that the request reports the discounts which the shop has written as its own.
	EndsOwnDiscount bool
}

// affectsResult reports whether the result depends on earlier requests.
func (p *Earlier) affectsResult() bool {
	return p.Discount+p.OtherCards > 0 || len(p.Cards)+len(p.Steps) > 0
}

// replayPriorSteps applies the earlier steps, except as far as the request's amount already reflects
// them.
func (c *Cart) replayPriorSteps(sequence []*Verdict) {
	c.Order.AlreadyPaid, c.stepsBefore, c.saleSaving, c.deferredCards = 0, 0, 0, 0
	if c.Outcome != coupon.OK || !c.HasOrder {
		return
	}

	// Minimum prices do not change what was granted.
	floors := c.Order.Floors
	c.Order.Floors = nil

	deducted := max(c.in.Earlier.Initial-c.Stack.Result().InitialAmount, 0)
	for i := range c.priorSteps {
		prior := &c.priorSteps[i]
		less := min(deducted, prior.Off)
		deducted -= less
		switch off := prior.Off - less; {
		case prior.Discount == nil && c.in.isReport():
			c.deferredCards += off
		case less == 0 && ledger.AddsNothing(&prior.Step) && c.sameLines(prior.OrderItems):
			c.Stack.Repeat(&prior.Step, true)
		case off <= 0:
		case prior.Discount == nil || c.Stack.Discount(&discount.Discount{Kind: discount.Amount, Effect: discount.ApplyToOrder, AmountOff: off}) != coupon.OK:
			c.Stack.Repeat(&discount.Step{Order: off}, false)
		}
	}

	c.Order.Floors = floors
	c.replaySales(sequence)
	c.stepsBefore = len(c.Stack.Steps())
	c.Order.AlreadyPaid = max(c.in.Earlier.OtherCards-deducted, 0)
}

// alignPriorSteps moves the steps of earlier requests to the current lines, so that their units are
// recognized in a cart that was reordered or extended.
func (c *Cart) alignPriorSteps() {
	var lines []discount.Item

	c.priorSteps = slices.Clone(c.priorSteps) // they belong to the input

	for i := range c.priorSteps {
		prior := &c.priorSteps[i]

		// A step also lists the lines that earlier offers of its request added, which the cart lacks.
		hasOnlyOrderedLines := ledger.AddsNothing(&prior.Step) && len(prior.Lines) <= len(prior.OrderItems)
		if prior.OrderItems == nil || hasOnlyOrderedLines && c.sameLines(prior.OrderItems) {
			continue
		}

		if lines == nil {
			lines = slices.Clone(c.Order.Items)
		}

		if moved, ok := prior.OnLines(prior.OrderItems, lines); ok {
			prior.Step, prior.OrderItems = moved, lines
		}
	}
}

// sameLines compares an earlier request's lines with the current ones.
func (c *Cart) sameLines(before []discount.Item) bool {
	return before != nil && ledger.AreSameLines(before, c.Order.Items)
}

func (c *Cart) priorStepsTotal() (sum int64) {
	for _, s := range c.Stack.Steps()[:c.stepsBefore] {
		sum += s.Taken()
	}
	return sum
}

// omittedAmount returns the part of the order that the request's amount leaves out: free items of
// earlier requests, or all their deductions if it is the balance due.
func (c *Cart) omittedAmount() int64 {
	omitted := max(c.in.Earlier.Amount-c.Stack.Result().InitialAmount, 0)
	if len(c.in.Earlier.FreeItems) == 0 || len(c.Completed.Items) == 0 {
		return omitted
	}

	// The amounts alone cannot tell a free item from one that the customer has since added.
	_, unlisted := ledger.SplitCost(c.in.Earlier.FreeItems, c.Completed.Items)

	return max(omitted, unlisted)
}

func (c *Cart) PriorDeduction() int64 {
	return max(c.in.Earlier.Taken-c.omittedAmount(), 0) + c.saleSaving
}
