package orders

import (
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/journal"
)

func (r *ItemReturn) hasRecordedPayment() bool { return r.payment != nil && !r.payment.Inferred }

// loadSolePayment loads the payment of an order that consists of the named redemption alone.
func (r *ItemReturn) loadSolePayment() error {
	if !r.named.HasOrder {
		return nil
	}

	request, err := orderstate.ReadOrderRequest(r.Group, r.named)
	if err != nil {
		return domain.HistoryError(r.Call, err)
	}

	return r.loadPayment(nil, []*orderstate.OrderRequest{request})
}

// loadParcelPayment narrows the payment to one parcel. What is uncaptured concerns the whole order.
func (r *ItemReturn) loadParcelPayment(order []byte, parcel []*orderstate.OrderRequest) error {
	uncaptured := r.payment.Uncaptured
	if err := r.loadPayment(order, parcel); err != nil {
		return err
	}

	r.payment.SetUncaptured(uncaptured)

	return nil
}

func (r *ItemReturn) loadPayment(order []byte, requests []*orderstate.OrderRequest) (err error) {
	r.payment, err = r.Service.orderState.PaymentOf(r.named.Parent.Project, order, requests, r.namedAmong(requests))
	if err != nil {
		return domain.HistoryError(r.Call, err)
	}

	return nil
}

// orderToRefund returns the sold order, or nil. A sale without discounts stores no allocation, and needs
// none to be refunded by unit, which makes the refunds of cash and cards add up to the item's price.
func (r *ItemReturn) orderToRefund() *discount.Order {
	hasDiscount := slices.ContainsFunc(r.Sold.Children, func(red journal.Record) bool { return red.IsDiscount() })
	if !r.Sold.HasOrder || hasDiscount || !r.hasRecordedPayment() {
		return r.Sold.OrderOrNil()
	}

	order := r.Sold.Order
	order.IsByLine = false

	return &order
}

// appendPayment records what remains of the payment after a cash refund.
func (r *ItemReturn) appendPayment(details []byte, refund int64) []byte {
	if !r.hasRecordedPayment() {
		return details
	}

	return r.payment.Less(refund).Append(details)
}

// checkNotCancelled rejects a return whose refund a cancellation has already stated, although its rollbacks
// are pending or it kept the codes.
func (r *ItemReturn) checkNotCancelled(ctx context.Context) (err error) {
	if !r.Sold.HasOrder {
		return nil
	}

	request, order := r.Sold.Parent, r.order

	if order == nil {
		if _, mayBeCancelled := r.Group.State.MaybeCancelled(request.Project, request.OrderName()); !mayBeCancelled {
			return nil
		}

		if order, err = r.Service.orderOfRequest(ctx, r.Call, r.Group, request); err != nil {
			return err
		}
	}

	isRefunded, err := r.Service.orderState.IsRefundedByCancellation(r.Call, order)
	if err != nil || !isRefunded && !order.IsCancelledAfter(request) {
		return err
	}

	return rollbackError(r.Call, coupon.AlreadyRolledBack, r.Service.domain.RedemptionID(request.ID), true)
}

// refundableAfter returns the cash that later returns can refund, given the price of the kept items.
func refundableAfter(rec *journal.Record, price int64) (int64, error) {
	payment, err := orderstate.DecodePayment(rec)
	if payment == nil {
		return price, err
	}

	return min(price, payment.Cash()), nil
}
