package redemption

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
)

// ReleaseReserved releases the reservations of a deleted code or, with journal.NoCode, of a whole
// campaign. They would otherwise count against their customers until they expire.
func (svc *Service) ReleaseReserved(ctx context.Context, c *core.Call, g *core.ShardGroup, campaign uint32, slot uint16, ordinal uint32) error {
	held := g.State.ReservedCodes(nil, campaign, slot, ordinal)
	for len(held) > 0 {
		n := min(len(held), node.EraseBatch)
		cmds, replies := make([][]byte, n), make([]shard.Reply, n)
		for i, h := range held[:n] {
			cmds[i] = shard.AppendRelease(svc.core.Command(c, journal.KindRelease, h.Slot, core.Identity{}, svc.core.Catalog.View().Index()),
				&shard.Release{Session: h.Session, OneCode: true, Ordinal: h.Ordinal})
		}
		if _, err := svc.core.ProposeAll(ctx, g, cmds, replies); err != nil {
			return core.Replication(c, err)
		}
		held = held[n:]
	}
	return nil
}

// ExpireReservations advances replicated time past expired reservations, which an idle server would
// keep showing as locked. It is best effort on a node that cannot write.
func (svc *Service) ExpireReservations(ctx context.Context, c *core.Call) {
	for _, g := range svc.core.Shards {
		if g.State.NextExpiry() <= svc.core.Clock.UnixMilli() {
			svc.tryTick(ctx, c, g)
		}
	}
}

func (svc *Service) tryTick(ctx context.Context, c *core.Call, g *core.ShardGroup) {
	if err := svc.domain.Tick(ctx, c, g); err != nil {
		svc.core.Log.Debug("response falls back to the time of the last change", "shard", g.Index, "error", err)
	}
}

// findReservedCode is FindCode including deleted codes, which may still be reserved.
func (svc *Service) findReservedCode(ctx context.Context, c *core.Call, ref string) (domain.CodeRef, *shard.Look, error) {
	v := svc.core.Catalog.View()
	if err := core.StillAllowed(c, v); err != nil {
		return domain.CodeRef{}, nil, err
	}
	r, l := svc.domain.ResolveEntered(domain.ProjectOf(c, v), ref, nil), new(shard.Look)
	if err := svc.domain.LookupNow(&r, l); err != nil {
		return r, l, core.Replication(c, err)
	}
	if !l.View.Found || l.View.Project != c.Caller.Project {
		return r, l, core.Missing(c, "voucher", ref)
	}
	return r, l, nil
}

// ReleaseCard releases all reservations on a card.
func (svc *Service) ReleaseCard(ctx context.Context, c *core.Call, v *tables.CodeView) error {
	return svc.ReleaseReserved(ctx, c, svc.core.ShardOf(v.Slot), 0, v.Slot, v.Ordinal)
}

// ReservedUntil returns when a code's last reservation expires, or 0.
func (svc *Service) ReservedUntil(code *tables.CodeView) (until int64) {
	if code.Reserved == 0 && code.ReservedBalance == 0 {
		return 0
	}
	state := svc.core.ShardOf(code.Slot).State
	var reservation shard.ReservationView
	for _, held := range state.ReservedCodes(nil, 0, code.Slot, code.Ordinal) {
		if state.Reservation(held.Session, &reservation) {
			until = max(until, reservation.Until)
		}
	}
	return until
}
