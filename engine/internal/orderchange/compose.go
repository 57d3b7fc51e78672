package orderchange

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/redemption"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// compose computes the new order and the amount paid for the old one.
func (ch *change) compose() error {
	shown, err := ch.orderState.RenderOrder(ch.Order)
	if err != nil {
		return core.AsWire(ch.call, err)
	}
	_, gifts, err := ch.Order.UnlistedReturns(shown.Items)
	if err != nil {
		return domain.HistoryError(ch.call, err)
	}
	if ch.Returned, _, err = orderstate.ReturnedLines(ch.Order); err != nil {
		return domain.HistoryError(ch.call, err)
	}
	recorded, unrecorded, err := ch.importedOrder()
	if err != nil {
		return err
	}
	if err := ch.loadPayment(shown, unrecorded); err != nil {
		return domain.HistoryError(ch.call, err)
	}
	was, err := ch.base(recorded, shown.ReturnedAmount.Or(0)+orderstate.OrderAmount(&wire.Order{Items: gifts}))
	if err != nil {
		return domain.HistoryError(ch.call, err)
	}
	ch.Before = redemption.OrderTotals{Amount: was.Amount.Value, Lines: orderstate.OrderAmount(&wire.Order{Items: was.Items})}
	if !ch.Order.HasSourceID() { // so that responses still identify the order
		was.ID = ch.core.Secret.FormatID(coupon.PrefixOrder, ch.Order.ID)
	}
	ch.target = was
	purchased := was.Items
	ch.WasPaid = was.Status == wire.OrderPaid || was.Status == wire.OrderFulfilled
	if requested := ch.Request.Order; requested != nil {
		if err := ch.edit(withoutEchoedAmount(requested, shown)); err != nil {
			return err
		}
	}
	if err := ch.addChargedGifts(shown, purchased); err != nil {
		return domain.HistoryError(ch.call, err)
	}
	if ch.Order.Sale == nil && len(ch.Redeemables()) > 0 {
		return nil
	}
	return ch.composeWrite()
}

// withoutEchoedAmount drops an amount that was merely echoed from a response, because it includes returned
// items.
func withoutEchoedAmount(requested *wire.Order, shown *wire.OrderCalculated) *wire.Order {
	isCopy := requested.ID != "" || slices.ContainsFunc(requested.Items, func(it wire.OrderItem) bool { return it.ReturnedQuantity.Or(0) > 0 })
	if !isCopy || !shown.ReturnedAmount.Set || requested.Amount.Value != shown.Amount {
		return requested
	}
	own := *requested
	own.Amount = wire.Opt[int64]{}
	return &own
}

// base returns the current order in request form, net of returns. A non-nil first argument
// overrides its lines and amount.
func (ch *change) base(recorded *render.StoredOrder, returned int64) (*wire.Order, error) {
	purchase, err := ch.Order.Purchase()
	if err != nil {
		return nil, err
	}

	out := &wire.Order{SourceID: string(ch.Order.Name), Status: orderstate.OrderCreated}
	if !ch.Order.HasSourceID() {
		out.SourceID = ""
	}
	if sold := purchase.Sale; sold != nil {
		out = sold.AsRequest()
		out.Items, out.Amount = sold.PurchasedLines(), wire.Some(sold.Order.Amount)
	}
	if sale := ch.Order.Sale; sale != nil {
		head, _ := render.OrderHead(nil, sale)
		items, amount, err := ch.Order.StoredLines()
		if err != nil {
			return nil, err
		}
		out.Status, out.Currency, out.Metadata, out.Items, out.Amount = head.Status, head.Currency, head.Metadata, items, wire.Some(amount)
	}
	if recorded != nil {
		out.Items, out.Amount = recorded.PurchasedLines(), wire.Some(recorded.Order.Amount)
	}
	return out, ch.Order.SubtractReturned(out, returned)
}

