package offers

import (
	"context"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// A customer's newer cart takes over what her older ones have reserved, unless these are being paid (shard/apply_take_over.go).
// Newer is the one that asks. A page that only claims who she is takes nothing from her, and keeps nothing from her either.

// takeOver asks for what stands in the way of the codes, and reports that all is to be read again.
func (r *Redemption) takeOver(ctx context.Context) (asked bool, err error) {
	if r.session.name.IsZero() || r.Reads || r.full != nil || !r.project.SessionsTakeOver || r.customer.ID == (coupon.ID{}) || IsStranger(r.C) {
		return false, nil
	}
	if check, _ := r.refused(); check != nil && check.Outcome != coupon.LockedBySession && !r.partial {
		return false, nil // this cart gets nothing anyway
	}
	for i := range r.Parts {
		p := &r.Parts[i]
		if r.session.tookOver&(1<<i) != 0 || !r.isHeldUp(p) {
			continue
		}
		v := &p.Look.View
		q := shard.TakeOver{Project: v.Project, Ordinal: v.Ordinal, Session: r.session.name, Customer: r.customer.ID}
		if p.check.Refuses && p.take > 0 { // a limit of the campaign, which its other codes count for
			q.Campaign = v.Campaign
		}
		if !r.group.State.CanTakeOver(v.Slot, &q) {
			continue
		}
		r.session.tookOver |= 1 << i // whatever comes of it, the next look tells
		_, err := r.E.ProposeChange(ctx, core.WithoutMessage(r.C), r.group, nil, func(index uint64) []byte {
			return shard.AppendTakeOver(r.E.core.Command(r.C, shard.KindTakeOver, v.Slot, core.Identity{}, index), &q)
		})
		if core.IsKey(err, wire.KeyOutcomeUnknown) { // nothing was redeemed
			err = core.Fail(r.C, wire.KeyUnavailable, "The reservation of another cart could not be taken over; try again")
		}
		return true, err
	}
	return false, nil
}

// isHeldUp reports a code that reservations refuse, or a card that they leave less to reserve than the order needs.
func (r *Redemption) isHeldUp(p *part) bool {
	if p.check.Refuses {
		return p.check.Outcome == coupon.LockedBySession
	}
	return r.validates && p.skip == "" && p.Look.View.ReservedBalance > 0 && p.use.Gift < p.use.GiftMax
}

// notePaying finds out whether the reservation is of a cart that is being paid. Until all nodes know that, none is taken over.
func (r *Redemption) notePaying(ctx context.Context) (err error) {
	if r.session.reserves() && r.session.ask.Paying && !IsStranger(r.C) {
		r.session.paying, err = r.E.sparesOrders(ctx)
	}
	return OrNil(r.C, err)
}
