package offers

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/shard"
)

// releaseReserved releases the reservations of a deleted code or, with shard.NoCode, of a whole
// campaign. They would otherwise count against their customers until they expire.
func (e *Offers) releaseReserved(ctx context.Context, c *core.Call, g *core.ShardGroup, campaign uint32, slot uint16, ordinal uint32) error {
	held := g.State.ReservedCodes(nil, campaign, slot, ordinal)
	for len(held) > 0 {
		n := min(len(held), node.EraseBatch)
		cmds, replies := make([][]byte, n), make([]shard.Reply, n)
		for i, h := range held[:n] {
			cmds[i] = shard.AppendRelease(e.core.Command(c, shard.KindRelease, h.Slot, core.Identity{}, e.core.Catalog.View().Index()),
				&shard.Release{Session: h.Session, OneCode: true, Ordinal: h.Ordinal})
		}
		if _, err := e.core.ProposeAll(ctx, g, cmds, replies); err != nil {
			return core.Replication(c, err)
		}
		held = held[n:]
	}
	return nil
}

// endReservations advances replicated time past expired reservations, which an idle server would
// keep showing as locked. It is best effort on a node that cannot write.
func (e *Offers) endReservations(ctx context.Context, c *core.Call) {
	for _, g := range e.core.Shards {
		if g.State.NextExpiry() <= e.core.Clock.UnixMilli() {
			e.tickToShow(ctx, c, g)
		}
	}
}

func (e *Offers) tickToShow(ctx context.Context, c *core.Call, g *core.ShardGroup) {
	if err := e.Tick(ctx, c, g); err != nil {
		e.core.Log.Debug("response falls back to the time of the last change", "shard", g.Index, "error", err)
	}
}

// findReservedCode is FindCode including deleted codes, which may still be reserved.
func (e *Offers) findReservedCode(ctx context.Context, c *core.Call, ref string) (codeRef, *shard.Look, error) {
	v := e.core.Catalog.View()
	if err := core.StillAllowed(c, v); err != nil {
		return codeRef{}, nil, err
	}
	r, l := e.Resolve(ProjectOf(c, v), ref, nil), new(shard.Look)
	if err := e.lookCurrent(ctx, &r, l); err != nil {
		return r, l, core.Replication(c, err)
	}
	if !l.View.Found || l.View.Project != c.Caller.Project {
		return r, l, core.Missing(c, "voucher", ref)
	}
	return r, l, nil
}

// ReleaseCard releases all reservations on a card.
func (e *Offers) ReleaseCard(ctx context.Context, c *core.Call, v *shard.CodeView) error {
	return e.releaseReserved(ctx, c, e.core.ShardOf(v.Slot), 0, v.Slot, v.Ordinal)
}
