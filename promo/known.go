package promo

import (
	"cmp"
	"slices"
)

// Answer is what is known of a question about an order or a customer. What cannot be known can
// neither be met nor be denied: min is "and", max is "or", and the minus sign is "not".
type Answer int8

// The answers.
const (
	No      Answer = -1
	Unknown Answer = 0
	Yes     Answer = 1
)

// AnswerOf is the answer to a question that has one.
func AnswerOf(yes bool) Answer {
	if yes {
		return Yes
	}
	return No
}

// Known is what the catalog knows of the product of one line.
type Known interface {
	// In says whether the product or SKU is in a collection, which is named by its id or name.
	In(collection string) Answer
	// Is says whether id or source id name the product, or with sku the SKU. A line may call
	// by the shop's name what a discount calls by the id here.
	Is(sku bool, id string) bool
}

// forOrder returns the discount with what the catalog knows of the order's lines written down
// as targets of their own, and what the shop calls no goods. So the step that is recorded says by itself what it was for, when
// goods come back and the collection has changed.
func (d *Discount) forOrder(o *Order) *Discount {
	if o == nil || len(d.ApplicableTo) == 0 && len(d.Buy.Of) == 0 && !d.OfGoods && len(d.Scopes) == 0 {
		return d
	}
	to, of := d.knownLines(d.ApplicableTo, o.Items), d.knownLines(d.Buy.Of, o.Items)
	var roles []LineRole
	if d.OfGoods {
		roles = rolesOf(o)
	}
	if slices.Equal(to, d.ApplicableTo) && slices.Equal(of, d.Buy.Of) && slices.Equal(roles, d.Roles) && len(d.Scopes) == 0 {
		return d
	}
	own := *d
	own.ApplicableTo, own.Buy.Of, own.Roles, own.Scopes = to, of, roles, d.knownScopes(o.Items)
	return &own
}

// knownLines adds a target for each line that only the catalog finds.
func (d *Discount) knownLines(targets []Target, items []Item) []Target {
	targets = withoutPlaces(targets, items)
	said := targets
	for i := range items {
		it := &items[i]
		plain := *it
		if plain.Known = nil; it.Known == nil || len(said) == 0 || anyMatches(targets, &plain) || !anyMatches(said, it) {
			continue
		}
		targets = append(targets[:len(targets):len(targets)], d.targetAmong(items, i, func(it *Item) bool { return anyMatches(said, it) }))
	}
	return targets
}

// targetAmong names a line that is meant. Where its name would cover another that is not, such as one that says that it
// is on sale, it names the line's place. Discounts of v1.1.0 cover both.
func (d *Discount) targetAmong(items []Item, line int, meant func(*Item) bool) Target {
	t := targetOf(&items[line])
	if !d.OfGoods {
		return t
	}
	if !t.SKU && t.ID != "" {
		t.SourceID = withoutSKU
	}
	for i := range items {
		if i != line && t.matches(&items[i]) && !meant(&items[i]) {
			return targetAt(line + 1)
		}
	}
	return t
}

// withoutPlaces leaves out the targets that name lines of another order: the one that a changed order was before.
func withoutPlaces(targets []Target, items []Item) []Target {
	isPlace := func(t Target) bool { return t.isPlace() }
	if len(items) > 0 && items[0].place != 0 || !slices.ContainsFunc(targets, isPlace) {
		return targets
	}
	return slices.DeleteFunc(slices.Clone(targets), isPlace)
}

// targetOf names a line as it names itself.
func targetOf(it *Item) Target {
	switch {
	case it.SKUID != "":
		return Target{SKU: true, ID: it.SKUID}
	case it.ProductID == "":
		return Target{SourceID: cmp.Or(it.SourceID, unnamedLines)}
	}
	return Target{ID: it.ProductID}
}

// AlsoFor returns a discount that is for a collection as one that is for a line, too, whatever has become of the collection.
func (d *Discount) AlsoFor(it *Item) *Discount {
	if !slices.ContainsFunc(d.ApplicableTo, func(t Target) bool { return t.Collection }) || anyMatches(d.ApplicableTo, it) {
		return d
	}
	own := *d
	own.ApplicableTo = append(slices.Clip(d.ApplicableTo), targetOf(it))
	return &own
}

// ByLine returns a recorded discount as it is for the lines of its order after a change. The record names what a collection
// had, so that it stays discounted when it leaves the collection. Where the collection has one line of such a name and not
// the other, the lines decide by what they say, and the name goes. today is the discount as the shop has it, whose own names
// stay; it may be nil.
func (d *Discount) ByLine(items []Item, today *Discount) *Discount {
	if !d.OfGoods {
		return d
	}
	own := *d
	own.ApplicableTo, own.Buy.Of, own.Scopes = byLine(d.ApplicableTo, items, today), byLine(d.Buy.Of, items, today), slices.Clone(d.Scopes)
	for i := range own.Scopes {
		s := &own.Scopes[i]
		s.Included, s.Excluded = slices.Clone(s.Included), byLine(s.Excluded, items, today)
		for k := range s.Included {
			s.Included[k].Of = byLine(s.Included[k].Of, items, today)
		}
	}
	return &own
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

// hasTarget reports a target that the discount or one of its scopes names.
func (d *Discount) hasTarget(t Target) bool {
	return slices.Contains(d.ApplicableTo, t) || slices.Contains(d.Buy.Of, t) || slices.ContainsFunc(d.Scopes, func(s Scope) bool {
		return slices.Contains(s.Excluded, t) || slices.ContainsFunc(s.Included, func(one Selection) bool { return slices.Contains(one.Of, t) })
	})
}
