package orderstate

import (
	"errors"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/shard"
)

// StoredReturn is a return, with totals that include the earlier returns of its sale.
type StoredReturn struct {
	Record shard.Record
	Totals ReturnTotals
}

// EachReturnOf calls yield with a sale's returns, newest first, until it returns false.
func EachReturnOf(g *core.ShardGroup, sale *shard.Record, yield func(*StoredReturn) bool) (err error) {
	r := new(StoredReturn)
	if found, err := domain.NewestReversal(g, shard.KindReturn, sale, &r.Record); !found {
		return err
	}

	for {
		if r.Totals, err = DecodeReturn(&r.Record); err != nil {
			return err
		}

		previous := r.Totals.Before
		if !yield(r) || previous == 0 {
			return nil
		}

		r = new(StoredReturn)
		if found, err := domain.Record(g, previous, &r.Record); !found {
			return errors.Join(node.ErrHistory, err)
		}
	}
}

// CurrentReturn returns a sale's last return up to on.Until, or nil. A later change states what the
// customer keeps, so it supersedes the return. sale is on's record, or the change that removed its codes.
func (o *ShopOrder) CurrentReturn(on *RedeemedOn, sale *shard.Record) (last *StoredReturn, err error) {
	err = EachReturnOf(on.Group, sale, func(r *StoredReturn) bool {
		if !on.Until.IsBefore(&r.Record) {
			last = r
		}

		return last == nil
	})
	if last == nil || o.IsChangedSince(&last.Record) {
		return nil, err
	}

	return last, err
}
