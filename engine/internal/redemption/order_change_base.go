package redemption

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// The base of an order change is the order's latest version, net of returns, with its active
// redemptions.

type activeRedemption struct {
	rec         shard.Record
	first       coupon.ID       // the code's original redemption on this order
	since       int64           // time of first
	discount    *promo.Discount // original terms; nil for cards or if not stored
	remaining   int64           // credits or discount not rolled back
	points      int64           // still spent for remaining, in a payment with points
	units       int64           // see HeldUnits
	lines       []lineDiscount
	countsOrder bool // a limit counts the order amount, so budgets are checked again
	capped      bool // the original terms are unknown, so the amount cannot grow
	atLimit     bool // the change would have raised the amount, but a check declined that
	imported    bool // so are all of the order's redemptions of this code
	automatic   bool // see adoptPromotion
}

type lineDiscount struct {
	of  *promo.Item
	at  int
	off int64
}

func lineDiscounts(s *render.StoredOrder, step int) (lines []lineDiscount) {
	for i, off := range s.Steps[step].Lines {
		if i < len(s.Order.Items) && off > 0 {
			lines = append(lines, lineDiscount{&s.Order.Items[i], i, off})
		}
	}
	return lines
}

func (w *activeRedemption) isCard() bool { return w.rec.Flags&shard.RecordIsGift != 0 }

func (w *activeRedemption) inPoints() bool { return w.rec.Currency == coupon.Points.Numeric() }

// boughtReward reports whether points were spent on something other than the order. A payment that
// a change reduced to zero still has its discount.
func (w *activeRedemption) boughtReward() bool {
	return w.inPoints() && !w.rec.PaysWithPoints() && w.discount == nil
}

func (rep *replacement) isPaidWithPoints() bool {
	return slices.ContainsFunc(rep.previous, func(w activeRedemption) bool { return w.inPoints() })
}

// loadActive loads the order's active redemptions, except rewards, whose points stay spent.
func (rep *replacement) loadActive(e *Service, c *core.Call) error {
	for i := range rep.order.Redemptions {
		on := &rep.order.Redemptions[i]
		s, err := orderstate.SaleOf(on.Group, on.Rec.ID, rep.project.Ordinal)
		if err != nil || s == nil {
			return domain.HistoryError(c, err)
		}
		sold, err := orderstate.ReadOrderRequest(on.Group, s)
		if err != nil {
			return domain.HistoryError(c, err)
		}
		rep.sales = append(rep.sales, sold)
		if sold.IsActiveEmptySelection() {
			rep.empty = append(rep.empty, sold)
		}
		if len(rep.previous) == 0 {
			rep.group = on.Group
		}
		for k := range s.Children {
			one := activeRedemption{rec: s.Children[k], discount: s.Steps[k].Discount, lines: lineDiscounts(s, k)}
			if sold.RolledBackAt[k] != (domain.Moment{}) || one.boughtReward() {
				continue
			}
			if rep.group != on.Group {
				return core.Fail(c, wire.KeyNotSupported, "The order has redemptions on several shards, which cannot be changed together")
			}
			one.countsOrder, one.imported = one.rec.CountsOrder(), one.rec.IsPast()
			one.remaining = sold.Remaining[k]
			if one.units, err = HeldUnits(on.Group, &one.rec); err != nil {
				return domain.HistoryError(c, err)
			}
			if one.first, one.since, err = OriginalRedemption(on.Group, &one.rec); err != nil {
				return domain.HistoryError(c, err)
			}
			if one.inPoints() {
				one.points, one.discount = one.rec.Gift-one.rec.CreditsFor(one.rec.Applied-one.remaining), nil
			} else if one.isCard() {
				rep.cardsPaid += one.remaining
			}
			rep.adoptPromotion(&one, e.core.Catalog.View())
			rep.previous = append(rep.previous, one)
		}
	}
	if rep.group == nil {
		return core.Declined(c, coupon.OrderRules, noActiveRedemptions)
	}
	return nil
}

