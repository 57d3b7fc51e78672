package offers

import (
	"slices"
	"unsafe"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// renderBuffer provides the memory of one response. A caller that encodes the response at once
// reuses the buffer, and rendering then allocates nothing. A nil buffer allocates from the heap.
type renderBuffer struct {
	responseMemory

	// Decoded forms of stored data, supplied by the request that wrote it.
	lines   []wire.OrderItem
	profile decryptedProfile

	encoded  []byte
	record   shard.Record // aliases encoded
	customer shard.CustomerView
	result   promo.Result
}

// responseMemory is the part of a renderBuffer that a response points into.
type responseMemory struct {
	text      []byte
	orders    slab[wire.OrderCalculated]
	items     slab[wire.OrderItemCalculated]
	vouchers  slab[wire.Voucher]
	lists     slab[voucherLists]
	customers slab[wire.SimpleCustomer]

	discount      *promo.Discount // the last discount rendered
	discountShown *wire.Discount
}

// voucherLists are the summaries that every full voucher points to.
type voucherLists struct {
	assignments wire.Assignments
	publish     wire.PublishSummary
	redemption  wire.RedemptionSummary
}

// slab allocates values from one array. The caller must overwrite what it gets.
type slab[T any] []T

func (s *slab[T]) make(n int) []T {
	if len(*s)+n > cap(*s) {
		*s = make([]T, 0, max(n, 2*cap(*s))) // earlier values stay in the old array
	}
	*s = (*s)[:len(*s)+n]
	return slices.Clip((*s)[len(*s)-n:])
}

// pooledItemsMax bounds the order lines that a pooled buffer has room for.
const pooledItemsMax = 512

// recycle returns b to its pool, which invalidates the response that was rendered into it.
func (svc *Offers) recycle(b *renderBuffer) {
	if cap(b.items) > pooledItemsMax || cap(b.text)+cap(b.encoded) > 2*bufferBytesMax {
		return
	}
	b.text, b.orders, b.items = b.text[:0], b.orders[:0], b.items[:0]
	b.vouchers, b.lists, b.customers = b.vouchers[:0], b.lists[:0], b.customers[:0]
	b.lines, b.profile = nil, decryptedProfile{}
	svc.renderBuffers.Put(b)
}

func (b *renderBuffer) newOrder() *wire.OrderCalculated {
	if b == nil {
		return new(wire.OrderCalculated)
	}
	return &b.orders.make(1)[0]
}

func (b *renderBuffer) newItems(n int) []wire.OrderItemCalculated {
	switch {
	case n == 0:
		return nil
	case b == nil:
		return make([]wire.OrderItemCalculated, n)
	}
	return b.items.make(n)
}

func (b *renderBuffer) newVoucher() *wire.Voucher {
	if b == nil {
		return new(wire.Voucher)
	}
	return &b.vouchers.make(1)[0]
}

func (b *renderBuffer) newVoucherLists() *voucherLists {
	if b == nil {
		return new(voucherLists)
	}
	return &b.lists.make(1)[0]
}

// newCustomer also returns scratch space for reading the customer.
func (b *renderBuffer) newCustomer() (*wire.SimpleCustomer, *shard.CustomerView) {
	if b == nil {
		return new(wire.SimpleCustomer), new(shard.CustomerView)
	}
	return &b.customers.make(1)[0], &b.customer
}

// scratchResult returns a result that is valid until the next call.
func (b *renderBuffer) scratchResult() *promo.Result {
	if b == nil {
		return new(promo.Result)
	}
	return &b.result
}

// clone returns a copy of p.
func (b *renderBuffer) clone(p []byte) []byte {
	if b == nil {
		return append([]byte(nil), p...)
	}
	b.text = append(b.text, p...)
	return slices.Clip(b.text[len(b.text)-len(p):])
}

// string returns a copy of p. Its bytes are not written again before recycle.
func (b *renderBuffer) string(p []byte) string {
	if len(p) == 0 {
		return ""
	}
	return unsafe.String(&b.clone(p)[0], len(p))
}

// metadata is MetadataOr.
func (b *renderBuffer) metadata(raw []byte) wire.Raw {
	if len(raw) == 0 {
		raw = []byte("{}")
	}
	return b.clone(raw)
}

// id formats a public ID. The record of a dry run has none.
func (b *renderBuffer) id(e *Offers, prefix string, id coupon.ID) string {
	if id.Seq == 0 {
		return ""
	}
	var stack [32]byte
	return b.string(e.core.Secret.AppendID(stack[:0], prefix, id))
}

// voucherURL returns the path of a list below a voucher.
func (b *renderBuffer) voucherURL(id, list string) string {
	var stack [96]byte
	return b.string(append(append(append(stack[:0], "/v1/vouchers/"...), id...), list...))
}

// showDiscount renders a discount from the discountCache.
func (b *renderBuffer) showDiscount(d *promo.Discount) *wire.Discount {
	if b == nil {
		return d.Shown()
	}
	if b.discount != d {
		b.discount, b.discountShown = d, d.Shown()
	}
	return b.discountShown
}

// orderLines returns the order lines of the record being rendered.
func (b *renderBuffer) orderLines(rec *shard.Record) ([]wire.OrderItem, error) {
	if b != nil && b.lines != nil {
		return b.lines, nil
	}
	return storedItems(rec)
}

// readRecord is Record without allocation for a record that is still in memory.
func (b *renderBuffer) readRecord(g *core.ShardGroup, seq uint64) (rec *shard.Record, found bool, err error) {
	b.encoded = g.State.AppendEncoded(b.encoded[:0], seq)
	if len(b.encoded) == 0 {
		rec = new(shard.Record)
		found, err = Record(g, seq, rec)
		return rec, found, err
	}
	if err := shard.DecodeRecord(b.encoded, &b.record); err != nil {
		return nil, false, err
	}
	g.Show(&b.record)
	return &b.record, true, nil
}
