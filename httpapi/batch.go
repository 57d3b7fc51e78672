package httpapi

import (
	"bytes"
	"slices"
	"time"

	"github.com/scrip-engine/scrip/wire"
)

// redeemBatch handles POST /v1/redemptions/batch. Items succeed or fail independently; an error
// applies to the whole batch, before any item was tried.
//
// Processing 8 MiB of orders at once would take a gigabyte, so batches run in parts. Memory for the
// body, one part and the response is reserved up front.
func redeemBatch(x *exchange) error {
	pool := &x.server.pools.batch
	pair := fromPool[batchPair](pool)
	err := x.checkDecoded(&pair.req, pair.req.Begin(x.body))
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

// batchMemory estimates a batch's memory from its body length.
func batchMemory(body int, minimal bool) int64 {
	n := int64(body) + int64(min(body, batchPartBytes))*orderDecodeFactor
	if minimal {
		return n
	}
	return n + int64(body)*orderResponseFactor
}

// redeemParts redeems parts sequentially. Each gets a fresh timeout, so an accepted batch of any
// size completes.
func (x *exchange) redeemParts(pair *batchPair) error {
	if !pair.req.Next(batchPartBytes) {
		return reject(wire.KeyInternalError, "") // Begin has found an item
	}
	if err := x.redeemPart(pair); err != nil {
		return err
	}
	if pair.req.Left() == 0 {
		return x.writePreferred(&pair.out)
	}
	var response []byte
	if x.minimal {
		response = pair.out.AppendMinimal(nil)
	} else {
		response = pair.out.AppendJSON(nil)
	}
	// Extrapolate the size from the first part. Incremental growth would hold the response twice.
	left := pair.req.Left()
	response = slices.Grow(response, len(response)*left/max(len(x.body)-left, 1)*9/8)
	for pair.req.Next(batchPartBytes) {
		x.setContext(x.server.contexts.at(time.Now()))
		if err := x.redeemPart(pair); err != nil {
			pair.rejectAll(err)
		}
		response = pair.out.AppendMore(response, x.minimal)
	}
	return x.writeLarge(response)
}

func (x *exchange) redeemPart(pair *batchPair) error {
	pair.resetResults()
	x.checkIgnoredInBatch(pair.req.Redemptions)
	x.reachedEngine = true
	err := x.afterBarrier(func(x *exchange) error {
		return x.server.calls.checkout.RedeemBatch(x.ctx, x.call, &pair.req, &pair.out)
	})
	if err == nil {
		pair.echoKeys()
		for i := range min(len(pair.out.Results), len(pair.req.Redemptions)) {
			x.redactRedemption(&pair.req.Redemptions[i].RedeemRequest, pair.out.Results[i].Redemption)
		}
	}
	return err
}

// echoKeys echoes each item's idempotency key.
func (p *batchPair) echoKeys() {
	for i := range min(len(p.out.Results), len(p.req.Redemptions)) {
		if r := p.out.Results[i].Redemption; r != nil {
			r.IdempotencyKey = p.req.Redemptions[i].IdempotencyKey
		}
	}
}

// rejectAll fails every item of the current part with err. Earlier parts remain committed.
func (p *batchPair) rejectAll(err error) {
	e, _ := toWireError(err)
	p.out.Results = p.out.Results[:0]
	for range p.req.Redemptions {
		p.out.Results = append(p.out.Results, wire.BatchResult{Status: e.Code, Error: &e})
	}
}

// writeLarge streams body and holds the memory reservation until it has been sent.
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

// largeBody releases its reservation when fasthttp closes it, whether or not the write succeeded.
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
