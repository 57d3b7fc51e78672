package shard

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
)

// customerRules creates, updates, merges and erases customers.
type customerRules struct {
	gate     *gate
	recorder *recorder

	budget    *tables.Budget
	customers *tables.Customers

	body Customer
}

// applyCustomer creates a customer, or replaces their profile and adds identifiers and merges.
func (c *customerRules) applyCustomer(h *Header, body []byte, r *Reply) error {
	q := &c.body
	if err := decodeCustomer(body, q); err != nil {
		return err
	}

	bySource := !q.Source.IsZero()
	if !c.gate.ownsNames(q) || bySource && q.Source.Slot() != h.Slot {
		r.Outcome = coupon.Moved
		return nil
	}

	if f := c.gate.receipt(h); f != nil {
		return replayReceipt(f, h, r)
	}

	customer := c.find(q)

	switch {
	case c.gate.isLate(h):
		r.Outcome = coupon.TooLate
	case !customer.Exists() && !bySource:
		r.Outcome = coupon.ResourceNotFound
	case !c.isUnchanged(h, q, customer):
		r.Outcome = coupon.Reevaluate
	case c.budget.Full(len(body) + tables.OverheadMax), !c.isWithinLimits(q, customer):
		r.Outcome = coupon.CapacityExceeded
	case customer.Exists():
		r.fill(c.change(h, q, customer))
		r.Version = customer.Version()
	default:
		r.fill(c.create(h, q))
		r.Version = 1
	}

	return nil
}

func (c *customerRules) find(q *Customer) tables.CustomerRef {
	if q.Source.IsZero() {
		return c.customers.InProject(q.Project, q.ID)
	}

	return c.customers.ByPrimary(q.Source)
}

// isUnchanged reports whether the customer, the owners of the identifiers and the customers to merge
// are unchanged since the command was built.
func (c *customerRules) isUnchanged(h *Header, q *Customer, customer tables.CustomerRef) bool {
	switch {
	case c.customers.AnyTaken(q.Names):
		return false
	case !customer.Exists():
		return h.BasisMask == 0 && c.customers.Owner(q.Source) == coupon.ID{}
	case q.Fresh, customer.IsMerged(), h.BasisMask != 0 && customer.Version() != h.BasisVersion:
		return false
	}

	for _, m := range q.Merged {
		if m.ID == customer.ID() || !c.mayMerge(q, m) {
			return false
		}
	}

	return true
}

func (c *customerRules) mayMerge(q *Customer, m journal.Merged) bool {
	other := c.customers.InProject(q.Project, m.ID)
	isCurrent := other.Exists() && !other.IsMerged() && other.Version() == m.Version

	return isCurrent && (other.IsGuest() || q.Accounts)
}

// isWithinLimits reports whether the new rows, identifiers and merged IDs are within their limits.
func (c *customerRules) isWithinLimits(q *Customer, customer tables.CustomerRef) bool {
	if !customer.Exists() {
		return c.customers.HasRoom(q.Source, q.Names)
	}

	if len(q.Names)+len(q.Merged) == 0 {
		return true
	}

	ids := len(c.customers.IDs(customer.ID()))
	for _, m := range q.Merged {
		ids += len(c.customers.IDs(m.ID))
	}

	return ids <= tables.PersonsMax && customer.Names()+len(q.Names) <= tables.NamesMax && c.customers.HasRoomForNames(q.Names)
}

// change updates an existing customer, and returns the record.
func (c *customerRules) change(h *Header, q *Customer, customer tables.CustomerRef) *journal.Record {
	rec := c.recorder.begin(h)
	rec.Project, rec.Ordinal, rec.Customer = q.Project, customer.Ordinal(), customer.ID()
	rec.Details = journal.AppendMerged(nil, q.Merged)
	c.recorder.appendReceipt(h.Slot, rec)

	c.customers.Update(customer, q.Profile, &q.DataKey)
	c.customers.AddNames(customer, q.Names)

	for _, m := range q.Merged {
		c.customers.Merge(c.customers.ByID(m.ID), customer)
	}

	return rec
}

// create adds a customer, and returns the record, whose ID they share. It is a receipt only for
// KindCustomer commands.
func (c *customerRules) create(h *Header, q *Customer) *journal.Record {
	slot := q.Source.Slot()

	rec := c.recorder.begin(h)
	rec.Kind, rec.Project, rec.Ordinal = journal.KindCustomer, q.Project, c.customers.NextOrdinal(slot)
	rec.Flags |= journal.RecordCreated

	if h.Kind != journal.KindCustomer {
		rec.Key = coupon.Hash{}
	}

	c.recorder.appendReceipt(slot, rec)

	customer := c.customers.Add(q.Project, rec.ID, q.primaryName())
	c.customers.Update(customer, q.Profile, &q.DataKey)
	c.customers.AddNames(customer, q.Names)

	return rec
}

func (q *Customer) primaryName() tables.Name {
	switch {
	case q.Email:
		return tables.Name{Hash: q.Source, Kind: tables.NameEmail}
	case q.Minted: // or random, which also makes a guest
		return tables.Name{Hash: q.Source, Kind: tables.NamePhone}
	}

	return tables.Name{Hash: q.Source, Kind: tables.NameSource}
}

func (q *Customer) slot() uint16 {
	if q.Source.IsZero() {
		return q.ID.Slot
	}

	return q.Source.Slot()
}
