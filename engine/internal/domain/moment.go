package domain

import (
	"errors"

	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/storage/views"
)

// RollbackAsOf reads the last rollback of a redemption up to a moment.
func (svc *Service) RollbackAsOf(red *journal.Record, at ledger.Moment, rollback *journal.Record) (bool, error) {
	page, err := svc.Views.List(views.ListQuery{Kind: views.Rollbacks, Project: red.Project, Customer: red.Customer, From: red.Stamp, Until: at.UnixMilli() + 1,
		Code: &views.Place{Slot: red.ID.Slot, Ordinal: red.Ordinal}, Descending: true, Limit: LedgerScanMax})
	if err != nil {
		return false, err
	}
	for _, ref := range page.Refs {
		if ok, err := Record(svc.core.Shards[ref.Shard], ref.Seq, rollback); !ok {
			return false, errors.Join(node.ErrHistory, err)
		}
		if rollback.Ref == red.ID && !at.IsBefore(rollback) {
			return true, nil
		}
	}
	return false, nil
}
