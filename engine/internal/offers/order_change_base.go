package offers

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// The base of an order change is the order's latest version, net of returns, with its active
// redemptions.

type usedCode struct {
	rec      shard.Record
	first    coupon.ID       // the code's original redemption on this order
	since    int64           // time of first
	discount *promo.Discount // original terms; nil for cards or if not stored
	left     int64           // credits or discount not rolled back
	lines    []lineOff
	ofOrder  bool // a limit counts the order amount, so budgets are checked again
	bound    bool // the original terms are unknown, so the amount cannot grow
	past     bool // so are all of the order's redemptions of this code
}

type lineOff struct {
	of  *promo.Item
	at  int
	off int64
}

func linesOff(s *storedOrder, step int) (lines []lineOff) {
	for i, off := range s.Steps[step].Lines {
		if i < len(s.Order.Items) && off > 0 {
			lines = append(lines, lineOff{&s.Order.Items[i], i, off})
		}
	}
	return lines
}

func (w *usedCode) isCard() bool { return w.rec.Flags&shard.RecordIsGift != 0 }

// readUsed loads the order's active redemptions, except those of points, which stay spent.
func (x *replacement) readUsed(e *Offers, c *core.Call) error {
	for i := range x.order.Redemptions {
		on := &x.order.Redemptions[i]
		s, err := SaleOf(on.G, on.Rec.ID, x.p.Ordinal)
		if err != nil || s == nil {
			return HistoryError(c, err)
		}
		if s.isPaidWithPoints() {
			return errPaidWithPoints(c)
		}
		sold, err := readSold(on.G, s)
		if err != nil {
			return HistoryError(c, err)
		}
		x.sold = append(x.sold, sold)
		if len(x.was) == 0 {
			x.g = on.G
		}
		for k := range s.children {
			one := usedCode{rec: s.children[k], discount: s.Steps[k].Discount, lines: linesOff(s, k)}
			if sold.over[k] != (Moment{}) || one.rec.Currency == coupon.Points.Numeric() {
				continue
			}
			if x.g != on.G {
				return core.Fail(c, wire.KeyNotSupported, "The order has redemptions on several shards, which cannot be changed together")
			}
			one.ofOrder, one.past = one.rec.CountsOrder(), one.rec.IsPast()
			one.left = sold.left[k]
			if one.first, one.since, err = FirstOf(on.G, &one.rec); err != nil {
				return HistoryError(c, err)
			}
			if x.was = append(x.was, one); one.isCard() {
				x.cards += one.left
			}
		}
	}
	if x.g == nil {
		return core.Refused(c, coupon.OrderRules, nothingStands)
	}
	return nil
}

const nothingStands = "The order has no active redemptions: redeem a code with POST /v1/redemptions, or update its items with PUT /v1/orders/{id}"

// customer returns the order's customer, or zero if they were erased.
func (x *replacement) customer(e *Offers) (who coupon.ID) {
	for i := range x.was {
		if who == (coupon.ID{}) {
			who = x.was[i].rec.Customer
		}
	}
	if who == (coupon.ID{}) {
		return who
	}
	if who = e.LeadingID(who); who != (coupon.ID{}) {
		if _, isThere := e.core.ShardOf(who.Slot).State.CustomerProject(who); !isThere {
			return coupon.ID{}
		}
	}
	return who
}

// redeemables returns the order's codes after the change.
func (x *replacement) redeemables(e *Offers) (all []wire.Redeemable) {
	if x.req.Redeemables.Set {
		return x.req.Redeemables.Value
	}
	for i := range x.was {
		rec := &x.was[i].rec
		if slices.ContainsFunc(x.was[:i], func(w usedCode) bool { return w.isOf(rec.ID.Slot, rec.Ordinal) }) {
			continue // redeemed by several requests
		}
		one := wire.Redeemable{Object: wire.ObjectVoucher, ID: e.VoucherID(rec.ID.Slot, rec.Ordinal)}
		if IsPromotion(e.core.Catalog.View().Campaign(rec.Campaign)) {
			one = wire.Redeemable{Object: wire.ObjectPromotionTier, ID: e.tierID(x.g, rec)}
		}
		all = append(all, one)
	}
	return all
}

func (w *usedCode) isOf(slot uint16, ordinal uint32) bool {
	return w.rec.ID.Slot == slot && w.rec.Ordinal == ordinal
}

