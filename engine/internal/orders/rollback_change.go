package orders

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// An order change gives redemptions new IDs. Idempotency receipts and spent points stay with the
// old ones.

// receiptBeforeChange searches the chain of replaced redemptions from id for the receipt of a rollback
// or return. It returns nil if there is none.
func receiptBeforeChange(g *core.ShardGroup, id coupon.ID, key coupon.Hash, isReturn bool) (*journal.Record, error) {
	for range orderstate.ReplacementsMax {
		next, err := orderstate.NextReplacement(g, id, isReturn)
		if err != nil || next == (coupon.ID{}) {
			return nil, err
		}
		rec := new(journal.Record)
		if !isReturn {
			for _, kind := range [...]journal.Kind{journal.KindRollback, journal.KindOrderRollback} {
				if receipt, err := reversalReceipt(g, kind, id, key); receipt != nil || err != nil {
					return receipt, err
				}
			}
		} else if ok, err := domain.Event(g, id, rec); !ok {
			return nil, err
		} else if receipt, err := reversalReceipt(g, journal.KindReturn, orderstate.ParentID(rec), key); receipt != nil || err != nil {
			return receipt, err
		}
		id = next
	}
	return nil, nil
}

// reversalReceipt returns the rollback or return that was made under a key, or nil.
func reversalReceipt(g *core.ShardGroup, kind journal.Kind, of coupon.ID, key coupon.Hash) (*journal.Record, error) {
	rec := new(journal.Record)
	if found, err := g.Receipt(shard.KeyRef{Kind: kind, Of: of, Key: key}, rec); !found {
		return nil, err
	}
	return rec, nil
}

// receiptBeforeChange finds a return's receipt from before an order change. It may be attached to any
// request on the order.
func (r *ItemReturn) receiptBeforeChange(ctx context.Context, named coupon.ID) (*journal.Record, error) {
	if r.Call.Key == "" {
		return nil, nil
	}

	rec, err := receiptBeforeChange(r.Group, named, r.id.Key, true)
	if rec != nil || err != nil {
		return rec, domain.WireError(r.Call, err)
	}

	request, err := orderstate.ReadOrderRequest(r.Group, r.named)
	if err != nil {
		return nil, domain.HistoryError(r.Call, err)
	}

	// A change replaces only active requests, so no link leads from a rolled-back one to it.
	mayBeReplaced := orderstate.IsChange(r.named.Parent) && named != r.named.Parent.ID
	if !mayBeReplaced && request.IsActive() {
		return nil, nil
	}

	o, err := r.orderOf(ctx)
	if o == nil || err != nil {
		return nil, err
	}
	for i := range o.Redemptions {
		if rec, err := reversalReceipt(r.Group, journal.KindReturn, o.Redemptions[i].Rec.ID, r.id.Key); rec != nil || err != nil {
			return rec, domain.WireError(r.Call, err)
		}
	}
	return nil, nil
}

// pointsBefore returns the point redemptions of the requests that change replaced. A full rollback
// of the change includes them.
func (svc *Service) pointsBefore(ctx context.Context, c *core.Call, g *core.ShardGroup, change *journal.Record) (spent []coupon.ID, err error) {
	if change.Kind != journal.KindOrder || !orderstate.IsChange(change) || change.Project != c.Caller.Project {
		return nil, nil
	}
	if err := svc.customers.AwaitViews(ctx); err != nil {
		return nil, domain.ViewError(c, err)
	}
	o := &orderstate.ShopOrder{Name: change.OrderName()}
	if err := svc.orderState.ReadRecords(c, domain.ProjectOf(c, svc.core.Catalog.View()), o, &orderstate.RedeemedOn{Group: g, Rec: *change}); err != nil {
		return nil, err
	}
	err = o.EachCode(func(red *journal.Record, _ int64, _ bool) error {
		isOfEarlierRequest := red.Flags&journal.RecordChild != 0 && red.Ref != change.ID
		if red.Currency != money.Points.Numeric() || !isOfEarlierRequest {
			return nil
		}
		now, err := orderstate.CurrentRedemption(g, red.Ref)
		if now == change.ID {
			spent = append(spent, red.ID)
		}
		return err
	})
	return spent, domain.WireError(c, err)
}

// rollbackPoints rolls back those points. A retry replays finished rollbacks and completes the
// rest.
func (svc *Service) rollbackPoints(ctx context.Context, c *core.Call, g *core.ShardGroup, change *journal.Record, req *wire.RollbackRequest) (back []wire.Rollback, err error) {
	if req.Amount.Set {
		return nil, nil
	}
	spent, err := svc.pointsBefore(ctx, c, g, change)
	if err != nil {
		return nil, err
	}
	for _, id := range spent {
		result, err := svc.rollback(ctx, core.WithoutMessage(c), svc.domain.RedemptionID(id), id, req, ofCode)
		switch {
		case core.IsKey(err, wire.KeyAlreadyRolledBack):
		case err != nil:
			return nil, err
		default:
			back = append(back, result.Rollbacks...)
		}
	}
	return back, nil
}
