package shard

import "github.com/scrip-engine/scrip/coupon"

// limitUsesReuseMax is the largest meter map worth reusing; clearing a larger one costs more than
// allocating.
const limitUsesReuseMax = 64

// limitUse is the current order's effect on one meter.
type limitUse struct {
	own       int64 // reserved by its own session
	requested int64 // by earlier parts of the order
	freed     int64 // refunded by a Replace
}

// examineAll checks every code and stores any decline in r.
func (s *Shard) examineAll(o *redemption, r *Reply) {
	if o.historical {
		r.Outcome = s.examineHistorical(o)
		return
	}
	s.loadOwnReservation(o)
	if o.own != nil && o.own.multiCapture && !o.MultiCapture { // reserved after the evaluation
		r.Outcome = coupon.Reevaluate
		return
	}
	if o.missedQuote() {
		r.Outcome = coupon.Reevaluate
		return
	}
	if o.replaces != nil {
		s.addRefundedUsage(o)
	}
	var locked Reply // first decline caused only by other sessions
	for i := range o.Parts {
		keeps := o.Parts[i].Keeps
		if keeps && !s.mayKeep(&o.Parts[i], &o.codes[i].view) {
			r.Outcome = coupon.Reevaluate
			return
		}
		if keeps && len(o.Parts[i].Takes) == 0 {
			continue
		}
		check, take := s.examinePart(o, i)
		if !check.Refuses {
			if !keeps && !o.Parts[i].giftUnchanged(&o.codes[i].view) {
				r.Outcome = coupon.Reevaluate
				return
			}
			continue
		}
		v := &o.codes[i].view
		decline := Reply{Outcome: check.Outcome, Scope: check.Scope, Part: uint8(i), Take: take, Slot: o.Parts[i].Slot,
			Ordinal: o.Parts[i].Ordinal, Uses: v.Used, Balance: v.Balance}
		if check.Outcome != coupon.LockedBySession {
			*r = decline
			return
		}
		if locked.Outcome == coupon.OK {
			locked = decline
		}
	}
	if locked.Outcome == coupon.OK && o.ReserveUntil != 0 && o.SessionsMax != 0 && o.customer != (coupon.ID{}) &&
		s.reservationsOf(o.customer, o.own) >= int64(o.SessionsMax) {
		locked = Reply{Outcome: coupon.LockedBySession, Scope: ScopeSessions}
	}
	if locked.Outcome != coupon.OK {
		*r = locked
	}
}

// examinePart runs ExaminePart and accumulates the part's usage for later parts.
func (s *Shard) examinePart(o *redemption, i int) (Check, uint8) {
	p, v := &o.Parts[i], &o.codes[i].view
	if v.Found {
		s.countFor(v, o.customer)
		if s.reservations.units != 0 {
			s.fillReserved(v, o.customer, o.own)
		}
		if o.replaces != nil {
			s.excludeRefunded(v, o.customer)
		}
	}
	if o.reconciled {
		v.Until = AlwaysUntil
	}
	if o.usesLiveBalance && v.IsGift {
		p.Gift = min(p.GiftMax, v.free())
	}
	s.facts = AllowAll()
	f := &s.facts
	f.Now, f.Project, f.Customer, f.Currency, f.Needs = s.now, o.Project, o.customer, o.Currency, o.needs
	if o.createsCustomer {
		f.Customer = o.NewCustomer.provisionalID()
	}
	o.views = o.views[:0]
	for k := range p.Takes {
		t := &p.Takes[k]
		o.views = append(o.views, s.meterView(o, p, t))
		if t.PerOrder {
			continue
		}
		name := t.meterOf(p.Campaign, o.customer)
		m := o.meters[name]
		m.requested += t.cost(p)
		o.meters[name] = m
	}
	if p.Keeps {
		return ExamineTakes(f, p, o.views)
	}
	return ExaminePart(v, f, p, o.views, nil)
}

