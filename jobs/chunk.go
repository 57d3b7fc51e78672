package jobs

import (
	"encoding/binary"
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// cut is all that the chunks of an import depend on besides the file and the slot
// map (J4). It stands in the rejects' header: a job is finished as it was begun,
// whatever a later version would do.
type cut struct {
	// Version is of the code that decides which rows go into which chunk: the
	// decoders of rows, the rules of codes, placedBytes and cutter.
	Version int `json:"cut"`
	Codes   int `json:"codes"`
	Bytes   int `json:"bytes"`
	Shards  int `json:"shards"`
	// Run is of the node that writes the list: see Standing.
	Run uint64 `json:"run,omitempty"`
}

// cutVersion is raised with every change that puts a row into another chunk. Since
// 2, rows with discounts of single items have one; since 3, rows are refused that say more
// than an import carries out, and columns are known by more names; since 4, codes that were used are taken;
// since 5, an apostrophe is no part of text that a spreadsheet would change; since 6, loyalty cards with a tier are refused;
// since 7, numbers are read that are written in other signs or with an exponent; since 8, discounts are refused beside
// which stands who may use them, under a name that nobody knows; since 9, columns are known by more names, and with a unit.
const cutVersion = 9

// The versions of v1.0.0 and v1.1.0. Their jobs go on where every row of the file can be read, and no column has
// another meaning now than in the first release: then the cut is the same.
const cutVersionFirst, cutVersionSecond = 2, 8

func (c *cut) isReleased() bool { return c.Version == cutVersionFirst || c.Version == cutVersionSecond }

// placed is a row whose code could be read: it belongs to a chunk, whether it
// turns out to be valid or not.
type placed struct {
	row    int64               // from 1, in the file
	line   int                 // of a table; 0 in a list in JSON
	item   *wire.VoucherImport // nil for a code and nothing else
	issued string
	hash   coupon.Hash
	// campaign is the one that the row names; "" for that of the job.
	campaign string
}

// chunk is what one shard is asked for at once.
type chunk struct {
	number   uint32 // from 1, in the shard
	campaign string // of all its rows
	rows     []placed
}

// cutter cuts the rows of each shard into chunks, each for one campaign.
type cutter struct {
	cut    cut
	shards []shardCut
}

// shardCut has the open chunks of a shard.
type shardCut struct {
	of    map[string]*openChunk // by campaign
	open  []*openChunk          // as they were opened
	rows  int                   // in all of them
	taken uint32                // chunks that were closed
}

type openChunk struct {
	chunk
	size int // bytes, at most
}

// openChunksMax is how many full chunks the open ones of a shard are together. With several hundred
// campaigns in any order, each still has some dozen rows in a chunk.
const openChunksMax = 16

func newCutter(c cut) *cutter {
	k := &cutter{cut: c, shards: make([]shardCut, c.Shards)}
	for s := range k.shards {
		k.shards[s].of = make(map[string]*openChunk)
	}
	return k
}

// add puts a row into the open chunk of its shard and campaign. If that was full before, it is
// returned, and the row opens the next. If too many rows wait in others, the fullest one is.
func (k *cutter) add(s int, p placed) (full chunk, ok bool) {
	bytes, t := placedBytes(&p), &k.shards[s]
	o, rows := t.of[p.campaign], 0
	switch {
	case o != nil && (len(o.rows) == k.cut.Codes || o.size+bytes > k.cut.Bytes):
		full, ok, o = t.take(o), true, nil
		rows = len(full.rows) // the next one will have as many
	case t.rows >= openChunksMax*k.cut.Codes:
		fullest := slices.MaxFunc(t.open, func(a, b *openChunk) int { return len(a.rows) - len(b.rows) })
		if full, ok = t.take(fullest), true; fullest == o {
			o = nil
		}
	}
	if o == nil {
		o = &openChunk{chunk: chunk{campaign: p.campaign, rows: make([]placed, 0, rows)}}
		t.of[p.campaign], t.open = o, append(t.open, o)
	}
	o.rows = append(o.rows, p)
	o.size += bytes
	t.rows++
	return full, ok
}

// last closes the chunk of a shard that was opened first; false when there is none.
func (k *cutter) last(s int) (chunk, bool) {
	t := &k.shards[s]
	if len(t.open) == 0 {
		return chunk{}, false
	}
	return t.take(t.open[0]), true
}

// take closes a chunk. Chunks have their numbers in the order in which they are sent.
func (t *shardCut) take(o *openChunk) chunk {
	delete(t.of, o.campaign)
	t.open = slices.DeleteFunc(t.open, func(other *openChunk) bool { return other == o })
	t.rows -= len(o.rows)
	t.taken++
	o.number = t.taken
	return o.chunk
}

// placedBytes bounds what a row takes in a command, from the row alone: what it
// compiles to may differ from one attempt to the next, and must not move the cut.
// The fixed part is hash, lengths, mask, limits, amount, currency, window and
// holder at their longest. A row above a whole chunk's bytes has a chunk of its
// own; the host refuses it, since its fields are beyond coupon's bounds.
func placedBytes(p *placed) int {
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
		n += 3 * binary.MaxVarintLen64 // what it brings along
	}
	if v.Redemption.RedeemedBy != nil {
		n += len(*v.Redemption.RedeemedBy) * (binary.MaxVarintLen64 + binary.MaxVarintLen32)
	}
	return n
}

func discountBytes(d *wire.Discount) int {
	const partBytes = 64 // the numbers of a part, and the lengths of its texts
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
	for i := range targets {
		n += partBytes + len(targets[i].ID) + len(targets[i].SourceID)
	}
	return n
}
