package offers

import (
	"context"

	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// An order that is cancelled redeems nothing: one that says so itself, and one that the shop has
// written down as cancelled, whatever the request says of it.

// isCancelled reports an order that redeems nothing: it is over.
func (r *Redemption) isCancelled() bool { return r.cancelled || saysCancelled(r.req) }

// isOverFor reports an answer that was another key's, of an order that is cancelled: whoever comes with a
// new key wants to redeem.
func (r *Redemption) isOverFor(rec *shard.Record) bool {
	return r.id.IsKeyed() && rec.Key != r.id.Key && r.isCancelled() && !r.isPast
}

func saysCancelled(req *wire.RedeemRequest) bool {
	return req.Order != nil && req.Order.Status == wire.OrderCanceled
}

// readCancelled finds out whether the shop has cancelled the order of the request.
func (r *Redemption) readCancelled(ctx context.Context) error {
	r.cancelled = false
	for i, g := range r.E.core.Shards {
		if r.req.Order == nil || !g.State.HasCancelled() {
			continue
		}
		name, err := r.orderName()
		if len(name) == 0 || err != nil {
			return err
		}
		seq, maybe := g.State.MaybeCancelled(r.project.Ordinal, name)
		if !maybe {
			continue
		}
		if err := r.E.Views.WaitFor(ctx, i, seq); err != nil {
			return ViewError(r.C, err)
		}
		found, err := r.E.Views.Order(r.project.Ordinal, name)
		if err != nil {
			return ViewError(r.C, err)
		}
		if found.Sale.Seq == 0 {
			continue
		}
		var sale shard.Record
		if ok, err := Record(r.E.core.Shards[found.Sale.Shard], found.Sale.Seq, &sale); !ok {
			return HistoryError(r.C, err)
		}
		r.cancelled = sale.IsCancelled()
		return nil
	}
	return nil
}

// cancelledOrder says where it is said that the order is cancelled.
func (r *Redemption) cancelledOrder() (field, details string) {
	switch {
	case saysCancelled(r.req):
		return "order.status", "The order is cancelled"
	case r.req.Order.SourceID != "":
		field = "order.source_id"
	default:
		field = "order.id"
	}
	return field, "The order was cancelled. If it has since been paid, update its status first"
}
