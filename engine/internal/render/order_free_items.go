package render

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/wire"
)

// A code can add free units to an order. Their cost is part of its discount, but part of the order
// amount only if the lines list them, which those of the shop or other requests may not.

// AddedUnits are free units that a step added.
type AddedUnits struct {
	Of          promo.Item
	Line        int
	Units, Cost int64
	ordered     int64 // purchased units of the same item
}

func (s *StoredOrder) AddedBy(step int) (all []AddedUnits) {
	for _, u := range s.Steps[step].Units {
		if u.Added == 0 {
			continue
		}
		units := AddedUnits{Of: s.itemOn(u.Line), Line: u.Line, Units: u.Added, Cost: u.Cost}
		for i := range s.Order.Items {
			if s.Order.Items[i].IsSame(&units.Of) {
				units.ordered += s.Order.Items[i].Quantity
			}
		}
		all = append(all, units)
	}
	return all
}

// itemOn returns the item of a line. Only the step that added a line stores its item.
func (s *StoredOrder) itemOn(line int) promo.Item {
	if line < len(s.Order.Items) {
		return s.Order.Items[line]
	}

	for i := range s.Steps {
		for _, u := range s.Steps[i].Units {
			if u.Line == line {
				return u.New
			}
		}
	}

	return promo.Item{}
}

// IsUnlisted reports whether lines lack the added units.
func (a *AddedUnits) IsUnlisted(lines []wire.OrderItemCalculated) bool {
	var exists int64
	for i := range lines {
		if it := domain.ToItem(&lines[i].OrderItem); it.IsSame(&a.Of) {
			exists += it.Quantity
		}
	}
	return exists < a.ordered+a.Units
}

// CostOfAdded returns the cost of a step's added units; if beside is set, only of those that lines
// lack.
func (s *StoredOrder) CostOfAdded(step int, lines []wire.OrderItemCalculated, beside bool) (cost int64) {
	for _, units := range s.AddedBy(step) {
		if !beside || units.IsUnlisted(lines) {
			cost += units.Cost
		}
	}
	return cost
}

// AddTo adds the units to out. line is their line in the original response.
func (a *AddedUnits) AddTo(out *wire.OrderCalculated, line wire.OrderItemCalculated) {
	at := slices.IndexFunc(out.Items, func(l wire.OrderItemCalculated) bool { it := domain.ToItem(&l.OrderItem); return it.IsSame(&a.Of) })
	if at < 0 {
		line.Quantity, line.Amount, line.InitialQuantity, line.InitialAmount = wire.Some[int64](0), wire.Some[int64](0), wire.Opt[int64]{}, wire.Opt[int64]{}
		at, out.Items = len(out.Items), append(out.Items, line)
	}
	l := &out.Items[at]
	if !l.InitialQuantity.Set {
		l.InitialQuantity, l.InitialAmount = wire.Some(l.Quantity.Or(1)), l.Amount
	}
	l.Quantity, l.Amount = wire.Some(l.Quantity.Or(1)+a.Units), wire.Some(l.Amount.Value+a.Cost)
	out.Amount += a.Cost
}
