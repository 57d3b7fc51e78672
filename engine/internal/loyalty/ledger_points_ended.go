package loyalty

import (
	"context"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
)

// Points expire by time alone. This worker only adds the ledger entry and event.

const (
	pointsEvery = 200 * time.Millisecond
	// pointsAtOnce bounds the cards per log entry, since redemptions wait behind it.
	pointsAtOnce = 500
)

func (e *Loyalty) runEndedPoints(ctx context.Context) {
	t := time.NewTicker(pointsEvery)
	defer t.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-t.C:
		}
		for _, g := range e.core.Shards {
			if err := e.noteEndedPoints(ctx, g); err != nil && ctx.Err() == nil {
				if _, due := e.core.Seldom.Due("points", time.Now()); due {
					e.core.Log.Warn("ledger entries for expired points are delayed", "error", err)
				}
			}
		}
	}
}

// noteEndedPoints proposes ledger entries for expired points.
func (e *Loyalty) noteEndedPoints(ctx context.Context, g *core.ShardGroup) error {
	for now := g.State.Now(); g.State.NextEnd() <= max(now, e.core.Clock.UnixMilli()); now = g.State.Now() {
		cards := g.State.EndedCards(nil, max(now, e.core.Clock.UnixMilli()), pointsAtOnce)
		if len(cards) == 0 {
			return nil
		}
		c, index := new(core.Call), e.core.Catalog.View().Index()
		cmds, replies := make([][]byte, len(cards)), make([]shard.Reply, len(cards))
		for i, p := range cards {
			cmds[i] = shard.AppendExpire(e.core.Command(c, shard.KindExpire, p.Slot, core.Identity{}, index), &shard.Expire{Ordinal: p.Ordinal})
		}
		if _, err := e.core.ProposeAll(ctx, g, cmds, replies); err != nil {
			return err
		}
		if replies[0].Seq == 0 {
			return nil // past the deadline or at capacity; retry on the next tick
		}
	}
	return nil
}
