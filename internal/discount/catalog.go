package discount

import (
	"cmp"
	"slices"
)

// Answer is a three-valued truth value: min is "and", max is "or", and negation is "not".
type Answer int8

// Values of Answer.
const (
	No      Answer = -1
	Unknown Answer = 0
	Yes     Answer = 1
)

// AnswerOf converts a bool to Yes or No.
func AnswerOf(yes bool) Answer {
	if yes {
		return Yes
	}
	return No
}

// Known provides catalog data for a line's product.
type Known interface {
	// In reports whether the product or SKU is in the collection with the given ID or name.
	In(collection string) Answer
	// Is reports whether id is the ID or source ID of the product or, if sku is set, the SKU. A
	// line and a discount may use different ones.
	Is(sku bool, id string) bool
}

// forOrder returns d with catalog matches resolved to explicit targets, and with line roles. The
// recorded step is then self-contained, even if a collection changes before a return.
func (d *Discount) forOrder(o *Order, names *lineNames) *Discount {
	d = d.withFamilies(o)
	if o == nil {
		return d
	}
	to, of := d.resolveTargets(d.ApplicableTo, o.Items, names), d.resolveTargets(d.Buy.Of, o.Items, names)
	roles := rolesOf(o)
	if sameTargets(to, d.ApplicableTo) && sameTargets(of, d.Buy.Of) && slices.Equal(roles, d.Roles) && len(d.Scopes)+len(d.bundle) == 0 {
		return d
	}
	clone := *d
	clone.ApplicableTo, clone.Buy.Of, clone.Roles, clone.Scopes = to, of, roles, d.resolveScopes(o.Items, names)
	clone.bundle = d.mapBundle(func(of []Target) []Target { return d.resolveTargets(of, o.Items, names) })
	return &clone
}

// sameTargets is slices.Equal, but skips the elements of a list that resolveTargets left alone.
func sameTargets(a, b []Target) bool {
	return len(a) == len(b) && (len(a) == 0 || &a[0] == &b[0] || slices.Equal(a, b))
}

// resolveTargets adds a target for each line that matches only through the catalog.
func (d *Discount) resolveTargets(targets []Target, items []Item, names *lineNames) []Target {
	input := withoutPositional(targets)
	if len(input) == 0 {
		return input
	}

	matches := func(it *Item) bool { return anyMatches(input, it) }
	targets = slices.Clip(input)

	for _, i := range names.appendNamed(make([]int, 0, typicalLinesMax), items, input...) {
		it := &items[i]
		if it.Known == nil || !matches(it) {
			continue
		}

		plain := *it
		plain.Known = nil

		if !anyMatches(targets, &plain) {
			targets = append(targets, d.targetAmong(items, names, i, matches))
		}
	}

	return targets
}

// targetAmong returns a target for a matching line. If its ID would also cover a non-matching line,
// such as a sale item, it targets the line's position.
func (d *Discount) targetAmong(items []Item, names *lineNames, line int, matches func(*Item) bool) Target {
	t := targetOf(&items[line])
	if !t.SKU && t.ID != "" {
		t.SourceID = withoutSKU
	}
	for _, i := range names.appendNamed(make([]int, 0, typicalLinesMax), items, t) {
		if i != line && t.matches(&items[i]) && !matches(&items[i]) {
			return targetAt(line + 1)
		}
	}
	return t
}

// withoutPositional drops positional targets that refer to the order before a change.
func withoutPositional(targets []Target) []Target {
	isPlace := func(t Target) bool { return t.isPositional() }
	if !slices.ContainsFunc(targets, isPlace) {
		return targets
	}
	return slices.DeleteFunc(slices.Clone(targets), isPlace)
}

// targetOf returns a target from the line's own IDs.
func targetOf(it *Item) Target {
	switch {
	case it.SKUID != "":
		return Target{SKU: true, ID: it.SKUID}
	case it.ProductID == "":
		return Target{SourceID: cmp.Or(it.SourceID, unnamedLines)}
	}
	return Target{ID: it.ProductID}
}

// AlsoFor extends a collection discount to a line, regardless of the collection's current contents.
func (d *Discount) AlsoFor(it *Item) *Discount {
	if len(d.bundle) > 0 {
		return d.bundleAlsoFor(it)
	}
	if !slices.ContainsFunc(d.ApplicableTo, func(t Target) bool { return t.Collection }) || anyMatches(d.ApplicableTo, it) {
		return d
	}
	clone := *d
	clone.ApplicableTo = append(slices.Clip(d.ApplicableTo), targetOf(it))
	return &clone
}

// ByLine adapts a recorded discount to a changed order. Records list a collection's products
// explicitly, so they stay discounted after leaving it. Such a target is dropped if it covers lines
// both inside and outside the collection, leaving the lines to decide. Targets of today, the
// current discount or nil, are always kept.
func (d *Discount) ByLine(items []Item, today *Discount) *Discount {
	clone := *d
	clone.ApplicableTo, clone.Buy.Of, clone.Scopes = byLine(d.ApplicableTo, items, today), byLine(d.Buy.Of, items, today), slices.Clone(d.Scopes)
	clone.bundle = d.mapBundle(func(of []Target) []Target { return byLine(of, items, today) })
	for i := range clone.Scopes {
		s := &clone.Scopes[i]
		s.Included, s.Excluded = slices.Clone(s.Included), byLine(s.Excluded, items, today)
		for k := range s.Included {
			s.Included[k].Of = byLine(s.Included[k].Of, items, today)
		}
	}
	return &clone
}

func byLine(targets []Target, items []Item, today *Discount) []Target {
	collections := slices.DeleteFunc(slices.Clone(targets), func(t Target) bool { return !t.Collection })
	if len(collections) == 0 {
		return targets
	}
	return slices.DeleteFunc(slices.Clone(targets), func(t Target) bool {
		if t.Collection || today != nil && today.hasTarget(t) {
			return false
		}
		var inside, outside bool
		for i := range items {
			if t.matches(&items[i]) {
				in := anyMatches(collections, &items[i])
				inside, outside = inside || in, outside || !in
			}
		}
		return inside && outside
	})
}

// hasTarget reports whether d or its scopes contain t.
func (d *Discount) hasTarget(t Target) bool {
	inBundle := slices.ContainsFunc(d.bundle, func(item bundleItem) bool { return slices.Contains(item.targets, t) })
	return inBundle || slices.Contains(d.ApplicableTo, t) || slices.Contains(d.Buy.Of, t) || slices.ContainsFunc(d.Scopes, func(s Scope) bool {
		return slices.Contains(s.Excluded, t) || slices.ContainsFunc(s.Included, func(selection Selection) bool { return slices.Contains(selection.Of, t) })
	})
}
