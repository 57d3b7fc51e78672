package shard

import (
	"encoding/binary"
	"slices"
	"sort"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/internal/arena"
	"github.com/scrip-engine/scrip/internal/invariant"
	"github.com/scrip-engine/scrip/shard/internal/codec"
)

// customerRow is a customer, 92 bytes, little-endian:
//
//	 0 source hash 16 bytes   16 per-slot sequence u64   24 created i64
//	32 updated i64            40 data Ref u32            44 data length u32
//	48 version u32            52 flags u32               56 data key 32 bytes
//	88 project u32
//
// The profile is encrypted with the data key. Erasure removes both.
type customerRow []byte

const (
	customerRowBytes = 92

	customerMinted  = 1 << 0 // the source hash is not that of a source id
	customerErased  = 1 << 1
	customerMerged  = 1 << 2 // merged into another customer; see mergedIDs
	customerAccount = 1 << 3 // a source ID was added later
	customerEmail   = 1 << 4 // has an email identifier
	customerNames   = 8      // shift of the count of additional identifiers
)

func (c customerRow) source() coupon.Hash    { return codec.HashAt(c) }
func (c customerRow) seq() uint64            { return binary.LittleEndian.Uint64(c[16:]) }
func (c customerRow) created() int64         { return int64(binary.LittleEndian.Uint64(c[24:])) }
func (c customerRow) updated() int64         { return int64(binary.LittleEndian.Uint64(c[32:])) }
func (c customerRow) data() (arena.Ref, int) { return arena.Ref(c.u32(40)), int(c.u32(44)) }
func (c customerRow) version() uint32        { return c.u32(48) }
func (c customerRow) project() uint32        { return c.u32(88) }
func (c customerRow) flags() uint32          { return c.u32(52) }
func (c customerRow) merged() bool           { return c.flags()&customerMerged != 0 }
func (c customerRow) guest() bool {
	return c.flags()&(customerMinted|customerAccount) == customerMinted
}

func (c customerRow) names() int         { return int(c.flags() >> customerNames) }
func (c customerRow) key() []byte        { return c[56 : 56+DataKeyBytes] }
func (c customerRow) u32(off int) uint32 { return binary.LittleEndian.Uint32(c[off:]) }
func (c customerRow) put32(off int, v uint32) {
	binary.LittleEndian.PutUint32(c[off:], v)
}

func (c customerRow) put64(off int, v uint64) {
	binary.LittleEndian.PutUint64(c[off:], v)
}

// customerBySource returns the customer with any matching identifier, or zero. It requires the
// Apply goroutine or the stripe.
func (s *Shard) customerBySource(source coupon.Hash) coupon.ID {
	if row, _ := s.findCustomer(source); row != nil {
		return s.canonicalID(coupon.ID{Slot: source.Slot(), Seq: row.seq()})
	}
	if s.slots[source.Slot()].names.n == 0 {
		return coupon.ID{}
	}
	return s.canonicalID(s.ownerOfName(source))
}

// findCustomer searches primary identifiers only.
func (s *Shard) findCustomer(source coupon.Hash) (customerRow, uint32) {
	t := &s.slots[source.Slot()]
	v, ok := t.customerIndex.find(t.a, source.Lo, func(v uint64) bool {
		row := customerRow(t.customers.at(t.a, uint32(v), customerRowBytes))
		return row.source() == source && row.flags()&customerErased == 0
	})
	if !ok {
		return nil, 0
	}
	return customerRow(t.customers.at(t.a, uint32(v), customerRowBytes)), uint32(v)
}

// customerByID is customerOf restricted to a project. It does not follow merges.
func (s *Shard) customerByID(project uint32, id coupon.ID) (customerRow, uint32) {
	row, ordinal := s.customerOf(id)
	if row == nil || row.project() != project {
		return nil, 0
	}
	return row, ordinal
}

