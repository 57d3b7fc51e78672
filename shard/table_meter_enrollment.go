package shard

import (
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard/internal/codec"
	"github.com/scrip-engine/scrip/shard/internal/record"
)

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
func (s *Shard) enrollment(t *Take, campaign uint32, customer coupon.ID) record.Usage {
	u := record.Usage{Meter: t.meterOf(campaign, customer), Measure: t.Measure}
	if t.Measure == MeasureCustomers {
		id, _ := s.enrolledID(u.Meter, customer)
		u.Customer = codec.PackID(id)
	}
	return u
}

// enroll counts a redemption that was made at the given time. The stripe must be held.
func (s *Shard) enroll(u record.Usage, at, until int64) {
	refs, used := refCountMeter(u.Meter, codec.UnpackID(u.Customer)), s.metered(u.Meter)
	switch {
	case u.Measure == MeasureCustomers && s.metered(refs) == 0:
		s.charge(u.Meter, 1, until)
	case u.Measure == MeasureDuration && (used == 0 || at < used):
		s.charge(u.Meter, at-used, until)
	}
	s.charge(refs, 1, until)
}

// unenroll reverses enroll. The stripe must be held.
func (s *Shard) unenroll(u record.Usage) {
	switch last := s.releaseShare(u.Meter, codec.UnpackID(u.Customer)); {
	case last && u.Measure == MeasureCustomers:
		s.charge(u.Meter, -1, 0)
	case last:
		s.charge(u.Meter, -s.metered(u.Meter), 0)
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
