package shard

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
)

// usageRules counts a customer's uses and limit usage, across their merged IDs and other sessions'
// reservations. It has no state of its own, so readers use it too, within a view.
type usageRules struct {
	campaigns    *tables.Campaigns
	customers    *tables.Customers
	meters       *tables.Meters
	reservations *tables.Reservations
	uses         *tables.Uses
}

func placeOf(v *tables.CodeView) journal.CodePlace {
	return journal.CodePlace{Slot: v.Slot, Ordinal: v.Ordinal}
}

// addCustomerUses adds the customer's uses to v, and sets Holder to customer if the two are merged.
func (ur *usageRules) addCustomerUses(v *tables.CodeView, customer coupon.ID) {
	if customer == (coupon.ID{}) {
		return
	}

	if v.Holder != (coupon.ID{}) && ur.customers.Same(v.Holder, customer) {
		v.Holder = customer
	}

	if v.PerCustomer == 0 {
		return
	}

	for _, id := range ur.customers.IDs(customer) {
		uses, _ := ur.uses.Count(placeOf(v), id)
		v.CustomerUses += uses
	}
}

// addRetiredUses completes addCustomerUses for a retired code.
func (ur *usageRules) addRetiredUses(v *tables.CodeView, code tables.Code, customers []coupon.ID) {
	if v.PerCustomer == 0 {
		return
	}

	for user, uses := range code.RetiredUses() {
		for _, customer := range customers {
			if customer != (coupon.ID{}) && ur.customers.Same(user, customer) {
				v.CustomerUses += uses
			}
		}
	}
}

// addGuestUses counts guests as if they were merged into customer.
func (ur *usageRules) addGuestUses(v *tables.CodeView, customer coupon.ID, guests []coupon.ID) {
	for _, guest := range guests {
		ur.addCustomerUses(v, guest)

		if v.Holder == guest {
			v.Holder = customer
		}
	}
}

// addReserved adds reservation totals to v. own is the caller's reservation, or nil.
func (ur *usageRules) addReserved(v *tables.CodeView, customer coupon.ID, own *tables.Reservation) {
	if ur.reservations.Len() == 0 {
		return
	}

	code := placeOf(v)
	v.Reserved, v.ReservedBalance = ur.reservations.Uses(code), ur.reservations.Credits(code)

	for _, id := range ur.customers.IDs(customer) {
		v.CustomerReserved += ur.reservations.CustomerUses(code, id)
	}

	if own == nil {
		return
	}

	for p := range own.Parts() {
		if p.Code != code {
			continue
		}

		v.Reserved--
		v.ReservedBalance -= p.Gift
		v.OwnReserved++
		v.OwnReservedBalance += p.Gift

		if p.ByCustomer && ur.customers.Same(customer, own.Session().Customer) {
			v.CustomerReserved--
		}
	}
}

// otherSessions counts a customer's reservations other than own, which may be nil.
func (ur *usageRules) otherSessions(customer coupon.ID, own *tables.Reservation) (n int64) {
	for _, id := range ur.customers.IDs(customer) {
		n += int64(ur.reservations.CountOfCustomer(id))
	}

	if own == nil {
		return n
	}

	if owner := own.Session().Customer; owner != (coupon.ID{}) && ur.customers.Same(customer, owner) {
		n--
	}

	return n
}

// reservedFor returns the amount of a limit that a session has reserved for p, or -1.
func (ur *usageRules) reservedFor(session coupon.Hash, p *Part, t *Take, customer coupon.ID) int64 {
	return ur.reservations.Get(session).AmountFor(p.place(), t.meterOf(p.Campaign, customer), t.Measure)
}

// usedOf reads one meter, or one of the campaign's own counters.
func (ur *usageRules) usedOf(campaign uint32, t *Take, name coupon.Hash) int64 {
	if t.Meter.IsZero() {
		return ur.campaigns.Counted(campaign, t.Measure)
	}

	return ur.meters.Used(name)
}
