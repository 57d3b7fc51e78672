package redemption

import (
	"slices"
	"sync"

	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/shard"
)

// pooledCodesMax bounds the per-code state that is kept between requests.
const pooledCodesMax = 8

// fromPool returns a pooled value, or a new one.
func fromPool[T any](pool *sync.Pool) *T {
	if v, ok := pool.Get().(*T); ok {
		return v
	}
	return new(T)
}

// loadBuffers is the memory that a loader reuses. Nothing that outlives a request may point into it.
type loadBuffers struct {
	codes       []Redeemable
	folded      []byte // the normalized text of the first code
	order       []byte // the request's order as JSON
	fingerprint []byte // the input of the fingerprint
	sourceID    []byte // the order's source ID
	command     []byte // owned by the log until the commit ends

	customer shard.Customer // created by the command
	receipt  shard.Record   // read by loadReceipt
	record   shard.Record   // of a replayed result
}

// reset drops the references to a request, and any memory that an unusually large one needed.
func (b *loadBuffers) reset() {
	b.newCodes(0)
	clear(b.customer.DataKey[:])
	if cap(b.codes) > pooledCodesMax {
		b.codes = nil
	}
	for _, buf := range [...]*[]byte{&b.folded, &b.order, &b.fingerprint, &b.command, &b.sourceID} {
		if cap(*buf) > render.BufferBytesMax {
			*buf = nil
		}
	}
}

// newCodes returns n empty redeemables in place of the previous ones.
func (b *loadBuffers) newCodes(n int) []Redeemable {
	for i := range b.codes {
		b.codes[i] = Redeemable{redeemableBuffers: b.codes[i].redeemableBuffers}
	}
	b.codes = slices.Grow(b.codes[:0], n)[:n]
	for i := range b.codes {
		if b.codes[i].Look == nil {
			b.codes[i].Look = new(shard.Look)
		}
	}
	return b.codes
}
