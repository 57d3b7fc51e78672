package orderstate

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
)

// AttachArchived attaches an archived redemption and its newest rollback to q. An ID that is missing from
// the archive gets a record without a project, which the shard treats as not found.
func AttachArchived(g *core.ShardGroup, q *shard.Rollback) error {
	q.Archived, q.Back = nil, nil
	if !g.State.IsArchived(q.Redemption) {
		return nil
	}
	var red journal.Record
	ok, err := domain.ArchivedEvent(g, q.Redemption, &red)
	if err != nil {
		return err
	}
	if !ok || red.Kind != journal.KindRedeem {
		q.Archived = journal.AppendArchived(nil, &journal.Record{Kind: journal.KindRedeem, ID: q.Redemption})
		return nil
	}
	return attach(g, q, &red)
}

func attach(g *core.ShardGroup, q *shard.Rollback, red *journal.Record) error {
	q.Archived = journal.AppendArchived(nil, red)

	var back journal.Record
	found, err := domain.NewestRollback(g, red, &back)
	if found {
		q.Back = journal.AppendArchived(nil, &back)
	}
	return err
}

// RollbackUntil returns the end of a redemption's rollback window. The shard compares it with
// replicated time after checking for a receipt (P3, P9).
func (svc *Service) RollbackUntil(c *core.Call, g *core.ShardGroup, red coupon.ID) (int64, error) {
	window := domain.ProjectOf(c, svc.core.Catalog.View()).RollbackWindow
	var rec journal.Record
	if window == 0 || core.CallerState(&c.Caller).Reconciled != nil {
		return tables.AlwaysUntil, nil
	}
	if ok, err := domain.Event(g, red, &rec); !ok {
		return tables.AlwaysUntil, err
	}
	return soldAt(&rec) + window, nil
}

// soldAt returns when the rollback window of a request began.
func soldAt(request *journal.Record) int64 {
	if origin, isOpened := request.Opened(); isOpened {
		return origin.SoldAt
	}

	return domain.HappenedAt(request)
}

// ReversalOf finds the parent of a child rollback. Only the parent stores the reason, and the same
// command writes it just before its children.
func ReversalOf(g *core.ShardGroup, rec, whole *journal.Record) (bool, error) {
	if rec.Kind != journal.KindRollback || rec.Flags&journal.RecordChild == 0 {
		return false, nil
	}
	for seq := rec.Seq - 1; ; seq-- {
		if ok, err := domain.Record(g, seq, whole); !ok || whole.Stamp != rec.Stamp {
			return false, err
		}
		if whole.Kind == journal.KindReturn || whole.Kind == journal.KindOrderRollback {
			return slices.Contains(journal.Children(nil, whole), rec.ID), nil
		}
	}
}
