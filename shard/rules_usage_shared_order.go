package shard

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
)

// An order-amount budget counts an order once, for as long as any code that charged it is not
// rolled back. A second meter with the same lifetime holds the reference count, so codes can be
// rolled back at any time and in any order.

// isShared reports whether another part charges the order amount to the same meter.
func (o *redemption) isShared(part, take int) bool {
	if !o.Shared {
		return false
	}

	own := o.Parts[part].Takes
	t := &own[take]

	if t.Measure != journal.MeasureOrder || t.IsAmong(own[:take]) {
		return false
	}

	for i := range o.Parts {
		if i != part && t.IsAmong(o.Parts[i].Takes) {
			return true
		}
	}

	return false
}

// refCountMeter returns the name of an order's reference count, in the meter's slot. It cannot collide
// with meterOf, since order and customer IDs differ.
func refCountMeter(meter coupon.Hash, order coupon.ID) coupon.Hash {
	id := codec.PackID(order)
	return coupon.Hash{Hi: codec.SeqHash(meter.Hi ^ codec.SeqHash(id)), Lo: codec.SeqHash(meter.Lo ^ id)}.In(meter.Slot())
}

// releaseShare decrements the reference count and reports whether it reached zero.
func (ur *usageRules) releaseShare(meter coupon.Hash, order coupon.ID) bool {
	name := refCountMeter(meter, order)
	ur.meters.Charge(name, -1, 0)

	return ur.meters.Used(name) == 0
}