// compose computes the new order and the amount paid for the old one.
func (x *replacement) compose(e *Offers, c *core.Call) error {
	shown, err := e.ShowOrder(x.order)
	if err != nil {
		return core.AsWire(c, err)
	}
	rolledBack, err := x.rolledBack(e, shown.Items)
	if err != nil {
		return HistoryError(c, err)
	}
	_, gifts, err := x.order.returnedBeside(shown.Items)
	if err != nil {
		return HistoryError(c, err)
	}
	if x.returned, _, err = returnedLines(x.order); err != nil {
		return HistoryError(c, err)
	}
	told, untold, err := x.toldOfThePast(e, c)
	if err != nil {
		return err
	}
	x.paid = max(shown.TotalAmount-untold-shown.ReturnedAmount.Or(0)-rolledBack, 0)
	was, err := x.base(told, shown.ReturnedAmount.Or(0)+saidAmount(&wire.Order{Items: gifts}))
	if err != nil {
		return HistoryError(c, err)
	}
	x.before = priced{was.Amount.Value, saidAmount(&wire.Order{Items: was.Items})}
	if !x.order.IsNumbered() { // so that responses still identify the order
		was.ID = e.core.Secret.FormatID(coupon.PrefixOrder, x.order.ID)
	}
	x.now = was
	if said := x.req.Order; said != nil {
		if err := x.edit(e, c, notAsRead(said, shown)); err != nil {
			return err
		}
	}
	x.keepGifts(gifts)
	if x.order.Sale == nil && len(x.redeemables(e)) > 0 {
		return nil
	}
	return x.composeSale(e, c)
}

// notAsRead drops an amount that was merely echoed from a response, because it includes returned
// items.
func notAsRead(said *wire.Order, shown *wire.OrderCalculated) *wire.Order {
	isCopy := said.ID != "" || slices.ContainsFunc(said.Items, func(it wire.OrderItem) bool { return it.ReturnedQuantity.Or(0) > 0 })
	if !isCopy || !shown.ReturnedAmount.Set || said.Amount.Value != shown.Amount {
		return said
	}
	own := *said
	own.Amount = wire.Opt[int64]{}
	return &own
}

// keepGifts adds formerly free items that the customer has since been charged for.
func (x *replacement) keepGifts(gifts []wire.OrderItem) {
	o := x.now
	for _, gift := range gifts {
		one := toItem(&gift)
		if slices.ContainsFunc(o.Items, func(line wire.OrderItem) bool { it := toItem(&line); return it.IsSame(&one) }) {
			continue
		}
		if o.Amount.Value += gift.Amount.Value; len(o.Items) > 0 {
			o.Items = append(o.Items, gift)
		}
	}
}

// rolledBack returns the amount rolled back since payment, excluding returns and free items. A
// rollback charges nothing, so the next change must, or the shop would refund money it never
// received.
func (x *replacement) rolledBack(e *Offers, lines []wire.OrderItemCalculated) (sum int64, err error) {
	last := lastReturn(x.sold, nil)
	p, err := e.paymentOf(x.p.Ordinal, x.order.Name, x.sold, last)
	if err != nil {
		return 0, err
	}
	with, err := e.paidWith(p, x.sold, last)
	if err != nil {
		return 0, err
	}
	gone, err := rolledBackSince(with, x.sold, last)
	for i := range gone {
		for _, s := range x.sold {
			if k := s.indexOf(with[i].id); k >= 0 {
				sum += gone[i] - min(gone[i], s.costOfAdded(k, lines, true))
				x.back += gone[i] - min(gone[i], s.costOfAdded(k, nil, false))
			}
		}
	}
	return sum, err
}

// base returns the current order in request form, net of returns. A non-nil first argument
// overrides its lines and amount.
func (x *replacement) base(told *storedOrder, returned int64) (*wire.Order, error) {
	var newest *storedOrder
	for i := range x.order.Redemptions {
		on := &x.order.Redemptions[i]
		if on.Over != (Moment{}) {
			continue
		}
		s, err := SaleOf(on.G, on.Rec.ID, x.p.Ordinal)
		if err != nil || s == nil {
			return nil, errors.Join(node.ErrHistory, err)
		}
		if s.has && (newest == nil || compareSales(&soldOnOrder{storedOrder: s}, &soldOnOrder{storedOrder: newest}) >= 0) {
			newest = s
		}
	}
	out := &wire.Order{SourceID: string(x.order.Name), Status: orderCreated}
	if !x.order.IsNumbered() {
		out.SourceID = ""
	}
	if newest != nil {
		out = newest.asked()
		out.Items, out.Amount = newest.bought(), wire.Some(newest.Order.Amount)
	}
	if sale := x.order.Sale; sale != nil {
		head, _ := orderHead(nil, sale)
		items, amount, err := x.order.written()
		if err != nil {
			return nil, err
		}
		out.Status, out.Currency, out.Metadata, out.Items, out.Amount = head.Status, head.Currency, head.Metadata, items, wire.Some(amount)
	}
	if told != nil {
		out.Items, out.Amount = told.bought(), wire.Some(told.Order.Amount)
	}
	return out, x.order.leaveReturned(out, returned)
}

