package shard

import (
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard/internal/codec"
	"github.com/scrip-engine/scrip/shard/internal/record"
)

// applyCustomer creates a customer, or replaces their profile and adds identifiers and merges.
func (s *Shard) applyCustomer(h *Header, body []byte, r *Reply) error {
	q := &s.customerBody
	if err := decodeCustomer(body, q); err != nil {
		return err
	}
	id, bySource := q.ID, !q.Source.IsZero()
	if !s.ownsNames(q) || bySource && q.Source.Slot() != h.Slot {
		r.Outcome = coupon.Moved
		return nil
	}
	if f := s.receipt(s.now, KindCustomer, h.Slot, 0, h.Key); f != nil {
		return s.replayReceipt(f, h, r)
	}
	var row customerRow
	var ordinal uint32
	if bySource {
		if row, ordinal = s.findCustomer(q.Source); row != nil {
			id = coupon.ID{Slot: h.Slot, Seq: row.seq()}
		}
	} else {
		row, ordinal = s.customerByID(q.Project, id)
	}
	switch {
	case s.now > h.NotAfter:
		r.Outcome = coupon.TooLate
	case row == nil && !bySource:
		r.Outcome = coupon.ResourceNotFound
	case !s.customerUnchanged(h, q, row, id):
		r.Outcome = coupon.Reevaluate
	case s.full(len(body) + recordOverheadMax), row == nil && s.customerSlotsFull(q), !s.withinCustomerLimits(q, row, id):
		r.Outcome = coupon.CapacityExceeded
	default:
		// ---- no declines below this line ----
		var stripes stripeSet
		stripes.add(h.Slot)
		q.stripesOf(&stripes)
		s.lockAll(&stripes)
		defer s.unlockAll(&stripes)
		if row == nil {
			s.createCustomer(h, q)
			r.fill(&s.record)
			r.Version = 1
			return nil
		}
		s.changeCustomer(h, q, row, ordinal, id)
		r.fill(&s.record)
		r.Version = row.version()
	}
	return nil
}

// customerUnchanged reports whether the customer, the owners of the identifiers and the customers to
// merge are unchanged since the command was built.
func (s *Shard) customerUnchanged(h *Header, q *Customer, row customerRow, id coupon.ID) bool {
	switch {
	case q.Fresh && row != nil, h.BasisMask != 0 && (row == nil || row.version() != h.BasisVersion):
		return false
	case row == nil:
		return s.customerBySource(q.Source) == (coupon.ID{}) && !s.anyTaken(q.Names)
	case row.merged():
		return false
	}
	for _, n := range q.Names {
		if owner := s.customerBySource(n.Hash); owner != (coupon.ID{}) {
			return false
		}
	}
	for _, m := range q.Merged {
		other, _ := s.customerByID(q.Project, m.ID)
		if other == nil || m.ID == id || other.merged() || other.version() != m.Version || !other.guest() && !q.Accounts {
			return false
		}
	}
	return true
}

// withinCustomerLimits reports whether the new identifiers and merged IDs are within their limits.
func (s *Shard) withinCustomerLimits(q *Customer, row customerRow, id coupon.ID) bool {
	if row == nil || len(q.Names)+len(q.Merged) == 0 {
		return true
	}
	persons := len(s.customerIDs(id))
	for _, m := range q.Merged {
		persons += len(s.customerIDs(m.ID))
	}
	for _, n := range q.Names {
		if s.slots[n.Hash.Slot()].names.n > customersPerSlotMax {
			return false
		}
	}
	return persons <= PersonsMax && row.names()+len(q.Names) <= NamesMax
}

// changeCustomer updates an existing customer. The stripes must be held.
func (s *Shard) changeCustomer(h *Header, q *Customer, row customerRow, ordinal uint32, id coupon.ID) {
	s.saveUndo(id.Slot, tableCustomers, ordinal, row)
	s.setCustomerData(id.Slot, row, q)
	row.put64(32, uint64(s.now))
	row.put32(48, row.version()+1)
	rec := s.newRecord(h)
	rec.Project, rec.Ordinal, rec.Customer = q.Project, ordinal, id
	if len(q.Merged) > 0 {
		rec.Details = record.AppendMerged(rec.Details, q.Merged)
	}
	s.commit(h.Slot, rec)
	s.indexReceipt(h.Slot, s.journal.at(rec.Seq))
	s.addNames(row, q.Names, id)
	for _, m := range q.Merged {
		s.mergeCustomer(m.ID, row, id)
	}
}

