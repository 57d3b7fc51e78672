package redemption

import (
	"context"
	"errors"
	"net/http"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/storage/declinelog"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// RedeemBatch redeems up to wire.BatchMax independent items and returns their results in order.
// Each shard's commands share as few log entries as possible. A repeated key replays the first
// outcome.
func (svc *Service) RedeemBatch(ctx context.Context, c core.Call, req *wire.BatchRequest, out *wire.BatchResponse) error {
	if err := svc.core.Allow(&c, core.RoleUser); err != nil {
		return err
	}
	if !svc.core.IsStandalone() {
		if err := svc.core.Barrier(ctx, &c); err != nil {
			return err
		}
	}
	n := len(req.Redemptions)
	b := &batch{e: svc, items: make([]batchItem, n), responses: make([]wire.Redemption, n)}
	b.buffer.Orders, b.buffer.Vouchers = make([]wire.OrderCalculated, 0, n), make([]wire.Voucher, 0, n)
	v := svc.core.Catalog.View()
	for i := range b.items {
		b.items[i].r, b.items[i].err = b.resolve(c, v, &req.Redemptions[i])
	}
	b.prefetch()
	for i := range b.items {
		b.decide(ctx, &b.items[i])
	}
	b.createCustomers(ctx)
	b.prepareRemaining(ctx)
	b.proposeAll(ctx)
	out.Results = out.Results[:0]
	for i := range b.items {
		out.Results = append(out.Results, b.finish(ctx, &c, i))
	}
	return b.end()
}

// end erases the stand-ins of the batch, and releases its redemptions.
func (b *batch) end() (err error) {
	for i := range b.items {
		if r := b.items[i].r; r != nil {
			err = b.e.customers.EraseStandIn(r.Call, orderNumber(r.req), err)
			r.Release()
		}
	}

	return err
}

// batch is an in-flight request with many independent redemptions.
type batch struct {
	e         *Service
	items     []batchItem
	responses []wire.Redemption
	buffer    render.Buffer // owned by the response
}

// batchItem is one redemption of a batch.
type batchItem struct {
	r     *Redemption // nil if the item is invalid
	cmd   []byte
	reply shard.Reply
	err   error
	ready bool // it must be committed
	retry bool // the shard asked for another attempt
}

// resolve validates an item and locates its code.
func (b *batch) resolve(c core.Call, v catalog.View, item *wire.BatchItem) (*Redemption, error) {
	switch {
	case item.Invalid != nil:
		return nil, core.AsWire(&c, item.Invalid)
	case item.Dry || item.Now != 0:
		return nil, core.Field(&c, wire.KeyNotSupported, "dry", "Batches do not support dry runs; use POST /v1/redemptions")
	case item.Options.AutomaticPromotions:
		return nil, core.Field(&c, wire.KeyNotSupported, automaticOption, "is only supported by POST /v1/redemptions")
	case item.Sold:
		return nil, core.Field(&c, wire.KeyNotSupported, "sold", "is only supported by POST /v1/redemptions")
	case len(item.Redeemables) > 0 && item.Redeemables[0].Object == wire.ObjectPromotionStack:
		return nil, core.Field(&c, wire.KeyNotSupported, "redeemables[0].object", "Each batch item must redeem exactly one voucher or promotion tier")
	case len(item.Redeemables) == 0:
		return nil, core.NoRedeemablesError(&c)
	case len(item.Redeemables) > 1:
		return nil, core.Field(&c, wire.KeyNotSupported, "redeemables[1]", "Each batch item must redeem exactly one voucher")
	}
	c.Key, c.SingleRedemption = item.IdempotencyKey, true
	r := b.e.NewRedemption(&c, b.e.withOrderNumber(&c, &item.RedeemRequest))
	r.UseView(v)
	err := r.resolveCodes()
	r.Codes[0].Ref.Prefetch()
	return r, err
}

// prefetch loads the codes of all items into the CPU cache, so that their misses overlap.
func (b *batch) prefetch() {
	hashes := make([]coupon.Hash, 0, len(b.items))
	for _, g := range b.e.core.Shards {
		hashes = hashes[:0]
		for i := range b.items {
			if r := b.items[i].r; r != nil && r.Group == g && !r.Codes[0].Ref.Query.ByPlace {
				hashes = append(hashes, r.Codes[0].Ref.Query.Hash)
			}
		}
		g.State.Prefetch(hashes)
	}
}

// decide resolves replays and declines, which need no log entry, and encodes most other commands.
func (b *batch) decide(ctx context.Context, it *batchItem) {
	if it.err != nil {
		return
	}

	it.r.Confirmed = !b.e.core.IsStandalone() // by RedeemBatch

	if it.err = it.r.identify(); it.err != nil {
		return
	}
	var known bool
	it.reply, known, it.err = it.r.Decide(ctx)

	it.ready = !known
	if it.ready && it.r.Customer.Requested == nil {
		it.cmd, it.err = it.r.Prepare(ctx)
	}
}

// prepareRemaining encodes the commands of the items that create or update their customer.
func (b *batch) prepareRemaining(ctx context.Context) {
	for i := range b.items {
		it := &b.items[i]
		if !it.ready || it.cmd != nil || it.err != nil {
			continue
		}

		it.cmd, it.err = it.r.Prepare(ctx)
	}
}

// proposeAll proposes each shard's commands in item order.
func (b *batch) proposeAll(ctx context.Context) {
	for _, g := range b.e.core.Shards {
		var cmds [][]byte
		var of []*batchItem
		for i := range b.items {
			it := &b.items[i]
			if it.cmd != nil && it.r.Group == g {
				cmds = append(cmds, it.cmd)
				of = append(of, it)
			}
		}
		for len(cmds) > 0 {
			n := proposalSize(cmds)
			b.proposeChunk(ctx, g, cmds[:n], of[:n])
			cmds, of = cmds[n:], of[n:]
		}
		b.claimReplays(ctx, g)
	}
}

// proposalSize returns how many commands to propose at once. A batch of large orders could exceed the
// shard's queue.
func proposalSize(cmds [][]byte) int {
	size := 0
	for i, cmd := range cmds {
		if size += len(cmd); i > 0 && size > batchProposedMax {
			return i
		}
	}
	return len(cmds)
}

func (b *batch) proposeChunk(ctx context.Context, g *core.ShardGroup, cmds [][]byte, of []*batchItem) {
	replies := make([]shard.Reply, len(cmds))
	_, err := b.e.core.ProposeAll(ctx, g, cmds, replies)
	for i, it := range of {
		if err != nil {
			it.err = it.r.endCommit(err)
			continue
		}
		it.reply = replies[i]
		done, err := it.r.Settle(ctx, &it.reply)
		it.err, it.retry = err, !done
	}
}

// finish renders one item, first retrying it on its own if necessary.
func (b *batch) finish(ctx context.Context, c *core.Call, i int) wire.BatchResult {
	it := &b.items[i]
	if it.err == nil && it.retry {
		it.reply, it.err = it.r.Run(ctx)
	} else if it.err == nil {
		it.err = it.r.markPaid(ctx, &it.reply)
	}
	if it.err == nil {
		red := &b.responses[i]
		if it.err = b.render(it, red); it.err == nil {
			it.r.redactOrderLines(red.Order)
			b.e.Metrics.redeemed(it.reply.Replayed)
			return wire.BatchResult{Status: http.StatusOK, Redemption: red}
		}
	}
	if it.r != nil {
		it.r.logDecline(declinelog.Redemption, it.err)
	}
	var refused *wire.Error
	if !errors.As(b.e.Metrics.countError(it.err), &refused) {
		refused = core.AsWire(c, it.err)
	}
	return wire.BatchResult{Status: refused.Code, Error: refused}
}

func (b *batch) render(it *batchItem, out *wire.Redemption) error {
	rec, ok, err := b.buffer.ReadRecord(it.r.Group, it.reply.Seq)
	if !ok {
		return domain.HistoryError(it.r.Call, err)
	}
	if rec.Kind != journal.KindOrder {
		return it.r.render(&b.buffer, rec, it.reply.Replayed, out)
	}

	var stacked wire.RedeemResponse
	if err := it.r.Answer(&it.reply, &stacked); err != nil {
		return err
	}
	*out = stacked.Redemptions[0]

	return nil
}

// batchProposedMax bounds one proposal of a batch to an eighth of a shard's queue.
const batchProposedMax = 1 << 20
