package offers

import (
	"cmp"
	"context"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// A customer's newer cart takes over what her older ones have reserved, unless these are being paid (shard/apply_take_over.go).
// Newer is the one that asks. A page that only claims who she is takes nothing from her, and keeps nothing from her either.

// takeOver asks for what stands in the way of the codes, and reports that all is to be read again.
func (co *checkout) takeOver(ctx context.Context) error {
	if co.session.name.IsZero() || co.readOnly || co.ev.full != nil || !co.project.SessionsTakeOver || co.customer.ID == (coupon.ID{}) || IsStranger(co.C) {
		return nil
	}
	if check, _ := co.ev.refused(); check != nil && check.Outcome != coupon.LockedBySession && !co.partial {
		return nil // this cart gets nothing anyway
	}
	for i := range co.ev.Parts {
		p := &co.ev.Parts[i]
		if co.session.tookOver&(1<<i) != 0 || !co.ev.isHeldUp(p) {
			continue
		}
		v := &p.Look.View
		q := shard.TakeOver{Project: v.Project, Ordinal: v.Ordinal, Session: co.session.name, Customer: co.customer.ID}
		if p.check.Refuses && p.take > 0 { // a limit of the campaign, which its other codes count for
			q.Campaign = v.Campaign
		}
		if !co.group.State.CanTakeOver(v.Slot, &q) {
			continue
		}
		co.session.tookOver |= 1 << i // whatever comes of it, the next look tells
		_, err := co.E.ProposeChange(ctx, core.WithoutMessage(co.C), co.group, nil, func(index uint64) []byte {
			return shard.AppendTakeOver(co.E.core.Command(co.C, shard.KindTakeOver, v.Slot, core.Identity{}, index), &q)
		})
		if core.IsKey(err, wire.KeyOutcomeUnknown) { // nothing was redeemed
			err = core.Fail(co.C, wire.KeyUnavailable, "The reservation of another cart could not be taken over; try again")
		}
		return cmp.Or(err, errReload)
	}
	return nil
}

// isHeldUp reports a code that reservations refuse, or a card that they leave less to reserve than the order needs.
func (ev *Evaluation) isHeldUp(p *part) bool {
	if p.check.Refuses {
		return p.check.Outcome == coupon.LockedBySession
	}
	return ev.quote && p.skip == "" && p.Look.View.ReservedBalance > 0 && p.use.Gift < p.use.GiftMax
}

// notePaying finds out whether the reservation is of a cart that is being paid. Until all nodes know that, none is taken over.
func (co *checkout) notePaying(ctx context.Context) (err error) {
	if co.session.reserves() && co.session.ask.Paying && !IsStranger(co.C) {
		co.session.paying, err = co.E.sparesOrders(ctx)
	}
	return OrNil(co.C, err)
}
