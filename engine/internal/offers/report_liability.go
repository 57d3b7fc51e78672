package offers

import (
	"context"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/views"
	"github.com/scrip-engine/scrip/wire"
)

// LiabilityQuery selects a gift card liability report. An empty Campaign means the whole
// project.
type LiabilityQuery struct {
	Campaign string // name or ID
	// From and To bound the interval [From, To). They default to the first card and the present.
	From, To wire.Time
}

// Liability reports the opening and closing gift card liability and the movements in between. A
// report that ends in the past is final. An open-ended one includes every write acknowledged before
// the call.
func (svc *Offers) Liability(ctx context.Context, c core.Call, q LiabilityQuery) (*wire.Liability, error) {
	_, p, err := svc.BeginList(ctx, &c)
	if err != nil {
		return nil, err
	}
	if q.To != 0 && q.To < q.From {
		return nil, core.Field(&c, wire.KeyInvalidQueryParams, "to", "must not be before from")
	}
	out := &wire.Liability{Object: "liability", From: q.From, To: q.To, Data: []wire.CurrencyLiability{}}
	lq := views.LiabilityQuery{Project: p.Ordinal, From: int64(q.From), Until: int64(q.To)}
	if q.Campaign != "" {
		campaign, err := svc.FindCampaign(ctx, &c, q.Campaign, core.RoleViewer)
		if err != nil {
			return nil, err
		}
		out.CampaignID, lq.Campaign = campaign.ID, campaign.Ordinal
	}
	for i, g := range svc.core.Shards {
		complete, err := svc.awaitViewsUntil(ctx, &c, g, int64(q.To))
		if err != nil {
			return nil, err
		}
		if at := wire.Time(complete); i == 0 || at < out.AsOf {
			out.AsOf = at
		}
	}
	found, _, err := svc.Views.Liability(lq)
	if err != nil {
		return nil, ViewError(&c, err)
	}
	for i := range found {
		l := &found[i]
		if l.Currency == coupon.Points.Numeric() {
			continue // points are not a monetary liability
		}
		out.Add(&wire.OriginLiability{Origin: originNames[l.Origin], CurrencyLiability: wire.CurrencyLiability{
			Currency: coupon.Currency(l.Currency).String(), Opening: l.Opening, Issued: l.Issued, Added: l.Added, Removed: l.Removed,
			Redeemed: l.Redeemed, Refunded: l.Refunded, Deleted: l.Deleted, Closing: l.Closing,
			IssuedSold: l.IssuedSold, AddedSold: l.AddedSold, AddedGoodwill: l.AddedGoodwill, AddedReplaced: l.AddedReplaced,
			RemovedCanceled: l.RemovedCanceled, RemovedReplaced: l.RemovedReplaced}})
	}
	return out, nil
}

var originNames = [...]string{shard.OriginSold: wire.OriginSold, shard.OriginGiven: wire.OriginGiven,
	shard.OriginGoodwill: wire.OriginGoodwill, shard.OriginBrought: wire.OriginBrought}

// awaitViewsUntil waits until the views have a shard's records up to until or, if that is 0 or in the
// future, all acknowledged ones. It returns the time before which they are complete and final.
func (svc *Offers) awaitViewsUntil(ctx context.Context, c *core.Call, g *core.ShardGroup, until int64) (complete int64, err error) {
	past := until != 0 && until <= svc.core.Clock.UnixMilli()
	seq, stamp := svc.Views.Watermark(g.Index)
	if complete = stamp; !past || stamp < until {
		// A tick advances replicated time and doubles as a read index. A node that cannot write
		// uses a real read index.
		if (!past || g.State.Now() < until) && svc.Tick(ctx, c, g) != nil {
			if _, err := g.Log.ReadIndex(ctx); err != nil {
				return 0, core.Replication(c, err)
			}
		}
		complete = g.State.Now()
		seq = g.State.LastSeq()
	}
	if err := svc.Views.WaitFor(ctx, g.Index, seq); err != nil {
		return 0, ViewError(c, err)
	}
	return complete, nil
}

// Tick advances a shard's replicated time to the clock with a no-op entry.
func (svc *Offers) Tick(ctx context.Context, c *core.Call, g *core.ShardGroup) error {
	if err := svc.core.CheckWritable(c); err != nil {
		return err
	}
	q := shard.Fence{Scope: shard.FenceProject, Ordinal: 1} // no-op
	cmd := shard.AppendFence(svc.core.Command(c, shard.KindFence, core.FirstSlot(g.Index, len(svc.core.Shards)), core.Identity{}, 0), &q)
	if _, err := svc.core.Propose(ctx, g, cmd); err != nil {
		return core.Replication(c, err)
	}
	return nil
}
