package core

import (
	"context"
	"time"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Fences (P7). A change that redemptions must not overtake commits in the
// catalog, then raises a fence in every shard, and only then is acknowledged.
// The raise that is owed is catalog state: whoever leads the catalog drives it,
// also after a crash between the two.

// Raise brings a fence to every shard, then tells the catalog that it is done.
// An error leaves the raise pending, and the outcome of the change unknown to
// the caller until it was driven.
func (e *Core) Raise(ctx context.Context, c *Call, f catalog.Fence) error {
	if f.Scope == catalog.NoFence {
		return nil
	}
	if err := e.RaiseShards(ctx, c, f); err != nil {
		e.KickFences()
		return Fail(c, wire.KeyOutcomeUnknown, "The change is saved, but a shard has not confirmed it yet")
	}
	_, err := e.Change(ctx, catalog.Header{NotAfter: e.NotAfter()}, &catalog.FenceDone{Fence: f})
	if err != nil {
		e.KickFences() // every shard has it; the note follows
	}
	return nil
}

func (e *Core) RaiseShards(ctx context.Context, c *Call, f catalog.Fence) error {
	scope := shard.FenceProject
	if f.Scope == catalog.CampaignFence {
		scope = shard.FenceCampaign
	}
	q := shard.Fence{Scope: scope, Ordinal: f.Ordinal, Index: f.Index}
	if f.Scope == catalog.CampaignFence {
		if m := e.Catalog.View().Campaign(f.Ordinal); m != nil && m.Terms != 0 {
			// They are those of its version, which may be newer than the fence that is owed.
			q.Index = max(q.Index, m.Version)
			q.Terms, q.Limit, q.PerCustomer, q.Gift = true, m.Voucher.Quantity, m.Voucher.PerCustomer, m.Voucher.GiftAmount
		}
	}
	for _, g := range e.Shards {
		if err := e.raiseShard(ctx, c, g, &q); err != nil {
			return err
		}
	}
	return nil
}

// raiseShard raises one shard's fence. A shard that never heard of the campaign
// is introduced to it first, or its first code would find the fence of its creation.
func (e *Core) raiseShard(ctx context.Context, c *Call, g *ShardGroup, q *shard.Fence) error {
	for range 2 {
		cmd := shard.AppendFence(e.Command(c, shard.KindFence, FirstSlot(g.Index, len(e.Shards)), Identity{}, q.Index), q)
		reply, err := e.Propose(ctx, g, cmd)
		switch {
		case err != nil:
			return err
		case reply.Outcome == coupon.OK:
			return nil
		case reply.Outcome != coupon.ResourceNotFound:
			return &Refusal{reply.Outcome}
		}
		campaign := e.Catalog.View().Campaign(q.Ordinal)
		if campaign == nil {
			return &Refusal{reply.Outcome}
		}
		if err := e.Introduce(ctx, c, g, campaign); err != nil {
			return err
		}
	}
	return &Refusal{coupon.ResourceNotFound}
}

func (e *Core) KickFences() {
	select {
	case e.kick <- struct{}{}:
	default:
	}
}

// fenceRetry is how long a raise that failed waits.
const fenceRetry = 200 * time.Millisecond

// DriveFences finishes what a crash or a failed shard left behind: raises, and what is owed
// beside them.
func (e *Core) DriveFences(ctx context.Context) {
	c := Call{}
	t := time.NewTicker(fenceRetry)
	defer t.Stop()
	for {
		for _, f := range e.Catalog.View().PendingFences() {
			if err := e.Raise(ctx, &c, f); err != nil && ctx.Err() == nil {
				e.Log.Warn("fence not raised yet", "scope", f.Scope, "ordinal", f.Ordinal, "error", err)
			}
		}
		for _, finish := range e.Owed {
			finish(ctx)
		}
		select {
		case <-ctx.Done():
			return
		case <-t.C:
		case <-e.kick:
		}
	}
}

// Introduce makes a campaign known to a shard, before its first code.
func (e *Core) Introduce(ctx context.Context, c *Call, g *ShardGroup, campaign *catalog.Campaign) error {
	q := shard.Campaign{Ordinal: campaign.Ordinal, Project: campaign.Project, CreatedIndex: campaign.CreatedIndex,
		Limit: campaign.Voucher.Quantity, PerCustomer: campaign.Voucher.PerCustomer,
		Gift: campaign.Voucher.GiftAmount, IsGift: campaign.Voucher.Type == wire.VoucherGift,
		Ended: campaign.Deleted != 0, Referral: len(campaign.Referral) > 0}
	if campaign.Voucher.Type == wire.VoucherLoyalty {
		q.IsGift, q.Currency = true, coupon.Points.Numeric()
	} else if cur, err := coupon.ParseCurrency(campaign.Voucher.Currency); err == nil {
		q.Currency = cur.Numeric()
	}
	cmd := shard.AppendCampaign(e.Command(c, shard.KindCampaign, e.CampaignSlot(g, campaign), Identity{}, campaign.CreatedIndex), &q)
	reply, err := e.Propose(ctx, g, cmd)
	if err != nil {
		return Replication(c, err)
	}
	if reply.Outcome != coupon.OK {
		return Refused(c, reply.Outcome, "")
	}
	return nil
}

// CampaignSlot is the slot that a campaign's records in a shard belong to: the
// campaign's own where the shard owns it, else the shard's first.
func (e *Core) CampaignSlot(g *ShardGroup, campaign *catalog.Campaign) uint16 {
	p := e.Catalog.View().Project(campaign.Project)
	own := e.Secret.Hash(p.ID, coupon.DomainCampaign, []byte(campaign.ID)).Slot()
	if e.ShardOf(own) == g {
		return own
	}
	return FirstSlot(g.Index, len(e.Shards))
}
