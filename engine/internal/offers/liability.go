package offers

import (
	"context"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/views"
	"github.com/scrip-engine/scrip/wire"
)

// LiabilityQuery asks what is owed on gift cards. An empty Campaign is the whole
// project.
type LiabilityQuery struct {
	Campaign string // name or id
	// From and To are the interval whose movements are summed up: [From, To). Without
	// From it begins with the first card, without To it ends now.
	From, To wire.Time
}

// Liability says what was owed on gift cards at two instants and what moved between
// them. Up to an instant that is past the answer is final: the same question gets the
// same answer for ever. Without one it has everything that was acknowledged before the
// call.
func (e *Offers) Liability(ctx context.Context, c core.Call, q LiabilityQuery) (*wire.Liability, error) {
	_, p, err := e.BeginList(ctx, &c)
	if err != nil {
		return nil, err
	}
	if q.To != 0 && q.To < q.From {
		return nil, core.Field(&c, wire.KeyInvalidQueryParams, "to", "must not be before from")
	}
	out := &wire.Liability{Object: "liability", From: q.From, To: q.To, Data: []wire.CurrencyLiability{}}
	lq := views.LiabilityQuery{Project: p.Ordinal, From: int64(q.From), Until: int64(q.To)}
	if q.Campaign != "" {
		campaign, err := e.FindCampaign(ctx, &c, q.Campaign, core.RoleViewer)
		if err != nil {
			return nil, err
		}
		out.CampaignID, lq.Campaign = campaign.ID, campaign.Ordinal
	}
	for i, g := range e.core.Shards {
		complete, err := e.passed(ctx, &c, g, int64(q.To))
		if err != nil {
			return nil, err
		}
		if at := wire.Time(complete); i == 0 || at < out.AsOf {
			out.AsOf = at
		}
	}
	found, _, err := e.Views.Liability(lq)
	if err != nil {
		return nil, ViewError(&c, err)
	}
	for i := range found {
		l := &found[i]
		if l.Currency == coupon.Points.Numeric() {
			continue // no money is owed on loyalty cards
		}
		out.Add(&wire.OriginLiability{Origin: originNames[l.Origin], CurrencyLiability: wire.CurrencyLiability{
			Currency: coupon.Currency(l.Currency).String(), Opening: l.Opening, Issued: l.Issued, Added: l.Added, Removed: l.Removed,
			Redeemed: l.Redeemed, Refunded: l.Refunded, Deleted: l.Deleted, Closing: l.Closing,
			IssuedSold: l.IssuedSold, AddedSold: l.AddedSold, AddedGoodwill: l.AddedGoodwill, AddedReplaced: l.AddedReplaced,
			RemovedCanceled: l.RemovedCanceled, RemovedReplaced: l.RemovedReplaced}})
	}
	return out, nil
}

// originNames are the words for where a card's money came from.
var originNames = [...]string{shard.OriginSold: wire.OriginSold, shard.OriginGiven: wire.OriginGiven,
	shard.OriginGoodwill: wire.OriginGoodwill, shard.OriginBrought: wire.OriginBrought}

// passed returns when the views have all that a shard stamped before an instant, or all
// that was acknowledged before the call where the instant is 0 or still to come. It
// returns the instant before which nothing is missing and nothing can come any more.
func (e *Offers) passed(ctx context.Context, c *core.Call, g *core.ShardGroup, until int64) (complete int64, err error) {
	past := until != 0 && until <= e.core.Clock.UnixMilli()
	seq, stamp := e.Views.Watermark(g.Index)
	if complete = stamp; !past || stamp < until {
		// An entry of now moves time on, and was proposed after the call began: it stands for
		// a read index. A node that may change nothing asks for one, and says how far time
		// has come.
		if (!past || g.State.Now() < until) && e.Tick(ctx, c, g) != nil {
			if _, err := g.Log.ReadIndex(ctx); err != nil {
				return 0, core.Replication(c, err)
			}
		}
		complete = g.State.Now()
		seq = g.State.LastSeq()
	}
	if err := e.Views.WaitFor(ctx, g.Index, seq); err != nil {
		return 0, ViewError(c, err)
	}
	return complete, nil
}

// Tick moves a shard's replicated time up to the clock, by an entry that changes
// nothing else.
func (e *Offers) Tick(ctx context.Context, c *core.Call, g *core.ShardGroup) error {
	if err := e.core.MayChange(c); err != nil {
		return err
	}
	q := shard.Fence{Scope: shard.FenceProject, Ordinal: 1} // raises nothing
	cmd := shard.AppendFence(e.core.Command(c, shard.KindFence, core.FirstSlot(g.Index, len(e.core.Shards)), core.Identity{}, 0), &q)
	if _, err := e.core.Propose(ctx, g, cmd); err != nil {
		return core.Replication(c, err)
	}
	return nil
}
