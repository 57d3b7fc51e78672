package shard

import (
	"github.com/cespare/xxhash/v2"

	"github.com/scrip-engine/scrip/coupon"
)

// What a customer has ordered before is no counter of the shard: the journal says it, and the
// engine sums it up outside. A redemption that rests on such a sum (FlagPast) says up to which
// record it was made, and is decided again where the customer may have ordered since. So two
// first orders at one instant are not both the first, and a redemption that nobody asks this of
// takes no row. An order of the shop (KindSale) has a place by its name for the same reason: of
// two changes at one instant the later one is made of what the earlier one left. So has a card what
// orders have earned on it (TagEarned): of two that settle an order at one instant, on two nodes, the
// later one looks at it again.
//
// What is kept for it is one number a place, and many customers share a place: it may say of
// somebody that there was something new where there was nothing, never the other way round. It
// follows from the records in memory alone, so a replica that was restored decides the same.

// newestPlaces is how many places there are. At a thousand redemptions a second a look that is a second
// old meets another customer's in one of 65.
const newestPlaces = 1 << 16

func newestPlace(id coupon.ID) uint64 { return seqHash(packID(id)) % newestPlaces }

// noteNewest notes a record that may change what its customer has ordered.
func (s *Shard) noteNewest(rec *Record) {
	s.cancelled.note(rec)
	s.indexRecent(rec)
}

func (s *Shard) raiseNewest(place, seq uint64) {
	if seq > s.newest[place].Load() {
		s.newest[place].Store(seq)
	}
}

// indexRecent updates the tables that are not part of snapshots. Records may come in any order.
func (s *Shard) indexRecent(rec *Record) {
	s.notePaid(rec)
	if rec.Kind == KindSale {
		s.noteWritten(rec)
		s.raiseNewest(orderPlace(rec.Project, rec.OrderName()), rec.Seq)
		if before := rec.Before().Customer; before != (coupon.ID{}) {
			s.raiseNewest(newestPlace(before), rec.Seq)
		}
	}
	if rec.Customer != (coupon.ID{}) && rec.changesPast() {
		s.raiseNewest(newestPlace(rec.Customer), rec.Seq)
	}
	if rec.Kind == KindBalance || rec.Kind == KindPending {
		if HasField(rec.Details, TagEarned) {
			s.raiseNewest(earnedPlace(rec.ID.Slot, rec.Ordinal), rec.Seq)
		}
	}
}

// earnedPlace is that of what orders have earned on a card.
func earnedPlace(slot uint16, ordinal uint32) uint64 {
	return seqHash(1<<63|uint64(packPlace(slot, ordinal))) % newestPlaces
}

// earnedStands reports whether what orders have earned on the card is what it was when the change
// was decided. A change that does not rest on that says nothing of it.
func (s *Shard) earnedStands(h *Header, ordinal uint32, details []byte) bool {
	return h.Flags&FlagPast == 0 || !HasField(details, TagEarned) ||
		h.Seen >= s.journal.archived && s.newest[earnedPlace(h.Slot, ordinal)].Load() <= h.Seen
}

func (r *Record) changesPast() bool {
	switch r.Kind {
	case KindRedeem, KindRollback, KindSale:
		return true
	case KindCustomer:
		return HasField(r.Details, TagMerged) // the past of another customer is this one's now
	}
	return false
}

// Newest returns a record that is at least as new as the newest that changed what the customer,
// under any of the customer's ids, has ordered; 0 for none in memory.
func (s *Shard) Newest(customer coupon.ID) (seq uint64) {
	if customer == (coupon.ID{}) {
		return 0
	}
	for _, id := range s.persons(customer) {
		seq = max(seq, s.newest[newestPlace(id)].Load())
	}
	return seq
}

// pastStands reports whether what a customer ordered is what it was at a record. What was
// archived since is not known any more.
func (s *Shard) pastStands(seen uint64, customer coupon.ID) bool {
	return seen >= s.journal.archived && s.Newest(customer) <= seen
}

func orderPlace(project uint32, name []byte) uint64 {
	return (xxhash.Sum64(name) ^ seqHash(uint64(project))) % newestPlaces
}

// Written returns a record that is at least as new as what the shop said of an order last; 0 for none in memory.
func (s *Shard) Written(project uint32, name []byte) (seq uint64) {
	// Not s.newest, which customers share: each false positive makes a checkout wait for the views.
	return s.written.Load().find(project, name)
}

// saleStands reports whether an order is what it was at a record. Nobody but its proposer knows
// one that begins and has no number.
func (s *Shard) saleStands(seen uint64, rec *Record) bool {
	if rec.Ref == (coupon.ID{}) && !HasField(rec.Details, TagOrderSource) && !HasField(rec.Details, TagOrderName) {
		return true
	}
	return s.orderStands(seen, rec.Project, rec.OrderName())
}

// saidStands is orderStands for the order that a redemption is for.
func (s *Shard) saidStands(seen uint64, project uint32, details []byte) bool {
	number := DetailOf(details, TagOrderSource)
	return len(number) == 0 || s.orderStands(seen, project, number)
}

// orderStands reports whether the shop has said nothing of an order since a record.
func (s *Shard) orderStands(seen uint64, project uint32, name []byte) bool {
	return seen >= s.journal.archived && s.newest[orderPlace(project, name)].Load() <= seen
}
