package jobs

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// Without this codes come into another campaign, or a file with hundreds of campaigns in any order
// becomes as many chunks as it has rows.
func TestChunksAreOfOneCampaign(t *testing.T) {
	const rows, campaigns = 20_000, 300
	k := newChunker(chunking{Codes: 100, Bytes: 1 << 20, Shards: 1})
	seen, chunks := make(map[int64]bool), uint32(0)
	take := func(c chunk) {
		if chunks++; c.number != chunks {
			t.Fatalf("chunk %d has the number %d", chunks, c.number)
		}
		for _, p := range c.rows {
			if p.campaign != c.campaign || seen[p.row] {
				t.Fatalf("row %d of %s in a chunk of %s, twice %t", p.row, p.campaign, c.campaign, seen[p.row])
			}
			seen[p.row] = true
		}
	}
	for i := range int64(rows) {
		p := routedRow{row: i, item: &wire.VoucherImport{}, campaign: fmt.Sprint(i * 7 % campaigns)}
		if full, ok := k.add(0, p); ok {
			take(full)
		}
	}
	for {
		last, ok := k.last(0)
		if !ok {
			break
		}
		take(last)
	}
	if len(seen) != rows || chunks > rows/5 {
		t.Errorf("%d rows in %d chunks", len(seen), chunks)
	}
}
