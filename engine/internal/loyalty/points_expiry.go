package loyalty

import (
	"context"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
)

// Points expire by time alone. This worker only adds the ledger entry and event.

const (
	expiryPollInterval = 200 * time.Millisecond
	// expiryBatchSize bounds the cards per log entry, since redemptions wait behind it.
	expiryBatchSize = 500
)

func (ly *Loyalty) runPointsExpiry(ctx context.Context) {
	t := time.NewTicker(expiryPollInterval)
	defer t.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-t.C:
		}
		for _, g := range ly.core.Shards {
			if err := ly.recordExpiredPoints(ctx, g); err != nil && ctx.Err() == nil {
				if _, due := ly.core.LogLimiter.Due("points", time.Now()); due {
					ly.core.Log.Warn("ledger entries for expired points are delayed", "error", err)
				}
			}
		}
	}
}

// recordExpiredPoints proposes ledger entries for expired points.
func (ly *Loyalty) recordExpiredPoints(ctx context.Context, g *core.ShardGroup) error {
	for now := g.State.Now(); g.State.NextEnd() <= max(now, ly.core.Clock.UnixMilli()); now = g.State.Now() {
		cards := g.State.EndedCards(nil, max(now, ly.core.Clock.UnixMilli()), expiryBatchSize)
		if len(cards) == 0 {
			return nil
		}
		c, index := new(core.Call), ly.core.Catalog.View().Index()
		cmds, replies := make([][]byte, len(cards)), make([]shard.Reply, len(cards))
		for i, p := range cards {
			cmds[i] = shard.AppendExpire(ly.core.Command(c, journal.KindExpire, p.Slot, core.Identity{}, index), &shard.Expire{Ordinal: p.Ordinal})
		}
		if _, err := ly.core.ProposeAll(ctx, g, cmds, replies); err != nil {
			return err
		}
		if replies[0].Seq == 0 {
			return nil // past the deadline or at capacity; retry on the next tick
		}
	}
	return nil
}
