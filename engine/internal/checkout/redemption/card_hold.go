package redemption

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/internal/coupon"
)

// checkCardSale rejects a quote whose paid redemption would fail for its gift cards, before the customer pays.
func (val validation) checkCardSale(ctx context.Context) (err error) {
	isPaying := val.req.Session != nil && val.req.Session.Paying
	if !isPaying || !val.mayPay() || !val.result.Cart.SellsCards() {
		return nil
	}

	val.endSpeculation()

	stored := val.priorOrder.order
	if stored != nil && stored.IsPaid() {
		return nil
	}

	orderHasBuyer := stored != nil && stored.Customer() != (coupon.ID{})
	hasBuyer := orderHasBuyer || val.Customer.EffectiveID() != (coupon.ID{})

	val.cardsToHold, err = val.Service.orderState.CheckCardSale(ctx, val.Call, val.Project, val.result.Cart.Completed, val.session.name, hasBuyer)

	return err
}

// holdCards follows the reservation of a valid quote. If a concurrent quote has taken the rest of the
// daily limit, it releases the reservation.
func (val validation) holdCards(ctx context.Context, isReserved bool) error {
	if val.cardsToHold == 0 || val.readOnly {
		return nil
	}

	err := val.Service.orderState.HoldCards(ctx, val.Call, val.Project, val.Group, orderstate.QuotedCards{
		Session: val.session.name, Order: val.req.Order.SourceID, Amount: val.cardsToHold, Until: val.session.until, IsRedeemed: !isReserved,
	})
	if err == nil || !isReserved {
		return err
	}

	if err := val.Service.release(ctx, val.Call, val.Group, val.session.name); err != nil {
		return err
	}

	return err
}

// keepCardHold lets the hold of a consumed session last until the order is marked as paid.
func (co *checkout) keepCardHold(ctx context.Context) error {
	consumesSession := co.session.exists && !co.quote && !co.readOnly
	if !consumesSession || co.req.Order == nil || co.Project.CardSalesADay == 0 || !co.result.Cart.SellsCards() {
		return nil
	}

	if err := co.requireBarrier(); err != nil {
		return err
	}

	return co.Service.orderState.KeepHold(ctx, co.Call, co.Project, co.session.name, co.orderSourceID())
}
