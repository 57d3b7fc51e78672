package promo

import "slices"

// A validation rule may say which lines the discounts are for that follow it. That is a Scope. It narrows what a discount
// says itself, and never widens it. A discount of the whole order is then taken off those lines together.
//
//	10 % of the order, but not of the wine: of 40.00 for cheese and 60.00 for wine 4.00 are taken off

// Scope is the lines that a validation rule leaves to a discount, and how many units of each.
type Scope struct {
	Included []Selection
	// Others: lines that no selection names are discounted, too.
	Others bool
	// Excluded are not discounted, whatever includes them.
	Excluded []Target
}

// Selection is some units of the lines that one entry of a rule names.
type Selection struct {
	// Of is what the entry names. In the discount of a redemption the lines follow that the catalog found for it.
	Of    []Target
	Order SelectionOrder
	// LineUnits caps the units of each line, Units those of all together; 0 is no cap.
	LineUnits, Units int64
}

// SelectionOrder says which of the lines come first, and whether the others count. The numbers are stored in records:
// never renumber, only append.
type SelectionOrder uint8

const (
	SelectEvery         SelectionOrder = 0 // as the order has them
	SelectCheapest      SelectionOrder = 1 // only the line with the lowest price of a unit
	SelectDearest       SelectionOrder = 2
	SelectCheapestFirst SelectionOrder = 3 // all, from the lowest price on
	SelectDearestFirst  SelectionOrder = 4
)

// names reports a line that a selection is for.
func (s *Scope) names(it *Item) bool {
	return slices.ContainsFunc(s.Included, func(one Selection) bool { return anyMatches(one.Of, it) })
}

// has reports a line of which the scope may leave units.
func (s *Scope) has(it *Item) bool { return (s.Others || s.names(it)) && !s.excludes(it) }

// excludes is true, too, where nobody can tell whether the line is in a collection.
func (s *Scope) excludes(it *Item) bool {
	return slices.ContainsFunc(s.Excluded, func(t Target) bool {
		return t.matches(it) || t.Collection && it.Known != nil && it.Known.In(t.ID) == Unknown
	})
}

// isWithin reports a line that the discount and all its scopes are for. One that a scope names need not be goods.
func (d *Discount) isWithin(it *Item) bool {
	named := false
	for i := range d.Scopes {
		if !d.Scopes[i].has(it) {
			return false
		}
		named = named || it.role() == RoleShipping && d.Scopes[i].names(it)
	}
	return d.isFor(it) || named && len(d.ApplicableTo) == 0
}

// narrow leaves of the parts the units that the scope selects.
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

// take raises the units of each part to what the selection has of it.
func (s *Selection) take(o *Order, r *Result, units []int64) {
	var places []int
	for i, p := range r.parts {
		if anyMatches(s.Of, r.item(o, p.line)) {
			places = append(places, i)
		}
	}
	if s.Order != SelectEvery {
		slices.SortStableFunc(places, func(a, b int) int {
			if s.Order == SelectDearest || s.Order == SelectDearestFirst {
				a, b = b, a
			}
			return comparePrices(&r.Lines[r.parts[a].line], &r.Lines[r.parts[b].line])
		})
	}
	if s.Order == SelectCheapest || s.Order == SelectDearest {
		places = places[:min(len(places), 1)]
	}
	left := s.Units
	for _, i := range places {
		n := least(r.parts[i].units, s.LineUnits)
		if s.Units != 0 {
			n = min(n, left)
			left -= n
		}
		units[i] = max(units[i], n)
	}
}

// ofParts is a discount of the whole order as one of the parts that were chosen: it takes off them together what it
// would take off an order that has nothing else.
func (d *Discount) ofParts(r *Result) *Discount {
	var cost int64
	for i := range r.parts {
		cost += r.parts[i].cost
	}
	return &Discount{Kind: Amount, Effect: ApplyToItemsProportionally, AmountOff: d.off(r, cost), OfGoods: d.OfGoods}
}

// knownScopes is knownLines for scopes.
func (d *Discount) knownScopes(items []Item) []Scope {
	scopes := slices.Clone(d.Scopes)
	for i := range scopes {
		scopes[i].Excluded = withoutPlaces(scopes[i].Excluded, items)
		s, said := &scopes[i], scopes[i]
		s.Included = slices.Clone(s.Included)
		for k := range s.Included {
			s.Included[k].Of = d.knownLines(s.Included[k].Of, items)
		}
		for line, it := range items {
			plain := it
			if plain.Known = nil; said.excludes(&it) && !s.excludes(&plain) {
				s.Excluded = append(slices.Clip(s.Excluded), d.targetAmong(items, line, said.excludes))
			}
		}
	}
	return scopes
}

// words say which lines the scope has, for a person.
func (s *Scope) words() string {
	var named []Target
	for i := range s.Included {
		if !s.Others {
			named = append(named, s.Included[i].Of...)
		}
	}
	if len(s.Excluded) == 0 {
		return targetWords(named)
	}
	return targetWords(named) + ", but not " + targetWords(s.Excluded)
}
