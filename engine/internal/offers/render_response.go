package offers

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Answer renders a response that the caller may keep.
func (r *Redemption) Answer(reply *shard.Reply, out *wire.RedeemResponse) error {
	b := fromPool[renderBuffer](&r.E.renderBuffers)
	pooled := b.responseMemory
	b.responseMemory = responseMemory{text: make([]byte, 0, minimalTextBytes)}
	err := r.respond(b, reply, out)
	b.responseMemory = pooled
	r.E.recycle(b)
	return err
}

// minimalTextBytes fits the strings of a typical minimal response.
const minimalTextBytes = 96

// borrowedResponse renders a response that is valid until b is recycled or the request is reused.
func (r *Redemption) borrowedResponse(b *renderBuffer, reply *shard.Reply, out *wire.RedeemResponse) error {
	if !reply.Replayed {
		b.lines, b.profile = r.storedLines, r.customer.decrypted
		b.profile.committed = r.customer.Create != nil && r.customer.Create.Fresh
	}
	return r.respond(b, reply, out)
}

// respond renders the response from the committed records.
func (r *Redemption) respond(b *renderBuffer, reply *shard.Reply, out *wire.RedeemResponse) error {
	rec, ok, err := b.readRecord(r.group, reply.Seq)
	if !ok {
		return HistoryError(r.C, err)
	}
	if rec.Kind == shard.KindOrder {
		err = r.respondStacked(b, rec, reply.Replayed, out)
	} else {
		out.Redemptions = slices.Grow(out.Redemptions[:0], 1)[:1]
		err = r.render(b, rec, reply.Replayed, &out.Redemptions[0])
		out.Order = out.Redemptions[0].Order
	}
	restoreOriginalResponse(out)
	if DefaultsOf(r.project).VoucherifyFormat {
		out.Inapplicable, out.Skipped = orEmptyResults(out.Inapplicable), orEmptyResults(out.Skipped)
	}
	return err
}

func orEmptyResults(list []wire.RedeemableResult) []wire.RedeemableResult {
	if list == nil {
		return []wire.RedeemableResult{}
	}
	return list
}

// restoreOriginalResponse makes a replay match the original response, even if the code was deleted or the order
// changed since.
func restoreOriginalResponse(out *wire.RedeemResponse) {
	one := func(r *wire.Redemption) {
		if r.Voucher != nil {
			r.Voucher.Deleted = false
		}
		if r.ReplacedBy != "" {
			r.Status, r.RolledBackAmount = wire.StatusSucceeded, wire.Opt[int64]{}
		}
	}
	for i := range out.Redemptions {
		one(&out.Redemptions[i])
	}
	if out.Parent != nil {
		one(out.Parent)
	}
}

// render renders the redemption of a single code.
func (r *Redemption) render(b *renderBuffer, rec *shard.Record, replayed bool, out *wire.Redemption) error {
	if rec.Kind != shard.KindRedeem {
		return HistoryError(r.C, nil)
	}
	order, details, err := orderFor(b, r.group, rec)
	switch look := r.Codes[0].Look; {
	case err != nil:
		return core.AsWire(r.C, err)
	case r.C.Minimal:
		err = r.E.renderMinimal(b, out, r.C, r.group, rec, order, &look.View, replayed)
	default:
		err = r.E.renderFull(b, out, r.C, r.group, rec, details, order, look)
	}
	out.Replayed = replayed
	return err
}

// renderRelatedMinimal sets the redeemed voucher or promotion tier. A tier's code is its ID.
func (svc *Offers) renderRelatedMinimal(out *wire.Redemption, campaign uint32, voucher, code string, into *wire.Voucher) {
	if IsPromotion(svc.core.Catalog.View().Campaign(campaign)) {
		out.PromotionTier = &wire.PromotionTier{ID: code, Object: wire.ObjectPromotionTier}
		out.RelatedObjectType, out.RelatedObjectID = wire.ObjectPromotionTier, code
		return
	}
	*into = wire.Voucher{ID: voucher, Code: code, Object: "voucher"}
	out.RelatedObjectType, out.RelatedObjectID, out.Voucher = "voucher", voucher, into
}