const noActiveRedemptions = "The order has no active redemptions: redeem a code with POST /v1/redemptions, or update its items with PUT /v1/orders/{id}"

// customer returns the order's customer, or zero if they were erased.
func (rep *replacement) customer(e *Service) (who coupon.ID) {
	for i := range rep.previous {
		if who == (coupon.ID{}) {
			who = rep.previous[i].rec.Customer
		}
	}
	for _, s := range rep.empty {
		who = cmp.Or(who, s.Parent.Customer)
	}
	if who == (coupon.ID{}) {
		return who
	}
	if who = e.domain.CanonicalCustomerID(who); who != (coupon.ID{}) {
		if _, exists := e.core.ShardOf(who.Slot).State.CustomerProject(who); !exists {
			return coupon.ID{}
		}
	}
	return who
}

// redeemables returns the order's codes after the change.
func (rep *replacement) redeemables(e *Service) (all []wire.Redeemable) {
	if rep.req.Redeemables.Set {
		return rep.req.Redeemables.Value
	}
	for i := range rep.previous {
		rec := &rep.previous[i].rec
		if slices.ContainsFunc(rep.previous[:i], func(w activeRedemption) bool { return w.isOf(rec.ID.Slot, rec.Ordinal) }) {
			continue // redeemed by several requests
		}
		if rep.previous[i].automatic && !rep.req.Sold {
			continue // see loadCandidates
		}
		one := wire.Redeemable{Object: wire.ObjectVoucher, ID: e.domain.VoucherID(rec.ID.Slot, rec.Ordinal)}
		if domain.IsPromotion(e.core.Catalog.View().Campaign(rec.Campaign)) {
			one = wire.Redeemable{Object: wire.ObjectPromotionTier, ID: e.domain.TierID(rep.group, rec)}
		}
		all = append(all, one)
	}
	return all
}

func (w *activeRedemption) isOf(slot uint16, ordinal uint32) bool {
	return w.rec.ID.Slot == slot && w.rec.Ordinal == ordinal
}

