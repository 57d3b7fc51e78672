package shard

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
)

// A customer's first redemption enrolls them in a limit: it takes one place of a MeasureCustomers
// meter, or starts a MeasureDuration meter. A reference count in the same slot tracks their
// redemptions, and rolling back the last one ends the enrollment.

// enrolledID returns the ID under which a customer has a place in a MeasureCustomers meter, or else
// customer and false.
func (ur *usageRules) enrolledID(meter coupon.Hash, customer coupon.ID) (coupon.ID, bool) {
	for _, id := range ur.customers.IDs(customer) {
		if ur.meters.Used(refCountMeter(meter, id)) > 0 {
			return id, true
		}
	}

	return customer, false
}

// hasPlace reports whether t limits customers and already counts this one, who then sees it as unused.
func (ur *usageRules) hasPlace(t *Take, customer coupon.ID) (found bool) {
	if t.Measure == journal.MeasureCustomers {
		_, found = ur.enrolledID(t.Meter, customer)
	}

	return found
}

// enrollment resolves a take whose measure enrolls.
func (ur *usageRules) enrollment(t *Take, campaign uint32, customer coupon.ID) journal.Usage {
	u := journal.Usage{Meter: t.meterOf(campaign, customer), Measure: t.Measure}
	if t.Measure == journal.MeasureCustomers {
		id, _ := ur.enrolledID(u.Meter, customer)
		u.Customer = codec.PackID(id)
	}

	return u
}

// enroll counts a redemption that was made at the given time.
func (ur *usageRules) enroll(u journal.Usage, at, until int64) {
	refs, used := refCountMeter(u.Meter, codec.UnpackID(u.Customer)), ur.meters.Used(u.Meter)

	switch {
	case u.Measure == journal.MeasureCustomers && ur.meters.Used(refs) == 0:
		ur.meters.Charge(u.Meter, 1, until)
	case u.Measure == journal.MeasureDuration && (used == 0 || at < used):
		ur.meters.Charge(u.Meter, at-used, until)
	}

	ur.meters.Charge(refs, 1, until)
}

// unenroll reverses enroll.
func (ur *usageRules) unenroll(u journal.Usage) {
	switch last := ur.releaseShare(u.Meter, codec.UnpackID(u.Customer)); {
	case last && u.Measure == journal.MeasureCustomers:
		ur.meters.Charge(u.Meter, -1, 0)
	case last:
		ur.meters.Charge(u.Meter, -ur.meters.Used(u.Meter), 0)
	}
}

// usedAt returns the time of a use, which is before now for a dated import.
func (p *Part) usedAt(now int64) int64 {
	rec := journal.Record{Details: p.Details}
	if at, ok := rec.PastSince(); ok {
		return at
	}

	return now
}
