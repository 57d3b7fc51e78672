package main

import (
	"context"
	"fmt"

	"github.com/scrip-engine/scrip/internal/workload/shopload"
)

// memoryTable uses each promotion on a server that has just started, whose index and caches are
// still empty, and describes the growth of its heap.
func (t *target) memoryTable(ctx context.Context, shop *shopload.Shop) (string, error) {
	before, err := t.nodes[0].liveHeapMiB(ctx)
	if err != nil {
		return "", err
	}

	carts := coveringCarts(shop)
	load := visitLoad{shop: shop.WithCarts(carts), calls: browsingCalls, connections: 2, visits: int64(len(carts))}
	if _, err := t.measureVisits(ctx, load); err != nil {
		return "", err
	}
	after, err := t.nodes[0].liveHeapMiB(ctx)

	const table = `
| live heap with %s | MiB |
| --- | ---: |
| the whole process after a restart, including the catalog | %.0f |
| added by the index and caches, once every promotion has matched a cart | %.0f |
`
	return fmt.Sprintf(table, promotionsName(len(shop.Promotions)), before, after-before), err
}

func (s *scrip) liveHeapMiB(ctx context.Context) (float64, error) {
	for range 2 { // pooled objects survive one collection
		if _, err := s.ops(ctx, "/debug/pprof/heap?gc=1"); err != nil {
			return 0, err
		}
	}

	size, err := s.metric(ctx, "go_memstats_heap_alloc_bytes")
	return size / (1 << 20), err
}
