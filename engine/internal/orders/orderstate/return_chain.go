package orderstate

import (
	"errors"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/internal/journal"
)

// StoredReturn is a return, with totals that include the earlier returns of its sale.
type StoredReturn struct {
	Record journal.Record
	Totals ReturnTotals
}

// EachReturnOf calls yield with a sale's returns, newest first, until it returns false.
func EachReturnOf(g *core.ShardGroup, sale *journal.Record, yield func(*StoredReturn) bool) (err error) {
	var newest journal.Record
	if found, err := domain.NewestReversal(g, journal.KindReturn, sale, &newest); !found {
		return err
	}

	r := &StoredReturn{Record: newest}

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
