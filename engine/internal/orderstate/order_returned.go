package orderstate

import (
	"errors"
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// eachReturn visits the latest return of each current redemption, with its cumulative totals.
func (o *ShopOrder) eachReturn(show func(g *core.ShardGroup, back *shard.Record, done *ReturnTotals) error) error {
	bare := coupon.ID{}
	for i := range o.Redemptions {
		on := &o.Redemptions[i]
		if o.isAbandoned(i) {
			continue
		}
		sold, err := on.currentSale()
		if err != nil {
			return err
		}
		if sold == nil || sold.ID == bare {
			continue // a change has removed those items
		}
		if sold != &on.Rec {
			bare = sold.ID
		}
		last, err := o.CurrentReturn(on, sold)
		if last != nil {
			err = show(on.Group, &last.Record, &last.Totals)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// isAbandoned reports whether a redemption was rolled back before the order was placed again. Its
// returns then no longer count.
func (o *ShopOrder) isAbandoned(at int) bool {
	on := &o.Redemptions[at]
	return on.EndedAt != (domain.Moment{}) && !on.Replaced && slices.ContainsFunc(o.Redemptions[at+1:], func(next RedeemedOn) bool {
		return !IsChange(&next.Rec) && o.IsPlacedAgain(&next.Rec)
	})
}

// IsChangedSince reports whether a change followed a return. The return's redemption may have been
// rolled back instead of replaced.
func (o *ShopOrder) IsChangedSince(back *shard.Record) bool {
	return slices.ContainsFunc(o.Redemptions, func(next RedeemedOn) bool { return IsChange(&next.Rec) && domain.MomentOf(back).IsBefore(&next.Rec) })
}

// currentSale returns the record that returns refer to: the redemption, or a change that removed all
// codes. It returns nil if another redemption replaced r.
func (r *RedeemedOn) currentSale() (*shard.Record, error) {
	if r.read && !r.Replaced {
		return &r.Rec, nil
	}
	next, err := NextReplacement(r.Group, r.Rec.ID, true)
	if err != nil || next == (coupon.ID{}) {
		return &r.Rec, err
	}
	rec := new(shard.Record)
	if ok, err := domain.Event(r.Group, next, rec); !ok {
		return nil, errors.Join(node.ErrHistory, err)
	}
	if rec.Kind != shard.KindOrder || len(rec.Members()) > 0 {
		return nil, nil
	}
	return rec, nil
}

// ReturnedCost returns the cost of the returned items: refunds plus their share of discounts and
// card payments.
func ReturnedCost(o *ShopOrder) (cost int64, err error) {
	err = o.eachReturn(func(_ *core.ShardGroup, _ *shard.Record, done *ReturnTotals) error {
		cost += done.Sum.Total()
		for _, off := range done.Sum.Steps {
			cost += off
		}
		return nil
	})
	return cost, err
}

type ReturnedUnits struct {
	Of    *promo.Item
	Units int64
	Line  int // in the order as redeemed
	Sold  *render.StoredOrder
}

// ReturnedLines lists the current order's returned units. rest reports that charges outside the
// lines were returned too.
func ReturnedLines(o *ShopOrder) (lines []ReturnedUnits, rest bool, err error) {
	err = o.eachReturn(func(g *core.ShardGroup, back *shard.Record, done *ReturnTotals) error {
		s, err := SaleOfReturn(g, back)
		if err != nil || s == nil {
			return errors.Join(node.ErrHistory, err)
		}
		rest = rest || done.Sum.Rest
		for line := range s.Order.Items {
			if line < len(done.Sum.Units) && done.Sum.Units[line] > 0 {
				lines = append(lines, ReturnedUnits{&s.Order.Items[line], done.Sum.Units[line], line, s})
			}
		}
		return nil
	})
	return lines, rest, err
}

// from finds the line of the returned units. It returns false for free units.
func (r *ReturnedUnits) from(lines int, line func(i int) *wire.OrderItem) (found int, ok bool) {
	return ClosestLine(r.Of, lines, func(i int) promo.Item { return domain.ToItem(line(i)) })
}

// ClosestLine finds the line of the same product that best matches was: an identical one, then one at
// the same price, then the first.
func ClosestLine(was *promo.Item, lines int, line func(i int) promo.Item) (found int, ok bool) {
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
		if it.Quantity == was.Quantity && CostOf(&it) == CostOf(was) {
			likeness++
		}
		if likeness > best {
			found, best = i, likeness
		}
	}
	return found, found >= 0
}

func renderReturnedUnits(o *ShopOrder, lines []wire.OrderItemCalculated) error {
	returned, _, err := ReturnedLines(o)
	for i := range returned {
		r := &returned[i]
		units := r.unitsIn(lines)
		if k, ok := r.from(len(lines), func(i int) *wire.OrderItem { return &lines[i].OrderItem }); ok && units > 0 {
			line := &lines[k].OrderItem
			line.ReturnedQuantity = wire.Some(min(line.ReturnedQuantity.Or(0)+units, max(line.Quantity.Or(1), 1)))
		}
	}
	return err
}

// WithoutReturned subtracts each line's returned_quantity.
func WithoutReturned(items []wire.OrderItem) []wire.OrderItem {
	left := make([]wire.OrderItem, 0, len(items))
	for i := range items {
		if it, some := lessUnits(items[i], items[i].ReturnedQuantity.Or(0)); some {
			left = append(left, it)
		}
	}
	return left
}

// lessUnits removes units from a line. It returns false if none remain.
func lessUnits(line wire.OrderItem, gone int64) (wire.OrderItem, bool) {
	line.ReturnedQuantity = wire.Opt[int64]{}
	it := domain.ToItem(&line)
	if gone == 0 {
		return line, true
	}
	if gone >= it.Quantity {
		return line, false
	}
	line.Quantity = wire.Some(it.Quantity - gone)
	tax, _ := coupon.MulDivHalfUp(line.ExclusiveTaxAmount.Value, gone, it.Quantity) // rounded as in a return
	line.ExclusiveTaxAmount.Value -= tax
	if it.HasAmount {
		rest, _ := coupon.MulDivHalfUp(it.Amount, it.Quantity-gone, it.Quantity)
		line.Amount = wire.Some(rest)
	}
	return line, true
}

// EachCode visits each code's redemption with its rolled back amount and whether it is active.
func (o *ShopOrder) EachCode(show func(red *shard.Record, back int64, active bool) error) error {
	for i := range o.Redemptions {
		r := &o.Redemptions[i]
		codes, err := r.codes()
		if err != nil {
			return err
		}
		for k := range codes {
			red, back := &codes[k], shard.Record{}
			if _, err := domain.NewestRollback(r.Group, red, &back); err != nil {
				return err
			}
			if by, ok := back.Replaced(); ok && by.Next != (coupon.ID{}) {
				continue // its replacement is visited
			}
			if err := show(red, back.Applied, back.Flags&shard.RecordEnd == 0); err != nil {
				return err
			}
		}
	}
	return nil
}

// SubtractReturned removes returned items and their cost from o. If the lines have no prices, it
// subtracts the refund instead.
func (on *ShopOrder) SubtractReturned(o *wire.Order, givenBack int64) error {
	returned, rest, err := ReturnedLines(on)
	if err != nil {
		return err
	}
	o.Items = slices.Clone(o.Items)
	before, known := OrderAmount(&wire.Order{Items: o.Items}), len(o.Items) > 0
	beside := max(o.Amount.Value-before, 0)
	tax := totalTax(o.Items)
	listed := AsCalculated(o.Items)
	for i := range returned {
		r := &returned[i]
		k, ok := r.from(len(o.Items), func(i int) *wire.OrderItem { return &o.Items[i] })
		if !ok {
			continue // added by a code
		}
		known = known && (o.Items[k].Amount.Set || o.Items[k].Price.Set)
		if it, some := lessUnits(o.Items[k], r.unitsIn(listed)); some {
			o.Items[k] = it
		} else {
			o.Items = slices.Delete(o.Items, k, k+1)
		}
	}
	if known {
		givenBack = before - OrderAmount(&wire.Order{Items: o.Items})
		if o.Amount.Value < before { // prorate the shop's own discount
			givenBack, _ = coupon.MulDivHalfUp(givenBack, o.Amount.Value, before)
		}
		if rest {
			givenBack += max(beside-totalTax(o.Items), 0)
		} else {
			givenBack += min(tax-totalTax(o.Items), beside)
		}
	}
	o.Amount.Value = max(o.Amount.Value-givenBack, 0)
	return nil
}

// Refundable returns how much of amount a redemption can still refund, and whether it is fully rolled
// back.
func Refundable(g *core.ShardGroup, red *shard.Record, amount int64) (left int64, rolledBack bool, err error) {
	var last shard.Record
	found, err := domain.NewestRollback(g, red, &last)
	if err != nil || found && last.Flags&shard.RecordEnd != 0 {
		return 0, true, err
	}
	taken := red.Applied
	if !red.IsDiscount() {
		taken = red.Gift
	}
	if found {
		taken -= last.Applied
	}
	return min(amount, taken), false, nil
}

// NotRefundedNotice warns that a cancelled order's card payments were not refunded.
func (o *ShopOrder) NotRefundedNotice() (notice string, err error) {
	err = o.EachCode(func(red *shard.Record, _ int64, active bool) error {
		if active && red.Gift != 0 {
			notice = "Card payments for this order were not refunded. To refund one, use POST /v1/redemptions/{id}/rollback. " +
				"Set cancel_rolls_back in the project to do this automatically."
		}
		return nil
	})
	return notice, err
}
