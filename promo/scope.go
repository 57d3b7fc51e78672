package promo

import "slices"

// A Scope comes from a validation rule and narrows, but never widens, a discount's own targets. A
// whole-order discount then applies to the scoped lines together:
//
//	10 % off except wine: 40.00 of cheese and 60.00 of wine get 4.00 off

// Scope selects the lines and units that a validation rule allows to be discounted.
type Scope struct {
	Included []Selection
	// Others also includes lines that no selection matches.
	Others bool
	// Excluded overrides all inclusions.
	Excluded []Target
}

// Selection selects units of the lines matched by one rule entry.
type Selection struct {
	// Of holds the entry's target, followed in a redemption by the catalog's matches.
	Of    []Target
	Order SelectionOrder
	// LineUnits caps the units of each line, Units those of all together; 0 is no cap.
	LineUnits, Units int64
}

// SelectionOrder determines which lines are selected, and in what order. Values are persisted:
// never renumber, only append.
type SelectionOrder uint8

const (
	SelectEvery         SelectionOrder = 0 // all, in line order
	SelectCheapest      SelectionOrder = 1 // only the line with the lowest unit price
	SelectDearest       SelectionOrder = 2
	SelectCheapestFirst SelectionOrder = 3 // all, cheapest first
	SelectDearestFirst  SelectionOrder = 4
)

// names reports whether any selection matches the line.
func (s *Scope) names(it *Item) bool {
	return slices.ContainsFunc(s.Included, func(selection Selection) bool { return anyMatches(selection.Of, it) })
}

// has reports whether the line is in scope.
func (s *Scope) has(it *Item) bool { return (s.Others || s.names(it)) && !s.excludes(it) }

// excludes treats unknown collection membership as excluded.
func (s *Scope) excludes(it *Item) bool {
	return slices.ContainsFunc(s.Excluded, func(t Target) bool {
		return t.matches(it) || t.Collection && it.Known != nil && it.Known.In(t.ID) == Unknown
	})
}

// inScope reports whether the discount and all its scopes cover the line. A scope can explicitly
// include shipping.
func (d *Discount) inScope(it *Item) bool {
	named := false
	for i := range d.Scopes {
		if !d.Scopes[i].has(it) {
			return false
		}
		named = named || it.role() == RoleShipping && d.Scopes[i].names(it)
	}
	return d.targets(it) || named && len(d.ApplicableTo) == 0
}

// narrow restricts the parts to the selected units.
func (s *Scope) narrow(o *Order, r *Result) {
	units := make([]int64, len(r.parts))
	for i, p := range r.parts {
		if !s.names(r.item(o, p.line)) {
			units[i] = p.units
		}
	}
	for i := range s.Included {
		s.Included[i].take(o, r, units)
	}
	for i := range r.parts {
		r.parts[i].units = units[i]
	}
	r.parts = slices.DeleteFunc(r.parts, func(p part) bool { return p.units == 0 })
}

// take raises each entry of units to the number that s selects.
func (s *Selection) take(o *Order, r *Result, units []int64) {
	var indexes []int
	for i, p := range r.parts {
		if anyMatches(s.Of, r.item(o, p.line)) {
			indexes = append(indexes, i)
		}
	}
	if s.Order != SelectEvery {
		slices.SortStableFunc(indexes, func(a, b int) int {
			if s.Order == SelectDearest || s.Order == SelectDearestFirst {
				a, b = b, a
			}
			return comparePrices(&r.Lines[r.parts[a].line], &r.Lines[r.parts[b].line])
		})
	}
	if s.Order == SelectCheapest || s.Order == SelectDearest {
		indexes = indexes[:min(len(indexes), 1)]
	}
	left := s.Units
	for _, i := range indexes {
		n := minLimit(r.parts[i].units, s.LineUnits)
		if s.Units != 0 {
			n = min(n, left)
			left -= n
		}
		units[i] = max(units[i], n)
	}
}

// asPartsDiscount converts a whole-order discount to an amount over the selected parts, as if they were the
// entire order.
func (d *Discount) asPartsDiscount(r *Result) *Discount {
	return &Discount{Kind: Amount, Effect: ApplyToItemsProportionally, AmountOff: d.amountOff(r, r.partsCost()), OfGoods: d.OfGoods}
}

// resolveScopes is resolveTargets for scopes.
func (d *Discount) resolveScopes(items []Item) []Scope {
	scopes := slices.Clone(d.Scopes)
	for i := range scopes {
		scopes[i].Excluded = withoutPositional(scopes[i].Excluded, items)
		s, input := &scopes[i], scopes[i]
		s.Included = slices.Clone(s.Included)
		for k := range s.Included {
			s.Included[k].Of = d.resolveTargets(s.Included[k].Of, items)
		}
		for line, it := range items {
			plain := it
			if plain.Known = nil; input.excludes(&it) && !s.excludes(&plain) {
				s.Excluded = append(slices.Clip(s.Excluded), d.targetAmong(items, line, input.excludes))
			}
		}
	}
	return scopes
}

func (s *Scope) describe() string {
	var named []Target
	for i := range s.Included {
		if !s.Others {
			named = append(named, s.Included[i].Of...)
		}
	}
	if len(s.Excluded) == 0 {
		return describeTargets(named)
	}
	return describeTargets(named) + ", but not " + describeTargets(s.Excluded)
}
