package productindex

import (
	"fmt"
	"runtime"
	"testing"

	"github.com/scrip-engine/scrip/internal/catalog"
)

// skus returns documents like those of a retailer.
func skus(n int) []*catalog.Document {
	documents := make([]*catalog.Document, n)
	for i := range documents {
		body := fmt.Appendf(nil, `{"sku":"Product %d, size M","price":1999,"metadata":{"barcode":"%013d"}}`, i, i)
		documents[i] = &catalog.Document{ID: fmt.Sprintf("sku_%016d", i), Key: fmt.Sprint("s", i), Kind: catalog.DocumentSKU, Body: body}
	}

	return documents
}

func tableOf(documents []*catalog.Document) *names {
	table := newNames()

	for _, d := range documents {
		entry := named{sku: compile(d, nil)}
		table.put(keyOf(d.ID), entry)
		table.put(keyOf(d.Key), entry)
	}

	return table
}

func TestRemovingNamesLeavesTheOriginalTable(t *testing.T) {
	const removed = 100

	documents := skus(5 * namePages)
	original := tableOf(documents)
	next := original.without(documents[:removed])

	for i, d := range documents {
		for _, name := range []string{d.ID, d.Key} {
			if !original.get(keyOf(name)).has(name) {
				t.Fatalf("the original lacks %s", name)
			}

			if got, want := next.get(keyOf(name)).has(name), i >= removed; got != want {
				t.Fatalf("the copy has %s = %t, want %t", name, got, want)
			}
		}
	}
}

// BenchmarkLargeCatalog measures the edit of one item among 500,000, and the memory of an item that
// requests have used under both of its names.
func BenchmarkLargeCatalog(b *testing.B) {
	liveBytes := func() float64 {
		var stats runtime.MemStats

		runtime.GC()
		runtime.ReadMemStats(&stats)

		return float64(stats.HeapAlloc)
	}

	documents := skus(500_000)
	before := liveBytes()
	table := tableOf(documents)
	used := liveBytes() - before

	for b.Loop() {
		table.without(documents[:1])
	}

	b.ReportMetric(used/float64(len(documents)), "B/item")
}
