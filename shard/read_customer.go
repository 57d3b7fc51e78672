package shard

import (
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard/internal/codec"
)

// CustomerView is a copy of a customer, including the encrypted profile and its key.
type CustomerView struct {
	ID               coupon.ID
	Created, Updated int64
	Version          uint32
	Source           coupon.Hash // zero unless the primary identifier is a source ID
	Guest            bool        // has no source ID
	Names            int         // number of additional identifiers
	Profile          []byte
	DataKey          [DataKeyBytes]byte
}

// CustomerBySource returns the customer with the given identifier hash.
func (s *Shard) CustomerBySource(source coupon.Hash) (coupon.ID, bool) {
	p := s.rlock(source.Slot())
	defer p.mu.RUnlock()
	id := s.customerBySource(source)
	return id, id != (coupon.ID{})
}

// Customer reads a customer into v, following merges. It returns false if they are erased or not in
// the project.
func (s *Shard) Customer(project uint32, id coupon.ID, v *CustomerView) bool {
	if id.Slot >= coupon.Slots {
		return false
	}
	id, p := s.rlockCanonical(id)
	defer p.mu.RUnlock()
	row, _ := s.customerByID(project, id)
	if row == nil {
		return false
	}
	*v = CustomerView{ID: id, Created: row.created(), Updated: row.updated(), Version: row.version(),
		Guest: row.guest(), Names: row.names(), Profile: v.Profile[:0]}
	if row.flags()&customerMinted == 0 {
		v.Source = row.source()
	}
	if ref, n := row.data(); n > 0 {
		v.Profile = append(v.Profile, s.arenaOf(id.Slot).At(ref, n)...)
	}
	copy(v.DataKey[:], row.key())
	return true
}

// rlockCanonical read-locks the stripe of the canonical ID. Merges take the same lock, so the ID remains
// canonical while it is held.
func (s *Shard) rlockCanonical(id coupon.ID) (coupon.ID, *stripe) {
	for {
		id = s.canonicalID(id)
		p := s.rlock(id.Slot)
		if s.canonicalID(id) == id {
			return id, p
		}
		p.mu.RUnlock()
	}
}

// CustomerReceipt reads the receipt of a KindCustomer or KindForget command. Receipts survive
// erasure.
func (s *Shard) CustomerReceipt(slot uint16, kind Kind, key coupon.Hash, rec *Record) bool {
	if slot >= coupon.Slots {
		return false
	}
	p := s.rlock(slot)
	defer p.mu.RUnlock()
	return s.receipt(s.time.Load(), kind, slot, 0, key).CopyTo(rec)
}

// CustomerProject returns the project of a customer, unless they are erased.
func (s *Shard) CustomerProject(id coupon.ID) (project uint32, ok bool) {
	if id.Slot >= coupon.Slots {
		return 0, false
	}
	id, p := s.rlockCanonical(id)
	defer p.mu.RUnlock()
	row, _ := s.customerOf(id)
	if row == nil {
		return 0, false
	}
	return row.project(), true
}

// Persons returns all merged IDs of a customer, starting with id.
func (s *Shard) Persons(id coupon.ID) []coupon.ID { return s.customerIDs(id) }

// useScanBatch is the number of rows scanned per lock acquisition.
const useScanBatch = 4096

// UsedBy returns the users of a code with a per-customer limit, in order of first use. used is the
// code's total use count. whole is false if the users exceed the given maximum.
func (s *Shard) UsedBy(slot uint16, ordinal uint32, used int64, limit int) (users []CustomerUses, whole bool) {
	positions := make(map[coupon.ID]int)
	for from, n := uint32(0), uint32(1); from < n && used > 0; from += useScanBatch {
		p := s.rlock(slot)
		t := &s.slots[slot]
		n = t.uses.n
		for i := from; i < min(n, from+useScanBatch); i++ {
			row := useRow(t.uses.at(t.a, i, useRowBytes))
			if row.code() != ordinal || row.count() == 0 {
				continue
			}
			id := s.canonicalID(codec.UnpackID(row.customer()))
			at, known := positions[id]
			if !known {
				at = len(users)
				positions[id], users = at, append(users, CustomerUses{Customer: id})
			}
			users[at].Uses += int64(row.count())
			used -= int64(row.count())
		}
		p.mu.RUnlock()
		if len(users) > limit {
			return nil, false
		}
	}
	return users, true
}
