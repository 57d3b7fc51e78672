package offers

import (
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Several requests may redeem on one order, and each says what the order is: all that it costs, with its lines or without;
// what the requests before it have left to pay; or nothing but its number. All of them mean one order, and the records say
// what that costs before any discount. So what is read here is the same for answers, changes, returns and sums.
//
// An order that costs more by now has what was added at its full price. One that costs less is changed first, together with
// its codes (order_change.go): else a code for a tenth would have taken a tenth of goods that nobody bought.

// boughtOrder is what was bought, by the redemptions that stand.
type boughtOrder struct {
	on       *RedeemedOn // says it; the newest redemption where none stands
	order    wire.Order  // its lines and amount, without what came back
	whole    int64       // the same amount with that
	returned bool
	taken    []int64 // off it, by then, for each request, and by all discounts
}

// bought reads it. An order that nothing was redeemed on has none.
func (o *ShopOrder) bought() (b boughtOrder, err error) {
	var sale *storedOrder
	var taken, discounts int64
	for i := range o.Redemptions {
		on := &o.Redemptions[i]
		s, err := SaleOf(on.G, on.Rec.ID, on.Rec.Project)
		if err != nil {
			return b, err
		}
		if s == nil {
			continue
		}
		off, ofCards, err := on.takes(s)
		if err != nil {
			return b, err
		}
		if on.Over != (Moment{}) || !s.has || len(s.children) == 0 {
			continue
		}
		taken, discounts = taken+off, discounts+off-ofCards
		b.taken = append(b.taken, taken)
		if sale == nil || compareSales(&soldOnOrder{storedOrder: s}, &soldOnOrder{storedOrder: sale}) >= 0 {
			sale, b.on = s, on
		}
	}
	if sale == nil {
		if n := len(o.Redemptions); n > 0 {
			b.on = &o.Redemptions[n-1]
		}
		return b, nil
	}
	b.order = wire.Order{Items: sale.bought(), Amount: wire.Some(sale.Order.Amount)}
	b.whole, b.taken = sale.Order.Amount, append(b.taken, discounts)
	cost, err := returnedGoods(o) // also where no code has given anything back for them
	if b.returned = cost > 0; b.returned && err == nil {
		err = o.leaveReturned(&b.order, cost)
	}
	return b, err
}

// takes is what stands of a redemption, without what the units cost that its codes have added, and how much of that cards
// have paid.
func (r *RedeemedOn) takes(s *storedOrder) (off, ofCards int64, err error) {
	ended, over := 0, Moment{}
	for k := range s.children {
		var rec shard.Record
		red := &s.children[k]
		if _, err := NewestRollback(r.G, red, &rec); err != nil {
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
		r.Over = over
	}
	return off, ofCards, nil
}

// isLeft reports an amount that an answer has said is left to pay of what the order costs.
func (b *boughtOrder) isLeft(amount, of int64) bool {
	return slices.ContainsFunc(b.taken, func(off int64) bool { return amount == max(of-off, 0) })
}

// meant is the order that a request means which says this of it; nil for what it says. isLess: it costs less than what was
// redeemed on, and is not what is left of that.
func (b *boughtOrder) meant(said *wire.Order) (as *wire.Order, isLess bool) {
	same := len(said.Items) == 0 || len(b.order.Items) == 0 || areSameGoods(said.Items, b.order.Items)
	amount, priced := saidAmount(said), said.Amount.Set || len(said.Items) > 0 && !lacksPrice(said.Items)
	beside := !said.Amount.Set && amount == saidAmount(&wire.Order{Items: b.order.Items})
	now := b.order.Amount.Value
	own := *said
	switch {
	case priced && amount == now && len(said.Items) > 0:
		return nil, false
	case same && (!priced || amount == now || amount == b.whole || beside || b.isLeft(amount, now)):
		if own.Amount = b.order.Amount; len(b.order.Items) > 0 {
			own.Items = b.order.Items
		}
	case !priced:
		return nil, false
	case amount < now || b.returned:
		return nil, true
	case len(said.Items) == 0:
		own.Items = b.order.Items
	default:
		return nil, false
	}
	return &own, false
}

// areSameGoods compares what was bought, at whatever price.
func areSameGoods(a, b []wire.OrderItem) bool {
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

const costsLess = "The order total has dropped since an earlier redemption. First recalculate its " +
	"codes with POST /v1/orders/{id}/changes, or send either the full total or the exact balance due"

// followBought finds out which order the request means.
func (ld *loader) followBought(o *ShopOrder, b *boughtOrder) {
	if b.whole == 0 || ld.listed() != nil || !ld.meansBought(o) {
		return
	}
	ev := newEvaluation(&ld.input) // completes the lines from the catalog
	defer ev.release()
	meant, isLess := b.meant(ev.order)
	if isLess && !ld.quote { // whoever asks what a code would give may ask for another order
		// A project of v1.1.0 may say a part of what is left.
		ld.paid.isLess = EvaluationOf(ld.project) >= wire.EvaluationOfGoods || len(ev.order.Items) > 0 || saidAmount(ev.order) > b.order.Amount.Value-slices.Max(b.taken)
	}
	if meant != nil && ld.orderBytes+len(ld.req.Metadata)+len(ld.req.TrackingID)+len(wire.AppendItems(nil, meant.Items)) > coupon.KeptBytesMax {
		meant.Items = ld.req.Order.Items // more could not be kept with the redemption
	}
	ld.paid.meant = meant
}

// meansBought reports whether the request may mean what was redeemed on. A validation asks for its own codes anew, and a
// discount of v1.1.0 is computed from what the request says.
func (ld *loader) meansBought(o *ShopOrder) bool {
	for i := range ld.Codes {
		if d := ld.Codes[i].discount; d != nil && !d.OfGoods {
			return false
		}
	}
	return !ld.quote || !slices.ContainsFunc(o.Redemptions, func(on RedeemedOn) bool {
		s, err := SaleOf(on.G, on.Rec.ID, on.Rec.Project)
		return err != nil || s != nil && slices.ContainsFunc(s.children, func(red shard.Record) bool { return ld.named(&red) != nil })
	})
}

// withReturned is what a shop means that writes an order down as it is after a return: the order has the goods that came back,
// and says so. Else they would be left out twice.
func (o *ShopOrder) withReturned(req *wire.OrderPut) (*wire.OrderPut, error) {
	if len(req.Items) == 0 && !req.Amount.Set {
		return req, nil
	}
	b, err := o.bought()
	if err != nil || !b.returned {
		return req, err
	}
	kept := len(req.Items) == 0 || areSameGoods(req.Items, b.order.Items)
	if !kept || req.Amount.Or(b.order.Amount.Value) != b.order.Amount.Value {
		return req, nil
	}
	own := wire.OrderPut{Order: req.Order, Customer: req.Customer, Copied: req.Copied, Past: req.Past}
	own.Items, own.Amount = nil, wire.Opt[int64]{}
	return &own, nil
}

// writtenAs is what a shop means that writes an order down with what the customer has paid, as its amount: the order costs
// what it did.
func (o *ShopOrder) writtenAs(req *wire.OrderPut) (*wire.OrderPut, error) {
	if !req.Amount.Set || len(o.Redemptions) == 0 {
		return req, nil
	}
	b, err := o.bought()
	if err != nil || !b.order.Amount.Set {
		return req, err
	}
	whole, lines := b.whole, b.order.Items
	if o.Sale != nil {
		if lines, whole, err = o.written(); err != nil {
			return req, err
		}
	}
	amount := req.Amount.Value
	if amount >= whole || !b.isLeft(amount, whole-(b.whole-b.order.Amount.Value)) ||
		len(req.Items) > 0 && (!areSameGoods(req.Items, lines) || amount == saidAmount(&wire.Order{Items: req.Items})) {
		return req, nil
	}
	own := *req
	own.Amount = wire.Some(whole)
	return &own, nil
}
