package orderstate

import (
	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/ledger"
	"github.com/scrip-engine/scrip/internal/owed"
	"github.com/scrip-engine/scrip/shard"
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

	refunded, err := svc.refundedByRequests(o, payment.paidAt())
	if err != nil {
		return domain.HistoryError(c, err)
	}

	writes, err := svc.Writes(c, o)
	if err != nil {
		return err
	}

	for _, write := range writes {
		refunded += RefundOf(write).Value
	}

	out.PaidAmount, out.RefundedAmount = wire.Some(held.Value+refunded), wire.Some(refunded)

	return nil
}

// refundedByRequests sums the refunds of an order's returns, changes and rollbacks.
func (svc *Service) refundedByRequests(o *ShopOrder, paid ledger.Moment) (refunded int64, err error) {
	l, err := o.Ledger()
	if err != nil {
		return 0, err
	}

	for i := range o.Redemptions {
		on := &o.Redemptions[i]

		returned, err := refundedByReturns(on)
		if err != nil {
			return 0, err
		}

		refunded += returned + refundedByChange(&on.Rec, paid)

		if request := &l.Requests[i]; request.IsRolledBack() {
			rollback, err := svc.endOf(request)
			if err != nil {
				return 0, err
			}

			refunded += RefundOf(rollback).Value
		}
	}

	return refunded, nil
}

func refundedByReturns(on *RedeemedOn) (refunded int64, err error) {
	var booked, withheld int64

	err = EachReturnOf(on.Group, &on.Rec, func(r *StoredReturn) bool {
		booked = max(booked, r.Totals.Sum.Total()) // cumulative
		withheld += owed.Sum(r.Totals.Withheld.Shares)

		return true
	})

	return booked - withheld, err
}

// refundedByChange returns the refund of a request that is a change. Before format 8, only its difference
// was recorded.
func refundedByChange(request *shard.Record, paid ledger.Moment) int64 {
	if stated, isStated := request.Refund(); isStated || !paid.IsBefore(request) {
		return stated
	}

	due, _ := DuesOf(request)

	return max(-due.Difference, 0)
}
