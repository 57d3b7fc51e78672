package orderstate

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/shard"
)

// Reserved returns the amount that an order's open multi-capture reservations hold.
func (svc *Service) Reserved(project uint32, order []byte) (sum int64) {
	for _, g := range svc.core.Shards {
		_, credits := g.State.MultiCapturesOf(project, order, svc.core.Clock.UnixMilli())
		sum += credits
	}
	return sum
}

// Uncaptured returns the part of an order's balance that was reserved on gift cards and is still
// unpaid, and whether a capture or change recorded it. It outlives the reservation, until later
// redemptions pay it or an order change settles it. all is sorted oldest first.
func Uncaptured(all []*OrderRequest) (amount int64, recorded bool) {
	for _, s := range all {
		if s.IsReplaced() || !s.Continues(all) {
			continue
		}
		left, n := binary.Uvarint(shard.DetailOf(s.Parent.Details, shard.TagUncaptured))
		switch tagged := n > 0; {
		case IsChange(s.Parent), tagged && amount == 0:
			amount, recorded = int64(left), tagged
		case tagged, s.IsActive(): // after a change, the reservation can exceed what is owed
			for i := range s.Children {
				amount = max(amount-render.DeductionOf(&s.Children[i]), 0)
			}
		}
	}
	return amount, recorded
}
