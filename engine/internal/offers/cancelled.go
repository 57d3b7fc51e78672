package offers

import (
	"context"

	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// An order that is cancelled redeems nothing: one that says so itself, and one that the shop has
// written down as cancelled, whatever the request says of it.

// isCancelled reports an order that redeems nothing: it is over.
func (in *input) isCancelled() bool { return in.cancelled || saysCancelled(in.req) }

// isOverFor reports an answer that was another key's, of an order that is cancelled: whoever comes with a
// new key wants to redeem.
func (ld *loader) isOverFor(rec *shard.Record) bool {
	return ld.id.IsKeyed() && rec.Key != ld.id.Key && ld.isCancelled() && !ld.req.Past
}

func saysCancelled(req *wire.RedeemRequest) bool {
	return req.Order != nil && req.Order.Status == wire.OrderCanceled
}

// readCancelled finds out whether the shop has cancelled the order of the request.
func (ld *loader) readCancelled(ctx context.Context) error {
	ld.cancelled = false
	for i, g := range ld.E.core.Shards {
		if ld.req.Order == nil || !g.State.HasCancelled() {
			continue
		}
		name, err := ld.orderName()
		if len(name) == 0 || err != nil {
			return err
		}
		seq, maybe := g.State.MaybeCancelled(ld.project.Ordinal, name)
		if !maybe {
			continue
		}
		if err := ld.E.Views.WaitFor(ctx, i, seq); err != nil {
			return ViewError(ld.C, err)
		}
		found, err := ld.E.Views.Order(ld.project.Ordinal, name)
		if err != nil {
			return ViewError(ld.C, err)
		}
		if found.Sale.Seq == 0 {
			continue
		}
		var sale shard.Record
		if ok, err := Record(ld.E.core.Shards[found.Sale.Shard], found.Sale.Seq, &sale); !ok {
			return HistoryError(ld.C, err)
		}
		ld.cancelled = sale.IsCancelled()
		return nil
	}
	return nil
}

// cancelledOrder says where it is said that the order is cancelled.
func (in *input) cancelledOrder() (field, details string) {
	switch {
	case saysCancelled(in.req):
		return "order.status", "The order is cancelled"
	case in.req.Order.SourceID != "":
		field = "order.source_id"
	default:
		field = "order.id"
	}
	return field, "The order was cancelled. If it has since been paid, update its status first"
}
