package tables

import (
	"encoding/binary"
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
)

// Customers are found by keyed hashes of their identifiers (names): source ID, email or phone. The
// primary identifier determines the slot and is stored in the customer row. Each other one has a
// row in the slot of its hash. An identifier belongs to the first customer to claim it, until
// erasure.

// Name is an additional customer identifier.
type Name struct {
	Hash coupon.Hash
	Kind NameKind
}

// NameKind is the type of an identifier. The values are persisted and must not change.
type NameKind uint8

const (
	// NamePhone is a phone number, or an email address in data that predates NameEmail.
	NamePhone NameKind = 0
	// NameSource is a source ID. A customer with one is not a guest.
	NameSource NameKind = 1
	NameEmail  NameKind = 2
)

// nameRow is an additional identifier, 24 bytes, zeroed on erasure:
//
//	0 hash 16 bytes   16 customer id u64
type nameRow []byte

const nameRowBytes = 24

func (n nameRow) hash() coupon.Hash { return codec.HashAt(n) }
func (n nameRow) owner() coupon.ID  { return codec.UnpackID(binary.LittleEndian.Uint64(n[16:])) }

func (n nameRow) set(hash coupon.Hash, owner coupon.ID) {
	codec.AppendHash(n[:0], hash)
	binary.LittleEndian.PutUint64(n[16:], codec.PackID(owner))
}

func (s *customerSlot) name(ordinal uint32) nameRow {
	return s.names.at(s.arena, ordinal, nameRowBytes)
}

// Owner returns the canonical ID of the customer with an identifier of any kind, or zero.
func (t *Customers) Owner(name coupon.Hash) coupon.ID {
	if c := t.ByPrimary(name); c.Exists() {
		return t.Canonical(c.ID())
	}

	s := &t.slots[name.Slot()]

	ordinal, found := s.nameIndex.find(s.arena, name.Lo, func(ordinal uint64) bool { return s.name(uint32(ordinal)).hash() == name })
	if !found {
		return coupon.ID{}
	}

	return t.Canonical(s.name(uint32(ordinal)).owner())
}

// AnyTaken reports whether any of the identifiers has an owner. It is for the writer.
func (t *Customers) AnyTaken(names []Name) bool {
	return slices.ContainsFunc(names, func(name Name) bool { return t.Owner(name.Hash) != coupon.ID{} })
}

// HasRoomForNames reports whether the slots have ordinals for new identifiers.
func (t *Customers) HasRoomForNames(names []Name) bool {
	return !slices.ContainsFunc(names, func(name Name) bool { return t.slots[name.Hash.Slot()].names.n > customersPerSlotMax })
}

// AddNames gives unclaimed identifiers to a customer.
func (t *Customers) AddNames(c CustomerRef, names []Name) {
	row := t.edit(c)
	flags := row.flags() + uint32(len(names))<<customerNames

	for _, name := range names {
		slot := name.Hash.Slot()
		t.locks.holdSlot(slot)

		ordinal, added := t.addNameRow(slot)
		added.set(name.Hash, c.ID())
		t.indexName(slot, ordinal, added)

		switch name.Kind {
		case NameSource:
			flags |= customerAccount
		case NameEmail:
			flags |= customerEmail
		}
	}

	row.setFlags(flags)
}

// addNameRow appends a zeroed row. Its cost remains after an erasure.
func (t *Customers) addNameRow(slot uint16) (ordinal uint32, row nameRow) {
	s := &t.slots[slot]
	t.rowBytes += nameBytes

	return s.names.add(s.arena, nameRowBytes)
}

func ownerHash(owner coupon.ID) uint64 { return codec.SeqHash(codec.PackID(owner)) }

func (t *Customers) indexName(slot uint16, ordinal uint32, row nameRow) {
	s := &t.slots[slot]
	s.nameIndex.add(s.arena, row.hash().Lo, uint64(ordinal))
	t.namesOf.add(t.common, ownerHash(row.owner()), uint64(journal.PackPlace(slot, ordinal)))
}

// eraseNames releases the additional identifiers of one ID.
func (t *Customers) eraseNames(owner coupon.ID) {
	isOwn := func(place uint64) bool {
		slot, ordinal := journal.UnpackPlace(uint32(place))
		return t.slots[slot].name(ordinal).owner() == owner
	}

	for {
		place, found := t.namesOf.find(t.common, ownerHash(owner), isOwn)
		if !found {
			return
		}

		slot, ordinal := journal.UnpackPlace(uint32(place))
		t.locks.holdSlot(slot)

		s := &t.slots[slot]
		row := s.name(ordinal)
		s.names.save(ordinal, row)

		s.nameIndex.remove(s.arena, row.hash().Lo, uint64(ordinal))
		t.namesOf.remove(t.common, ownerHash(owner), place)
		clear(row)
	}
}
