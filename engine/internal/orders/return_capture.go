package orders

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// checkCaptured rejects a return between the captures of a multi-capture reservation, which would
// refund the uncaptured amount as cash.
func (r *ItemReturn) checkCaptured() error {
	open := r.hasOpenReservation(r.Group, r.Sold.Parent)
	if r.order != nil {
		for i := range r.order.Redemptions {
			on := &r.order.Redemptions[i]
			open = open || r.hasOpenReservation(on.Group, &on.Rec)
		}
	}
	if !open {
		return nil
	}
	return core.Field(r.Call, wire.KeyInvalidRollbackParams, "items",
		"cannot be returned while a multi-capture reservation is open: capture the rest, release it with DELETE /v1/sessions/{key}, or refund with a rollback")
}

func (r *ItemReturn) hasOpenReservation(g *core.ShardGroup, rec *shard.Record) bool {
	b := shard.DetailOf(rec.Details, shard.TagSession)
	if len(b) != binary.Size(coupon.Hash{}) {
		return false
	}
	session := coupon.Hash{Hi: binary.BigEndian.Uint64(b), Lo: binary.BigEndian.Uint64(b[8:])}
	return g.State.MultiCaptureUntil(session) > max(r.Service.core.Clock.UnixMilli(), g.State.Now())
}