// compose computes the new order and the amount paid for the old one.
func (rep *replacement) compose(e *Service, c *core.Call) error {
	shown, err := e.orderState.RenderOrder(rep.order)
	if err != nil {
		return core.AsWire(c, err)
	}
	_, gifts, err := rep.order.UnlistedReturns(shown.Items)
	if err != nil {
		return domain.HistoryError(c, err)
	}
	if rep.returned, _, err = orderstate.ReturnedLines(rep.order); err != nil {
		return domain.HistoryError(c, err)
	}
	recorded, unrecorded, err := rep.importedOrder(e, c)
	if err != nil {
		return err
	}
	if err := rep.loadPayment(e, shown, unrecorded); err != nil {
		return domain.HistoryError(c, err)
	}
	was, err := rep.base(recorded, shown.ReturnedAmount.Or(0)+orderstate.OrderAmount(&wire.Order{Items: gifts}))
	if err != nil {
		return domain.HistoryError(c, err)
	}
	rep.before = orderTotals{was.Amount.Value, orderstate.OrderAmount(&wire.Order{Items: was.Items})}
	if !rep.order.HasSourceID() { // so that responses still identify the order
		was.ID = e.core.Secret.FormatID(coupon.PrefixOrder, rep.order.ID)
	}
	rep.target = was
	purchased := was.Items
	rep.wasPaid = was.Status == wire.OrderPaid || was.Status == wire.OrderFulfilled
	if requested := rep.req.Order; requested != nil {
		if err := rep.edit(e, c, withoutEchoedAmount(requested, shown)); err != nil {
			return err
		}
	}
	if err := rep.addChargedGifts(shown, purchased); err != nil {
		return domain.HistoryError(c, err)
	}
	if rep.order.Sale == nil && len(rep.redeemables(e)) > 0 {
		return nil
	}
	return rep.composeSale(e, c)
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
func (rep *replacement) base(recorded *render.StoredOrder, returned int64) (*wire.Order, error) {
	purchase, err := rep.order.Purchase()
	if err != nil {
		return nil, err
	}

	out := &wire.Order{SourceID: string(rep.order.Name), Status: orderstate.OrderCreated}
	if !rep.order.HasSourceID() {
		out.SourceID = ""
	}
	if sold := purchase.Sale; sold != nil {
		out = sold.AsRequest()
		out.Items, out.Amount = sold.PurchasedLines(), wire.Some(sold.Order.Amount)
	}
	if sale := rep.order.Sale; sale != nil {
		head, _ := render.OrderHead(nil, sale)
		items, amount, err := rep.order.StoredLines()
		if err != nil {
			return nil, err
		}
		out.Status, out.Currency, out.Metadata, out.Items, out.Amount = head.Status, head.Currency, head.Metadata, items, wire.Some(amount)
	}
	if recorded != nil {
		out.Items, out.Amount = recorded.PurchasedLines(), wire.Some(recorded.Order.Amount)
	}
	return out, rep.order.SubtractReturned(out, returned)
}

// edit applies the request to the order. Charges outside the lines are preserved unless the request
// sets the amount.
func (rep *replacement) edit(e *Service, c *core.Call, requested *wire.Order) error {
	o := rep.target
	switch {
	case requested.SourceID != "" && requested.SourceID != o.SourceID:
		return core.Field(c, wire.KeyInvalidOrder, "order.source_id", "The order's source_id cannot be changed. Omit it, or send the original value")
	case requested.Currency != "" && requested.Currency != o.Currency && (o.Currency != "" || requested.Currency != rep.project.Currency):
		return core.Declined(c, coupon.CurrencyMismatch, "The order is in "+o.Currency)
	}
	for i := range requested.Items {
		it := &requested.Items[i]
		if back, maximum := it.ReturnedQuantity.Or(0), max(it.Quantity.Or(1), 1); back < 0 || back > maximum {
			return core.Field(c, wire.KeyInvalidOrder, fmt.Sprintf("order.items[%d].returned_quantity", i), fmt.Sprintf("must be from 0 to %d, the quantity of the line", maximum))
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
		items, err := e.orderState.ResolvePlaceholders(c, rep.order, orderstate.WithoutReturned(requested.Items))
		if err != nil {
			return err
		}
		if orderstate.HasTax(requested.Items) {
			beside = orderstate.Retaxed(beside, o.Items, items)
		}
		o.Items = e.domain.AtPricesOf(rep.project, items, o.Items, true)
		priced := e.domain.PricedItems(rep.project, render.WithoutDiscounts(o.Items), cmp.Or(o.Currency, rep.project.Currency))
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

// composeSale builds the updated order record. If no redemptions remain, it is the order's only
// record.
func (rep *replacement) composeSale(e *Service, c *core.Call) error {
	ch := &orderstate.OrderWrite{Ref: string(rep.order.Name), Req: &wire.OrderPut{Order: wire.Order{Status: rep.target.Status, Items: rep.target.Items, Amount: rep.target.Amount, Metadata: rep.target.Metadata}}, ID: rep.id, RedeemsAgain: true}
	var err error
	if rep.sale, err = e.orderState.ComposeSale(c, rep.project, ch, rep.order); err != nil {
		return err
	}
	rep.writes, rep.sale.Details = ch, rep.order.WithImportMark(shard.AppendChanged(rep.sale.Details))
	if rep.slot = e.orderState.SlotOfOrder(rep.project, ch, rep.order); e.core.ShardOf(rep.slot) != rep.group {
		return core.Fail(c, wire.KeyNotSupported, "The order and its redemptions are on different shards and cannot be changed together")
	}
	return rep.readSpent(e, c)
}
