package domain

import (
	"cmp"
	"errors"

	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/views"
)

// Moment orders records across journals.
type Moment struct {
	stamp int64
	seq   uint64
}

func MomentOf(rec *shard.Record) Moment { return Moment{rec.Stamp, rec.Seq} }

// Previous returns the last moment before the record.
func (m Moment) Previous() Moment { return Moment{m.stamp, m.seq - 1} }

// UnixMilli returns the time of the record.
func (m Moment) UnixMilli() int64 { return m.stamp }

func (m Moment) Compare(o Moment) int {
	return cmp.Or(cmp.Compare(m.stamp, o.stamp), cmp.Compare(m.seq, o.seq))
}

// IsBefore reports whether rec was written after m. The zero Moment means the present.
func (m Moment) IsBefore(rec *shard.Record) bool {
	return m != (Moment{}) && m.Compare(MomentOf(rec)) < 0
}

func Latest(a, b Moment) Moment {
	if a.Compare(b) < 0 {
		return b
	}
	return a
}

// RollbackAsOf reads the last rollback of a redemption up to a moment.
func (svc *Service) RollbackAsOf(red *shard.Record, at Moment, rollback *shard.Record) (bool, error) {
	page, err := svc.Views.List(views.ListQuery{Kind: views.Rollbacks, Project: red.Project, Customer: red.Customer, From: red.Stamp, Until: at.stamp + 1,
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
