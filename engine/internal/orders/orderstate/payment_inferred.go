package orderstate

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/coupon"
)

// Before format 5, no record stated a payment. It is then taken to be the balance due at a time that
// follows from the sequence of records:
//
//   - The shop marks the order as paid, by a write or a redemption. After that only an order change
//     charges the customer; rollbacks and further codes do not.
//   - Until then, each redemption response sets the balance due. A fully rolled back request is a
//     failed payment and does not count. A single rolled back code of a stack does.
//   - An order change states the amount due, and a return implies payment.

// inferPayment is PaymentOf for an order without a recorded payment.
func (h *paymentHistory) inferPayment(named *OrderRequest) (*Payment, error) {
	p := &Payment{Inferred: true, Returned: LastReturn(h.requests, named)}
	p.Uncaptured, p.ignoresReservations = inferUncaptured(h.requests)

	var at ledger.Moment
	if p.Returned != nil {
		p.Settled = true
		p.Uses = slices.Clone(p.Returned.ReturnBasis)
	} else {
		at = h.inferPaymentTime()
		p.Settled = h.isPaid() || slices.ContainsFunc(h.requests, func(s *OrderRequest) bool {
			return h.reportsPayment(s) && s.wasActiveAt(at)
		})
	}

	later, err := h.inferUses(p, at)
	if err != nil {
		return nil, err
	}
	h.sortUses(p)

	return p, offsetLaterRedemptions(p.Uses, h.requests, p.Returned, later)
}

// inferCash takes the order's balance as paid, except for an amount.
func (p *Payment) inferCash(order ledger.Totals, unpaid int64) {
	balance := max(order.Net()+order.OverLimit-order.Returned-unpaid, 0)

	p.amount = order.Gross
	p.Uncaptured = min(p.Uncaptured, balance)
	p.cash = balance - p.Uncaptured
}

// inferPaymentTime returns the last time that the customer was charged.
func (h *paymentHistory) inferPaymentTime() ledger.Moment {
	at := h.changed

	fixedByStatus := h.isPaid() && h.wasRedeemedAt(h.Paid)
	if fixedByStatus {
		at = ledger.Latest(at, h.Paid)
	}

	for _, s := range h.requests {
		if continuesSale := continuedBy(s.Parent) != (coupon.ID{}); continuesSale {
			continue // Scrip has opened it, and charged nothing
		}

		charged := !fixedByStatus && (s.IsActive() || h.isPaid() || h.reportsPayment(s))
		if !s.IsReplaced() && (charged || IsChange(s.Parent)) {
			at = ledger.Latest(at, s.At())
		}
	}

	return at
}

// inferUses adds the missing redemptions to p, with their deductions at payment time. It returns the
// sum of those that came later.
func (h *paymentHistory) inferUses(p *Payment, at ledger.Moment) (later int64, err error) {
	countsRolledBack := p.Settled && p.Returned == nil

	for _, s := range h.requests {
		if s.IsReplaced() || !s.IsActive() && !countsRolledBack {
			continue
		}

		for i := range s.Children {
			use := render.PaidUse{ID: s.Children[i].ID, Amount: s.Remaining[i]}
			if p.includes(use.ID) {
				continue
			}

			if s.At().Compare(at) > 0 {
				later += use.Amount
			} else if use.Amount, err = h.service.deductionAt(s, i, at); err != nil {
				return 0, err
			}
			p.Uses = append(p.Uses, use)
		}
	}

	return later, nil
}

// offsetLaterRedemptions nets redemptions after payment against rollbacks after payment, so that a card
// redeemed again counts once.
func offsetLaterRedemptions(with []render.PaidUse, all []*OrderRequest, last *OrderRequest, since int64) error {
	gone, err := rolledBackSince(with, all, last)
	for i := len(with) - 1; i >= 0 && err == nil; i-- {
		less := min(gone[i], since)
		with[i].Amount -= less
		since -= less
	}
	return err
}

// inferUncaptured returns the part of an order's balance that was reserved on gift cards and is still
// unpaid, and whether a capture or change recorded it. It outlives the reservation, until later
// redemptions pay it or an order change settles it. all is sorted oldest first.
func inferUncaptured(all []*OrderRequest) (amount int64, recorded bool) {
	for _, s := range all {
		if s.IsReplaced() || !s.Continues(all) {
			continue
		}
		left, tagged := s.leftToCapture()
		switch {
		case IsChange(s.Parent), tagged && amount == 0:
			amount, recorded = left, tagged
		case tagged, s.IsActive(): // after a change, the reservation can exceed what is owed
			for i := range s.Children {
				amount = max(amount-render.DeductionOf(&s.Children[i]), 0)
			}
		}
	}
	return amount, recorded
}