// loadOwnReservation resets o.meters and loads the session's own reservation.
func (s *Shard) loadOwnReservation(o *redemption) {
	if o.meters == nil || len(o.meters) > limitUsesReuseMax {
		o.meters = map[coupon.Hash]limitUse{}
	}
	clear(o.meters)
	if o.own = nil; !o.Session.IsZero() {
		o.own = s.reservations.byName[o.Session]
	}
	if o.own == nil {
		return
	}
	for i := range o.own.parts {
		o.own.eachMeter(&o.own.parts[i], func(name coupon.Hash, amount int64) {
			m := o.meters[name]
			m.own += amount
			o.meters[name] = m
		})
	}
}

// meterView returns a meter's state, including the usage of earlier parts.
func (s *Shard) meterView(o *redemption, p *Part, t *Take) (v MeterView) {
	if s.hasPlace(t, o.customer) || o.holdsUse(p, t) {
		return v
	}
	for _, person := range s.customerIDs(o.customer) {
		name := t.meterOf(p.Campaign, person)
		m := o.meters[name]
		one := MeterView{s.usedOf(p.Campaign, t, name) + m.requested - m.freed, s.reservations.meter(name) - m.own}
		if !t.ByCustomer {
			return one
		}
		v = t.Combine(v, one)
	}
	return v
}

// usedOf reads one meter, or one of the campaign's own counters.
func (s *Shard) usedOf(campaign uint32, t *Take, name coupon.Hash) int64 {
	if !t.Meter.IsZero() {
		return s.metered(name)
	}
	if c := s.campaignOf(campaign); c != nil {
		return c.counted(t.Measure)
	}
	return 0
}

// giftUnchanged reports whether the card still pays the evaluated amount, on which later parts depend.
func (p *Part) giftUnchanged(v *CodeView) bool {
	if !v.IsGift {
		return p.Gift == 0
	}
	return p.GiftAsked != 0 || min(p.GiftMax, v.free()) == p.Gift
}

// hasCapacity reports whether the order fits in memory. Its records, rows and reservations need less
// than the body plus recordOverheadMax.
func (s *Shard) hasCapacity(o *redemption, body int) bool {
	for i := range o.codes {
		if v := &o.codes[i].view; v.lots != nil || v.pending != nil || v.Come != 0 { // the records may list every lot
			extra := s.extraOf(o.Parts[i].Slot, o.codes[i].row)
			body += 2 * (extra.lots().Size() + extra.pendings().size())
		}
	}
	if s.fullForPermanent(body+recordOverheadMax) && s.addsPermanentState(o) {
		return false
	}
	if s.fullForRecords(body+recordOverheadMax) || o.createsCustomer && s.customerSlotsFull(o.NewCustomer) {
		return false
	}
	if o.ReserveUntil == 0 {
		return true
	}
	units := s.reservations.units + quoteUnits(o.Quote)
	for i := range o.Parts {
		units += 1 + len(o.Parts[i].Takes)
	}
	for _, use := range o.sharedUses {
		units += int(use.parts) // see SharedUseMark
	}
	if o.own != nil {
		units -= o.own.units()
	}
	return units <= reservedUnitsMax
}

// addsPermanentState reports whether a redemption needs a new customer, counter or extra block.
func (s *Shard) addsPermanentState(o *redemption) bool {
	for i := range o.Parts {
		p, c := &o.Parts[i], &o.codes[i]
		if c.view.Limit != 1 && !c.row.has(flagExtra) {
			return true
		}
		if o.customer != (coupon.ID{}) && c.view.countsPerCustomer() {
			if row, _ := s.findUse(p.Slot, p.Ordinal, o.customer); row == nil {
				return true
			}
		}
		for k := range p.Takes {
			if t := &p.Takes[k]; !t.Meter.IsZero() {
				if row, _ := s.meter(t.meterOf(p.Campaign, o.customer)); row == nil || t.Measure == MeasureCustomers && !s.hasPlace(t, o.customer) {
					return true
				}
			}
		}
	}
	return o.createsCustomer || o.addsSharedUseRefs()
}

// provisionalID returns a nonzero placeholder that matches no existing customer, or zero for an
// anonymous customer.
func (q *Customer) provisionalID() coupon.ID {
	if q.Nameless {
		return coupon.ID{}
	}
	return coupon.ID{Slot: coupon.Slots}
}
