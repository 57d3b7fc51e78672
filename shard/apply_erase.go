package shard

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard/internal/codec"
	"github.com/scrip-engine/scrip/shard/internal/record"
)

// applyForget erases a customer with all their IDs and identifiers. The rows remain as tombstones.
// Destroying the data key makes the copies in the log unreadable.
func (s *Shard) applyForget(h *Header, body []byte, r *Reply) error {
	var q Forget
	if err := q.fields(codec.NewDecoder(body)).End(); err != nil {
		return err
	}
	if !s.owns(q.ID.Slot) {
		r.Outcome = coupon.Moved
		return nil
	}
	if f := s.receipt(s.now, KindForget, h.Slot, 0, h.Key); f != nil {
		return s.replayReceipt(f, h, r)
	}
	id := s.canonicalID(q.ID)
	row, ordinal := s.customerByID(q.Project, id)
	switch {
	case s.now > h.NotAfter:
		r.Outcome = coupon.TooLate
		return nil
	case row == nil:
		r.Outcome = coupon.NotFound
		return nil
	case s.reserveExhausted(recordOverheadMax):
		r.Outcome = coupon.CapacityExceeded
		return nil
	}
	// ---- no declines below this line ----
	var stripes stripeSet
	var names []uint32
	stripes.add(h.Slot)
	persons := s.customerIDs(id)
	for _, person := range persons {
		stripes.add(person.Slot)
		names = s.identifierLocations(names, person)
	}
	for _, place := range names {
		slot, _ := record.UnpackPlace(place)
		stripes.add(slot)
	}
	s.lockAll(&stripes)
	defer s.unlockAll(&stripes)
	for _, person := range persons {
		s.eraseCustomerRow(person)
	}
	for _, place := range names {
		s.eraseName(place)
	}
	rec := s.newRecord(h)
	rec.Project, rec.Ordinal, rec.Customer = q.Project, ordinal, id
	s.commit(h.Slot, rec)
	s.indexReceipt(h.Slot, s.journal.at(rec.Seq))
	r.fill(rec)
	return nil
}

// eraseCustomerRow turns a customer row into a tombstone. The stripe must be held.
func (s *Shard) eraseCustomerRow(id coupon.ID) {
	row, ordinal := s.customerOf(id)
	s.saveUndo(id.Slot, tableCustomers, ordinal, row)
	s.slots[id.Slot].customerIndex.remove(s.arenaOf(id.Slot), row.source().Lo, uint64(ordinal))
	s.setCustomerData(id.Slot, row, &Customer{})
	clear(row[:16])
	row.put32(52, row.flags()|customerErased)
	row.put64(32, uint64(s.now))
	s.recordErasure(id, s.now)
}

// erasureRowBytes holds an ID and a time. The table lets readers list erasures without scanning
// the history.
const erasureRowBytes = 16

func (s *Shard) recordErasure(id coupon.ID, stamp int64) {
	s.meta.Lock()
	defer s.meta.Unlock()
	_, row := s.erasures.add(s.common, erasureRowBytes)
	binary.LittleEndian.PutUint64(row, codec.PackID(id))
	binary.LittleEndian.PutUint64(row[8:], uint64(stamp))
	s.grow(erasureRowBytes)
}

// Forgotten is an erased customer and the replicated time of the erasure.
type Forgotten struct {
	ID    coupon.ID
	Stamp int64
}

// ForgottenCount returns the number of erasures.
func (s *Shard) ForgottenCount() uint32 {
	s.meta.RLock()
	defer s.meta.RUnlock()
	return s.erasures.n
}

// Forgotten returns the i-th erasure, counting from 0 in time order.
func (s *Shard) Forgotten(i uint32) (Forgotten, bool) {
	s.meta.RLock()
	defer s.meta.RUnlock()
	if i >= s.erasures.n {
		return Forgotten{}, false
	}
	row := s.erasures.at(s.common, i, erasureRowBytes)
	return Forgotten{ID: codec.UnpackID(binary.LittleEndian.Uint64(row)), Stamp: int64(binary.LittleEndian.Uint64(row[8:]))}, true
}
