package offers

import (
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Several requests may redeem on one order, each sending its full amount with or without lines, its
// remaining balance, or only its ID. Records always store the undiscounted amount, so responses,
// changes, returns and totals agree.
//
// Items added later are charged at full price. An order that has become cheaper needs an order
// change first, or a percentage would still apply to items that were not bought.

// purchasedOrder is an order according to its active redemptions.
type purchasedOrder struct {
	on          *RedeemedOn // the source; the newest redemption if none is active
	order       wire.Order  // lines and amount, net of returns
	grossAmount int64       // amount before returns
	returned    bool
	deductions  []int64 // cumulative deduction after each request, then the total of all discounts
}

// purchase returns the zero value for an order without redemptions.
func (o *ShopOrder) purchase() (b purchasedOrder, err error) {
	var sale *storedOrder
	var taken, discounts int64
	for i := range o.Redemptions {
		on := &o.Redemptions[i]
		s, err := SaleOf(on.Group, on.Rec.ID, on.Rec.Project)
		if err != nil {
			return b, err
		}
		if s == nil {
			continue
		}
		off, ofCards, err := on.deduction(s)
		if err != nil {
			return b, err
		}
		if on.EndedAt != (Moment{}) || !s.hasOrder || len(s.children) == 0 {
			continue
		}
		taken, discounts = taken+off, discounts+off-ofCards
		b.deductions = append(b.deductions, taken)
		if sale == nil || compareSales(&orderRequest{storedOrder: s}, &orderRequest{storedOrder: sale}) >= 0 {
			sale, b.on = s, on
		}
	}
	if sale == nil {
		if n := len(o.Redemptions); n > 0 {
			b.on = &o.Redemptions[n-1]
		}
		return b, nil
	}
	b.order = wire.Order{Items: sale.purchasedLines(), Amount: wire.Some(sale.Order.Amount)}
	b.grossAmount, b.deductions = sale.Order.Amount, append(b.deductions, discounts)
	cost, err := returnedCost(o) // including returns that refunded no code
	if b.returned = cost > 0; b.returned && err == nil {
		err = o.subtractReturned(&b.order, cost)
	}
	return b, err
}

// deduction returns a redemption's remaining deduction, excluding free items it added, and the part
// paid by cards.
func (r *RedeemedOn) deduction(s *storedOrder) (off, ofCards int64, err error) {
	ended, over := 0, Moment{}
	for k := range s.children {
		var rec shard.Record
		red := &s.children[k]
		if _, err := NewestRollback(r.Group, red, &rec); err != nil {
			return 0, 0, err
		}
		if rec.Flags&shard.RecordEnd != 0 {
			_, replaced := rec.Replaced()
			r.Replaced = r.Replaced || replaced
			ended, over = ended+1, latest(over, MomentOf(&rec))
			continue
		}
		one := red.Applied + red.Money() - rec.Applied
		for _, u := range s.Steps[k].Units {
			one -= u.Cost
		}
		if off += max(one, 0); !red.IsDiscount() {
			ofCards += max(one, 0)
		}
	}
	if r.read = true; ended == len(s.children) && ended > 0 || r.Replaced {
		r.EndedAt = over
	}
	return off, ofCards, nil
}

// isBalanceDue reports whether amount is a balance due that an earlier response returned.
func (b *purchasedOrder) isBalanceDue(amount, of int64) bool {
	return slices.ContainsFunc(b.deductions, func(off int64) bool { return amount == max(of-off, 0) })
}

// intended returns the full order that a request refers to, or nil to use the request as is. isLess
// reports a lower amount that is not a balance due.
func (b *purchasedOrder) intended(requested *wire.Order) (as *wire.Order, isLess bool) {
	same := len(requested.Items) == 0 || len(b.order.Items) == 0 || areSameItems(requested.Items, b.order.Items)
	amount, priced := orderAmount(requested), requested.Amount.Set || len(requested.Items) > 0 && !lacksPrice(requested.Items)
	beside := !requested.Amount.Set && amount == orderAmount(&wire.Order{Items: b.order.Items})
	now := b.order.Amount.Value
	own := *requested
	switch {
	case priced && amount == now && len(requested.Items) > 0:
		return nil, false
	case same && (!priced || amount == now || amount == b.grossAmount || beside || b.isBalanceDue(amount, now)):
		if own.Amount = b.order.Amount; len(b.order.Items) > 0 {
			own.Items = b.order.Items
		}
	case !priced:
		return nil, false
	case amount < now || b.returned:
		return nil, true
	case len(requested.Items) == 0:
		own.Items = b.order.Items
	default:
		return nil, false
	}
	return &own, false
}

// areSameItems compares products and quantities, ignoring prices.
func areSameItems(a, b []wire.OrderItem) bool {
	return slices.EqualFunc(a, b, func(a, b wire.OrderItem) bool {
		one, other := toItem(&a), toItem(&b)
		return one.IsSame(&other) && one.Quantity == other.Quantity
	})
}

func lacksPrice(items []wire.OrderItem) bool {
	return slices.ContainsFunc(items, func(line wire.OrderItem) bool {
		it := toItem(&line)
		return !it.HasAmount && !it.HasPrice && it.Quantity > 0
	})
}

const orderTotalDropped = "The order total has dropped since an earlier redemption. First recalculate its " +
	"codes with POST /v1/orders/{id}/changes, or send either the full total or the exact balance due"

func (ld *loader) resolveIntendedOrder(o *ShopOrder, b *purchasedOrder) {
	if b.grossAmount == 0 || ld.reconciled() != nil || !ld.mayContinueOrder(o) {
		return
	}
	ev := newEvaluation(&ld.input) // completes the lines from the catalog
	defer ev.release()
	meant, isLess := b.intended(ev.order)
	if isLess && !ld.quote { // a quote may be for a different order
		// A v1.1.0 project may send part of the balance due.
		ld.paid.isLess = EvaluationOf(ld.project) >= wire.EvaluationOfGoods || len(ev.order.Items) > 0 || orderAmount(ev.order) > b.order.Amount.Value-slices.Max(b.deductions)
	}
	if meant != nil && ld.orderBytes+len(ld.req.Metadata)+len(ld.req.TrackingID)+len(wire.AppendItems(nil, meant.Items)) > coupon.KeptBytesMax {
		meant.Items = ld.req.Order.Items // otherwise too large to store
	}
	ld.paid.intended = meant
}

// mayContinueOrder reports whether the request may refer to the order as already redeemed. That excludes
// quotes for the order's own codes, and v1.1.0 discounts.
func (ld *loader) mayContinueOrder(o *ShopOrder) bool {
	for i := range ld.Codes {
		if d := ld.Codes[i].discount; d != nil && !d.OfGoods {
			return false
		}
	}
	return !ld.quote || !slices.ContainsFunc(o.Redemptions, func(on RedeemedOn) bool {
		s, err := SaleOf(on.Group, on.Rec.ID, on.Rec.Project)
		return err != nil || s != nil && slices.ContainsFunc(s.children, func(red shard.Record) bool { return ld.codeFor(&red) != nil })
	})
}

// withReturned drops the lines and amount of a write that merely reflects a return, so that
// returned items are not subtracted twice.
func (o *ShopOrder) withReturned(req *wire.OrderPut) (*wire.OrderPut, error) {
	if len(req.Items) == 0 && !req.Amount.Set {
		return req, nil
	}
	b, err := o.purchase()
	if err != nil || !b.returned {
		return req, err
	}
	same := len(req.Items) == 0 || areSameItems(req.Items, b.order.Items)
	if !same || req.Amount.Or(b.order.Amount.Value) != b.order.Amount.Value {
		return req, nil
	}
	own := wire.OrderPut{Order: req.Order, Customer: req.Customer, Copied: req.Copied, Past: req.Past}
	own.Items, own.Amount = nil, wire.Opt[int64]{}
	return &own, nil
}

// withFullAmount restores the full amount of a write that sends the amount paid.
func (o *ShopOrder) withFullAmount(req *wire.OrderPut) (*wire.OrderPut, error) {
	if !req.Amount.Set || len(o.Redemptions) == 0 {
		return req, nil
	}
	b, err := o.purchase()
	if err != nil || !b.order.Amount.Set {
		return req, err
	}
	whole, lines := b.grossAmount, b.order.Items
	if o.Sale != nil {
		if lines, whole, err = o.storedLines(); err != nil {
			return req, err
		}
	}
	amount := req.Amount.Value
	if amount >= whole || !b.isBalanceDue(amount, whole-(b.grossAmount-b.order.Amount.Value)) ||
		len(req.Items) > 0 && (!areSameItems(req.Items, lines) || amount == orderAmount(&wire.Order{Items: req.Items})) {
		return req, nil
	}
	own := *req
	own.Amount = wire.Some(whole)
	return &own, nil
}
