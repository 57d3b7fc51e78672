package productindex

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/internal/sys/prefetch"
	"github.com/scrip-engine/scrip/wire"
)

// prefetchLines is the number of lines whose cache misses overlap.
const prefetchLines = 32

// Prefetch loads the products of order lines into the CPU cache. A large catalog does not fit there,
// and a lookup follows several pointers. Each pass follows one of them for many lines.
func (ix *Index) Prefetch(lines []wire.OrderItem) {
	if !ix.HasProducts() {
		return
	}

	for chunk := range slices.Chunk(lines, prefetchLines) {
		prefetchItems(ix.names.appendLikely(make([]*compiled, 0, 2*prefetchLines), chunk))
	}
}

// appendLikely appends the compiled items that the lines probably name, without reading them.
func (n *names) appendLikely(items []*compiled, lines []wire.OrderItem) []*compiled {
	keys := make([]uint64, 0, prefetchLines)

	for i := range lines {
		productID, skuID := IDsOf(&lines[i])
		keys = append(keys, keyOf(cmp.Or(skuID, productID, lines[i].SourceID)))
		prefetch.Line(n.pageOf(keys[i]).Load())
	}

	for _, key := range keys {
		prefetch.Line(n.pageOf(key).Load().slot(key, 0))
	}

	for _, key := range keys {
		found := n.get(key)

		if item := cmp.Or(found.product, found.sku); item != nil {
			prefetch.Shared(item)
			items = append(items, item)
		}
	}

	return items
}

func prefetchItems(items []*compiled) {
	for i := 0; i < len(items); i++ {
		item := items[i]

		prefetch.Shared(item.document)
		prefetch.String(cmp.Or(item.content.Name, item.content.SKU))
		prefetch.SharedSlice(item.content.Metadata)

		if known := item.collections.Load(); known != nil {
			prefetch.Shared(known)
		}

		if item.parent != nil {
			prefetch.Shared(item.parent)
			items = append(items, item.parent)
		}
	}

	for _, item := range items {
		prefetch.String(item.document.ID)
		prefetch.String(item.document.Key)

		if known := item.collections.Load(); known != nil {
			prefetch.SharedSlice(known.ordinals)
			prefetch.SharedSlice(known.names)
		}
	}
}
