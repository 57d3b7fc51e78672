package orderstate

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/shard"
)

// AttachArchived attaches an archived redemption and its newest rollback to q. An ID that is missing from
// the archive gets a record without a project, which the shard treats as not found.
func AttachArchived(g *core.ShardGroup, q *shard.Rollback) error {
	q.Archived, q.Back = nil, nil
	if !g.State.IsArchived(q.Redemption) {
		return nil
	}
	var red shard.Record
	ok, err := domain.ArchivedEvent(g, q.Redemption, &red)
	if err != nil {
		return err
	}
	if !ok || red.Kind != shard.KindRedeem {
		q.Archived = shard.AppendArchived(nil, &shard.Record{Kind: shard.KindRedeem, ID: q.Redemption})
		return nil
	}
	return attach(g, q, &red)
}

func attach(g *core.ShardGroup, q *shard.Rollback, red *shard.Record) error {
	q.Archived = shard.AppendArchived(nil, red)

	var back shard.Record
	found, err := domain.NewestRollback(g, red, &back)
	if found {
		q.Back = shard.AppendArchived(nil, &back)
	}
	return err
}

// RollbackUntil returns the end of a redemption's rollback window. The shard compares it with
// replicated time after checking for a receipt (P3, P9).
func (svc *Service) RollbackUntil(c *core.Call, g *core.ShardGroup, red coupon.ID) (int64, error) {
	window := domain.ProjectOf(c, svc.core.Catalog.View()).RollbackWindow
	var rec shard.Record
	if window == 0 || core.CallerState(&c.Caller).Reconciled != nil {
		return shard.AlwaysUntil, nil
	}
	if ok, err := domain.Event(g, red, &rec); !ok {
		return shard.AlwaysUntil, err
	}
	return soldAt(&rec) + window, nil
}

// soldAt returns when the rollback window of a request began.
func soldAt(request *shard.Record) int64 {
	if origin, isOpened := request.Opened(); isOpened {
		return origin.SoldAt
	}

	return domain.HappenedAt(request)
}

// ReversalOf finds the parent of a child rollback. Only the parent stores the reason, and the same
// command writes it just before its children.
func ReversalOf(g *core.ShardGroup, rec, whole *shard.Record) (bool, error) {
	if rec.Kind != shard.KindRollback || rec.Flags&shard.RecordChild == 0 {
		return false, nil
	}
	for seq := rec.Seq - 1; ; seq-- {
		if ok, err := domain.Record(g, seq, whole); !ok || whole.Stamp != rec.Stamp {
			return false, err
		}
		if whole.Kind == shard.KindReturn || whole.Kind == shard.KindOrderRollback {
			return slices.Contains(shard.Children(nil, whole), rec.ID), nil
		}
	}
}
