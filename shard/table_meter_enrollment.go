package shard

import "github.com/scrip-engine/scrip/coupon"

// A customer's first redemption enrolls them in a limit: it takes one place of a MeasureCustomers
// meter, or starts a MeasureDuration meter. A reference count in the same slot tracks their
// redemptions, and rolling back the last one ends the enrollment.

func (m Measure) enrolls() bool { return m == MeasureCustomers || m == MeasureDuration }

// ignoresAmounts reports whether a redemption's usage of m is independent of its order.
func (m Measure) ignoresAmounts() bool { return m == MeasureUses || m.enrolls() }

// enrolledID returns the ID under which a customer has a place in a MeasureCustomers meter, or else
// customer and false. It requires the Apply goroutine or the meter's stripe.
func (s *Shard) enrolledID(meter coupon.Hash, customer coupon.ID) (coupon.ID, bool) {
	for _, id := range s.customerIDs(customer) {
		if s.metered(refCountMeter(meter, id)) > 0 {
			return id, true
		}
	}
	return customer, false
}

// hasPlace reports whether t limits customers and already counts this one, who then sees it as unused.
func (s *Shard) hasPlace(t *Take, customer coupon.ID) (found bool) {
	if t.Measure == MeasureCustomers {
		_, found = s.enrolledID(t.Meter, customer)
	}
	return found
}

// enrollment resolves a take whose measure enrolls.
func (s *Shard) enrollment(t *Take, campaign uint32, customer coupon.ID) meterUsage {
	u := meterUsage{meter: t.meterOf(campaign, customer), measure: t.Measure}
	if t.Measure == MeasureCustomers {
		id, _ := s.enrolledID(u.meter, customer)
		u.customer = packID(id)
	}
	return u
}

// enroll counts a redemption that was made at the given time. The stripe must be held.
func (s *Shard) enroll(u meterUsage, at, until int64) {
	refs, used := refCountMeter(u.meter, unpackID(u.customer)), s.metered(u.meter)
	switch {
	case u.measure == MeasureCustomers && s.metered(refs) == 0:
		s.charge(u.meter, 1, until)
	case u.measure == MeasureDuration && (used == 0 || at < used):
		s.charge(u.meter, at-used, until)
	}
	s.charge(refs, 1, until)
}

// unenroll reverses enroll. The stripe must be held.
func (s *Shard) unenroll(u meterUsage) {
	switch last := s.releaseShare(u.meter, unpackID(u.customer)); {
	case last && u.measure == MeasureCustomers:
		s.charge(u.meter, -1, 0)
	case last:
		s.charge(u.meter, -s.metered(u.meter), 0)
	}
}

// usedAt returns the time of a use, which is in the past for a dated import.
func (s *Shard) usedAt(p *Part) int64 {
	rec := Record{Details: p.Details}
	if at, ok := rec.PastSince(); ok {
		return at
	}
	return s.now
}
