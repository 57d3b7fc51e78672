package orderchange

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

// compose computes the new order and the amount paid for the old one.
func (ch *change) compose() error {
	stored, err := ch.Order.Ledger()
	if err != nil {
		return domain.HistoryError(ch.call, err)
	}

	imported, unrecorded, err := ch.importedOrder()
	if err != nil {
		return err
	}

	if err := ch.loadPayment(stored, unrecorded); err != nil {
		return domain.HistoryError(ch.call, err)
	}

	current := stored
	if imported != nil {
		current = stored.WithLines(imported.PurchasedLines(), imported.Order.Amount)
	}

	ch.Held = ch.newHeld(ch.head(ch.Order, stored), current)
	ch.Held.IsRewritten = imported == nil && ch.Written == nil && !ch.Terms.IsReported && ch.isRewritten(stored)

	if err := ch.loadEarlier(stored); err != nil {
		return err
	}

	target := ch.Held.Head
	target.Items, target.Amount = slices.Clone(ch.Held.Items), wire.Some(ch.Held.Amount)
	ch.target = &target

	if err := ch.decideStatus(); err != nil {
		return domain.HistoryError(ch.call, err)
	}

	ch.unlisted = current.UnlistedGifts(&ch.Held.Kept)

	if requested := ch.Request.Order; requested != nil {
		if err := ch.edit(ch.withUnlistedGifts(withoutEchoedAmount(requested, stored))); err != nil {
			return err
		}
	}

	ch.settleGifts()

	isOnlyRedeemed := ch.Order.Sale == nil && len(ch.redeemables(ch.Request)) > 0
	if isOnlyRedeemed || ch.staysUnwritten() {
		return nil
	}

	return ch.composeWrite()
}

// staysUnwritten reports whether the change's own record continues a sale without codes. A write would replace a
// status that it cannot inherit, such as that of a register's sale.
func (ch *change) staysUnwritten() bool {
	return ch.Order.Sale == nil && ch.status.IsProvisional && ch.keepsSale()
}

// isRewritten reports whether a write has given the order another amount than it was redeemed with.
func (ch *change) isRewritten(stored *ledger.Ledger) bool {
	isWritten := ch.Order.Sale != nil && !ch.Order.Sale.IsChanged()
	if !isWritten || !stored.IsPriced || len(stored.Returns) > 0 {
		return false
	}

	return stored.Amount != stored.Requests[stored.Basis].Amount()
}

// decideStatus sets the status of the changed order.
func (ch *change) decideStatus() (err error) {
	var requested string
	if ch.Request.Order != nil {
		requested = ch.Request.Order.Status
	}

	ch.status, ch.writtenStatus, err = ch.orderState.StatusOfChange(ch.call, requested, ch.target.Status, ch.Order)
	ch.target.Status = ch.status.Shown

	return err
}

// withoutEchoedAmount drops an amount that was merely echoed from a response, because it includes returned
// items.
func withoutEchoedAmount(requested *wire.Order, stored *ledger.Ledger) *wire.Order {
	isCopy := requested.ID != "" || slices.ContainsFunc(requested.Items, func(it wire.OrderItem) bool { return it.ReturnedQuantity.Or(0) > 0 })
	if !isCopy || stored.ReturnedCost() == 0 || requested.Amount.Value != stored.Totals().Gross {
		return requested
	}
	own := *requested
	own.Amount = wire.Opt[int64]{}
	return &own
}

// withUnlistedGifts adds the unlisted gifts that the requested lines omit. The others become ordinary
// units.
func (ch *change) withUnlistedGifts(requested *wire.Order) *wire.Order {
	if len(ch.unlisted) == 0 || len(requested.Items) == 0 {
		return requested
	}

	if ch.Request.Sold { // a report has all lines
		ch.unlisted = nil

		return requested
	}

	order := ledger.AsOrdered(requested)

	ch.unlisted = ch.Held.OmittedBy(order.Items, ch.unlisted)
	if len(ch.unlisted) == 0 {
		return requested
	}

	ledger.AddGifts(order, ch.unlisted)

	return order
}

// settleGifts removes the units that an echoed order still shows as added, although they were charged or
// rolled back. The charged ones return as purchased.
func (ch *change) settleGifts() {
	order := ch.Held.Ledger

	isRolledBack := func(gift ledger.Gift) bool {
		return gift.Placement == ledger.Shown && !order.Redemption(gift.Redemption).IsActive()
	}

	if len(ch.Held.ChargedGifts) > 0 || slices.ContainsFunc(order.Gifts, isRolledBack) {
		ch.target = ledger.AsOrdered(ch.target)

		ch.unlisted = append(ch.unlisted, ch.Held.Complete(ch.target)...)
	}
}

// newHeld returns what the customer holds of an order.
func (ch *change) newHeld(head wire.Order, order *ledger.Ledger) *pricing.HeldOrder {
	held := pricing.NewHeldOrder(head, order)
	held.Amount = order.SettledAmount(held.Kept)

	return held
}

// head returns the order's own fields in request form, without its lines and amount.
func (ch *change) head(order *orderstate.ShopOrder, stored *ledger.Ledger) wire.Order {
	head := wire.Order{Status: orderstate.OrderCreated}
	if stored.IsPriced {
		head = *ch.Requests[stored.Basis].AsRequest()
		head.Items = nil
	}

	if order.Sale != nil {
		written, _ := render.OrderHead(nil, order.Sale)
		head.Status, head.Currency, head.Metadata = written.Status, written.Currency, written.Metadata
	}

	switch {
	case !order.HasSourceID(): // so that responses still identify the order
		head.ID = ch.core.Secret.FormatID(coupon.PrefixOrder, order.ID)
	case !stored.IsPriced:
		head.SourceID = string(order.Name)
	}

	return head
}

