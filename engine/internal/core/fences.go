package core

import (
	"context"
	"time"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// A fenced change (P7) commits in the catalog, raises a fence in every shard, and only then is
// acknowledged. Pending fences are catalog state, so the catalog leader completes them after a
// crash.

const savedButUnconfirmed = "The change is saved, but a shard has not confirmed it yet"

// RaiseFence raises f on every shard and marks it done. On error, the fence remains pending and the
// change's outcome is reported as unknown.
func (co *Core) RaiseFence(ctx context.Context, c *Call, f catalog.Fence) error {
	if f.Scope == catalog.NoFence {
		return nil
	}
	if err := co.RaiseShards(ctx, c, f); err != nil {
		co.KickFences()
		return Fail(c, wire.KeyOutcomeUnknown, savedButUnconfirmed)
	}
	_, err := co.Change(ctx, catalog.Header{NotAfter: co.NotAfter()}, &catalog.FenceDone{Fence: f})
	if err != nil {
		co.KickFences() // the shards are fenced; FenceDone is retried
	}
	return nil
}

// ShardFence returns the command that raises f in the shard.
func ShardFence(v catalog.View, f catalog.Fence) shard.Fence {
	if f.Scope != catalog.CampaignFence {
		return shard.Fence{Scope: shard.FenceProject, Ordinal: f.Ordinal, Index: f.Index}
	}

	q := shard.Fence{Scope: shard.FenceCampaign, Ordinal: f.Ordinal, Index: f.Index}
	if m := v.Campaign(f.Ordinal); m != nil && m.Terms != 0 {
		// The terms belong to the current version, which may be newer than f.
		q.Index = max(q.Index, m.Version)
		q.Terms, q.Limit, q.PerCustomer, q.Gift = true, m.Voucher.Quantity, m.Voucher.PerCustomer, m.Voucher.GiftAmount
	}

	return q
}

func (co *Core) RaiseShards(ctx context.Context, c *Call, f catalog.Fence) error {
	q := ShardFence(co.Catalog.View(), f)
	for _, g := range co.Shards {
		if err := co.raiseShard(ctx, c, g, &q); err != nil {
			return err
		}
	}
	return nil
}

// raiseShard registers the campaign first if necessary. Otherwise its first code would see only the
// fence of its creation.
func (co *Core) raiseShard(ctx context.Context, c *Call, g *ShardGroup, q *shard.Fence) error {
	for range 2 {
		cmd := shard.AppendFence(co.Command(c, journal.KindFence, FirstSlot(g.Index, len(co.Shards)), Identity{}, q.Index), q)
		reply, err := co.Propose(ctx, g, cmd)
		switch {
		case err != nil:
			return err
		case reply.Outcome == coupon.OK:
			return nil
		case reply.Outcome != coupon.ResourceNotFound:
			return &OutcomeError{Outcome: reply.Outcome}
		}
		campaign := co.Catalog.View().Campaign(q.Ordinal)
		if campaign == nil {
			return &OutcomeError{Outcome: reply.Outcome}
		}
		if err := co.RegisterCampaign(ctx, c, g, campaign); err != nil {
			return err
		}
	}
	return &OutcomeError{Outcome: coupon.ResourceNotFound}
}

func (co *Core) KickFences() {
	select {
	case co.kick <- struct{}{}:
	default:
	}
}

// fenceRetry is the retry interval for pending fences.
const fenceRetry = 200 * time.Millisecond

// DriveFences retries pending fences and follow-up work until ctx is done.
func (co *Core) DriveFences(ctx context.Context) {
	c := Call{}
	t := time.NewTicker(fenceRetry)
	defer t.Stop()
	for {
		for _, f := range co.Catalog.View().PendingFences() {
			if err := co.RaiseFence(ctx, &c, f); err != nil && ctx.Err() == nil {
				co.Log.Warn("fence not raised yet", "scope", f.Scope, "ordinal", f.Ordinal, "error", err)
			}
		}
		co.Policy.ResumeCampaignDeletes(ctx)
		select {
		case <-ctx.Done():
			return
		case <-t.C:
		case <-co.kick:
		}
	}
}

// RegisterCampaign registers a campaign with a shard, which must precede its first code.
func (co *Core) RegisterCampaign(ctx context.Context, c *Call, g *ShardGroup, campaign *catalog.Campaign) error {
	q := tables.Campaign{Ordinal: campaign.Ordinal, Project: campaign.Project, CreatedIndex: campaign.CreatedIndex,
		Limit: campaign.Voucher.Quantity, PerCustomer: campaign.Voucher.PerCustomer,
		Gift: campaign.Voucher.GiftAmount, IsGift: campaign.Voucher.Type == wire.VoucherGift,
		Ended: campaign.Deleted != 0, Referral: len(campaign.Referral) > 0}
	if campaign.Voucher.Type == wire.VoucherLoyalty {
		q.IsGift, q.Currency = true, money.Points.Numeric()
	} else if cur, err := money.ParseCurrency(campaign.Voucher.Currency); err == nil {
		q.Currency = cur.Numeric()
	}
	cmd := shard.AppendCampaign(co.Command(c, journal.KindCampaign, co.CampaignSlot(campaign), Identity{}, campaign.CreatedIndex), &q)
	reply, err := co.Propose(ctx, g, cmd)
	if err != nil {
		return Replication(c, err)
	}
	if reply.Outcome != coupon.OK {
		return Declined(c, reply.Outcome, "")
	}
	return nil
}

// CampaignSlot returns the slot for a campaign's records.
func (co *Core) CampaignSlot(campaign *catalog.Campaign) uint16 {
	p := co.Catalog.View().Project(campaign.Project)

	return co.Secret.Hash(p.ID, coupon.DomainCampaign, []byte(campaign.ID)).Slot()
}
