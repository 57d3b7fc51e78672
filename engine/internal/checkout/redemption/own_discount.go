package redemption

import (
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/wire"
)

// An own discount is one that the shop grants without Scrip, and states as discount_amount. That of a stored
// order lowers what is left to pay. That of a checkout is rejected. Shops also copy Scrip's own figure into
// the field, which must not be deducted twice.

// storedOwnDiscount returns the own discount that the request's order still has to account for.
func (co *checkout) storedOwnDiscount() (int64, error) {
	order := co.priorOrder.order
	if order == nil || co.replaces != nil || co.paid.OwnDiscount > 0 {
		return 0, nil
	}

	co.endSpeculation()

	own, err := order.UnpricedDiscount()
	if own == 0 || err != nil {
		return 0, err
	}

	isSameCart := ledger.OrderAmount(co.result.Cart.Completed) == order.Sale.Order
	if !isSameCart || !co.isBesideOffers(own) {
		return 0, nil
	}

	return own, nil
}

// isBesideOffers reports whether a stored discount comes on top of the request's offers, instead of
// repeating them.
func (co *checkout) isBesideOffers(own int64) bool {
	switch {
	case co.late != nil:
		return earlierDeduction(co.late.quote) == own
	case co.req.Sold: // the order may have been written with some of the reported discounts
		return !statesDiscounts(co.req)
	}

	return !co.result.Deducts(own)
}

func statesDiscounts(req *wire.RedeemRequest) bool {
	return slices.ContainsFunc(req.Redeemables, func(r wire.Redeemable) bool { return r.Given != nil })
}

// priceAfterOwnDiscount prices the request again if its stored order has an own discount.
func (co *checkout) priceAfterOwnDiscount(ctx context.Context) error {
	own, err := co.storedOwnDiscount()
	if own == 0 || err != nil {
		return domain.WireError(co.Call, err)
	}

	co.paid.OwnDiscount = own
	co.deductUnredeemed(own)

	return co.price(ctx)
}

// checkOwnDiscount rejects a checkout whose discount_amount the price leaves out.
func (co *checkout) checkOwnDiscount() error {
	isBeforePayment := !co.req.Sold && co.paidQuote == nil && co.replaces == nil
	if co.req.Order == nil || !isBeforePayment || co.explains {
		return nil
	}

	if field := co.ownDiscountField(); field != "" {
		return core.Field(co.Call, wire.KeyInvalidPayload, field, "is not applied here. Subtract your own discount from the prices, or store it with POST /v1/orders")
	}

	return nil
}

// ownDiscountField returns the path of a discount_amount that does not repeat Scrip's figure, or "".
func (co *checkout) ownDiscountField() string {
	order := co.req.Order

	if stated := order.DiscountAmount.Value; stated > 0 && !co.result.Deducts(stated) && !co.req.EchoesOrderDiscount() {
		return "order.discount_amount"
	}

	var onLines int64
	for i := range order.Items {
		onLines += order.Items[i].DiscountAmount.Value
	}

	if onLines == 0 || co.result.Deducts(onLines) {
		return ""
	}

	return co.req.OwnLineDiscount()
}

// rejectOwnDiscount is checkOwnDiscount for a redemption. The rejection must come from current state (P1),
// where a retry finds its receipt.
func (r *Redemption) rejectOwnDiscount(ctx context.Context) error {
	rejection := r.checkOwnDiscount()
	if rejection == nil {
		return nil
	}

	if err := r.confirm(ctx); err != nil {
		return err
	}

	if !r.consistent {
		return errReload
	}

	return rejection
}
