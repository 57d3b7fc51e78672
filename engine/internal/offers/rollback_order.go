package offers

import (
	"context"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// proposeOrderRollback gives back every redemption of an order in one step. What was given back
// before stays so.
func (e *Offers) proposeOrderRollback(ctx context.Context, c *core.Call, g *core.ShardGroup, id core.Identity, order *shard.Record, asked *shard.Rollback) (shard.Reply, error) {
	if asked.Amount != shard.RollbackAll {
		return shard.Reply{}, core.Field(c, wire.KeyInvalidRollbackParams, "amount", "is for the redemption of one voucher: name that instead of all")
	}
	if len(shard.Children(nil, order)) == 0 { // a change took all codes off the order
		return shard.Reply{Outcome: coupon.AlreadyRolledBack}, nil
	}
	until, err := e.rollbackUntil(c, g, order.ID)
	if err != nil {
		return shard.Reply{}, HistoryError(c, err)
	}
	for range AttemptsMax {
		seen := g.State.LastSeq()
		q := shard.Reversal{Parent: order.ID, Project: c.Caller.Project, Details: asked.Details}
		if g.State.IsArchived(order.ID) {
			q.Archived = shard.AppendArchived(nil, order)
		}
		for _, child := range shard.Children(nil, order) {
			one := shard.Rollback{Redemption: child, Project: c.Caller.Project, Amount: shard.RollbackAll}
			if _, err := lookBack(g, &one); err != nil {
				return shard.Reply{}, HistoryError(c, err)
			}
			q.Children = append(q.Children, one)
		}
		reply, err := e.ProposeChange(ctx, c, g, nil, func(index uint64) []byte {
			h := e.core.Header(c, shard.KindOrderRollback, order.ID.Slot, id, index)
			h.ValidUntil, h.Seen = until, seen
			return shard.AppendReversal(core.StartCommand(&h), &q)
		})
		if err != nil || reply.Outcome != coupon.LookAgain {
			return reply, err
		}
	}
	return shard.Reply{}, core.Fail(c, wire.KeyUnavailable, "The journal kept being archived under the request; try again")
}

// renderRollbacks answers from the record of one rollback, or of the return of an order
// with those that it made.
func (e *Offers) renderRollbacks(ctx context.Context, c *core.Call, g *core.ShardGroup, reply *shard.Reply) (*wire.RollbacksResponse, error) {
	var rec shard.Record
	if ok, err := Record(g, reply.Seq, &rec); !ok {
		return nil, HistoryError(c, err)
	}
	whole, err := e.rollbackOf(c, g, &rec)
	if err != nil {
		return nil, err
	}
	whole.Replayed = reply.Replayed
	whole.Debts = e.debtsAfter(ctx, g, rec.Seq)
	out := &wire.RollbacksResponse{Rollbacks: []wire.Rollback{}, Order: whole.Order}
	if rec.Kind == shard.KindRollback {
		out.Rollbacks = append(out.Rollbacks, *whole)
		return out, nil
	}
	out.Parent = whole
	var stacked []string
	for _, id := range shard.Children(nil, &rec) {
		var child shard.Record
		if ok, err := Event(g, id, &child); !ok {
			return nil, HistoryError(c, err)
		}
		one, err := e.rollbackOf(c, g, &child)
		if err != nil {
			return nil, err
		}
		one.Replayed = reply.Replayed
		out.Rollbacks = append(out.Rollbacks, *one)
		stacked = append(stacked, one.ID)
	}
	if whole.Order != nil {
		var order shard.Record
		if ok, err := Event(g, rec.Ref, &order); !ok {
			return nil, HistoryError(c, err)
		}
		whole.Order.Redemptions = map[string]wire.OrderRedemption{whole.Redemption: {Date: wire.Time(order.Stamp), RollbackID: whole.ID,
			RollbackDate: whole.Date, RelatedObjectType: "redemption", RelatedObjectID: whole.Redemption, RollbackStacked: stacked}}
	}
	return out, nil
}
