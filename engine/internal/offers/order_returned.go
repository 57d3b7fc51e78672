package offers

import (
	"errors"
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// eachReturn shows the newest return of each redemption of an order as it is now, and all that came back until then.
func (o *ShopOrder) eachReturn(show func(g *core.ShardGroup, back *shard.Record, done *returned) error) error {
	bare := coupon.ID{}
	for i := range o.Redemptions {
		on := &o.Redemptions[i]
		if o.isGivenUp(i) {
			continue
		}
		sold, err := on.soldNow()
		if err != nil {
			return err
		}
		if sold == nil || sold.ID == bare {
			continue // the order is without them by now
		}
		if sold != &on.Rec {
			bare = sold.ID
		}
		var back shard.Record
		if found, err := NewestReversal(on.G, shard.KindReturn, sold, &back); err != nil {
			return err
		} else if !found || o.isChangedSince(&back) {
			continue
		}
		done, err := ReturnedBy(&back)
		if err == nil {
			err = show(on.G, &back, &done)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// isGivenUp reports a redemption that was rolled back before the order was placed again: what came back of it is no part of
// the order as it is now.
func (o *ShopOrder) isGivenUp(at int) bool {
	on := &o.Redemptions[at]
	return on.Over != (Moment{}) && !on.Replaced && slices.ContainsFunc(o.Redemptions[at+1:], func(next RedeemedOn) bool {
		return !IsChange(&next.Rec) && o.IsPlacedAgain(&next.Rec)
	})
}

// isChangedSince reports a return whose goods a change has left out since. Its record may be that of a redemption which was rolled
// back, and so was not replaced.
func (o *ShopOrder) isChangedSince(back *shard.Record) bool {
	return slices.ContainsFunc(o.Redemptions, func(next RedeemedOn) bool { return IsChange(&next.Rec) && MomentOf(back).IsBefore(&next.Rec) })
}

// soldNow is the record of which goods come back: that of the redemption or, if a change took all codes off the order, of the
// change. nil where another redemption has its place.
func (r *RedeemedOn) soldNow() (*shard.Record, error) {
	if r.read && !r.Replaced {
		return &r.Rec, nil
	}
	next, err := nextOf(r.G, r.Rec.ID, true)
	if err != nil || next == (coupon.ID{}) {
		return &r.Rec, err
	}
	rec := new(shard.Record)
	if ok, err := Event(r.G, next, rec); !ok {
		return nil, errors.Join(node.ErrHistory, err)
	}
	if rec.Kind != shard.KindOrder || len(shard.Children(nil, rec)) > 0 {
		return nil, nil
	}
	return rec, nil
}

// returnedGoods is what the goods of an order cost that came back: the money that was refunded for them, and what codes and
// cards had taken off them.
func returnedGoods(o *ShopOrder) (cost int64, err error) {
	err = o.eachReturn(func(_ *core.ShardGroup, _ *shard.Record, done *returned) error {
		cost += done.Sum.Total()
		for _, off := range done.Sum.Steps {
			cost += off
		}
		return nil
	})
	return cost, err
}

// returnedUnits are units of a line that came back.
type returnedUnits struct {
	of    *promo.Item
	units int64
	line  int // of the order as it was redeemed on
	sold  *storedOrder
}

// returnedLines are the units that came back of an order as it is now. rest: so did what no line names.
func returnedLines(o *ShopOrder) (lines []returnedUnits, rest bool, err error) {
	err = o.eachReturn(func(g *core.ShardGroup, back *shard.Record, done *returned) error {
		s, err := saleOfReturn(g, back)
		if err != nil || s == nil {
			return errors.Join(node.ErrHistory, err)
		}
		rest = rest || done.Sum.Rest
		for line := range s.Order.Items {
			if line < len(done.Sum.Units) && done.Sum.Units[line] > 0 {
				lines = append(lines, returnedUnits{&s.Order.Items[line], done.Sum.Units[line], line, s})
			}
		}
		return nil
	})
	return lines, rest, err
}

// from finds the line of the order that units came back of. False for none: a code had added it.
func (r *returnedUnits) from(lines int, line func(i int) *wire.OrderItem) (found int, ok bool) {
	return lineLike(r.of, lines, func(i int) promo.Item { return toItem(line(i)) })
}

// lineLike finds the line that an order had in another form of it: of several lines of the product the one that is as it was,
// else one at the same price, else the first.
func lineLike(was *promo.Item, lines int, line func(i int) promo.Item) (found int, ok bool) {
	found = -1
	best := 0
	for i := range lines {
		it, likeness := line(i), 1
		if !it.IsSame(was) {
			continue
		}
		if it.IsAtPriceOf(was) {
			likeness++
		}
		if it.Quantity == was.Quantity && costOf(&it) == costOf(was) {
			likeness++
		}
		if likeness > best {
			found, best = i, likeness
		}
	}
	return found, found >= 0
}

// showReturned says of each line how much of it came back.
func showReturned(o *ShopOrder, lines []wire.OrderItemCalculated) error {
	returned, _, err := returnedLines(o)
	for i := range returned {
		r := &returned[i]
		if k, ok := r.from(len(lines), func(i int) *wire.OrderItem { return &lines[i].OrderItem }); ok {
			line := &lines[k].OrderItem
			line.ReturnedQuantity = wire.Some(min(line.ReturnedQuantity.Or(0)+r.units, max(line.Quantity.Or(1), 1)))
		}
	}
	return err
}

// withoutReturned are lines less what they say came back.
func withoutReturned(items []wire.OrderItem) []wire.OrderItem {
	left := make([]wire.OrderItem, 0, len(items))
	for i := range items {
		if it, some := lessUnits(items[i], items[i].ReturnedQuantity.Or(0)); some {
			left = append(left, it)
		}
	}
	return left
}

// lessUnits is a line without some of its units; false if none is left.
func lessUnits(line wire.OrderItem, gone int64) (wire.OrderItem, bool) {
	line.ReturnedQuantity = wire.Opt[int64]{}
	it := toItem(&line)
	if gone == 0 {
		return line, true
	}
	if gone >= it.Quantity {
		return line, false
	}
	line.Quantity = wire.Some(it.Quantity - gone)
	if it.HasAmount {
		rest, _ := coupon.MulDivHalfUp(it.Amount, it.Quantity-gone, it.Quantity)
		line.Amount = wire.Some(rest)
	}
	return line, true
}

// EachCode shows the redemption of each code of an order, what of it was given back, and whether any of it stands.
func (o *ShopOrder) EachCode(show func(red *shard.Record, back int64, stands bool) error) error {
	for i := range o.Redemptions {
		r := &o.Redemptions[i]
		codes := []coupon.ID{r.Rec.ID}
		if r.Rec.Kind == shard.KindOrder {
			codes = shard.Children(nil, &r.Rec)
		}
		for _, id := range codes {
			var red, back shard.Record
			if ok, err := Event(r.G, id, &red); !ok {
				return errors.Join(node.ErrHistory, err)
			}
			if _, err := NewestRollback(r.G, &red, &back); err != nil {
				return err
			}
			if by, ok := back.Replaced(); ok && by.Next != (coupon.ID{}) {
				continue // the order was changed, and what has its place is there
			}
			if err := show(&red, back.Applied, back.Flags&shard.RecordEnd == 0); err != nil {
				return err
			}
		}
	}
	return nil
}
