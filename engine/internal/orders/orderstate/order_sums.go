package orderstate

import (
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/discount/owed"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

// RenderCash adds the paid and refunded sums to an order, unless Scrip knows of no payment.
func (svc *Service) RenderCash(c *core.Call, p *catalog.Project, o *ShopOrder, out *wire.OrderCalculated) error {
	held, err := svc.heldCash(c, p, o)
	if !held.Set || err != nil {
		return err
	}

	payment, err := svc.paymentWritesOf(c, o)
	if err != nil {
		return err
	}

	var sum refundSum
	if err := sum.addRequests(svc, o, payment.paidAt()); err != nil {
		return domain.HistoryError(c, err)
	}

	writes, err := svc.Writes(c, o)
	if err != nil {
		return err
	}

	for _, write := range writes {
		sum.add(RefundOf(write).Value, write)
	}

	out.PaidAmount, out.RefundedAmount = wire.Some(held.Value+sum.refunded+sum.kept), wire.Some(sum.refunded)

	return nil
}

// refundSum totals the cash that has left an order: its refunds, and what the shop has kept of them as fees, store
// credit or spent from sold cards.
type refundSum struct{ refunded, kept int64 }

func (s *refundSum) add(refunded int64, rec *journal.Record) {
	s.refunded, s.kept = s.refunded+refunded, s.kept+rec.Spent()
}

// addRequests adds the refunds of an order's returns, changes and rollbacks.
func (s *refundSum) addRequests(svc *Service, o *ShopOrder, paid ledger.Moment) error {
	l, err := o.Ledger()
	if err != nil {
		return err
	}

	for i := range o.Redemptions {
		on := &o.Redemptions[i]

		if err := s.addReturns(on); err != nil {
			return err
		}

		s.add(refundedByChange(&on.Rec, paid), &on.Rec)

		if request := &l.Requests[i]; request.IsRolledBack() {
			rollback, err := svc.EndOf(request)
			if err != nil {
				return err
			}

			s.add(RefundOf(rollback).Value, rollback)
		}
	}

	return nil
}

func (s *refundSum) addReturns(on *RedeemedOn) error {
	var booked int64

	err := EachReturnOf(on.Group, &on.Rec, func(r *StoredReturn) bool {
		booked = max(booked, r.Totals.Sum.Total()) // cumulative
		payout := r.Totals.Payout
		s.add(owed.Sum(payout.Goodwill)-owed.Sum(r.Totals.Withheld.Shares)-payout.Fee-payout.StoreCredit, &r.Record)
		s.kept += payout.Fee + payout.StoreCredit

		return true
	})

	s.refunded += booked

	return err
}

// refundedByChange returns the refund of a request that is a change. Before format 8, only its difference
// was recorded.
func refundedByChange(request *journal.Record, paid ledger.Moment) int64 {
	if stated, isStated := request.Refund(); isStated || !paid.IsBefore(request) {
		return stated
	}

	due, _ := DuesOf(request)

	return max(-due.Difference, 0)
}