// edit applies the request to the order. Charges outside the lines are preserved unless the request
// sets the amount.
func (ch *change) edit(requested *wire.Order) error {
	o := ch.target
	switch {
	case requested.SourceID != "" && requested.SourceID != o.SourceID:
		return core.Field(ch.call, wire.KeyInvalidOrder, "order.source_id", "The order's source_id cannot be changed. Omit it, or send the original value")
	case requested.Currency != "" && requested.Currency != o.Currency && (o.Currency != "" || requested.Currency != ch.Project.Currency):
		return core.Declined(ch.call, coupon.CurrencyMismatch, "The order is in "+o.Currency)
	}
	for i := range requested.Items {
		it := &requested.Items[i]
		if back, maximum := it.ReturnedQuantity.Or(0), max(it.Quantity.Or(1), 1); back < 0 || back > maximum {
			return core.Field(ch.call, wire.KeyInvalidOrder, fmt.Sprintf("order.items[%d].returned_quantity", i), fmt.Sprintf("must be from 0 to %d, the quantity of the line", maximum))
		}
	}
	if requested.Status != "" {
		o.Status = requested.Status
	}
	o.Metadata = o.Metadata.Patch(requested.Metadata)
	if len(requested.Items) > 0 {
		before := orderstate.OrderAmount(&wire.Order{Items: o.Items})
		beside := o.Amount.Value - before
		if len(o.Items) == 0 {
			beside = 0
		}
		items, err := ch.orderState.ResolvePlaceholders(ch.call, ch.Order, orderstate.WithoutReturned(requested.Items))
		if err != nil {
			return err
		}
		if orderstate.HasTax(requested.Items) {
			beside = orderstate.Retaxed(beside, o.Items, items)
		}
		o.Items = ch.domain.AtPricesOf(ch.Project, items, o.Items, true)
		priced := ch.domain.PricedItems(ch.Project, render.WithoutDiscounts(o.Items), cmp.Or(o.Currency, ch.Project.Currency))
		now := orderstate.OrderAmount(&wire.Order{Items: priced})
		if beside < 0 && now < before { // prorate the shop's own discount
			off, _ := coupon.MulDivHalfUp(-beside, now, before)
			beside = -off
		}
		o.Amount = wire.Some(now + beside)
		if slices.ContainsFunc(priced, func(it wire.OrderItem) bool {
			i := domain.ToItem(&it)
			return !i.HasAmount && !i.HasPrice && i.Quantity > 0
		}) {
			o.Amount = wire.Opt[int64]{} // declined unless the request sets the amount
		}
	}
	if requested.Amount.Set {
		o.Amount = requested.Amount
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
	var first shard.Record
	if ok, err := domain.Event(ch.core.ShardOf(ch.Order.ID.Slot), ch.Order.ID, &first); !ok {
		return nil, 0, domain.HistoryError(ch.call, err)
	}
	switch {
	case first.Kind == shard.KindSale && first.Order != sale.Order: // the shop has since set another amount
		return nil, 0, nil
	case recorded.Order.Amount == 0:
		return nil, 0, core.Declined(ch.call, coupon.OrderRules, "The imported order has no paid amount. Set its amount with PUT /v1/orders/{id}, then change it")
	}
	return recorded, sale.Order - recorded.Order.Amount, nil
}

// addChargedGifts adds the formerly free units that a return has charged for, unless the change lists
// them. purchased are the order's lines before the change.
//
// For example, a customer bought two mugs and has paid for a free third. A change that lists two mugs
// or three leaves them with three.
func (ch *change) addChargedGifts(shown *wire.OrderCalculated, purchased []wire.OrderItem) error {
	_, gifts, err := ch.Order.UnlistedReturns(orderstate.LinesAsOrdered(shown.Items))
	if len(gifts) == 0 || err != nil {
		return err
	}

	o := ch.target
	*o = *orderstate.AsOrdered(o) // an echoed order still shows the gifts as free
	requested := slices.Clone(o.Items)

	for _, gift := range gifts {
		if isListed := unitsLike(&gift, requested) > unitsLike(&gift, purchased); isListed {
			continue
		}

		o.Amount.Value += gift.Amount.Value
		if len(requested) > 0 {
			o.Items = withGift(o.Items, gift)
		}
	}

	return nil
}

// withGift adds a gift to a line of its product and price, or else as a new line.
func withGift(lines []wire.OrderItem, gift wire.OrderItem) []wire.OrderItem {
	added := domain.ToItem(&gift)

	for i := range lines {
		it := domain.ToItem(&lines[i])
		if !it.IsSame(&added) || it.Quantity == 0 {
			continue
		}

		cost, remainder, ok := coupon.MulDiv(orderstate.CostOf(&it), added.Quantity, it.Quantity)
		if samePrice := ok && remainder == 0 && cost == added.Amount; !samePrice {
			continue
		}

		lines[i].Quantity = wire.Some(it.Quantity + added.Quantity)
		lines[i].InitialQuantity, lines[i].InitialAmount = wire.Opt[int64]{}, wire.Opt[int64]{}
		if it.HasAmount {
			lines[i].Amount = wire.Some(it.Amount + cost)
		}

		return lines
	}

	return append(lines, gift)
}

// unitsLike counts the units of a line's product among lines.
func unitsLike(line *wire.OrderItem, lines []wire.OrderItem) (units int64) {
	product := domain.ToItem(line)

	for i := range lines {
		if it := domain.ToItem(&lines[i]); it.IsSame(&product) {
			units += it.Quantity
		}
	}

	return units
}