// addNames adds identifiers to a customer. The stripes must be held and the row saved for
// snapshots.
func (s *Shard) addNames(row customerRow, names []Name, id coupon.ID) {
	flags := row.flags() + uint32(len(names))<<customerNames
	for _, n := range names {
		s.addName(n.Hash, id)
		switch n.Kind {
		case NameSource:
			flags |= customerAccount
		case NameEmail:
			flags |= customerEmail
		}
	}
	row.put32(52, flags)
}

// mergeCustomer merges id into another customer, whose profile already includes its data. The old row
// remains, marked as merged.
func (s *Shard) mergeCustomer(id coupon.ID, into customerRow, as coupon.ID) {
	row, ordinal := s.customerOf(id)
	s.saveUndo(id.Slot, tableCustomers, ordinal, row)
	s.setCustomerData(id.Slot, row, &Customer{})
	flags := into.flags() | row.flags()&customerEmail
	if !row.guest() {
		flags |= customerAccount
	}
	into.put32(52, flags)
	row.put64(32, uint64(s.now))
	row.put32(48, row.version()+1)
	row.put32(52, row.flags()|customerMerged)
	s.recordMerge(id, as)
}

func (q *Customer) slot() uint16 {
	if q.Source.IsZero() {
		return q.ID.Slot
	}
	return q.Source.Slot()
}

// ownsNames reports whether the shard owns every slot that q touches.
func (s *Shard) ownsNames(q *Customer) bool {
	owned := s.owns(q.slot())
	for _, n := range q.Names {
		owned = owned && s.owns(n.Hash.Slot())
	}
	for _, m := range q.Merged {
		owned = owned && s.owns(m.ID.Slot)
	}
	return owned
}

func (q *Customer) stripesOf(stripes *stripeSet) {
	stripes.add(q.slot())
	for _, n := range q.Names {
		stripes.add(n.Hash.Slot())
	}
	for _, m := range q.Merged {
		stripes.add(m.ID.Slot)
	}
}

func (s *Shard) anyTaken(names []Name) bool {
	for _, n := range names {
		if s.customerBySource(n.Hash) != (coupon.ID{}) {
			return true
		}
	}
	return false
}

// customerSlotsFull reports whether a slot has run out of customer or identifier ordinals.
func (s *Shard) customerSlotsFull(q *Customer) bool {
	crowded := s.slots[q.Source.Slot()].customers.n > customersPerSlotMax
	for _, n := range q.Names {
		crowded = crowded || s.slots[n.Hash.Slot()].names.n > customersPerSlotMax
	}
	return crowded
}

// createCustomer adds a customer. The stripes must be held. The record is a receipt only for
// KindCustomer commands.
func (s *Shard) createCustomer(h *Header, q *Customer) coupon.ID {
	slot := q.Source.Slot()
	t := &s.slots[slot]
	ordinal, b := t.customers.add(t.a, customerRowBytes)
	s.grow(customerRowBytes)
	rec := s.newRecord(h)
	rec.Kind, rec.Project, rec.Ordinal = KindCustomer, q.Project, ordinal
	if h.Kind != KindCustomer {
		rec.Key = coupon.Hash{}
	}
	rec.Flags |= RecordCreated
	id := s.commit(slot, rec)
	s.indexReceipt(slot, s.journal.at(rec.Seq))
	row := customerRow(b)
	codec.AppendHash(row[:0], q.Source)
	row.put64(16, id.Seq)
	row.put32(88, q.Project)
	row.put64(24, uint64(s.now))
	row.put64(32, uint64(s.now))
	row.put32(48, 1)
	if q.Minted {
		row.put32(52, customerMinted)
	}
	if q.Email {
		row.put32(52, customerMinted|customerEmail)
	}
	s.setCustomerData(slot, row, q)
	t.customerIndex.add(t.a, q.Source.Lo, uint64(ordinal))
	s.addNames(row, q.Names, id)
	return id
}