// bought returns the lines without discounts or free units.
func (s *storedOrder) bought() []wire.OrderItem {
	items := withoutDiscounts(slices.Clone(s.items))
	for i := range items {
		it := &s.Order.Items[i]
		if items[i].Quantity.Set {
			items[i].Quantity = wire.Some(it.Quantity)
		}
		if items[i].Amount.Set {
			items[i].Amount = wire.Some(it.Amount)
		}
	}
	return items
}

// leaveReturned removes returned items and their cost from o. If the lines have no prices, it
// subtracts the refund instead.
func (on *ShopOrder) leaveReturned(o *wire.Order, givenBack int64) error {
	returned, rest, err := returnedLines(on)
	if err != nil {
		return err
	}
	o.Items = slices.Clone(o.Items)
	before, known := saidAmount(&wire.Order{Items: o.Items}), len(o.Items) > 0
	beside := max(o.Amount.Value-before, 0)
	for i := range returned {
		r := &returned[i]
		k, ok := r.from(len(o.Items), func(i int) *wire.OrderItem { return &o.Items[i] })
		if !ok {
			continue // added by a code
		}
		known = known && (o.Items[k].Amount.Set || o.Items[k].Price.Set)
		if it, some := lessUnits(o.Items[k], r.units); some {
			o.Items[k] = it
		} else {
			o.Items = slices.Delete(o.Items, k, k+1)
		}
	}
	if known {
		givenBack = before - saidAmount(&wire.Order{Items: o.Items})
		if o.Amount.Value < before { // prorate the shop's own discount
			givenBack, _ = coupon.MulDivHalfUp(givenBack, o.Amount.Value, before)
		}
		if rest {
			givenBack += beside
		}
	}
	o.Amount.Value = max(o.Amount.Value-givenBack, 0)
	return nil
}

// edit applies the request to the order. Charges outside the lines are preserved unless the request
// sets the amount.
func (x *replacement) edit(e *Offers, c *core.Call, said *wire.Order) error {
	o := x.now
	switch {
	case said.SourceID != "" && said.SourceID != o.SourceID:
		return core.Field(c, wire.KeyInvalidOrder, "order.source_id", "The order's source_id cannot be changed. Omit it, or send the original value")
	case said.Currency != "" && said.Currency != o.Currency && (o.Currency != "" || said.Currency != x.p.Currency):
		return core.Refused(c, coupon.CurrencyMismatch, "The order is in "+o.Currency)
	}
	for i := range said.Items {
		it := &said.Items[i]
		if back, most := it.ReturnedQuantity.Or(0), max(it.Quantity.Or(1), 1); back < 0 || back > most {
			return core.Field(c, wire.KeyInvalidOrder, fmt.Sprintf("order.items[%d].returned_quantity", i), fmt.Sprintf("must be from 0 to %d, the quantity of the line", most))
		}
	}
	if said.Status != "" {
		o.Status = said.Status
	}
	o.Metadata = o.Metadata.Patch(said.Metadata)
	if len(said.Items) > 0 {
		before := saidAmount(&wire.Order{Items: o.Items})
		beside := o.Amount.Value - before
		if len(o.Items) == 0 {
			beside = 0
		}
		o.Items = e.atPricesOf(x.p, withoutReturned(said.Items), o.Items, true)
		priced := e.pricedItems(x.p, withoutDiscounts(o.Items), cmp.Or(o.Currency, x.p.Currency))
		now := saidAmount(&wire.Order{Items: priced})
		if beside < 0 && now < before { // prorate the shop's own discount
			off, _ := coupon.MulDivHalfUp(-beside, now, before)
			beside = -off
		}
		o.Amount = wire.Some(now + beside)
		if slices.ContainsFunc(priced, func(it wire.OrderItem) bool { i := toItem(&it); return !i.HasAmount && !i.HasPrice && i.Quantity > 0 }) {
			o.Amount = wire.Opt[int64]{} // declined unless the request sets the amount
		}
	}
	if said.Amount.Set {
		o.Amount = said.Amount
	}
	return nil
}

// composeSale builds the updated order record. If no redemptions remain, it is the order's only
// record.
func (x *replacement) composeSale(e *Offers, c *core.Call) error {
	ch := &OrderChange{Ref: string(x.order.Name), Req: &wire.OrderPut{Order: wire.Order{Status: x.now.Status, Items: x.now.Items, Amount: x.now.Amount, Metadata: x.now.Metadata}}, ID: x.id, anew: true}
	var err error
	if x.sale, err = e.ComposeSale(c, x.p, ch, x.order); err != nil {
		return err
	}
	x.writes, x.sale.Details = ch, x.order.keepPast(shard.AppendChanged(x.sale.Details))
	if x.slot = e.SlotOfOrder(x.p, ch, x.order); e.core.ShardOf(x.slot) != x.g {
		return core.Fail(c, wire.KeyNotSupported, "The order and its redemptions are on different shards and cannot be changed together")
	}
	return x.readSpent(e, c)
}
