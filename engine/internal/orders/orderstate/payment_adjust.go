package orderstate

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/money"
)

// adjust applies the redemptions that followed an event to its payment.
func (h *paymentHistory) adjust(p *Payment, from paymentEvent) (*Payment, error) {
	later := slices.DeleteFunc(slices.Clone(h.requests), func(s *OrderRequest) bool {
		return s.At().Compare(ledger.Latest(from.at(), h.changed)) <= 0
	})

	isPaidAnew, err := h.isPaidAnew(p, from, later)
	if err != nil {
		return nil, err
	}

	if !isPaidAnew && h.stillApplies(p, from, later) {
		p.Settled = p.Returned != nil || h.wasPaidAt(from.at()) || from.request != nil && from.request.hasPaidStatus()
	} else {
		p = new(Payment)
		later = slices.DeleteFunc(later, func(s *OrderRequest) bool { return !h.isCurrent(s) })
	}

	// A shop that marks the order as paid first has charged for all the codes that it reports next.
	pricedBefore := slices.ContainsFunc(h.requests, func(s *OrderRequest) bool { return s.isCoveredBy(nil, from.at()) })
	isUnredeemed := len(p.Uses) == 0 && !pricedBefore
	previous := from.at()

	for i, s := range later {
		h.applyReservations(p, previous, s.At())
		h.applyCancellation(p, previous, s.At())
		previous = s.At()

		isPaid := s.hasPaidStatus() || isUnredeemed && h.wasPaidAt(s.At())
		if !isPaid && isWithdrawn(p, s, later[i+1:]) {
			continue
		}

		if err := h.apply(p, s); err != nil {
			return nil, err
		}
		p.Settled = p.Settled || isPaid
	}

	h.applyReservations(p, previous, ledger.Moment{})
	h.applyCancellation(p, previous, h.cancelled)
	h.sortUses(p)

	return p, nil
}

// applyCancellation lets an order be paid anew if it was cancelled in a period. Until it is, the
// amounts remain.
func (h *paymentHistory) applyCancellation(p *Payment, after, until ledger.Moment) {
	if p.Returned == nil && after.Compare(h.cancelled) < 0 && h.cancelled.Compare(until) <= 0 {
		p.Settled, p.wasSettled = false, p.wasSettled || p.Settled
	}
}

// stillApplies reports whether an event concerns the order as it is now. An order that is fully
// rolled back and redeemed again starts afresh, unless it has stayed paid at the same amount.
func (h *paymentHistory) stillApplies(p *Payment, from paymentEvent, later []*OrderRequest) bool {
	switch {
	case from.record == nil:
		return false
	case from.request != nil:
		return h.isCurrent(from.request)
	case h.changed.Compare(from.at()) > 0: // by a change that removed all codes
		return false
	}

	continues := slices.ContainsFunc(h.requests, func(s *OrderRequest) bool { return s.isCoveredBy(p.Uses, from.at()) && h.isCurrent(s) })
	otherAmount := slices.ContainsFunc(later, func(s *OrderRequest) bool { return p.amount > 0 && s.Order.Amount != p.amount })

	return continues || h.Paid == from.at() && !otherAmount
}

// isPaidAnew reports whether a rollback has refunded the payment of an event, and a later request reports another.
func (h *paymentHistory) isPaidAnew(p *Payment, from paymentEvent, later []*OrderRequest) (bool, error) {
	if !slices.ContainsFunc(later, func(s *OrderRequest) bool { return s.hasPaidStatus() && h.isCurrent(s) }) {
		return false, nil
	}

	for _, s := range h.requests {
		if !s.isCoveredBy(p.Uses, from.at()) || h.isCurrent(s) {
			continue
		}

		if isRefunded, err := h.isRefundedByRollback(s); isRefunded || err != nil {
			return isRefunded, err
		}
	}

	return false, nil
}

