package discount

import (
	"encoding/binary"
	"slices"
)

// appendRoughOrder appends the indexes of the items, sorted by a few bytes of their most significant
// ID. For most carts that is the order of compareNames, at a fifth of the cost. The caller must check it.
func appendRoughOrder(dst []int, items []Item) []int {
	const indexBits = 16 // an order has at most coupon.OrderItemsMax lines

	names := appendLeadingNames(make([]string, 0, typicalLinesMax), items)
	shared := sharedPrefixSize(names)

	for line, name := range names {
		var distinct [8]byte
		copy(distinct[:], name[min(shared, len(name)):])

		key := binary.BigEndian.Uint64(distinct[:]) >> (indexBits + 1) // it must not be negative
		dst = append(dst, int(key<<indexBits)|line)
	}

	slices.Sort(dst)

	for i := range dst {
		dst[i] &= 1<<indexBits - 1
	}

	return dst
}

// appendLeadingNames appends each item's value of the first ID that compareNames tests and any item has.
func appendLeadingNames(dst []string, items []Item) []string {
	var hasSKUs, hasProducts bool

	for i := range items {
		hasSKUs = hasSKUs || items[i].SKUID != ""
		hasProducts = hasProducts || items[i].ProductID != ""
	}

	for i := range items {
		switch it := &items[i]; {
		case hasSKUs:
			dst = append(dst, sourceOr(it.skuSource, it.SKUID))
		case hasProducts:
			dst = append(dst, sourceOr(it.productSource, it.ProductID))
		default:
			dst = append(dst, it.SourceID)
		}
	}

	return dst
}

// sharedPrefixSize returns the number of leading bytes that all nonempty names share.
func sharedPrefixSize(names []string) int {
	var prefix string

	isFirst := true

	for _, name := range names {
		switch {
		case name == "":
		case isFirst:
			prefix, isFirst = name, false
		default:
			for len(name) < len(prefix) || name[:len(prefix)] != prefix {
				prefix = prefix[:len(prefix)-1]
			}
		}
	}

	return len(prefix)
}
