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

// A code can add free units to an order. Their cost is part of its discount, but part of the order
// amount only if the lines list them, which those of the shop or other requests may not.

// addedUnits are free units that a step added.
type addedUnits struct {
	of          promo.Item
	line        int
	units, cost int64
	ordered     int64 // purchased units of the same item
}

func (s *storedOrder) addedBy(step int) (all []addedUnits) {
	for _, u := range s.Steps[step].Units {
		if u.Added == 0 {
			continue
		}
		one := addedUnits{of: u.New, line: u.Line, units: u.Added, cost: u.Cost}
		if u.Line < len(s.Order.Items) {
			one.of = s.Order.Items[u.Line]
		}
		for i := range s.Order.Items {
			if s.Order.Items[i].IsSame(&one.of) {
				one.ordered += s.Order.Items[i].Quantity
			}
		}
		all = append(all, one)
	}
	return all
}

// isUnlisted reports whether lines lack the added units.
func (a *addedUnits) isUnlisted(lines []wire.OrderItemCalculated) bool {
	var exists int64
	for i := range lines {
		if it := toItem(&lines[i].OrderItem); it.IsSame(&a.of) {
			exists += it.Quantity
		}
	}
	return exists < a.ordered+a.units
}

// costOfAdded returns the cost of a step's added units; if beside is set, only of those that lines
// lack.
func (s *storedOrder) costOfAdded(step int, lines []wire.OrderItemCalculated, beside bool) (cost int64) {
	for _, one := range s.addedBy(step) {
		if !beside || one.isUnlisted(lines) {
			cost += one.cost
		}
	}
	return cost
}

// renderAddedUnits adds the free units of the order's other requests to out. v1.1.0 discounts are
// excluded.
func (o *ShopOrder) renderAddedUnits(out *wire.OrderCalculated, shown *RedeemedOn) error {
	own := slices.Clone(out.Items)
	for i := range o.Redemptions {
		on := &o.Redemptions[i]
		if on == shown || on.EndedAt != (Moment{}) {
			continue
		}
		s, err := SaleOf(on.Group, on.Rec.ID, on.Rec.Project)
		if err != nil || s == nil {
			return errors.Join(node.ErrHistory, err)
		}
		for k := range s.Steps {
			if d := s.Steps[k].Discount; d == nil || !d.OfGoods || s.costOfAdded(k, own, true) == 0 {
				continue
			}
			then, _, err := orderFor(nil, on.Group, &on.Rec)
			if err != nil || then == nil {
				return errors.Join(node.ErrHistory, err)
			}
			for _, one := range s.addedBy(k) {
				if one.isUnlisted(own) && one.line < len(then.Items) {
					one.addTo(out, then.Items[one.line])
				}
			}
		}
	}
	return nil
}

// addTo adds the units to out. line is their line in the original response.
func (a *addedUnits) addTo(out *wire.OrderCalculated, line wire.OrderItemCalculated) {
	at := slices.IndexFunc(out.Items, func(l wire.OrderItemCalculated) bool { it := toItem(&l.OrderItem); return it.IsSame(&a.of) })
	if at < 0 {
		line.Quantity, line.Amount, line.InitialQuantity, line.InitialAmount = wire.Some[int64](0), wire.Some[int64](0), wire.Opt[int64]{}, wire.Opt[int64]{}
		at, out.Items = len(out.Items), append(out.Items, line)
	}
	l := &out.Items[at]
	if !l.InitialQuantity.Set {
		l.InitialQuantity, l.InitialAmount = wire.Some(l.Quantity.Or(1)), l.Amount
	}
	l.Quantity, l.Amount = wire.Some(l.Quantity.Or(1)+a.units), wire.Some(l.Amount.Value+a.cost)
	out.Amount += a.cost
}

// unlistedDiscount returns the discount on added units that lines lack.
func (o *ShopOrder) unlistedDiscount(lines []wire.OrderItemCalculated) (sum int64, err error) {
	for i := range o.Redemptions {
		on := &o.Redemptions[i]
		s, err := SaleOf(on.Group, on.Rec.ID, on.Rec.Project)
		if err != nil || s == nil {
			return 0, errors.Join(node.ErrHistory, err)
		}
		for k := range s.Steps {
			cost := s.costOfAdded(k, lines, true)
			if cost == 0 {
				continue
			}
			left, over, err := refundable(on.Group, &s.children[k], coupon.AmountMax)
			if err != nil {
				return 0, err
			}
			if !over {
				sum += min(left, cost)
			}
		}
	}
	return sum, nil
}

// unlistedReturns returns the cost of returned free units that lines lack. charged are those that
// the customer keeps and pays for, because a return voided the code's condition.
func (o *ShopOrder) unlistedReturns(lines []wire.OrderItemCalculated) (sum int64, charged []wire.OrderItem, err error) {
	err = o.eachReturn(func(g *core.ShardGroup, back *shard.Record, done *returnTotals) error {
		s, err := saleOfReturn(g, back)
		if err != nil || s == nil {
			return errors.Join(node.ErrHistory, err)
		}
		for k := range s.Steps {
			lapsed := int64(0)
			if k < len(done.Sum.Steps) {
				lapsed = done.Sum.Steps[k]
			}
			var remaining []addedUnits
			for _, one := range s.addedBy(k) {
				if one.line < len(done.Sum.Units) && one.isUnlisted(lines) {
					gone := min(done.Sum.Units[one.line], one.units)
					part, _ := coupon.MulDivHalfUp(one.cost, gone, one.units)
					one.units, one.cost = one.units-gone, one.cost-part
					sum, lapsed, remaining = sum+part, lapsed-part, append(remaining, one)
				}
			}
			for _, one := range remaining {
				if pays := min(lapsed, one.cost); pays > 0 {
					lapsed -= pays
					charged = append(charged, wire.OrderItem{SourceID: one.of.SourceID, ProductID: one.of.ProductID, SKUID: one.of.SKUID,
						Quantity: wire.Some(one.units), Amount: wire.Some(pays)})
				}
			}
		}
		return nil
	})
	return sum, charged, err
}

// withoutAdded removes added free units from response lines.
func withoutAdded(items []wire.OrderItem) []wire.OrderItem {
	requested := make([]wire.OrderItem, 0, len(items))
	for _, it := range items {
		if initial, ok := it.InitialQuantity.Get(); ok && initial < it.Quantity.Or(1) {
			if initial == 0 {
				continue
			}
			it.Quantity = wire.Some(initial)
			if it.Amount.Set && it.InitialAmount.Set {
				it.Amount = it.InitialAmount
			}
		}
		requested = append(requested, it)
	}
	return requested
}

// amountWithoutAdded returns the amount without added units, which o.Amount may already exclude.
func amountWithoutAdded(o *wire.Order) int64 {
	all, bought := orderAmount(&wire.Order{Items: o.Items}), orderAmount(&wire.Order{Items: withoutAdded(o.Items)})
	if o.Amount.Value < all {
		return o.Amount.Value
	}
	return o.Amount.Value - (all - bought)
}
