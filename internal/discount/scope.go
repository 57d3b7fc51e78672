package discount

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

// resolveScopes is resolveTargets for scopes.
func (d *Discount) resolveScopes(items []Item, names *lineNames) []Scope {
	scopes := slices.Clone(d.Scopes)
	for i := range scopes {
		scopes[i].Excluded = withoutPositional(scopes[i].Excluded)
		s, input := &scopes[i], scopes[i]
		s.Included = slices.Clone(s.Included)
		for k := range s.Included {
			s.Included[k].Of = d.resolveTargets(s.Included[k].Of, items, names)
		}
		for line, it := range items {
			plain := it
			if plain.Known = nil; input.excludes(&it) && !s.excludes(&plain) {
				s.Excluded = append(slices.Clip(s.Excluded), d.targetAmong(items, names, line, input.excludes))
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
