package httpapi

import (
	"bytes"
	"slices"
	"time"

	"github.com/scrip-engine/scrip/wire"
)

// redeemBatch is POST /v1/redemptions/batch. Each item succeeds or fails alone. An error here
// concerns the batch as a whole, before any item was tried.
//
// A batch is redeemed in parts, since 8 MiB of orders need a gigabyte when all of them are
// decoded, proposed and answered at once. In parts they need memory for the body, one part
// and the answer, which the batch acquires before it begins.
func redeemBatch(x *exchange) error {
	pool := &x.server.pools.batch
	pair := fromPool[batchPair](pool)
	err := refuseSimulation(x)
	if err == nil {
		err = pair.req.Begin(x.body)
	}
	if err == nil {
		err = x.acquireMemory(batchMemory(len(x.body), x.minimal))
	}
	if err == nil {
		err = x.redeemParts(pair)
	}
	pair.reset()
	pool.Put(pair)
	return err
}

// batchMemory is how much memory a batch needs, by the length of its body.
func batchMemory(body int, minimal bool) int64 {
	n := int64(body) + int64(min(body, batchPartBytes))*orderDecoded
	if minimal {
		return n
	}
	return n + int64(body)*orderAnswered
}

// redeemParts redeems one part after the other. Each part has the timeout of a request, so a
// batch that was accepted is done whole, however many parts it has.
func (x *exchange) redeemParts(pair *batchPair) error {
	if !pair.req.Next(batchPartBytes) {
		return refuse(wire.KeyInternalError, "") // Begin has found an item
	}
	if err := x.redeemPart(pair); err != nil {
		return err
	}
	if pair.req.Left() == 0 {
		return x.writePreferred(&pair.out)
	}
	var answer []byte
	if x.minimal {
		answer = pair.out.AppendMinimal(nil)
	} else {
		answer = pair.out.AppendJSON(nil)
	}
	// The other parts need about as much for each byte of their requests. Growing step by step
	// would hold the answer twice.
	left := pair.req.Left()
	answer = slices.Grow(answer, len(answer)*left/max(len(x.body)-left, 1)*9/8)
	for pair.req.Next(batchPartBytes) {
		x.setContext(x.server.contexts.at(time.Now()))
		if err := x.redeemPart(pair); err != nil {
			pair.refuseAll(err)
		}
		answer = pair.out.AppendMore(answer, x.minimal)
	}
	return x.writeLarge(answer)
}

func (x *exchange) redeemPart(pair *batchPair) error {
	pair.resetResults()
	x.reachedEngine = true
	err := x.server.engine.RedeemBatch(x.ctx, x.call, &pair.req, &pair.out)
	if err == nil {
		pair.showKeys()
		for i := range min(len(pair.out.Results), len(pair.req.Redemptions)) {
			x.repeat(&pair.req.Redemptions[i].RedeemRequest, pair.out.Results[i].Redemption)
		}
	}
	return err
}

// showKeys is showKey for items, each of which has its own.
func (p *batchPair) showKeys() {
	for i := range min(len(p.out.Results), len(p.req.Redemptions)) {
		if r := p.out.Results[i].Redemption; r != nil {
			r.IdempotencyKey = p.req.Redemptions[i].IdempotencyKey
		}
	}
}

// refuseAll answers each item of a part with the error that refused the whole part. The
// parts before it are done.
func (p *batchPair) refuseAll(err error) {
	e, _ := toWireError(err)
	p.out.Results = p.out.Results[:0]
	for range p.req.Redemptions {
		p.out.Results = append(p.out.Results, wire.BatchResult{Status: e.Code, Error: &e})
	}
}

// writeLarge answers 200. The body is most of the memory of the request, so the memory is
// released when the client has received it.
func (x *exchange) writeLarge(body []byte) error {
	h := &x.http.Response.Header
	h.SetContentType(contentJSON)
	if x.minimal {
		h.Set("Preference-Applied", "return=minimal")
	}
	x.sent = len(body)
	x.http.Response.SetBodyStream(&largeBody{Reader: bytes.NewReader(body), limit: &x.server.memory, bytes: x.memory}, len(body))
	x.memory = 0
	return nil
}

// largeBody is closed by fasthttp when it was written, or cannot be.
type largeBody struct {
	*bytes.Reader
	limit *memoryLimit
	bytes int64
}

func (b *largeBody) Close() error {
	b.limit.release(b.bytes)
	b.bytes = 0
	return nil
}
