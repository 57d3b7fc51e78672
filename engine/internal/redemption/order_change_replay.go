package redemption

import (
	"context"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orderstate"
	"github.com/scrip-engine/scrip/shard"
)

// loadReplacedReceipt finds the receipt of a keyless request that is resent after a change removed its
// codes. It redeems again only if the order was rolled back since.
func (ld *loader) loadReplacedReceipt() error {
	if ld.receipt != nil || ld.priorOrder.order == nil || !isOncePerOrder(&ld.id) || ld.id.IsKeyed() || ld.req.Past {
		return nil
	}
	ld.endSpeculation()
	for i := range ld.priorOrder.order.Redemptions {
		on := &ld.priorOrder.order.Redemptions[i]
		several := on.Rec.Kind == shard.KindOrder
		if on.Group != ld.Group || several != ld.isStacked() || !several && ld.codeFor(&on.Rec) == nil || orderstate.IsChange(&on.Rec) || !ld.sameRequest(&on.Rec) {
			continue
		}
		now, err := CurrentSale(on.Group, on.Rec.ID)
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
		if ok, err := domain.Event(g, id, &rec); !ok {
			return false, err
		}
		codes := rec.Members()
		if back, err := countRolledBack(g, codes); err != nil || back > 0 && back == len(codes) {
			return false, err
		}
	}
	return true, nil
}

// isStale reports whether the order gained a redemption or rollback since it was read. That
// covers other changes, which roll back everything.
func (rep *replacement) isStale(ctx context.Context, e *Service, c *core.Call) (bool, error) {
	if _, err := rep.group.Log.ReadIndex(ctx); err != nil { // wait for a partly applied entry
		return false, core.Replication(c, err)
	}
	if rep.group.State.LastSeq() == rep.journalPos {
		return false, nil
	}
	for _, s := range rep.sales {
		for _, member := range s.Members() {
			var back shard.Record
			if found, err := domain.NewestRollback(rep.group, &member, &back); err != nil {
				return false, domain.HistoryError(c, err)
			} else if found && back.Seq > rep.journalPos {
				return true, nil
			}
		}
	}
	now, err := e.orderState.FindOrder(ctx, c, rep.project, e.core.Secret.FormatID(coupon.PrefixOrder, rep.order.ID))
	return err == nil && len(now.Redemptions) > len(rep.order.Redemptions), err
}