// edit applies the request to the order.
func (ch *change) edit(requested *wire.Order) error {
	if err := ch.checkEdit(requested); err != nil {
		return err
	}

	order := ch.target
	order.Metadata = order.Metadata.Patch(requested.Metadata)

	if len(requested.Items) > 0 {
		if err := ch.replaceLines(requested); err != nil {
			return err
		}
	}

	if removesAllGoods(requested, order) {
		order.Items, ch.unlisted = nil, nil
	}

	if requested.Amount.Set {
		order.Amount = requested.Amount
	}

	// An order without lines is discounted as a whole, but only the charges are left of this one.
	hasOnlyCharges := len(ch.Held.Items) > 0 && len(order.Items) == 0 && order.Amount.Value > 0
	if hasOnlyCharges && !ch.IsReport && ch.Written == nil {
		ch.Written = new(pricing.WrittenChange)
	}

	return nil
}

// removesAllGoods reports whether a request lists no items, and has an amount that leaves nothing for the
// order's own.
func removesAllGoods(requested, order *wire.Order) bool {
	charges := max(order.Amount.Value-ledger.OrderAmount(&wire.Order{Items: order.Items}), 0)

	return requested.ListsNoItems() && requested.Amount.Set && requested.Amount.Value <= charges
}

func (ch *change) checkEdit(requested *wire.Order) error {
	order := ch.target

	if requested.SourceID != "" && requested.SourceID != order.SourceID {
		return core.Field(ch.call, wire.KeyInvalidOrder, "order.source_id", "The order's source_id cannot be changed. Omit it, or send the original value")
	}

	if requested.Currency != "" && requested.Currency != cmp.Or(order.Currency, ch.Project.Currency) {
		return core.Declined(ch.call, coupon.CurrencyMismatch, "The order is in "+order.Currency)
	}

	for i := range requested.Items {
		it := &requested.Items[i]
		if returned, maximum := it.ReturnedQuantity.Or(0), max(it.Portions(), 1); returned < 0 || returned > maximum {
			return core.Field(ch.call, wire.KeyInvalidOrder, fmt.Sprintf("order.items[%d].returned_quantity", i),
				fmt.Sprintf("must be from 0 to %s, the quantity of the line", wire.FormatPortions(maximum, it.IsMeasured())))
		}
	}

	return nil
}

// replaceLines sets the order's lines and amount, and preserves the charges outside the lines.
func (ch *change) replaceLines(requested *wire.Order) error {
	order := ch.target

	measured := *requested
	measured.Items = ledger.MeasuredAsBefore(requested.Items, order.Items)

	items, err := ch.orderState.ResolvePlaceholders(ch.call, ch.Order, ch.Held.Ledger.WithoutReturned(&measured))
	if err != nil {
		return err
	}

	var unitemized int64

	before := ledger.OrderAmount(&wire.Order{Items: order.Items})
	if len(order.Items) > 0 {
		unitemized = order.Amount.Value - before
	}

	if orderstate.HasTax(requested.Items) {
		unitemized = orderstate.Retaxed(unitemized, order.Items, items)
	}

	order.Items = ch.domain.AtPricesOf(ch.Project, items, order.Items, true)
	priced := ch.domain.PricedItems(ch.Project, render.WithoutDiscounts(order.Items), cmp.Or(order.Currency, ch.Project.Currency))
	after := ledger.OrderAmount(&wire.Order{Items: priced})

	if unitemized < 0 && after < before { // prorate the shop's own discount
		off, _ := money.MulDivHalfUp(-unitemized, after, before)
		unitemized = -off
	}

	order.Amount = wire.Some(after + unitemized)
	if earlier := ch.earlierWith(priced); earlier != nil && unitemized < 0 {
		order.Amount.Value = min(order.Amount.Value, earlier.Amount) // undo the proration too
	}

	if orderstate.LacksPrice(priced) {
		order.Amount = wire.Opt[int64]{} // declined unless the request sets the amount
	}

	return nil
}

// importedOrder returns the order according to its imported redemptions, and the shortfall from the
// stored amount. That stems from discounts, cards and refunds unknown to Scrip; it was never paid,
// so no change refunds it. The order is nil if the stored one applies.
func (ch *change) importedOrder() (recorded *render.StoredOrder, shortfall int64, err error) {
	for _, s := range ch.Requests {
		if s.Parent.IsPast() && s.IsActive() && (recorded == nil || s.Order.Amount > recorded.Order.Amount) {
			recorded = s.StoredOrder
		}
	}
	sale := ch.Order.Sale
	if recorded == nil || sale == nil || recorded.Order.Amount >= sale.Order {
		return nil, 0, nil
	}
	var first journal.Record
	if ok, err := domain.Event(ch.core.ShardOf(ch.Order.ID.Slot), ch.Order.ID, &first); !ok {
		return nil, 0, domain.HistoryError(ch.call, err)
	}
	switch {
	case first.Kind == journal.KindSale && first.Order != sale.Order: // the shop has since set another amount
		return nil, 0, nil
	case recorded.Order.Amount == 0:
		return nil, 0, core.Declined(ch.call, coupon.OrderRules, "The imported order has no paid amount. Set its amount with PUT /v1/orders/{id}, then change it")
	}
	return recorded, sale.Order - recorded.Order.Amount, nil
}
