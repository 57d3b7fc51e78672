package shard

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
)

// CustomerBySource returns the customer with the given identifier hash.
func (s *Shard) CustomerBySource(source coupon.Hash) (coupon.ID, bool) {
	defer s.tables.ViewSlot(source.Slot()).Close()

	id := s.tables.Customers.Owner(source)

	return id, id != (coupon.ID{})
}

// Customer reads a customer into v, following merges. It returns false if they are erased or not in
// the project.
func (s *Shard) Customer(project uint32, id coupon.ID, v *tables.CustomerView) bool {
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

// Users returns the users of a code with a per-customer limit, in order of first use. used is the code's
// total use count. whole is false if the users exceed the given maximum. An error wraps ErrUndecided.
func (s *Shard) Users(place journal.CodePlace, used int64, limit int) (users []tables.CustomerUses, whole bool, err error) {
	for {
		// A retirement moves the slot's rows, and a revival moves them back.
		head := s.tables.Codes.ChainSeq(place.Slot)
		count := userCount{shard: s, left: used, positions: map[coupon.ID]int{}}

		err := s.withCodeAt(place, func(code tables.Code) {
			for customer, uses := range code.RetiredUses() {
				count.add(tables.CustomerUses{Customer: customer, Uses: uses})
			}
		})
		if err != nil {
			return nil, false, err
		}

		if len(count.users) == 0 {
			count.scan(place, limit)
		}

		switch {
		case len(count.users) > limit:
			return nil, false, nil
		case s.tables.Codes.ChainSeq(place.Slot) == head:
			return count.users, true, nil
		}
	}
}

// userCount sums a code's uses by customer, over their merged IDs.
type userCount struct {
	shard     *Shard
	left      int64 // uses that are not counted yet
	users     []tables.CustomerUses
	positions map[coupon.ID]int
}

func (c *userCount) add(row tables.CustomerUses) {
	if row.Uses == 0 {
		return
	}

	id := c.shard.Lead(row.Customer)
	if _, isListed := c.positions[id]; !isListed {
		c.positions[id] = len(c.users)
		c.users = append(c.users, tables.CustomerUses{Customer: id})
	}

	c.users[c.positions[id]].Uses += row.Uses
	c.left -= row.Uses
}

// scan adds the resident rows, until it has all uses or more than limit users.
func (c *userCount) scan(place journal.CodePlace, limit int) {
	t := c.shard.tables

	for from, more := uint32(0), true; more && c.left > 0 && len(c.users) <= limit; from += useScanBatch {
		view := t.ViewSlot(place.Slot)
		more = t.Uses.Scan(place, from, useScanBatch, c.add)
		view.Close()
	}
}

// ForgottenProject returns the project of an erased customer, or 0 if id is unknown.
func (s *Shard) ForgottenProject(id coupon.ID) uint32 {
	_, view := s.tables.ViewCustomer(id)
	defer view.Close()

	return s.tables.Customers.TombstoneProject(id)
}

// ForgottenCount returns the number of erasures.
func (s *Shard) ForgottenCount() uint32 {
	defer s.tables.ViewShared().Close()
	return s.tables.Customers.Erasures()
}

// Forgotten returns the i-th erasure, counting from 0 in time order.
func (s *Shard) Forgotten(i uint32) (tables.Forgotten, bool) {
	defer s.tables.ViewShared().Close()

	if i >= s.tables.Customers.Erasures() {
		return tables.Forgotten{}, false
	}

	return s.tables.Customers.Erasure(i), true
}
