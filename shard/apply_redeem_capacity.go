package shard

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
)

// hasCapacity reports whether the order fits in memory. Its records, rows and reservations need less
// than the body plus OverheadMax.
func (rd *redeemer) hasCapacity(o *redemption, body int) bool {
	size := body + tables.OverheadMax

	for i := range o.codes {
		if c := &o.codes[i]; tables.HasTimedPoints(&c.view) || c.view.Come != 0 { // the records may list every lot
			funds := c.code.Funds()
			size += 2 * (funds.Lots.Size() + funds.Pending.Size())
		}
	}

	switch {
	case rd.budget.FullForPermanent(size) && rd.addsPermanentState(o),
		rd.budget.FullForRecords(size),
		o.createsCustomer && !rd.customers.HasRoom(o.NewCustomer.Source, o.NewCustomer.Names):
		return false
	}

	return o.ReserveUntil == 0 || rd.reservations.Units()+o.addedUnits() <= tables.ReservedUnitsMax
}

// extraOverhead extends OverheadMax in proportion to the records beyond those that commands
// before format 5 could write.
func (o *redemption) extraOverhead() int {
	bytes := max(len(o.Parts)-coupon.RedeemablesMax, 0) * tables.OverheadMax / coupon.RedeemablesMax
	if o.replaces != nil {
		bytes += max(len(o.replaces.Was)-ReplacedMaxOfFormat4, 0) * tables.OverheadMax / ReplacedMaxOfFormat4
	}

	return bytes
}

// addedUnits bounds the units by which a reservation exceeds the one that it replaces.
func (o *redemption) addedUnits() int {
	units := tables.QuoteUnits(o.Quote)

	for i := range o.Parts {
		units += 1 + len(o.Parts[i].Takes)
	}

	for _, use := range o.sharedUses {
		units += int(use.parts) // see record.SharedUseMark
	}

	if o.own != nil {
		units -= o.own.Units()
	}

	return units
}

// addsPermanentState reports whether a redemption needs a new customer, counter or extra block.
func (rd *redeemer) addsPermanentState(o *redemption) bool {
	for i := range o.Parts {
		p, c := &o.Parts[i], &o.codes[i]
		_, hasUseRow := rd.uses.Count(p.place(), o.customer)

		addsExtra := c.view.Limit != 1 && !c.code.HasExtra()
		addsUseRow := o.customer != (coupon.ID{}) && tables.CountsPerCustomer(&c.view) && !hasUseRow

		if addsExtra || addsUseRow || rd.addsMeter(p, o.customer) {
			return true
		}
	}

	return o.createsCustomer || o.addsSharedUseRefs()
}

func (rd *redeemer) addsMeter(p *Part, customer coupon.ID) bool {
	for k := range p.Takes {
		t := &p.Takes[k]
		if t.Meter.IsZero() {
			continue
		}

		_, exists := rd.meters.Get(t.meterOf(p.Campaign, customer))
		if !exists || t.Measure == journal.MeasureCustomers && !rd.usage.hasPlace(t, customer) {
			return true
		}
	}

	return false
}
