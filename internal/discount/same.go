package discount

import (
	"cmp"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/wire"
)

// Same selects the units that count together toward a purchase condition. The zero value counts all
// matching units together. Values are persisted: never renumber, only append.
type Same uint8

// Groups in which units are counted.
const (
	SameSKU     Same = 1
	SameProduct Same = 2
)

func parseSame(name wire.Opt[string]) (Same, error) {
	switch name.Or("") {
	case "":
		return 0, nil
	case wire.SameSKU:
		return SameSKU, nil
	case wire.SameProduct:
		return SameProduct, nil
	}

	return 0, invalid("discount.same", "must be SKU or PRODUCT")
}

func (s Same) render() wire.Opt[string] {
	switch s {
	case SameSKU:
		return wire.Some(wire.SameSKU)
	case SameProduct:
		return wire.Some(wire.SameProduct)
	}

	return wire.Opt[string]{}
}

func (d *Discount) validateSame() error {
	switch {
	case d.Same == 0:
		return nil
	case d.Same > SameProduct:
		return invalid("discount.same", "must be SKU or PRODUCT")
	case d.Kind == Unit:
		return foreignField("same", d.Kind)
	case d.Buy.Quantity == 0 && len(d.bundle) == 0:
		return invalid("discount.same", "requires buy.quantity or bundle")
	}

	return nil
}

// validateSameTargets is no part of decoding, because an exchange can extend one list of a recorded discount.
func (d *Discount) validateSameTargets() error {
	if d.Same == 0 {
		return nil
	}

	differ := len(d.bundle) == 0 && d.Effect.onItems() && !haveSameMembers(d.ApplicableTo, d.Buy.Of)
	for _, item := range d.bundle {
		differ = differ || !haveSameMembers(item.targets, d.bundle[0].targets)
	}

	if differ {
		return invalid("discount.same", "requires the same products in applicable_to and buy.of, or in all items of the bundle")
	}

	return nil
}

func haveSameMembers(a, b []Target) bool {
	isSubset := func(some, all []Target) bool {
		return !slices.ContainsFunc(some, func(t Target) bool { return !slices.Contains(all, t) })
	}

	return isSubset(a, b) && isSubset(b, a)
}

// groupKey identifies a SKU, product or family. A line without any ID has an empty one.
type groupKey struct {
	id       string
	isSKU    bool
	isFamily bool
}

func (k groupKey) compare(other groupKey) int {
	return cmp.Or(strings.Compare(k.id, other.id), falseFirst(k.isSKU, other.isSKU), falseFirst(k.isFamily, other.isFamily))
}

// keyOf reads only the IDs that an order records, so that a return forms the groups of its sale.
func (s Same) keyOf(it *Item) groupKey {
	product := it.productKey()
	if it.SKUID != "" && (s == SameSKU || product == "") {
		return groupKey{id: it.SKUID, isSKU: true}
	}

	return groupKey{id: product}
}

// groupOf returns the group in which a line's units are counted.
func (d *Discount) groupOf(it *Item) groupKey {
	if family := d.familyOf(it); family != "" {
		return groupKey{id: family, isFamily: true}
	}

	return d.Same.keyOf(it)
}

// admits reports whether a line belongs to any group.
func (s Same) admits(it *Item) bool { return s == 0 || s.keyOf(it).id != "" }

// describe completes a sentence about required units.
func (s Same) describe() string {
	return [...]string{SameSKU: ", all of the same SKU", SameProduct: ", all of the same product"}[s]
}

// sameNeeds is Needs for a discount with Same. An unmet need names the group that is nearest to it.
func (d *Discount) sameNeeds(items []Item, all bool) []wire.Need {
	counted := *d
	counted.Same, counted.bundle = 0, nil

	for _, item := range d.bundle {
		counted.Buy = Buy{Of: item.targets, Quantity: sumUnits(counted.Buy.Quantity, item.quantity)}
	}

	var nearest, suggested groupKey // a family is suggested by one of its products

	bought := map[groupKey]int64{}

	for i := range items {
		it, key := &items[i], d.groupOf(&items[i])
		if key.id == "" || !counted.countsTowardBuy(it) || it.isFree() {
			continue
		}

		if bought[key] = sumUnits(bought[key], it.Quantity); bought[key] > bought[nearest] {
			nearest, suggested = key, d.Same.keyOf(it)
		}
	}

	if !all && bought[nearest] >= counted.leastBought() {
		return counted.Needs(items, false)
	}

	need := wire.Need{Kind: wire.NeedQuantity, Of: namedTargets(counted.Buy.Of)}
	if !all && nearest.id != "" {
		need.Of = namedTargets([]Target{{SKU: suggested.isSKU, ID: suggested.id}})
	}
	setBounds(&need, []test{{operator: opAtLeast, numbers: []int64{counted.leastBought()}}}, bought[nearest], len(items) > 0)

	return []wire.Need{need}
}
