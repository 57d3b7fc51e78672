package jobs

import (
	"encoding/binary"
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// chunking holds everything besides the file and slot map that determines chunk boundaries (J4). It is
// stored in the reject list header, so a job resumes with its original settings.
type chunking struct {
	// Version covers the row decoders, code rules, maxRowBytes and the chunker.
	Version int `json:"cut"`
	Codes   int `json:"codes"`
	Bytes   int `json:"bytes"`
	Shards  int `json:"shards"`
	// Run identifies the writer of the list; see Standing.
	Run uint64 `json:"run,omitempty"`
}

// chunkingVersion must increase with any change that moves a row to another chunk.
//
//   - 2: item discounts are accepted.
//   - 3: unsupported terms are rejected; more column aliases.
//   - 4: used codes are accepted.
//   - 5: spreadsheet escape apostrophes are stripped.
//   - 6: loyalty cards with a tier are rejected.
//   - 7: other numerals and exponents are parsed.
//   - 8: discounts with unknown eligibility columns are rejected.
//   - 9: more column aliases, and units in headers.
const chunkingVersion = 9

// Jobs of v1.0.0 and v1.1.0 can resume if every row parses and no column has changed meaning, since
// their chunks are then identical.
const chunkingVersionV10, chunkingVersionV11 = 2, 8

func (c *chunking) isReleased() bool {
	return c.Version == chunkingVersionV10 || c.Version == chunkingVersionV11
}

// routedRow is a row with a parsable code. It belongs to a chunk even if it proves invalid.
type routedRow struct {
	row    int64               // 1-based
	line   int                 // 0 for JSON
	item   *wire.VoucherImport // nil for a bare code
	issued string
	hash   coupon.Hash
	// campaign is empty for the job's campaign.
	campaign string
}

// chunk is the batch of rows in one shard command.
type chunk struct {
	number   uint32 // 1-based, per shard
	campaign string
	rows     []routedRow
}

// chunker groups rows into chunks by shard and campaign.
type chunker struct {
	cut    chunking
	shards []shardChunks
}

type shardChunks struct {
	byCampaign map[string]*openChunk // by campaign
	open       []*openChunk          // oldest first
	rows       int                   // across open chunks
	taken      uint32                // closed chunks
}

type openChunk struct {
	chunk
	size int // upper bound in bytes
}

// openChunksMax bounds a shard's buffered rows, in full chunks. Hundreds of interleaved campaigns
// still get dozens of rows per chunk.
const openChunksMax = 16

func newChunker(c chunking) *chunker {
	k := &chunker{cut: c, shards: make([]shardChunks, c.Shards)}
	for s := range k.shards {
		k.shards[s].byCampaign = make(map[string]*openChunk)
	}
	return k
}

// add buffers a row. It returns the row's previous chunk if that was full, or the fullest one if
// too many rows are buffered.
func (k *chunker) add(s int, p routedRow) (full chunk, ok bool) {
	bytes, t := maxRowBytes(&p), &k.shards[s]
	o, rows := t.byCampaign[p.campaign], 0
	switch {
	case o != nil && (len(o.rows) == k.cut.Codes || o.size+bytes > k.cut.Bytes):
		full, ok, o = t.take(o), true, nil
		rows = len(full.rows) // capacity hint
	case t.rows >= openChunksMax*k.cut.Codes:
		fullest := slices.MaxFunc(t.open, func(a, b *openChunk) int { return len(a.rows) - len(b.rows) })
		if full, ok = t.take(fullest), true; fullest == o {
			o = nil
		}
	}
	if o == nil {
		o = &openChunk{chunk: chunk{campaign: p.campaign, rows: make([]routedRow, 0, rows)}}
		t.byCampaign[p.campaign], t.open = o, append(t.open, o)
	}
	o.rows = append(o.rows, p)
	o.size += bytes
	t.rows++
	return full, ok
}

// last closes the shard's oldest open chunk, if any.
func (k *chunker) last(s int) (chunk, bool) {
	t := &k.shards[s]
	if len(t.open) == 0 {
		return chunk{}, false
	}
	return t.take(t.open[0]), true
}

// take closes a chunk and numbers it in send order.
func (t *shardChunks) take(o *openChunk) chunk {
	delete(t.byCampaign, o.campaign)
	t.open = slices.DeleteFunc(t.open, func(other *openChunk) bool { return other == o })
	t.rows -= len(o.rows)
	t.taken++
	o.number = t.taken
	return o.chunk
}

// maxRowBytes bounds a row's encoded size from the row alone, since compilation may vary between
// attempts and must not move chunk boundaries. The fixed part covers hash, lengths, mask, limits,
// amount, currency, window and holder. An oversized row gets its own chunk, and the host rejects
// it.
func maxRowBytes(p *routedRow) int {
	const fixedBytes = 16 + 2 + 58 + 4*3
	n, v := fixedBytes+len(p.issued), p.item
	if v == nil {
		return n
	}
	n += len(v.Metadata) + len(v.AdditionalInfo) + len(v.Category)
	if v.PIN != "" {
		n += 8 + 4 // hash and salt
	}
	if v.Discount != nil {
		n += discountBytes(v.Discount)
	}
	if v.Redemption.IsUsed() || v.Gift != nil || v.LoyaltyCard != nil {
		n += 3 * binary.MaxVarintLen64 // opening state
	}
	if v.Redemption.RedeemedBy != nil {
		n += len(*v.Redemption.RedeemedBy) * (binary.MaxVarintLen64 + binary.MaxVarintLen32)
	}
	return n
}

func discountBytes(d *wire.Discount) int {
	const partBytes = 64 // numbers and string lengths
	refBytes := func(product, sku *wire.ItemProduct) (n int) {
		for _, ref := range [...]*wire.ItemProduct{product, sku} {
			n += partBytes + len(ref.ID) + len(ref.SourceID) + len(ref.Name) + len(ref.SKU)
		}
		return n
	}
	n := partBytes + len(d.UnitType) + refBytes(&d.Product, &d.SKU)
	for i := range d.Units {
		n += partBytes + len(d.Units[i].UnitType) + refBytes(&d.Units[i].Product, &d.Units[i].SKU)
	}
	targets := d.ApplicableTo
	if d.Buy != nil {
		targets = slices.Concat(targets, d.Buy.Of)
	}
	for i := range d.Bundle {
		n += partBytes
		targets = append(slices.Clip(targets), d.Bundle[i].Of...)
	}
	for i := range targets {
		n += partBytes + len(targets[i].ID) + len(targets[i].SourceID)
	}
	return n
}
