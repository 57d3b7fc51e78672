package shard

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard/internal/codec"
	"github.com/scrip-engine/scrip/shard/internal/record"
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

// ownerOfName returns the owner of an additional identifier, or zero. It requires the Apply goroutine or
// the stripe.
func (s *Shard) ownerOfName(name coupon.Hash) coupon.ID {
	t := &s.slots[name.Slot()]
	v, ok := t.nameIndex.find(t.a, name.Lo, func(v uint64) bool {
		return nameRow(t.names.at(t.a, uint32(v), nameRowBytes)).hash() == name
	})
	if !ok {
		return coupon.ID{}
	}
	return nameRow(t.names.at(t.a, uint32(v), nameRowBytes)).owner()
}

// addName assigns an unclaimed identifier. The stripe must be held.
func (s *Shard) addName(name coupon.Hash, owner coupon.ID) {
	slot := name.Slot()
	ordinal, b := s.slots[slot].names.add(s.arenaOf(slot), nameRowBytes)
	nameRow(b).set(name, owner)
	s.indexName(slot, ordinal, b)
}

func (s *Shard) indexName(slot uint16, ordinal uint32, row nameRow) {
	s.slots[slot].nameIndex.add(s.arenaOf(slot), row.hash().Lo, uint64(ordinal))
	s.namesOf.add(s.common, codec.SeqHash(codec.PackID(row.owner())), uint64(record.PackPlace(slot, ordinal)))
	s.grow(nameBytes)
}

// identifierLocations appends the locations of a customer's additional identifiers. It requires the Apply
// goroutine.
func (s *Shard) identifierLocations(locations []uint32, owner coupon.ID) []uint32 {
	s.namesOf.find(s.common, codec.SeqHash(codec.PackID(owner)), func(v uint64) bool {
		slot, ordinal := record.UnpackPlace(uint32(v))
		if nameRow(s.slots[slot].names.at(s.arenaOf(slot), ordinal, nameRowBytes)).owner() == owner {
			locations = append(locations, uint32(v))
		}
		return false
	})
	return locations
}

// eraseName releases an identifier. The stripe must be held.
func (s *Shard) eraseName(place uint32) {
	slot, ordinal := record.UnpackPlace(place)
	t := &s.slots[slot]
	row := nameRow(t.names.at(t.a, ordinal, nameRowBytes))
	s.saveUndo(slot, tableNames, ordinal, row)
	t.nameIndex.remove(t.a, row.hash().Lo, uint64(ordinal))
	s.namesOf.remove(s.common, codec.SeqHash(codec.PackID(row.owner())), uint64(place))
	clear(row)
}

// readNames reads the names of a slot from a snapshot.
func (s *Shard) readNames(r *snapshotReader, slot uint16, n uint32) {
	t := &s.slots[slot]
	for i := uint32(0); i < n && r.err == nil; i++ {
		_, b := t.names.add(t.a, nameRowBytes)
		copy(b, r.raw(nameRowBytes))
		row := nameRow(b)
		switch {
		case row.hash().IsZero() && row.owner() == coupon.ID{}:
			s.grow(nameBytes) // erased rows still count
		case row.hash().Slot() != slot || row.owner().Slot >= coupon.Slots || row.owner().Seq == 0:
			r.fail("name")
		default:
			s.indexName(slot, i, row)
		}
	}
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
	id, p := s.rlockCanonical(id)
	defer p.mu.RUnlock()
	row, _ := s.customerOf(id)
	if row == nil {
		return Known{}
	}
	return Known{id, row.guest(), row.flags()&customerEmail != 0}
}
