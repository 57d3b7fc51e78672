package orders

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderchange"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/discount/owed"
	"github.com/scrip-engine/scrip/wire"
)

// saleToRefund returns the sale with the sum of its earlier returns.
func (r *ItemReturn) saleToRefund(refunded discount.Refund) (*discount.Sale, error) {
	r.Sold.Order.Coin = r.coin()
	r.Sold.RestoreTies(r.Sold.Steps)

	steps, err := r.limitedSteps()
	if err != nil {
		return nil, err
	}

	return &discount.Sale{
		Order:    r.orderToRefund(),
		Steps:    steps,
		Tax:      ledger.LineTaxes(r.Sold.Items),
		Refunded: refunded,

		ReplacesDiscount: r.replacesDiscount(),
	}, nil
}

// replacesDiscount reports whether the payment has less of a discount than was redeemed.
func (r *ItemReturn) replacesDiscount() bool {
	for i, use := range r.Sold.Paid {
		if rec := &r.Sold.Children[i]; rec.IsDiscount() && use.Amount < rec.Applied {
			return true
		}
	}

	return false
}

// refund calculates the refund for some units, as the return stores it.
func (r *ItemReturn) refund(ctx context.Context, sale *discount.Sale, units []int64) (discount.Refund, error) {
	refund, err := r.refundByPolicy(ctx, sale, units)
	if err != nil {
		return refund, err
	}

	if err := r.withholdOverLimit(sale, &refund); err != nil {
		return refund, domain.HistoryError(r.Call, err)
	}

	return refund, nil
}

// refundByPolicy applies the request's policy.
func (r *ItemReturn) refundByPolicy(ctx context.Context, sale *discount.Sale, units []int64) (discount.Refund, error) {
	if policyOf(r.Req) == discount.Keep || !r.Sold.HasOrder {
		return r.checkRefund(sale.Refund(units, r.Req.Rest))
	}

	kept, err := r.priceAsSold(ctx, sale, units)
	if err != nil {
		return discount.Refund{}, err
	}

	return r.checkRefund(sale.RefundAt(units, r.Req.Rest, kept))
}

func (r *ItemReturn) priceAsSold(ctx context.Context, sale *discount.Sale, units []int64) (_ []owed.Kept, err error) {
	order := r.order
	if order == nil {
		project := domain.ProjectOf(r.Call, r.Service.core.Catalog.View())
		id := r.Service.core.Secret.FormatID(coupon.PrefixOrder, r.named.Parent.ID)

		if order, err = r.Service.orderState.FindOrder(ctx, r.Call, project, id); err != nil {
			return nil, err
		}
	}

	returned := orderchange.Return{Order: order, Sale: r.Sold, Units: units, Rest: r.Req.Rest, Refunded: &sale.Refunded}

	return r.Service.changes.PriceReturn(ctx, r.Call, returned)
}

func (r *ItemReturn) checkRefund(refund discount.Refund, outcome coupon.Outcome) (discount.Refund, error) {
	switch outcome {
	case coupon.OK:
		return refund, nil
	case coupon.InvalidRollback: // the lines are already validated
		return refund, core.Field(r.Call, wire.KeyInvalidRollbackParams, "rest", "was already returned")
	}

	return refund, domain.HistoryError(r.Call, render.ErrSteps)
}