// customerOf returns a customer's row, or nil if missing or erased. Rows are sorted by ID, so it
// does not need the creation record.
func (s *Shard) customerOf(id coupon.ID) (customerRow, uint32) {
	if id.Slot >= coupon.Slots {
		return nil, 0
	}
	t := &s.slots[id.Slot]
	at := func(i int) customerRow { return customerRow(t.customers.at(t.a, uint32(i), customerRowBytes)) }
	i := sort.Search(int(t.customers.n), func(i int) bool { return uint32(at(i).seq()) >= uint32(id.Seq) })
	if i == int(t.customers.n) || at(i).seq() != id.Seq || at(i).flags()&customerErased != 0 {
		return nil, 0
	}
	return at(i), uint32(i)
}

func (s *Shard) setCustomerData(slot uint16, row customerRow, q *Customer) {
	if ref, n := row.data(); n > 0 {
		s.profileBytes -= int64(n)
		s.freeLater(slot, ref, n)
	}
	row.put32(40, 0)
	row.put32(44, uint32(len(q.Profile)))
	s.grow(len(q.Profile))
	s.profileBytes += int64(len(q.Profile))
	if n := len(q.Profile); n > 0 {
		ref := s.allocBlob(slot, n)
		copy(s.arenaOf(slot).At(ref, n), q.Profile)
		row.put32(40, uint32(ref))
	}
	copy(row.key(), q.DataKey[:])
}

func useHash(code uint32, customer uint64) uint64 { return codec.SeqHash(customer ^ uint64(code)<<20) }

func (s *Shard) findUse(slot uint16, code uint32, customer coupon.ID) (useRow, uint32) {
	t := &s.slots[slot]
	want := codec.PackID(customer)
	v, ok := t.useIndex.find(t.a, useHash(code, want), func(v uint64) bool {
		row := useRow(t.uses.at(t.a, uint32(v), useRowBytes))
		return row.code() == code && row.customer() == want
	})
	if !ok {
		return nil, 0
	}
	return useRow(t.uses.at(t.a, uint32(v), useRowBytes)), uint32(v)
}

// countFor adds the customer's uses to v, and sets Holder to customer if the two are merged.
func (s *Shard) countFor(v *CodeView, customer coupon.ID) {
	if customer == (coupon.ID{}) {
		return
	}
	if v.Holder != customer && v.Holder != (coupon.ID{}) && s.sameCustomer(v.Holder, customer) {
		v.Holder = customer
	}
	if v.PerCustomer == 0 {
		return
	}
	for _, person := range s.customerIDs(customer) {
		if row, _ := s.findUse(v.Slot, v.Ordinal, person); row != nil {
			v.CustomerUses += int64(row.count())
		}
	}
}

func (s *Shard) countGuests(v *CodeView, q *Query) {
	for _, id := range s.Apart(q.Customer, q.Guests) {
		if s.countFor(v, id); v.Holder == id {
			v.Holder = q.Customer
		}
	}
}

// Apart returns the distinct canonical IDs of the guests not yet merged into customer.
func (s *Shard) Apart(customer coupon.ID, guests []coupon.ID) (apart []coupon.ID) {
	lead := s.canonicalID(customer)
	for _, guest := range guests {
		if id := s.canonicalID(guest); id != lead && !slices.Contains(apart, id) {
			apart = append(apart, id)
		}
	}
	return apart
}

// addUse adjusts the use count of (code, customer). The stripe must be held.
func (s *Shard) addUse(slot uint16, code uint32, customer coupon.ID, by int) {
	t := &s.slots[slot]
	row, ordinal := s.findUse(slot, code, customer)
	if row == nil {
		i, b := t.uses.add(t.a, useRowBytes)
		s.grow(useBytes)
		row, ordinal = useRow(b), i
		row.set(code, codec.PackID(customer))
		t.useIndex.add(t.a, useHash(code, codec.PackID(customer)), uint64(i))
	} else {
		s.saveUndo(slot, tableUses, ordinal, row)
	}
	invariant.Check(by > 0 || row.count() > 0, "S5: more uses of a customer rolled back than redeemed")
	row.setCount(uint32(int64(row.count()) + int64(by)))
}
