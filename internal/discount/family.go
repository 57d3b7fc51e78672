package discount

import (
	"cmp"
	"maps"
	"slices"
)

// An import makes each variant a product of its own. Such products form a family, which SameProduct
// counts as one. A redemption's discount records the families of its lines, so that a return forms the
// groups of the sale without the catalog.

// familyMember is implemented by a Known whose product can be a variant.
type familyMember interface {
	// Family returns a short key that the variants of one product share, or "".
	Family() string
}

func (it *Item) productKey() string { return cmp.Or(it.ProductID, it.SourceID) }

// familyOf prefers the recorded family to the catalog's.
func (d *Discount) familyOf(it *Item) string {
	if d.Same != SameProduct || it.productKey() == "" {
		return ""
	}

	if family, isRecorded := d.families[it.productKey()]; isRecorded {
		return family
	}

	if member, ok := it.Known.(familyMember); ok {
		return member.Family()
	}

	return ""
}

// withFamilies returns d with the families of the lines that count toward its purchase condition.
func (d *Discount) withFamilies(o *Order) *Discount {
	if d.Same != SameProduct || o == nil {
		return d
	}

	counted := d.Buy.Of
	if len(d.bundle) > 0 {
		counted = d.bundle[0].targets
	}

	families := map[string]string{}

	for i := range o.Items {
		it := &o.Items[i]
		if family := d.familyOf(it); family != "" && (len(counted) == 0 || anyMatches(counted, it)) {
			families[it.productKey()] = family
		}
	}

	if len(families) == 0 {
		return d
	}

	maps.Copy(families, d.families)

	clone := *d
	clone.families = families

	return &clone
}

// appendFamilies appends a count, and then each product with its family, in ascending order.
func appendFamilies(dst []byte, families map[string]string) []byte {
	dst = appendNumber(dst, int64(len(families)))

	for _, product := range slices.Sorted(maps.Keys(families)) {
		dst = appendText(appendText(dst, product), families[product])
	}

	return dst
}

func (r *reader) families() map[string]string {
	families, previous := map[string]string{}, ""

	for n := r.count(); n > 0 && r.Ok(); n-- {
		product := r.text()
		if product <= previous {
			r.Fail("families are not sorted")
		}

		families[product], previous = r.text(), product
	}

	return families
}
