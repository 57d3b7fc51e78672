package orderstate

import (
	"errors"
	"sync"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// renderAddedUnits adds the free units of the order's other requests to out. v1.1.0 discounts are
// excluded.
func (o *ShopOrder) renderAddedUnits(out *wire.OrderCalculated, shown *RedeemedOn) error {
	own := LinesAsOrdered(out.Items)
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
func (svc *Service) unlistedDiscount(o *ShopOrder, lines []wire.OrderItemCalculated) (sum int64, err error) {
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
			left, err := svc.remainingDiscount(on, &s.Children[k])
			if err != nil {
				return 0, err
			}

			settled, err := o.settledFreeCost(s.Children[k].ID, lines)
			if err != nil {
				return 0, err
			}
			sum += min(left, max(cost-settled, 0))
		}
	}
	return sum, nil
}

// remainingDiscount returns a redemption's discount, less its rollbacks up to on.Until.
func (svc *Service) remainingDiscount(on *RedeemedOn, redemption *shard.Record) (int64, error) {
	var rollback shard.Record

	switch found, err := svc.lastRollback(on, redemption, &rollback); {
	case !found:
		return redemption.Applied, err
	case rollback.Flags&shard.RecordEnd != 0:
		return 0, err
	default:
		return redemption.Applied - rollback.Applied, err
	}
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

// LinesAsOrdered is WithoutAdded for calculated lines, of which it keeps only the request's fields.
func LinesAsOrdered(lines []wire.OrderItemCalculated) []wire.OrderItemCalculated {
	items := make([]wire.OrderItem, len(lines))
	for i := range lines {
		items[i] = lines[i].OrderItem
	}

	return AsCalculated(WithoutAdded(items))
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
