package orders

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// proposeOrderRollback atomically rolls back the remaining children of a stacked redemption.
func (svc *Service) proposeOrderRollback(ctx context.Context, c *core.Call, g *core.ShardGroup, id core.Identity, order *journal.Record, requested *shard.Rollback, seen uint64) (shard.Reply, error) {
	if requested.Amount != shard.RollbackAll {
		return shard.Reply{}, core.Field(c, wire.KeyInvalidRollbackParams, "amount", "is only allowed for a single voucher's redemption: use its ID instead of the parent's")
	}
	if len(order.Members()) == 0 { // a change removed all codes
		return shard.Reply{Outcome: coupon.AlreadyRolledBack}, nil
	}
	q := shard.Reversal{Parent: order.ID, Project: c.Caller.Project, Details: requested.Details}
	if g.State.IsArchived(order.ID) {
		q.Archived = journal.AppendArchived(nil, order)
	}
	if order.IsEmptySelection() {
		named, err := orderstate.NameEmptySelection(g, order)
		if err != nil {
			return shard.Reply{}, domain.HistoryError(c, err)
		}
		q.Empty = []shard.Rollback{named}
	}
	for _, child := range journal.Children(nil, order) {
		childRollback := shard.Rollback{Redemption: child, Project: c.Caller.Project, Amount: shard.RollbackAll}
		if err := orderstate.AttachArchived(g, &childRollback); err != nil {
			return shard.Reply{}, domain.HistoryError(c, err)
		}
		q.Children = append(q.Children, childRollback)
	}
	return svc.proposeReversal(ctx, c, g, reversal{kind: journal.KindOrderRollback, id: id, redemption: order.ID, seen: seen, body: shard.AppendReversal(nil, &q), children: q.Children})
}

// renderRollbacks renders a single rollback, or a parent with its children.
func (svc *Service) renderRollbacks(ctx context.Context, c *core.Call, g *core.ShardGroup, reply *shard.Reply) (*wire.RollbacksResponse, error) {
	var rec journal.Record
	if ok, err := domain.Record(g, reply.Seq, &rec); !ok {
		return nil, domain.HistoryError(c, err)
	}
	whole, err := svc.renderRollback(c, g, &rec)
	if err != nil {
		return nil, err
	}
	if err := svc.cancelUndoneCards(ctx, c, &rec, whole); err != nil {
		return nil, err
	}
	whole.Replayed = reply.Replayed
	whole.Debts = svc.domain.DebtsAfter(ctx, g, rec.Project, rec.Seq)
	out := &wire.RollbacksResponse{Rollbacks: []wire.Rollback{}, Order: whole.Order, RefundAmount: whole.RefundAmount, SpentCardAmount: whole.SpentCardAmount}
	if rec.Kind == journal.KindRollback {
		out.Rollbacks = append(out.Rollbacks, *whole)
		return out, nil
	}
	out.Parent = whole
	var stacked []string
	for _, id := range journal.Children(nil, &rec) {
		var child journal.Record
		if ok, err := domain.Event(g, id, &child); !ok {
			return nil, domain.HistoryError(c, err)
		}
		childRollback, err := svc.renderRollback(c, g, &child)
		if err != nil {
			return nil, err
		}
		childRollback.Replayed = reply.Replayed
		out.Rollbacks = append(out.Rollbacks, *childRollback)
		stacked = append(stacked, childRollback.ID)
	}
	if whole.Order != nil {
		var order journal.Record
		if ok, err := domain.Event(g, rec.Ref, &order); !ok {
			return nil, domain.HistoryError(c, err)
		}
		whole.Order.Redemptions = map[string]wire.OrderRedemption{whole.Redemption: {Date: wire.Time(order.Stamp), RollbackID: whole.ID,
			RollbackDate: whole.Date, RelatedObjectType: "redemption", RelatedObjectID: whole.Redemption, RollbackStacked: stacked}}
	}
	return out, nil
}

// InheritReason shows team members the parent's reason on a child rollback.
func InheritReason(c *core.Call, g *core.ShardGroup, rec *journal.Record, reason *wire.Nullable) error {
	if c.Caller.Staff == 0 || *reason != "" {
		return nil
	}
	var whole journal.Record
	if found, err := orderstate.ReversalOf(g, rec, &whole); err != nil {
		return domain.HistoryError(c, err)
	} else if found {
		*reason = wire.Nullable(journal.DetailOf(whole.Details, journal.TagReason))
	}
	return nil
}
