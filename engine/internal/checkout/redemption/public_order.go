package redemption

import (
	"bytes"
	"context"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/pricing/orderlines"
	"github.com/scrip-engine/scrip/wire"
)

// Anyone can send any order number with a public key. A request that may join the stored order is
// priced on its lines. Any other is redeemed as a separate order, under a number that is derived
// from the request, so that retries and limits work as usual (docs/adr/0078).

// admitToOrder decides whether a public key's request joins the stored order, and returns the
// request's order with the stored lines if it must be priced on them.
func (ld *loader) admitToOrder(o *orderstate.ShopOrder) (withLines *wire.Order, err error) {
	isStored := o.Sale != nil || len(o.Redemptions) > 0
	isHiddenQuote := ld.quote && !ld.canSeeOrder(o)

	// Only the number links a redemption to an order.
	if ld.req.Order.SourceID == "" || !isStored || isHiddenQuote {
		return nil, nil
	}

	l, err := o.Ledger()
	if err != nil {
		return nil, domain.HistoryError(ld.Call, err)
	}

	isEmptyWrite := o.Sale != nil && len(l.Items) == 0 && l.Amount == 0

	switch {
	case !ld.Service.orderState.PublicKeyMayJoin(o, l, ld.Customer.ID):
		ld.priorOrder.excludesCaller = true
	case isEmptyWrite:
	case ld.canSeeOrder(o):
		order := *ld.req.Order
		order.Items, order.Amount, order.InitialAmount = slices.Clone(l.Items), wire.Some(l.Amount), wire.Opt[int64]{}
		withLines = &order
	default: // the response would reveal the stored lines
		ld.priorOrder.excludesCaller = !ld.repeatsCart(o, l)
	}

	return withLines, nil
}

// repeatsCart reports whether the request leaves the lines and amount of the order as they are.
func (ld *loader) repeatsCart(o *orderstate.ShopOrder, l *ledger.Ledger) bool {
	unpriced := ld.unpriced() // completes the lines from the catalog
	defer unpriced.Release()

	cart := ledger.AsOrdered(unpriced.Cart.Completed)
	amount := ledger.OrderAmount(cart)

	if len(cart.Items) == 0 {
		isBalanceDue := o.Sale == nil && amount < l.Amount

		return amount == l.Amount || isBalanceDue
	}

	if amount != l.Amount || !ledger.AreSameLines(orderlines.AppendItems(nil, cart.Items), orderlines.AppendItems(nil, l.Items)) {
		return false
	}

	// Metadata names the recipient of a gift card. The shop's write keeps its own, unless a later
	// request has replaced its lines.
	return o.HasWrittenLines(l) || slices.EqualFunc(cart.Items, l.Items, func(a, b wire.OrderItem) bool { return bytes.Equal(a.Metadata, b.Metadata) })
}

// needsSeparateOrder reports whether the request must be repeated under another order number. A
// canceled order still declines it, and a retry of a request that has joined the order is replayed.
func (r *Redemption) needsSeparateOrder() bool {
	if !r.priorOrder.excludesCaller {
		return false
	}

	if r.hasReceipt() {
		return string(r.receipt.OrderName()) != r.req.Order.SourceID
	}

	return !r.cancelled
}

// separateOrder begins the request again with a derived order number, and returns errReload.
func (r *Redemption) separateOrder(ctx context.Context) error {
	if err := r.requireBarrier(); err != nil {
		return err
	}

	req, order, customer := *r.req, *r.req.Order, r.Customer.Mark()

	digest := r.Service.core.Secret.KeyHash(fmt.Appendf(nil, "scrip/1/separate %d %x %x %s", r.Project.Ordinal, customer.Hi, customer.Lo, r.buf.order))
	order.ID, order.SourceID = "", fmt.Sprintf("%.48s~%016x", order.SourceID, digest.Lo)
	req.Order = &order

	if err := r.restartWith(ctx, &req, r); err != nil {
		return err
	}

	return errReload
}

// isPublic reports whether the caller is a public key.
func (in *requestState) isPublic() bool { return core.AsShopper(in.Call) != nil }
