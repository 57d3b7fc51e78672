package discount

import (
	"cmp"
	"strings"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// Ties between lines are broken by their IDs, so that the order of the lines does not matter. The IDs
// that Scrip generates differ between copies of a catalog, so the shop's source IDs take their place.

// BreakTiesBySource sorts products and SKUs by their source IDs instead of their generated ones. lines
// are the order's items as the catalog completed them, and must not change while the order is in use.
// The steps of the order then need data format 7.
func (o *Order) BreakTiesBySource(lines []wire.OrderItem) {
	o.tiesBySource = true

	for i := range o.Items {
		it, line := &o.Items[i], &lines[i]

		if line.Product.SourceID != "" && strings.HasPrefix(it.ProductID, coupon.PrefixProduct) {
			it.productSource = &line.Product.SourceID
		}

		if line.SKU.SourceID != "" && strings.HasPrefix(it.SKUID, coupon.PrefixSKU) {
			it.skuSource = &line.SKU.SourceID
		}
	}
}

// sourceOr returns the source ID that replaces a generated ID, or else id.
func sourceOr(source *string, id string) string {
	if source != nil {
		return *source
	}

	return id
}

// compareNames orders lines by SKU, product and source ID. It returns 0 only for equal IDs.
func compareNames(a, b *Item) int {
	sameSKU := sameID(a.SKUID, b.SKUID)
	if !sameSKU {
		if order := strings.Compare(sourceOr(a.skuSource, a.SKUID), sourceOr(b.skuSource, b.SKUID)); order != 0 {
			return order
		}
	}

	sameProduct := sameID(a.ProductID, b.ProductID)
	if !sameProduct {
		if order := strings.Compare(sourceOr(a.productSource, a.ProductID), sourceOr(b.productSource, b.ProductID)); order != 0 {
			return order
		}
	}

	if sameSKU && sameProduct {
		return strings.Compare(a.SourceID, b.SourceID)
	}

	// One line names the goods by their generated ID, and the other by their source ID.
	return cmp.Or(strings.Compare(a.SourceID, b.SourceID), strings.Compare(a.SKUID, b.SKUID), strings.Compare(a.ProductID, b.ProductID))
}

// compareGroups orders two lines by their SKU or product. It returns 0 if they are in one group.
func (d *Discount) compareGroups(a, b *Item) int {
	first, second := d.groupOf(a), d.groupOf(b)
	if first == second {
		return 0
	}

	if order := strings.Compare(first.nameIn(a), second.nameIn(b)); order != 0 {
		return order
	}

	return first.compare(second)
}

// nameIn returns the ID by which the group of a line is sorted.
func (k groupKey) nameIn(it *Item) string {
	if k.isFamily {
		return k.id
	}

	if k.isSKU {
		return sourceOr(it.skuSource, k.id)
	}

	return sourceOr(it.productSource, k.id)
}

// sameID is a == b. A shop's IDs tend to have one length and differ at the end, so that is checked
// first, without a call.
func sameID(a, b string) bool {
	return len(a) == len(b) && (a == "" || a[len(a)-1] == b[len(b)-1] && a == b)
}