// isRefundedByRollback reports whether the rollback that ended a request has paid out cash.
func (h *paymentHistory) isRefundedByRollback(s *OrderRequest) (bool, error) {
	if s.IsReplaced() || len(s.Members()) == 0 {
		return false, nil
	}

	redemptions, err := cutoff{}.readRedemptions(h.service.core.ShardOf(s.Parent.ID.Slot), s.Members())
	if err != nil {
		return false, err
	}

	rollback, err := h.service.EndOf(&ledger.Request{Redemptions: redemptions})
	if err != nil {
		return false, err
	}

	return RefundOf(rollback).Value > 0, nil
}

// isWithdrawn reports whether a request was rolled back without ever affecting what the customer paid.
// Before payment that is any failed attempt. Afterwards it is only a discount on which no later request
// was priced, because shops report cards and the status in either sequence.
func isWithdrawn(p *Payment, s *OrderRequest, later []*OrderRequest) bool {
	if s.IsActive() || s.isCapture() {
		return false
	}
	if !p.Settled {
		return true
	}

	reliedOn := len(later) > 0 && s.wasActiveAt(later[0].At())

	return !reliedOn && !slices.ContainsFunc(s.Children, isCardPayment)
}

// apply adds a request's redemptions to the payment. They first pay what is uncaptured, then replace
// what was rolled back, and only then reduce the cash.
func (h *paymentHistory) apply(p *Payment, s *OrderRequest) error {
	p.setAmount(max(p.amount, s.Order.Amount-p.listedGifts(s, h.requests)))

	var covered int64
	for i, use := range s.Uses() {
		covered += s.withoutFreeItems(i, use.Amount)
	}

	// Before payment, the response asks the customer for everything that was rolled back.
	replaceable := int64(money.AmountMax)
	if isFurtherCapture := s.isCapture() && p.Uncaptured > 0; p.Settled || isFurtherCapture {
		replaceable = max(covered-p.Uncaptured, 0)
	}
	if err := h.dropRolledBack(p, s.At(), replaceable); err != nil {
		return err
	}

	stillReserved, _ := s.leftToCapture()
	p.Uses = append(p.Uses, s.Uses()...)
	p.cash -= covered
	p.SetUncaptured(max(p.Uncaptured-covered, stillReserved))

	return nil
}

// dropRolledBack moves up to limit from redemptions that were rolled back by a moment to the cash,
// newest first. The zero moment is the present.
func (h *paymentHistory) dropRolledBack(p *Payment, at ledger.Moment, limit int64) error {
	returned, err := p.returnedPerUse()
	if err != nil {
		return err
	}

	for i, use := range slices.Backward(p.Uses) {
		s, child := h.find(use)

		remaining := s.Remaining[child]
		if at != (ledger.Moment{}) {
			if remaining, err = h.service.deductionAt(s, child, at); err != nil {
				return err
			}
		}

		// A reduced redemption loses its free items, but a return's totals refer to their lines.
		value := s.withoutFreeItems(child, use.Amount)
		keepsLines := p.Returned != nil && value != use.Amount
		if limit == 0 || keepsLines || remaining >= use.Amount-returned[i] {
			continue
		}

		dropped := min(max(value-returned[i]-remaining, 0), limit)
		p.Uses[i].Amount = value - dropped
		p.cash += dropped
		limit -= dropped
	}

	return nil
}

// returnedPerUse returns the amount by which returns have reduced each redemption.
func (p *Payment) returnedPerUse() ([]int64, error) {
	amounts := make([]int64, len(p.Uses))
	if p.Returned == nil {
		return amounts, nil
	}

	totals, err := DecodeReturn(p.Returned.LastReturn)
	copy(amounts, totals.Sum.Steps)

	return amounts, err
}

// withoutFreeItems returns the part of a code's deduction that lowered the price of the purchased
// items. As in JoinSales, only a whole deduction includes the items that the code added.
func (s *OrderRequest) withoutFreeItems(child int, deduction int64) int64 {
	if deduction < render.DeductionOf(&s.Children[child]) {
		return deduction
	}

	for _, free := range s.Steps[child].Units {
		deduction -= free.Cost
	}

	return deduction
}
