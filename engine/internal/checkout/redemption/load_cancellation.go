package redemption

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

// A cancelled order redeems nothing, whether the request or the stored order has that status.

func (in *requestState) isCancelled() bool { return in.cancelled || requestIsCancelled(in.req) }

// isObsoleteReceipt reports whether rec must not be replayed: the order is cancelled, and a new key means a
// new redemption.
func (ld *loader) isObsoleteReceipt(rec *journal.Record) bool {
	return ld.id.IsKeyed() && rec.Key != ld.id.Key && ld.isCancelled() && !ld.req.Past
}

func requestIsCancelled(req *wire.RedeemRequest) bool {
	return req.Order != nil && req.Order.Status == wire.OrderCanceled
}

// loadCancellation checks whether the stored order is cancelled.
func (ld *loader) loadCancellation(ctx context.Context) error {
	ld.cancelled = false
	for i, g := range ld.Service.core.Shards {
		if ld.req.Order == nil || !g.State.HasCancelled() {
			continue
		}
		name, err := ld.orderName()
		if len(name) == 0 || err != nil {
			return err
		}
		seq, maybe := g.State.MaybeCancelled(ld.Project.Ordinal, name)
		if !maybe {
			continue
		}
		if err := ld.requireBarrier(); err != nil {
			return err
		}
		if err := ld.Service.domain.Views.WaitFor(ctx, i, seq); err != nil {
			return domain.ViewError(ld.Call, err)
		}
		found, err := ld.Service.domain.Views.Order(ld.Project.Ordinal, name)
		if err != nil {
			return domain.ViewError(ld.Call, err)
		}
		if found.Sale.Seq == 0 {
			continue
		}
		var sale journal.Record
		if ok, err := domain.Record(ld.Service.core.Shards[found.Sale.Shard], found.Sale.Seq, &sale); !ok {
			return domain.HistoryError(ld.Call, err)
		}
		ld.cancelled = sale.IsCancelled()
		return nil
	}
	return nil
}
