package offers

import (
	"context"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// An order change gives redemptions new IDs. Idempotency receipts and spent points stay with the
// old ones.

// receiptBeforeChange searches the chain of replaced redemptions from id for the receipt of a rollback
// or return. It returns nil if there is none.
func receiptBeforeChange(g *core.ShardGroup, id coupon.ID, key coupon.Hash, isReturn bool) (*shard.Record, error) {
	for range replacementsMax {
		next, err := nextReplacement(g, id, isReturn)
		if err != nil || next == (coupon.ID{}) {
			return nil, err
		}
		rec := new(shard.Record)
		if !isReturn {
			for _, kind := range [...]shard.Kind{shard.KindRollback, shard.KindOrderRollback} {
				if receipt, err := reversalReceipt(g, kind, id, key); receipt != nil || err != nil {
					return receipt, err
				}
			}
		} else if ok, err := Event(g, id, rec); !ok {
			return nil, err
		} else if receipt, err := reversalReceipt(g, shard.KindReturn, parentID(rec), key); receipt != nil || err != nil {
			return receipt, err
		}
		id = next
	}
	return nil, nil
}

// reversalReceipt returns the rollback or return that was made under a key, or nil.
func reversalReceipt(g *core.ShardGroup, kind shard.Kind, of coupon.ID, key coupon.Hash) (*shard.Record, error) {
	rec := new(shard.Record)
	if found, err := g.Receipt(shard.KeyRef{Kind: kind, Of: of, Key: key}, rec); !found {
		return nil, err
	}
	return rec, nil
}

// loadReplacedReceipt finds the receipt of a keyless request that is resent after a change removed its
// codes. It redeems again only if the order was rolled back since.
func (ld *loader) loadReplacedReceipt() error {
	if ld.receipt != nil || ld.priorOrder.order == nil || !isOncePerOrder(&ld.id) || ld.id.IsKeyed() || ld.req.Past {
		return nil
	}
	for i := range ld.priorOrder.order.Redemptions {
		on := &ld.priorOrder.order.Redemptions[i]
		several := on.Rec.Kind == shard.KindOrder
		if on.Group != ld.group || several != ld.isStacked() || !several && ld.codeFor(&on.Rec) == nil || IsChange(&on.Rec) || !ld.sameRequest(&on.Rec) {
			continue
		}
		now, err := currentSale(on.Group, on.Rec.ID)
		if err != nil {
			return err
		}
		if now == on.Rec.ID {
			continue
		}
		if active, err := allActive(on.Group, on.Rec.ID, now); !active {
			return err
		}
		ld.receipt = &on.Rec
	}
	return nil
}

// allActive reports whether none of the requests was fully rolled back.
func allActive(g *core.ShardGroup, requests ...coupon.ID) (bool, error) {
	for _, id := range requests {
		var rec shard.Record
		if ok, err := Event(g, id, &rec); !ok {
			return false, err
		}
		codes := []coupon.ID{id}
		if rec.Kind == shard.KindOrder {
			codes = shard.Children(nil, &rec)
		}
		if back, err := countRolledBack(g, codes); err != nil || back > 0 && back == len(codes) {
			return false, err
		}
	}
	return true, nil
}

// parentID returns the ID of red's parent, or its own if it has none.
func parentID(red *shard.Record) coupon.ID {
	if red.Flags&shard.RecordChild != 0 {
		return red.Ref
	}
	return red.ID
}

// receiptBeforeChange finds a return's receipt from before an order change. It may be attached to any
// request on the order.
func (r *ItemReturn) receiptBeforeChange(ctx context.Context, named coupon.ID) (*shard.Record, error) {
	if r.C.Key == "" || !IsChange(r.named.parent) {
		return nil, nil
	}
	rec, err := receiptBeforeChange(r.Group, named, r.id.Key, true)
	if rec != nil || err != nil || named == r.named.parent.ID {
		return rec, WireError(r.C, err)
	}
	o, err := r.orderOf(ctx)
	if o == nil || err != nil {
		return nil, err
	}
	for i := range o.Redemptions {
		if rec, err := reversalReceipt(r.Group, shard.KindReturn, o.Redemptions[i].Rec.ID, r.id.Key); rec != nil || err != nil {
			return rec, WireError(r.C, err)
		}
	}
	return nil, nil
}

// pointsBefore returns the point redemptions of the requests that change replaced. A full rollback
// of the change includes them.
func (svc *Offers) pointsBefore(ctx context.Context, c *core.Call, g *core.ShardGroup, change *shard.Record) (spent []coupon.ID, err error) {
	if change.Kind != shard.KindOrder || !IsChange(change) || change.Project != c.Caller.Project {
		return nil, nil
	}
	if err := svc.AwaitViews(ctx); err != nil {
		return nil, ViewError(c, err)
	}
	o := &ShopOrder{Name: change.OrderName()}
	if err := svc.ReadRecords(c, ProjectOf(c, svc.core.Catalog.View()), o, &RedeemedOn{Group: g, Rec: *change}); err != nil {
		return nil, err
	}
	err = o.EachCode(func(red *shard.Record, _ int64, _ bool) error {
		if red.Currency != coupon.Points.Numeric() || red.Flags&shard.RecordChild == 0 {
			return nil
		}
		now, err := currentRedemption(g, red.Ref)
		if now == change.ID {
			spent = append(spent, red.ID)
		}
		return err
	})
	return spent, WireError(c, err)
}

// rollbackPoints rolls back those points. A retry replays finished rollbacks and completes the
// rest.
func (svc *Offers) rollbackPoints(ctx context.Context, c *core.Call, g *core.ShardGroup, change *shard.Record, req *wire.RollbackRequest) (back []wire.Rollback, err error) {
	if req.Amount.Set {
		return nil, nil
	}
	spent, err := svc.pointsBefore(ctx, c, g, change)
	if err != nil {
		return nil, err
	}
	for _, id := range spent {
		one, err := svc.rollback(ctx, core.WithoutMessage(c), svc.RedemptionID(id), id, req)
		switch {
		case core.IsKey(err, wire.KeyAlreadyRolledBack):
		case err != nil:
			return nil, err
		default:
			back = append(back, one.Rollbacks...)
		}
	}
	return back, nil
}

// isStale reports whether the order gained a redemption or rollback since it was read. That
// covers other changes, which roll back everything.
func (rep *replacement) isStale(ctx context.Context, e *Offers, c *core.Call) (bool, error) {
	if _, err := rep.group.Log.ReadIndex(ctx); err != nil { // wait for a partly applied entry
		return false, core.Replication(c, err)
	}
	if rep.group.State.LastSeq() == rep.journalPos {
		return false, nil
	}
	for _, s := range rep.sales {
		for k := range s.children {
			var back shard.Record
			if found, err := NewestRollback(rep.group, &s.children[k], &back); err != nil {
				return false, HistoryError(c, err)
			} else if found && back.Seq > rep.journalPos {
				return true, nil
			}
		}
	}
	now, err := e.FindOrder(ctx, c, rep.project, e.core.Secret.FormatID(coupon.PrefixOrder, rep.order.ID))
	return err == nil && len(now.Redemptions) > len(rep.order.Redemptions), err
}
