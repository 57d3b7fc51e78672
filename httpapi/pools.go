package httpapi

import (
	"sync"

	"github.com/scrip-engine/scrip/wire"
)

// pools recycles request/response pairs. A pair is not returned after a panic, since another
// goroutine may still use it.
type pools struct {
	redeem   sync.Pool // *redeemPair
	validate sync.Pool // *validatePair
	batch    sync.Pool // *batchPair
	prices   sync.Pool // *wire.PricesRequest; separate, since a page has ten times the lines of a cart
}

type redeemPair struct {
	req wire.RedeemRequest
	out wire.RedeemResponse
}

type validatePair struct {
	req wire.RedeemRequest
	out wire.ValidationResponse
}

type batchPair struct {
	req wire.BatchRequest
	out wire.BatchResponse
}

// fromPool returns a value of the pool, or a new one.
func fromPool[T any](pool *sync.Pool) *T {
	if v, ok := pool.Get().(*T); ok {
		return v
	}
	return new(T)
}

// reset clears references, which would otherwise pin the request body in the pool.
func (p *redeemPair) reset() {
	p.req.Reset()
	clear(p.out.Redemptions)
	p.out = wire.RedeemResponse{Redemptions: p.out.Redemptions[:0]}
}

func (p *validatePair) reset() {
	p.req.Reset()
	clear(p.out.Redeemables)
	p.out = wire.ValidationResponse{Redeemables: p.out.Redeemables[:0]}
}

func (p *batchPair) reset() {
	p.req.Reset()
	p.resetResults()
}

func (p *batchPair) resetResults() {
	clear(p.out.Results)
	p.out.Results = p.out.Results[:0]
}
