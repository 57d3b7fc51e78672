package redemption

import (
	"context"
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// A request under a new key that replays its order's redemption has no record of its own. Its key is
// bound to that redemption by a shard.Claim, or a late retry would redeem again after a rollback (P3,
// docs/adr/0060).

// claimsReplays reports whether the request has a key of its own and can be replayed by its order.
func (ld *loader) claimsReplays() bool {
	hasKey := ld.Call.Key != "" && ld.id.IsKeyed()
	isImport := ld.req.Past || ld.reconciled() != nil

	return hasKey && !isImport && ld.req.Order != nil && ld.Group != nil
}

// claimRef locates the claim. It covers the request, because a key can be reused for other codes.
func (ld *loader) claimRef() shard.KeyRef {
	var first string
	if len(ld.req.Redeemables) > 0 {
		first = pricing.FoldedCode(ld.Project, ld.req.Redeemables[0].ID)
	}

	name := fmt.Sprintf("\x00replay\x00%d\x00%s\x00%s", ld.id.Fingerprint, first, ld.Call.Key)
	key := ld.Service.core.KeyHash(ld.Project.Ordinal, core.OpRedeem, name)

	return shard.KeyRef{Kind: journal.KindClaim, Slot: ld.Service.core.SlotIn(ld.Group, key.Lo), Key: key}
}

func (svc *Service) claimFingerprint(redemption coupon.ID) uint64 {
	return svc.core.FingerprintOf(core.OpRedeem, []byte(svc.domain.RedemptionID(redemption)))
}

// loadClaimedReceipt sets the receipt to the redemption that the request has replayed before, if any.
func (ld *loader) loadClaimedReceipt() error {
	stored := &ld.priorOrder
	stored.replayed = false

	mayBeRedeemed := stored.order != nil && (len(stored.order.Redemptions) > 0 || stored.partial)
	if !mayBeRedeemed || !ld.claimsReplays() {
		return nil
	}

	var claim journal.Record
	if found, err := ld.Group.Receipt(ld.claimRef(), &claim); !found {
		return domain.WireError(ld.Call, err)
	}

	for i := range stored.order.Redemptions {
		if rec := &stored.order.Redemptions[i].Rec; ld.Service.claimFingerprint(orderstate.ParentID(rec)) == claim.Fingerprint {
			ld.receipt, stored.replayed = rec, true
			return nil
		}
	}

	if stored.partial {
		return core.Fail(ld.Call, wire.KeyUnavailable, "The order's redemption index is being built; try again")
	}

	return nil
}

// claimCommand returns the command that binds the key to a reply, or nil if it needs none.
func (r *Redemption) claimCommand(reply *shard.Reply) ([]byte, error) {
	if !reply.Replayed || r.priorOrder.replayed || !r.claimsReplays() {
		return nil, nil
	}

	rec := new(journal.Record)
	if found, err := domain.Record(r.Group, reply.Seq, rec); !found {
		return nil, domain.HistoryError(r.Call, err)
	}

	if rec.Key == r.id.Key {
		return nil, nil
	}

	engine, ref := r.Service.core, r.claimRef()
	if err := engine.CheckWritable(r.Call); err != nil {
		return nil, err
	}

	id := core.Identity{Key: ref.Key, Fingerprint: r.Service.claimFingerprint(orderstate.ParentID(rec))}
	header := engine.Command(r.Call, journal.KindClaim, ref.Slot, id, engine.Catalog.View().Index())

	return shard.AppendClaim(header, &shard.Claim{Project: r.Project.Ordinal}), nil
}

// claimReplay must precede the response to a successful request.
func (r *Redemption) claimReplay(ctx context.Context, reply *shard.Reply) error {
	cmd, err := r.claimCommand(reply)
	if cmd == nil {
		return err
	}

	claimed, err := r.Service.core.Propose(ctx, r.Group, cmd)

	return r.claimError(claimed.Outcome, err)
}

func (r *Redemption) claimError(outcome coupon.Outcome, err error) error {
	switch {
	case err != nil:
		return core.Replication(r.Call, err)
	case outcome == coupon.OK:
		return nil
	case outcome == coupon.CapacityExceeded:
		return core.Declined(r.Call, outcome, r.Service.core.CapacityDetails())
	case outcome == coupon.KeyConflict:
		return core.Declined(r.Call, outcome, "")
	}

	return r.errContended()
}

// claimReplays is claimReplay for the items on one shard, in one proposal.
func (b *batch) claimReplays(ctx context.Context, g *core.ShardGroup) {
	var (
		cmds  [][]byte
		items []*batchItem
	)

	for i := range b.items {
		it := &b.items[i]
		if it.err != nil || it.retry || it.r.Group != g {
			continue
		}

		if it.cmd, it.err = it.r.claimCommand(&it.reply); it.cmd != nil {
			cmds, items = append(cmds, it.cmd), append(items, it)
		}
	}

	if len(cmds) == 0 {
		return
	}

	replies := make([]shard.Reply, len(cmds))
	_, err := b.e.core.ProposeAll(ctx, g, cmds, replies)

	for i, it := range items {
		it.err = it.r.claimError(replies[i].Outcome, err)
	}
}
