package redemption

import (
	"cmp"
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// The requesting cart takes over the reservations of the customer's other carts, unless they are
// being paid. A caller without a customer token can neither take over a reservation nor protect
// one.

// takeOver takes over a blocking reservation and then returns errReload.
func (co *checkout) takeOver(ctx context.Context) error {
	if !co.mayTakeOver() {
		return nil
	}
	for i := range co.named() {
		p := &co.result.Verdicts[i]
		if slices.Contains(co.session.tookOver, i) || !co.isBlockedByReservation(p) {
			continue
		}
		if err := co.requireBarrier(); err != nil {
			return err
		}
		v := &p.Look.View
		q := shard.TakeOver{Project: v.Project, Ordinal: v.Ordinal, Session: co.session.name, Customer: co.Customer.ID}
		if p.Check.Refuses && p.FailedLimit > 0 || p.Units.Blocked { // a campaign limit, shared with its other codes
			q.Campaign = v.Campaign
		}
		if !co.Group.State.CanTakeOver(v.Slot, &q) {
			continue
		}
		co.session.tookOver = append(co.session.tookOver, i) // try once; the reload shows the result
		_, err := co.Service.domain.ProposeChange(ctx, core.WithoutMessage(co.Call), co.Group, nil, func(index uint64) []byte {
			return shard.AppendTakeOver(co.Service.core.Command(co.Call, journal.KindTakeOver, v.Slot, core.Identity{}, index), &q)
		})
		if core.IsKey(err, wire.KeyOutcomeUnknown) { // nothing was redeemed
			err = core.Fail(co.Call, wire.KeyUnavailable, "The reservation of another cart could not be taken over; try again")
		}
		return cmp.Or(err, errReload)
	}
	return nil
}

// isBlockedByReservation reports whether reservations block a code or leave it too little for the order.
func (co *checkout) isBlockedByReservation(p *pricing.Verdict) bool {
	if p.Check.Refuses {
		return p.Check.Outcome == coupon.LockedBySession
	}
	return p.Skip == "" && (p.Units.Blocked || co.quote && p.Look.View.ReservedBalance > 0 && p.Use.Gift < p.Use.GiftMax)
}

// markPaying marks the reservation as being paid, which protects it from a takeover.
func (co *checkout) markPaying() {
	if co.session.reserves() && co.session.requested.Paying && !IsAnonymous(co.Call) {
		co.session.paying = true
	}
}

func (co *checkout) mayTakeOver() bool {
	commitsSession := !co.session.name.IsZero() && !co.readOnly && co.result.SessionLimit == nil
	if !commitsSession || co.Customer.ID == (coupon.ID{}) || IsAnonymous(co.Call) {
		return false
	}

	check, _ := co.result.Declined()
	isDeclinedRegardless := check != nil && check.Outcome != coupon.LockedBySession && !co.partial

	return !isDeclinedRegardless
}
