package orderstate

import (
	"errors"
	"slices"
	"sync"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// renderAddedUnits adds the free units of the order's other requests to out. v1.1.0 discounts are
// excluded.
func (o *ShopOrder) renderAddedUnits(out *wire.OrderCalculated, shown *RedeemedOn) error {
	own := slices.Clone(out.Items)
	for i := range o.Redemptions {
		on := &o.Redemptions[i]
		if on == shown || on.EndedAt != (domain.Moment{}) {
			continue
		}
		s, err := on.sale()
		if err != nil || s == nil {
			return errors.Join(node.ErrHistory, err)
		}
		renderFinal := sync.OnceValues(func() (*wire.OrderCalculated, error) {
			order, _, err := render.OrderFor(nil, on.Group, &on.Rec)
			return order, err
		})
		for k := range s.Steps {
			if d := s.Steps[k].Discount; d == nil || !d.OfGoods || s.CostOfAdded(k, own, true) == 0 {
				continue
			}
			then, err := renderFinal()
			if err != nil || then == nil {
				return errors.Join(node.ErrHistory, err)
			}
			for _, units := range s.AddedBy(k) {
				if units.IsUnlisted(own) && units.Line < len(then.Items) {
					units.AddTo(out, then.Items[units.Line])
				}
			}
		}
	}
	return nil
}

// unlistedDiscount returns the discount on added units that lines lack.
func (o *ShopOrder) unlistedDiscount(lines []wire.OrderItemCalculated) (sum int64, err error) {
	for i := range o.Redemptions {
		on := &o.Redemptions[i]
		s, err := on.sale()
		if err != nil || s == nil {
			return 0, errors.Join(node.ErrHistory, err)
		}
		for k := range s.Steps {
			cost := s.CostOfAdded(k, lines, true)
			if cost == 0 {
				continue
			}
			left, rolledBack, err := Refundable(on.Group, &s.Children[k], coupon.AmountMax)
			if err != nil {
				return 0, err
			}
			if rolledBack {
				continue
			}

			returned, err := o.ReturnedFreeCost(s.Children[k].ID, lines)
			if err != nil {
				return 0, err
			}
			sum += min(left, max(cost-returned, 0))
		}
	}
	return sum, nil
}

// UnlistedReturns returns the cost of returned free units that lines lack. charged are those that
// the customer keeps and pays for, because a return voided the code's condition.
func (o *ShopOrder) UnlistedReturns(lines []wire.OrderItemCalculated) (sum int64, charged []wire.OrderItem, err error) {
	err = o.eachReturn(func(g *core.ShardGroup, back *shard.Record, done *ReturnTotals) error {
		s, err := SaleOfReturn(g, back)
		if err != nil || s == nil {
			return errors.Join(node.ErrHistory, err)
		}
		for k := range s.Steps {
			lapsed := int64(0)
			if k < len(done.Sum.Steps) {
				lapsed = done.Sum.Steps[k]
			}
			var remaining []render.AddedUnits
			for _, units := range s.AddedBy(k) {
				if units.Line < len(done.Sum.Units) && units.IsUnlisted(lines) {
					gone := min(done.Sum.Units[units.Line], units.Units)
					part, _ := coupon.MulDivHalfUp(units.Cost, gone, units.Units)
					units.Units, units.Cost = units.Units-gone, units.Cost-part
					sum, lapsed, remaining = sum+part, lapsed-part, append(remaining, units)
				}
			}
			for _, units := range remaining {
				if pays := min(lapsed, units.Cost); pays > 0 {
					lapsed -= pays
					charged = append(charged, wire.OrderItem{SourceID: units.Of.SourceID, ProductID: units.Of.ProductID, SKUID: units.Of.SKUID,
						Quantity: wire.Some(units.Units), Amount: wire.Some(pays)})
				}
			}
		}
		return nil
	})
	return sum, charged, err
}

// WithoutAdded removes added free units from response lines.
func WithoutAdded(items []wire.OrderItem) []wire.OrderItem {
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
	all, bought := OrderAmount(&wire.Order{Items: o.Items}), OrderAmount(&wire.Order{Items: WithoutAdded(o.Items)})
	if o.Amount.Value < all && !IncludesAdded(o, all-bought) {
		return o.Amount.Value
	}
	return o.Amount.Value - (all - bought)
}

// AsOrdered returns a copy of an echoed order without the free units that the response added.
func AsOrdered(echoed *wire.Order) *wire.Order {
	order := *echoed
	order.Items = WithoutAdded(echoed.Items)

	if order.Amount.Set {
		order.Amount.Value = amountWithoutAdded(echoed)
	}

	return &order
}

// IncludesAdded reports whether initial_amount shows that an echoed amount includes the cost of the
// added units. The lines cannot show that if the shop's own discount puts the amount below their sum.
func IncludesAdded(o *wire.Order, cost int64) bool {
	initial, ok := o.InitialAmount.Get()

	return ok && initial >= 0 && o.Amount.Value-cost == initial
}

// ReturnedFreeCost returns the cost of the returned units that a redemption added and lines lack.
//
// Its remaining discount can exceed the cost of the others. If a free unit and a purchased one of
// 60.00 share a line, a KEEP return refunds their average, which leaves 30.00 off the purchased unit.
func (o *ShopOrder) ReturnedFreeCost(redemption coupon.ID, lines []wire.OrderItemCalculated) (cost int64, err error) {
	err = o.eachReturn(func(g *core.ShardGroup, rec *shard.Record, done *ReturnTotals) error {
		sold, err := SaleOfReturn(g, rec)
		if err != nil || sold == nil {
			return errors.Join(node.ErrHistory, err)
		}

		returned := slices.Clone(done.Sum.Units)

		for step := range sold.Steps {
			for _, added := range sold.AddedBy(step) {
				if added.Line >= len(returned) || !added.IsUnlisted(lines) {
					continue
				}

				units := min(returned[added.Line], added.Units)
				returned[added.Line] -= units

				if sold.Children[step].ID == redemption {
					share, _ := coupon.MulDivHalfUp(added.Cost, units, added.Units) // at most added.Cost
					cost += share
				}
			}
		}

		return nil
	})

	return cost, err
}

// unitsIn returns how many of the returned units belong to lines. Free units that a code added to a
// purchased line count as returned first, and lines may lack them.
func (r *ReturnedUnits) unitsIn(lines []wire.OrderItemCalculated) int64 {
	units := r.Units

	for step := range r.Sold.Steps {
		for _, added := range r.Sold.AddedBy(step) {
			if added.Line == r.Line && added.IsUnlisted(lines) {
				units -= added.Units
			}
		}
	}

	return max(units, 0)
}

// Purchased returns how many of the returned units no code had added.
func (r *ReturnedUnits) Purchased() int64 { return r.unitsIn(nil) }

// AsCalculated converts the lines of a request, without adding any amounts.
func AsCalculated(items []wire.OrderItem) []wire.OrderItemCalculated {
	lines := make([]wire.OrderItemCalculated, len(items))
	for i := range lines {
		lines[i].OrderItem = items[i]
	}

	return lines
}
