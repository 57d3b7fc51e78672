package redemption

import (
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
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
		several := on.Rec.Kind == journal.KindOrder
		if on.Group != ld.Group || several != ld.isStacked() || !several && ld.codeFor(&on.Rec) == nil || orderstate.IsChange(&on.Rec) || !ld.sameRequest(&on.Rec) {
			continue
		}
		now, err := orderstate.CurrentSale(on.Group, on.Rec.ID)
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
		var rec journal.Record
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
