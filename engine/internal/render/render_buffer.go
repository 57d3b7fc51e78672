package render

import (
	"slices"
	"unsafe"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing/orderlines"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// Buffer provides the memory of one response. A caller that encodes the response at once
// reuses the buffer, and rendering then allocates nothing. A nil buffer allocates from the heap.
type Buffer struct {
	ResponseMemory

	// Decoded forms of stored data, supplied by the request that wrote it.
	Lines   []wire.OrderItem
	Profile domain.DecryptedProfile
	Steps   []discount.Step
	Tiers   []LoadedTier

	encoded  []byte
	record   journal.Record // aliases encoded
	customer tables.CustomerView
	result   discount.Result
	children slab[journal.Record]
	cart     slab[discount.Item]

	// A sale repeats its code, and the children of a redemption repeat the others.
	lastIDs [idRoles]formattedID
}

// ResponseMemory is the part of a Buffer that a response points into.
type ResponseMemory struct {
	Text        []byte
	Orders      slab[wire.OrderCalculated]
	items       slab[wire.OrderItemCalculated]
	Vouchers    slab[wire.Voucher]
	lists       slab[voucherLists]
	customers   slab[wire.SimpleCustomer]
	results     slab[wire.RedeemableResult]
	discounts   slab[wire.Discount]
	tiers       slab[tierMemory]
	adjustments slab[wire.Adjustment]

	discount      *discount.Discount // the last discount rendered
	discountShown *wire.Discount
}

// idRole is a place in a response whose ID is often the same as the last time.
type idRole int

const (
	roleVoucher idRole = iota
	roleCustomer
	roleOrder
	roleParent
	idRoles
)

func (r idRole) prefix() string {
	return [idRoles]string{coupon.PrefixVoucher, coupon.PrefixCustomer, coupon.PrefixOrder, coupon.PrefixRedemption}[r]
}

type formattedID struct {
	id   coupon.ID
	text []byte
}

// voucherLists are the summaries that every full voucher points to.
type voucherLists struct {
	assignments wire.Assignments
	publish     wire.PublishSummary
	redemption  wire.RedemptionSummary
}

// tierMemory is a tier with the objects that it points to.
type tierMemory struct {
	tier     wire.PromotionTier
	campaign wire.PromotionCampaign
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

// Recycle returns b to its pool, which invalidates the response that was rendered into it.
func (svc *Service) Recycle(b *Buffer) {
	if max(cap(b.items), cap(b.cart)) > pooledItemsMax || cap(b.Text)+cap(b.encoded) > 2*BufferBytesMax {
		return
	}
	b.Text, b.Orders, b.items = b.Text[:0], b.Orders[:0], b.items[:0]
	b.Vouchers, b.lists, b.customers = b.Vouchers[:0], b.lists[:0], b.customers[:0]
	b.results, b.discounts, b.tiers = b.results[:0], b.discounts[:0], b.tiers[:0]
	b.Steps, b.Tiers, b.adjustments = nil, b.Tiers[:0], b.adjustments[:0]
	clear(b.children)
	b.children, b.cart = b.children[:0], b.cart[:0]
	b.Lines, b.Profile = nil, domain.DecryptedProfile{}
	svc.Buffers.Put(b)
}

func (b *Buffer) newOrder() *wire.OrderCalculated {
	if b == nil {
		return new(wire.OrderCalculated)
	}
	return &b.Orders.make(1)[0]
}

func (b *Buffer) newItems(n int) []wire.OrderItemCalculated {
	switch {
	case n == 0:
		return nil
	case b == nil:
		return make([]wire.OrderItemCalculated, n)
	}
	return b.items.make(n)
}

func (b *Buffer) newAdjustments(n int) []wire.Adjustment {
	if b == nil {
		return make([]wire.Adjustment, n)
	}

	return b.adjustments.make(n)
}

// newChildren returns n empty records.
func (b *Buffer) newChildren(n int) []journal.Record {
	if b == nil {
		return make([]journal.Record, n)
	}

	return b.children.make(n)
}

// cartOf converts stored lines for pricing.
func (b *Buffer) cartOf(lines []wire.OrderItem) []discount.Item {
	if b == nil {
		return orderlines.AppendItems(nil, lines)
	}

	return orderlines.AppendItems(b.cart.make(len(lines))[:0], lines)
}

// NewResults returns n results for the caller to overwrite.
func (b *Buffer) NewResults(n int) []wire.RedeemableResult {
	if b == nil {
		return make([]wire.RedeemableResult, n)
	}

	return b.results.make(n)
}

func (b *Buffer) NewVoucher() *wire.Voucher {
	if b == nil {
		return new(wire.Voucher)
	}
	return &b.Vouchers.make(1)[0]
}

func (b *Buffer) newVoucherLists() *voucherLists {
	if b == nil {
		return new(voucherLists)
	}
	return &b.lists.make(1)[0]
}

// newCustomer also returns scratch space for reading the customer.
func (b *Buffer) newCustomer() (*wire.SimpleCustomer, *tables.CustomerView) {
	if b == nil {
		return new(wire.SimpleCustomer), new(tables.CustomerView)
	}
	return &b.customers.make(1)[0], &b.customer
}

// scratchResult returns a result that is valid until the next call.
func (b *Buffer) scratchResult() *discount.Result {
	if b == nil {
		return new(discount.Result)
	}
	return &b.result
}

// clone returns a copy of p.
func (b *Buffer) clone(p []byte) []byte {
	if b == nil {
		return append([]byte(nil), p...)
	}
	b.Text = append(b.Text, p...)
	return slices.Clip(b.Text[len(b.Text)-len(p):])
}

// String returns a copy of p. Its bytes are not written again before recycle.
func (b *Buffer) String(p []byte) string {
	if len(p) == 0 {
		return ""
	}
	return unsafe.String(&b.clone(p)[0], len(p))
}

// metadata is MetadataOr.
func (b *Buffer) metadata(raw []byte) wire.Raw {
	if len(raw) == 0 {
		raw = []byte("{}")
	}
	return b.clone(raw)
}

// ID formats a public ID. The record of a dry run has none.
func (b *Buffer) ID(e *Service, prefix string, id coupon.ID) string {
	if id.Seq == 0 {
		return ""
	}
	var stack [32]byte
	return b.String(e.core.Secret.AppendID(stack[:0], prefix, id))
}

// repeatedID is ID with a cache of the last one in each role.
func (b *Buffer) repeatedID(svc *Service, role idRole, id coupon.ID) string {
	if b == nil || id.Seq == 0 {
		return b.ID(svc, role.prefix(), id)
	}

	last := &b.lastIDs[role]
	if last.id != id {
		last.id, last.text = id, svc.core.Secret.AppendID(last.text[:0], role.prefix(), id)
	}

	return b.String(last.text)
}

// CustomerID formats the public ID of a customer.
func (b *Buffer) CustomerID(svc *Service, id coupon.ID) string {
	return b.repeatedID(svc, roleCustomer, id)
}

// voucherURL returns the path of a list below a voucher.
func (b *Buffer) voucherURL(id, list string) string {
	var stack [96]byte
	return b.String(append(append(append(stack[:0], "/v1/vouchers/"...), id...), list...))
}

// NewTier returns a tier that the caller must overwrite.
func (b *Buffer) NewTier() *wire.PromotionTier { return &b.newTier().tier }

func (b *Buffer) newTier() *tierMemory {
	if b == nil {
		return new(tierMemory)
	}

	return &b.tiers.make(1)[0]
}

// pooledTargetsMax bounds the targets that a pooled discount has room for.
const pooledTargetsMax = 32

// Discount renders a discount.
func (b *Buffer) Discount(d *discount.Discount) *wire.Discount {
	if b == nil || len(d.ApplicableTo) > pooledTargetsMax {
		return d.Shown()
	}

	return d.ShownIn(&b.discounts.make(1)[0])
}

// showDiscount renders a discount from the discountCache.
func (b *Buffer) showDiscount(d *discount.Discount) *wire.Discount {
	if b == nil {
		return d.Shown()
	}
	if b.discount != d {
		b.discount, b.discountShown = d, d.Shown()
	}
	return b.discountShown
}

// orderLines returns the order lines of the record being rendered.
func (b *Buffer) orderLines(rec *journal.Record) ([]wire.OrderItem, error) {
	if b != nil && b.Lines != nil {
		return b.Lines, nil
	}
	return StoredItems(rec)
}

// ReadRecord is Record without allocation for a record that is still in memory.
func (b *Buffer) ReadRecord(g *core.ShardGroup, seq uint64) (rec *journal.Record, found bool, err error) {
	b.encoded = g.State.AppendEncoded(b.encoded[:0], seq)
	if len(b.encoded) == 0 {
		rec = new(journal.Record)
		found, err = domain.Record(g, seq, rec)
		return rec, found, err
	}
	if err := journal.DecodeRecord(b.encoded, &b.record); err != nil {
		return nil, false, err
	}
	if err := domain.Complete(g, &b.record); err != nil {
		return nil, false, err
	}
	return &b.record, true, nil
}

// BufferBytesMax bounds each buffer that is kept between requests (P10).
const BufferBytesMax = 16 << 10
