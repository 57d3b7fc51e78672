package offers

import (
	"context"
	"errors"
	"net/http"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/refusals"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// RedeemBatch redeems up to wire.BatchMax items, each on its own, and answers
// all of them in order. Commands of one shard travel in as few log entries as
// fit; a key that comes twice is answered the second time with the first's
// outcome.
func (e *Offers) RedeemBatch(ctx context.Context, c core.Call, req *wire.BatchRequest, out *wire.BatchResponse) error {
	if err := e.core.Allow(&c, core.RoleUser); err != nil {
		return err
	}
	if !e.core.IsAlone() {
		if err := e.core.Current(ctx, &c, e.core.CatLog); err != nil {
			return err
		}
	}
	b := newBatch(e, len(req.Redemptions), c.Minimal)
	v := e.core.Catalog.View()
	p := ProjectOf(&c, v)
	for i := range b.items {
		b.items[i].call = c
		b.find(&b.items[i], p, &req.Redemptions[i])
	}
	b.lookAhead()
	for i := range b.items {
		b.decide(ctx, &b.items[i])
	}
	b.createCustomers(ctx)
	for i := range b.items {
		if it := &b.items[i]; it.ready && it.cmd == nil && it.err == nil {
			it.prepareCommand(ctx)
		}
	}
	b.proposeAll(ctx)
	out.Results = out.Results[:0]
	for i := range b.items {
		out.Results = append(out.Results, b.finish(ctx, i))
		if r := b.items[i].r; r != nil {
			r.Release()
		}
	}
	return nil
}

// batch is a request with many items. What an item needs from one step to the next is
// kept small: a hundred of them, beside those of other batches, have to find room in
// the processor's cache.
type batch struct {
	e       *Offers
	items   []batchItem
	answers []wire.Redemption
	parts   []briefParts // of brief answers; nil for whole ones
	folded  []byte       // the texts of codes as they are compared
	codes   []byte       // and as they were issued
	cmds    []byte       // commands; they belong to the log until it has answered
}

// batchItem is one item on its way: settled by err or reply, or a command that
// waits for the others of its shard.
type batchItem struct {
	call  core.Call
	req   *wire.RedeemRequest
	ref   codeRef
	r     *Redemption // nil while the item can do without one
	id    coupon.ID   // of the code, where r was put down
	code  []byte      // the same
	cmd   []byte
	reply shard.Reply
	err   error
	ready bool // nothing refuses it: a command is to be made
	again bool // the shard asked for another look
}

// Bytes to begin with for each item: longer ones make the buffers grow.
const (
	batchCodeBytes    = 24
	batchCommandBytes = 192
)

func newBatch(e *Offers, n int, minimal bool) *batch {
	texts := make([]byte, 2*n*batchCodeBytes)
	b := &batch{e: e, items: make([]batchItem, n), answers: make([]wire.Redemption, n),
		folded: texts[: 0 : n*batchCodeBytes], codes: texts[n*batchCodeBytes:][:0], cmds: make([]byte, 0, n*batchCommandBytes)}
	if minimal {
		b.parts = make([]briefParts, n)
	}
	return b
}

// find says which code an item means.
func (b *batch) find(it *batchItem, p *catalog.Project, item *wire.BatchItem) {
	switch {
	case item.Invalid != nil:
		it.err = core.AsWire(&it.call, item.Invalid)
		return
	case item.Dry || item.Now != 0:
		it.err = core.Field(&it.call, wire.KeyNotSupported, "dry", "Batches do not support dry runs; use POST /v1/redemptions")
		return
	case item.Sold:
		it.err = core.Field(&it.call, wire.KeyNotSupported, "sold", "is only supported by POST /v1/redemptions")
		return
	case len(item.Redeemables) > 0 && item.Redeemables[0].Object == wire.ObjectPromotionStack:
		it.err = core.Field(&it.call, wire.KeyNotSupported, "redeemables[0].object", "Each batch item must redeem exactly one voucher or promotion tier")
		return
	case len(item.Redeemables) == 0:
		it.err = core.NamesNothing(&it.call)
		return
	}
	it.call.Key, it.req = item.IdempotencyKey, &item.RedeemRequest
	it.ref = b.e.refOf(p, &item.Redeemables[0], b.folded[len(b.folded):])
	if n := len(b.folded) + len(it.ref.Query.Folded); n <= cap(b.folded) {
		b.folded = b.folded[:n]
	}
	it.ref.expect()
}

// lookAhead has the codes of all items come near before the first is looked at: each
// would wait for memory by itself, together they wait about as long as one.
func (b *batch) lookAhead() {
	hashes := make([]coupon.Hash, 0, len(b.items))
	for _, g := range b.e.core.Shards {
		hashes = hashes[:0]
		for i := range b.items {
			if it := &b.items[i]; it.ref.Group == g && !it.ref.Query.ByPlace {
				hashes = append(hashes, it.ref.Query.Hash)
			}
		}
		g.State.Prefetch(hashes)
	}
}

// decide finds what needs no log: a stored outcome, or a refusal. For most of the
// others the command can be made at once.
func (b *batch) decide(ctx context.Context, it *batchItem) {
	if it.err != nil {
		return
	}
	if it.err = b.pickUp(it); it.err != nil {
		return
	}
	if len(it.req.Redeemables) > 1 {
		it.err = core.Field(&it.call, wire.KeyNotSupported, "redeemables[1]", "Each batch item must redeem exactly one voucher")
		return
	}
	var known bool
	it.reply, known, it.err = it.r.Decide(ctx)
	it.ready = !known
	if it.ready && it.r.customer.Said == nil && it.r.isOneRead() {
		it.prepareCommand(ctx)
		b.putDown(it)
	}
}

// pickUp lends the item a redemption that has gone as far as step 4.
func (b *batch) pickUp(it *batchItem) error {
	if err := b.lend(it); err != nil {
		return err
	}
	it.r.View = b.e.core.Catalog.View()
	it.r.project = ProjectOf(it.r.C, it.r.View)
	return it.r.identify()
}

// lend lends the item a redemption that knows what was put down.
func (b *batch) lend(it *batchItem) error {
	it.r = b.e.NewRedemption(&it.call, it.req)
	it.r.Parts = it.r.Alone[:]
	err := it.r.addCode(0, it.ref)
	v := &it.r.Parts[0].Look.View
	v.ID, v.Code = it.id, it.code
	return err
}

// putDown keeps of the redemption what the answer needs, and leaves its memory, which is
// near now, to the next item.
func (b *batch) putDown(it *batchItem) {
	if it.cmd == nil {
		return
	}
	v, from := &it.r.Parts[0].Look.View, len(b.codes)
	b.codes = append(b.codes, v.Code...)
	it.id, it.code = v.ID, b.codes[from:len(b.codes):len(b.codes)]
	from = len(b.cmds)
	b.cmds = append(b.cmds, it.cmd...)
	it.cmd = b.cmds[from:len(b.cmds):len(b.cmds)]
	it.r.Release()
	it.r = nil
}

func (it *batchItem) prepareCommand(ctx context.Context) {
	if it.err = it.r.ready(ctx); it.err == nil {
		it.cmd, it.err = it.r.Command()
	}
}

// ProposeAll hands each shard its commands, in the order of the items.
func (b *batch) proposeAll(ctx context.Context) {
	for _, g := range b.e.core.Shards {
		var cmds [][]byte
		var of []*batchItem
		for i := range b.items {
			it := &b.items[i]
			if it.cmd != nil && it.ref.Group == g {
				cmds = append(cmds, it.cmd)
				of = append(of, it)
			}
		}
		for len(cmds) > 0 {
			n := together(cmds)
			b.proposeSome(ctx, g, cmds[:n], of[:n])
			cmds, of = cmds[n:], of[n:]
		}
	}
}

// together is how many of the commands are proposed at once: all of a usual batch. Those of
// large orders could be more than the queue of a shard ever takes.
func together(cmds [][]byte) int {
	size := 0
	for i, cmd := range cmds {
		if size += len(cmd); i > 0 && size > batchProposedMax {
			return i
		}
	}
	return len(cmds)
}

func (b *batch) proposeSome(ctx context.Context, g *core.ShardGroup, cmds [][]byte, of []*batchItem) {
	replies := make([]shard.Reply, len(cmds))
	_, err := b.e.core.ProposeAll(ctx, g, cmds, replies)
	for i, it := range of {
		if err != nil {
			if it.r != nil {
				it.r.buffers.command = nil // the log may still hold it
			}
			it.err = core.Replication(&it.call, err)
			continue
		}
		it.reply = replies[i]
		b.settle(ctx, it)
	}
}

// settle reads the shard's answer. What is no success needs all that is known of the code.
func (b *batch) settle(ctx context.Context, it *batchItem) {
	if it.r == nil {
		if it.reply.Outcome == coupon.OK && !it.reply.Replayed {
			return
		}
		if it.err = b.pickUp(it); it.err != nil {
			return
		}
		it.ref.Look(&it.r.Parts[0].Look)
	}
	done, err := it.r.Settle(ctx, &it.reply)
	it.err, it.again = err, !done
}

// finish renders one item. What the shard wants to see again goes the single way.
func (b *batch) finish(ctx context.Context, i int) wire.BatchResult {
	it := &b.items[i]
	if it.err == nil && it.again {
		it.reply, it.err = it.r.Run(ctx)
	}
	if it.err == nil {
		if it.r == nil {
			b.lend(it)
		}
		if b.parts != nil {
			it.r.brief = &b.parts[i]
		}
		red := &b.answers[i]
		if it.err = it.r.render(&it.reply, red); it.err == nil {
			b.e.Metrics.redeemed(it.reply.Replayed)
			return wire.BatchResult{Status: http.StatusOK, Redemption: red}
		}
	}
	if it.r != nil {
		it.r.note(refusals.Redemption, it.err)
	}
	var refused *wire.Error
	if !errors.As(b.e.Metrics.refused(it.err), &refused) {
		refused = core.AsWire(&it.call, it.err)
	}
	return wire.BatchResult{Status: refused.Code, Error: refused}
}
