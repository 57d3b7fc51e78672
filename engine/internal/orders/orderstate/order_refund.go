package orderstate

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

// From format 8, each record that moves the cash of a paid order states its refund (journal.Record.Refund).
// Responses, events and the order's sums all read that amount.

// RefundOf returns the refund that a record states.
func RefundOf(rec *journal.Record) wire.Opt[int64] {
	amount, isStated := rec.Refund()

	return wire.Opt[int64]{Value: amount, Set: isStated}
}

// IsCancelledAfter reports whether a cancellation rolls back a request. That may still be pending.
func (o *ShopOrder) IsCancelledAfter(request *journal.Record) bool {
	return o.Sale != nil && o.Sale.GivesBack() && ledger.MomentOf(request).IsBefore(o.Sale)
}

// RefundOfCancellation returns the refund for a cancellation that rolls back an order.
func (svc *Service) RefundOfCancellation(c *core.Call, p *catalog.Project, o *ShopOrder) (Refund, error) {
	cash, err := svc.heldCash(c, p, o)
	if !cash.Set || err != nil {
		return Refund{}, err
	}

	refund, err := svc.refundOfAll(o, cash.Value)

	return refund, domain.WireError(c, err)
}

// RefundOfRollback returns the refund for the rollback of a whole request, and whether that undoes a paid
// order. The customer keeps the goods while another request is active.
func (svc *Service) RefundOfRollback(c *core.Call, p *catalog.Project, o *ShopOrder, request coupon.ID) (refund Refund, undoes bool, err error) {
	cash, err := svc.heldCash(c, p, o)
	if !cash.Set || err != nil {
		return Refund{}, false, err
	}

	requests, err := o.ReadRequests()
	if err != nil {
		return Refund{}, false, domain.HistoryError(c, err)
	}

	if slices.ContainsFunc(requests, func(other *OrderRequest) bool { return other.IsActive() && other.Parent.ID != request }) {
		return Refund{Cash: wire.Some[int64](0)}, false, nil
	}

	refund, err = svc.refundOfAll(o, cash.Value)

	return refund, true, domain.WireError(c, err)
}

// heldCash returns the cash that the shop holds for an order. It is unset if Scrip knows of no payment.
func (svc *Service) heldCash(c *core.Call, p *catalog.Project, o *ShopOrder) (held wire.Opt[int64], err error) {
	writes, err := svc.paymentWritesOf(c, o)
	if err != nil {
		return held, err
	}

	if writes.refunded != nil {
		return wire.Opt[int64]{Set: RefundOf(writes.refunded).Set}, nil
	}

	pending, err := svc.pendingSale(c, p, o)
	if err != nil {
		return held, err
	}

	if pending != nil {
		o = pending.Order
	}

	l, err := o.Ledger()
	if err != nil {
		return held, domain.HistoryError(c, err)
	}

	// An imported redemption lacks the discounts and refunds of the previous system.
	isImported := slices.ContainsFunc(o.Redemptions, func(on RedeemedOn) bool { return on.Rec.IsPast() }) && !o.WasChanged()
	if isImported || endsWithoutCodes(l) {
		return held, nil
	}

	if isUndone := !l.IsActive(); isUndone {
		held.Set, err = svc.isRefundedByRollback(l)

		return held, domain.WireError(c, err)
	}

	cash, err := svc.cashOfOrder(p, o)
	if err != nil {
		return held, domain.HistoryError(c, err)
	}

	if awaitsRollback := cash.WasPaid && o.Sale.IsCancelled(); cash.IsPaid || awaitsRollback {
		return wire.Some(cash.Amount), nil
	}

	return held, nil
}

// isRefundedByRollback reports whether the rollback that undid an order has stated its refund.
func (svc *Service) isRefundedByRollback(l *ledger.Ledger) (bool, error) {
	last, _ := lastEnded(l)
	if last == ledger.None {
		return false, nil
	}

	rollback, err := svc.EndOf(&l.Requests[last])
	if err != nil {
		return false, err
	}

	return RefundOf(rollback).Set && !journal.HasField(rollback.Details, journal.TagKeepsSale), nil
}

func (svc *Service) cashOfOrder(p *catalog.Project, o *ShopOrder) (HeldCash, error) {
	l, err := o.Ledger()
	if err != nil {
		return HeldCash{}, err
	}

	requests, err := o.ReadRequests()
	if err != nil {
		return HeldCash{}, err
	}

	return svc.CashOf(p.Ordinal, o.Name, l, requests, 0)
}
