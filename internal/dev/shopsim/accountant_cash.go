package shopsim

import (
	"cmp"
	"maps"
	"slices"
	"time"
)

// multiCaptureTTL is the default lifetime of a multi-capture reservation.
const multiCaptureTTL = 7 * day

// till tracks the cash that a shop holds for one order if it follows "What counts as paid" in
// docs/reference/refunds.md.
type till struct {
	cash       int
	uncaptured int             // left to gift card reservations instead of being charged
	holds      map[string]hold // open multi-capture reservations, by session key

	// isCeiling is set while the responses give only an upper bound for cash.
	isCeiling bool
	// bypassed is set while they give none; see orderBook.recordAmount.
	bypassed bool

	paid         bool // the order has that status
	cancelled    bool // since it was paid
	hasReturns   bool // since the last order change
	hasRollbacks bool

	captures []string // request IDs
	// beforeDiscount holds the amount due before each discount that followed payment, by request ID.
	beforeDiscount map[string]int
}

type hold struct {
	amount int
	until  time.Time
}

func newTill() till {
	return till{holds: map[string]hold{}, beforeDiscount: map[string]int{}}
}

func (t *till) isSettled() bool { return t.paid || t.hasReturns }

// isCollected reports whether the cash is known, and nothing is left to a reservation.
func (t *till) isCollected() bool { return !t.isCeiling && t.uncaptured == 0 && len(t.holds) == 0 }

func (t *till) expireHolds(now time.Time) {
	maps.DeleteFunc(t.holds, func(_ string, h hold) bool { return h.amount <= 0 || !now.Before(h.until) })
}

func (t *till) held() int {
	total := 0
	for _, h := range t.holds {
		total += h.amount
	}

	return total
}

func (t *till) due() int { return t.cash + t.uncaptured }

// divide splits an amount due between reservations and cash.
func (t *till) divide(due, reserved int) {
	t.uncaptured = min(max(reserved, 0), due)
	t.cash = due - t.uncaptured
}

// reopen starts the order again after a full rollback.
func (t *till) reopen() {
	t.hasReturns = false
	t.uncaptured = 0
}

// charge books a redemption. After payment it can only lower the cash.
func (t *till) charge(x *exchange, isFirst bool) {
	order, request := x.reply.Order, cmp.Or(x.reply.Parent.ID, x.firstID())
	deducted := order.Deducted - (order.Amount - order.Initial)
	reserved := t.uncaptured - deducted

	if h, isCapture := t.holds[x.sent.Session.Key]; isCapture {
		h.amount -= deducted
		t.holds[x.sent.Session.Key] = h
		t.captures = append(t.captures, request)
		reserved = max(reserved, h.amount)
	}

	due := order.Total
	if t.isSettled() && !isFirst {
		due = min(due, t.due())

		if !slices.ContainsFunc(x.reply.Redemptions, func(m movement) bool { return m.credits() > 0 }) {
			t.beforeDiscount[request] = t.due()
		}
	}

	t.divide(due, reserved)
	t.isCeiling = t.isCeiling || t.hasRollbacks || t.hasReturns
}

// withdraw books the rollback of a whole request. That raises the cash only for a failed payment
// attempt, or for a discount that was added after payment.
func (t *till) withdraw(request string, balance int) {
	before, isLateDiscount := t.beforeDiscount[request]
	isFailedAttempt := !t.isSettled() && !slices.Contains(t.captures, request)

	switch {
	case isLateDiscount:
		t.divide(max(before, t.due()), t.uncaptured)
		t.isCeiling = true
	case isFailedAttempt:
		t.divide(balance, t.uncaptured)
		t.isCeiling = true
	}
}

func (t *till) markPaid(balance int) {
	paysNow := (!t.paid || t.cancelled) && !t.hasReturns
	if paysNow {
		t.divide(balance, max(t.uncaptured, t.held()))
		t.isCeiling = t.isCeiling && len(t.captures) > 0
	}

	t.paid, t.cancelled = true, false
}

func (t *till) cancel() {
	t.cancelled = true
	clear(t.holds)

	if !t.paid {
		t.uncaptured = 0 // released before any payment
	}
}

// refund books a return.
func (t *till) refund(evidence *trail, r *reply) {
	switch paid := r.Amount + r.Refundable; {
	case t.bypassed:
	case t.isCeiling:
		evidence.atMost(cashRefunds, "amount + refundable_amount", paid, t.cash)
	default:
		evidence.equal(cashRefunds, "amount + refundable_amount", paid, t.cash)
	}
	evidence.atMost(cashRefunds, "amount", r.Amount, r.Amount+r.Refundable)

	t.divide(r.Refundable, 0)
	t.hasReturns, t.isCeiling = true, false
	clear(t.beforeDiscount)
}

// settleChange books an order change. Open reservations pay before cash does, but no more than they
// were going to.
func (t *till) settleChange(evidence *trail, r *reply) {
	t.divide(t.due(), max(t.uncaptured, t.held()))

	unpaid := r.Order.Total - t.cash
	capturable := min(t.uncaptured, t.held()) - max(r.CreditsDue, 0)
	reserved := max(min(unpaid, capturable), 0)
	want := unpaid - reserved

	switch {
	case t.bypassed:
	case t.isCeiling:
		evidence.require(changesSettle, r.DifferenceDue >= want, "difference_due = %d, want at least %d", r.DifferenceDue, want)
	default:
		evidence.equal(changesSettle, "difference_due", r.DifferenceDue, want)
	}

	// The response does not show how much stays reserved, or in which session.
	wasExact := !t.bypassed && !t.isCeiling
	t.bypassed = len(t.holds) > 1 || len(t.holds) == 1 && !wasExact

	for key, h := range t.holds {
		if !t.bypassed {
			t.holds[key] = hold{reserved, h.until}
		}
	}

	t.divide(r.Order.Total, reserved)
	t.isCeiling, t.hasReturns, t.hasRollbacks = false, false, false
}
