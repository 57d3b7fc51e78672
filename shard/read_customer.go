package shard

import (
	"slices"

	"github.com/scrip-engine/scrip/coupon"
)

// CustomerBySource returns the customer with the given identifier hash.
func (s *Shard) CustomerBySource(source coupon.Hash) (coupon.ID, bool) {
	defer s.tables.ViewSlot(source.Slot()).Close()

	id := s.tables.Customers.Owner(source)

	return id, id != (coupon.ID{})
}

// Customer reads a customer into v, following merges. It returns false if they are erased or not in
// the project.
func (s *Shard) Customer(project uint32, id coupon.ID, v *CustomerView) bool {
	id, view := s.tables.ViewCustomer(id)
	defer view.Close()

	customer := s.tables.Customers.InProject(project, id)
	if customer.Exists() {
		s.tables.Customers.Read(customer, v)
	}

	return customer.Exists()
}

// CustomerProject returns the project of a customer, unless they are erased.
func (s *Shard) CustomerProject(id coupon.ID) (project uint32, ok bool) {
	id, view := s.tables.ViewCustomer(id)
	defer view.Close()

	if customer := s.tables.Customers.ByID(id); customer.Exists() {
		return customer.Project(), true
	}

	return 0, false
}

// Known is the result of a customer lookup. ID is zero if none was found.
type Known struct {
	ID    coupon.ID
	Guest bool // without a source id
	Email bool // has an email identifier
}

// Named looks up a customer by identifier.
func (s *Shard) Named(name coupon.Hash) Known {
	id, ok := s.CustomerBySource(name)
	if !ok {
		return Known{}
	}

	return s.Known(id)
}

// Known looks up a customer by ID. Erased customers are not found.
func (s *Shard) Known(id coupon.ID) Known {
	id, view := s.tables.ViewCustomer(id)
	defer view.Close()

	if customer := s.tables.Customers.ByID(id); customer.Exists() {
		return Known{ID: id, Guest: customer.IsGuest(), Email: customer.HasEmail()}
	}

	return Known{}
}

// Lead returns the canonical ID of a customer, which is id itself unless it was merged.
func (s *Shard) Lead(id coupon.ID) coupon.ID { return s.tables.Customers.Canonical(id) }

// Persons returns all merged IDs of a customer, starting with id.
func (s *Shard) Persons(id coupon.ID) []coupon.ID { return s.tables.Customers.IDs(id) }

// Apart returns the distinct canonical IDs of the guests not yet merged into customer.
func (s *Shard) Apart(customer coupon.ID, guests []coupon.ID) (apart []coupon.ID) {
	lead := s.Lead(customer)

	for _, guest := range guests {
		if id := s.Lead(guest); id != lead && !slices.Contains(apart, id) {
			apart = append(apart, id)
		}
	}

	return apart
}

// useScanBatch is the number of rows scanned per lock acquisition.
const useScanBatch = 4096

// UsedBy returns the users of a code with a per-customer limit, in order of first use. used is the
// code's total use count. whole is false if the users exceed the given maximum.
func (s *Shard) UsedBy(slot uint16, ordinal uint32, used int64, limit int) (users []CustomerUses, whole bool) {
	positions := make(map[coupon.ID]int)

	add := func(row CustomerUses) {
		id := s.Lead(row.Customer)
		if _, isListed := positions[id]; !isListed {
			positions[id] = len(users)
			users = append(users, CustomerUses{Customer: id})
		}

		users[positions[id]].Uses += row.Uses
		used -= row.Uses
	}

	for from, more := uint32(0), true; more && used > 0; from += useScanBatch {
		view := s.tables.ViewSlot(slot)
		more = s.tables.Uses.Scan(CodePlace{Slot: slot, Ordinal: ordinal}, from, useScanBatch, add)
		view.Close()

		if len(users) > limit {
			return nil, false
		}
	}

	return users, true
}

// ForgottenCount returns the number of erasures.
func (s *Shard) ForgottenCount() uint32 {
	defer s.tables.ViewShared().Close()
	return s.tables.Customers.Erasures()
}

// Forgotten returns the i-th erasure, counting from 0 in time order.
func (s *Shard) Forgotten(i uint32) (Forgotten, bool) {
	defer s.tables.ViewShared().Close()

	if i >= s.tables.Customers.Erasures() {
		return Forgotten{}, false
	}

	return s.tables.Customers.Erasure(i), true
}
