package redemption

import (
	"slices"
	"sync"

	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/sys/slab"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// fromPool returns a pooled value, or a new one.
func fromPool[T any](pool *sync.Pool) *T {
	if v, ok := pool.Get().(*T); ok {
		return v
	}
	return new(T)
}

// loadBuffers is the memory that a loader reuses. Nothing that outlives a request may point into it.
// A typical request uses only this one allocation, which can be prefetched without chasing pointers.
type loadBuffers struct {
	loadState
	initial initialBytes

	receipt journal.Record // read by loadReceipt
	record  journal.Record // of a replayed result

	requested slab.Slab[wire.Redeemable] // with the candidate tiers
	limits    slab.Slab[offerterms.Limit]

	steps       slab.Slab[discount.Step] // see stepsForResponse
	stepAmounts slab.Slab[int64]

	pendingOrder render.OrderMemory // see attachPayment
}

// loadState is the part of loadBuffers that is used both before and after the commit.
type loadState struct {
	codes       []loadedCode
	offers      []*pricing.Offer // into codes
	folded      []byte           // the normalized text of the first code
	order       []byte           // the request's order as JSON
	fingerprint []byte           // the input of the fingerprint
	sourceID    []byte           // the order's source ID
	command     []byte           // owned by the log until the commit ends

	customer   shard.Customer // created by the command
	firstCode  [1]loadedCode
	firstOffer [1]*pricing.Offer
	firstLook  shard.Look
}

// initialBytes backs the slices of loadState until they outgrow it.
type initialBytes struct {
	folded, sourceID     [64]byte
	fingerprint, profile [192]byte
	order                [384]byte
	command              [768]byte
	names                [2]tables.Name
}

func newLoadBuffers() *loadBuffers {
	b := new(loadBuffers)
	in := &b.initial
	b.folded, b.sourceID, b.fingerprint = in.folded[:0], in.sourceID[:0], in.fingerprint[:0]
	b.order, b.command = in.order[:0], in.command[:0]
	b.customer.Profile, b.customer.Names = in.profile[:0], in.names[:0]
	b.firstCode[0].Look = &b.firstLook
	b.codes, b.offers = b.firstCode[:0], b.firstOffer[:0]
	return b
}

// reset drops the references to a request, and any memory that an unusually large one needed.
func (b *loadBuffers) reset() {
	b.newCodes(0)
	b.requested.Reset()
	b.limits.Reset()
	b.steps.Reset()
	b.stepAmounts.Reset()
	if mayReuse := b.pendingOrder.Reset(); !mayReuse {
		b.pendingOrder = render.OrderMemory{}
	}
	clear(b.customer.DataKey[:])
	if cap(b.codes) > 2*pricing.PooledCodesMax { // growth at most doubles it
		b.codes, b.offers = nil, nil
	}
	for _, buf := range [...]*[]byte{&b.folded, &b.order, &b.fingerprint, &b.command, &b.sourceID} {
		if cap(*buf) > render.BufferBytesMax {
			*buf = nil
		}
	}
}

// newCodes returns n empty redeemables in place of the previous ones.
func (b *loadBuffers) newCodes(n int) []loadedCode { return b.resizeCodes(0, n) }

// resizeCodes is newCodes, except that the first keep redeemables are unchanged.
func (b *loadBuffers) resizeCodes(keep, n int) []loadedCode {
	for i := keep; i < len(b.codes); i++ {
		b.codes[i] = loadedCode{Offer: pricing.Offer{OfferBuffers: b.codes[i].OfferBuffers}}
	}
	b.codes = slices.Grow(b.codes[:keep], n-keep)[:n]
	for i := range b.codes {
		if b.codes[i].Look == nil {
			b.codes[i].Look = new(shard.Look)
		}
	}
	return b.codes
}
