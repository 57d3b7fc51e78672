package shard

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/shard/tables"
)

// limitUse is the current order's effect on one meter.
type limitUse struct {
	own       int64 // reserved by its own session
	requested int64 // by earlier parts of the order
	freed     int64 // refunded by a Replace
}

// examineAll checks every code and stores any decline in r.
func (rd *redeemer) examineAll(o *redemption, r *Reply) {
	rd.prefetchReserved(o)
	rd.loadOwnReservation(o)

	if o.historical {
		r.Outcome = o.examineHistorical()
		return
	}

	missedMultiCapture := o.own.IsMultiCapture() && !o.MultiCapture // reserved after the evaluation
	if missedMultiCapture || o.missedQuote() {
		r.Outcome = coupon.Reevaluate
		return
	}

	if o.replaces != nil {
		o.addRefundedUsage()
	}

	rd.examineParts(o, r)

	limitsSessions := o.ReserveUntil != 0 && o.SessionsMax != 0 && o.customer != coupon.ID{}
	if r.Outcome == coupon.OK && limitsSessions && rd.usage.otherSessions(o.customer, o.own) >= int64(o.SessionsMax) {
		*r = Reply{Outcome: coupon.LockedBySession, Scope: ScopeSessions}
	}
}

// prefetchReserved overlaps the cache misses of the order's meters.
func (rd *redeemer) prefetchReserved(o *redemption) {
	for i := range o.Parts {
		p := &o.Parts[i]

		for k := range p.Takes {
			rd.reservations.PrefetchMeter(p.Takes[k].meterOf(p.Campaign, o.customer))
		}
	}
}

func (rd *redeemer) examineParts(o *redemption, r *Reply) {
	var locked Reply // first decline caused only by other sessions

	for i := range o.Parts {
		p, v := &o.Parts[i], &o.codes[i].view

		if p.Keeps && !o.replaces.mayKeep(p, v) {
			r.Outcome = coupon.Reevaluate
			return
		}

		if p.Keeps && len(p.Takes) == 0 {
			continue
		}

		check, take := rd.examinePart(o, i)

		switch {
		case !check.Refuses && (p.Keeps || p.giftUnchanged(v)):
		case !check.Refuses:
			r.Outcome = coupon.Reevaluate
			return
		case check.Outcome != coupon.LockedBySession:
			*r = o.decline(i, check, take)
			return
		case locked.Outcome == coupon.OK:
			locked = o.decline(i, check, take)
		}
	}

	if locked.Outcome != coupon.OK {
		*r = locked
	}
}

func (o *redemption) decline(part int, check Check, take uint8) Reply {
	p, v := &o.Parts[part], &o.codes[part].view

	return Reply{
		Outcome: check.Outcome, Scope: check.Scope, Part: uint8(part), Take: take,
		Slot: p.Slot, Ordinal: p.Ordinal, Uses: v.Used, Balance: v.Balance,
	}
}

// examinePart runs ExaminePart and accumulates the part's usage for later parts.
func (rd *redeemer) examinePart(o *redemption, i int) (Check, uint8) {
	p, v := &o.Parts[i], &o.codes[i].view
	if v.Found {
		rd.usage.addCustomerUses(v, o.customer)
		rd.usage.addReserved(v, o.customer, o.own)

		if o.replaces != nil {
			rd.excludeRefunded(o, v)
		}
	}

	if o.reconciled {
		v.Until = tables.AlwaysUntil
	}

	if o.usesLiveBalance && v.IsGift {
		p.Gift = min(p.GiftMax, tables.Unreserved(v))
	}

	rd.facts = AllowAll()
	f := &rd.facts
	f.Now, f.Project, f.Customer, f.Currency, f.Needs = rd.clock.Now(), o.Project, o.customer, o.Currency, o.needs

	if o.createsCustomer {
		f.Customer = o.NewCustomer.provisionalID()
	}

	o.views = o.views[:0]

	for k := range p.Takes {
		t := &p.Takes[k]
		o.views = append(o.views, rd.meterView(o, p, t))

		if t.PerOrder {
			continue
		}

		o.meters.Edit(t.meterOf(p.Campaign, o.customer)).requested += t.cost(p)
	}

	if p.Keeps {
		return ExamineTakes(f, p, o.views)
	}

	return ExaminePart(v, f, p, o.views, nil)
}

// loadOwnReservation resets o.meters and loads the session's own reservation.
func (rd *redeemer) loadOwnReservation(o *redemption) {
	o.meters.Reset()

	o.own = nil
	if !o.Session.IsZero() {
		o.own = rd.reservations.Get(o.Session)
	}

	if o.own == nil {
		return
	}

	o.own.EachMeter(func(name coupon.Hash, amount int64) { o.meters.Edit(name).own += amount })
}

// missedQuote reports whether a redemption was evaluated without its session's current quote, as
// happens on a follower that has not applied the reservation yet.
func (o *redemption) missedQuote() bool {
	if o.ReserveUntil != 0 || o.replaces != nil {
		return false
	}

	if o.own == nil {
		return o.QuoteSeen != 0
	}

	return o.QuoteSeen != QuoteDigest(o.own.Session().Quote)
}

// meterView returns a meter's state, including the usage of earlier parts.
func (rd *redeemer) meterView(o *redemption, p *Part, t *Take) (v MeterView) {
	if rd.usage.hasPlace(t, o.customer) || o.holdsUse(p, t) {
		return v
	}

	for _, person := range rd.customers.IDs(o.customer) {
		name := t.meterOf(p.Campaign, person)
		m := o.meters.Get(name)
		one := MeterView{rd.usage.usedOf(p.Campaign, t, name) + m.requested - m.freed, rd.reservations.Meter(name) - m.own}

		if !t.ByCustomer {
			return one
		}

		v = t.Combine(v, one)
	}

	return v
}

// roomOf returns what a limit has left after the order's redemptions and other sessions' reservations. It
// omits what an order change frees, because its retained codes may take that again unchecked.
func (rd *redeemer) roomOf(o *redemption, campaign uint32, t *Take) int64 {
	customers := []coupon.ID{o.customer}
	if t.ByCustomer {
		customers = rd.customers.IDs(o.customer)
	}

	room := t.Limit

	for _, customer := range customers {
		name := t.meterOf(campaign, customer)
		own := o.meters.Get(name)

		room = max(room-rd.usage.usedOf(campaign, t, name), 0)
		room = max(room-own.requested-(rd.reservations.Meter(name)-own.own), 0)
	}

	return room
}

// giftUnchanged reports whether the card still pays the evaluated amount, on which later parts depend.
func (p *Part) giftUnchanged(v *tables.CodeView) bool {
	if !v.IsGift {
		return p.Gift == 0
	}

	return p.GiftAsked != 0 || min(p.GiftMax, tables.Unreserved(v)) == p.Gift
}

// provisionalID returns a nonzero placeholder that matches no existing customer, or zero for an
// anonymous customer.
func (q *Customer) provisionalID() coupon.ID {
	if q.Nameless {
		return coupon.ID{}
	}

	return coupon.ID{Slot: coupon.Slots}
}
