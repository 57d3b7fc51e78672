package tables

import (
	"sort"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/sys/arena"
)

// Customers holds customers with their identifiers, merges and erasures. A customer is in the slot of
// their primary identifier.
type Customers struct {
	locks  *locks
	memory *memory
	clock  *Clock

	// The rows of these two are immutable shared state, in time order.
	common   *arena.Arena
	erasures rows
	merges   rows

	mergedIDs mergedIDs // derived from merges
	namesOf   index     // customer -> locations of additional identifiers; for the writer only

	rowBytes     int64 // the budget cost of all but the profiles
	profileBytes int64

	slots [coupon.Slots]customerSlot
}

type customerSlot struct {
	arena     *arena.Arena
	index     index // by primary identifier
	nameIndex index
	rows      mutableRows // customerRow, sorted by ID
	names     mutableRows // nameRow
}

func (t *Customers) open(locks *locks, memory *memory, clock *Clock) {
	t.locks, t.memory, t.clock, t.common = locks, memory, clock, memory.common()
	t.mergedIDs.index.wide, t.namesOf.wide = true, true

	for i := range t.slots {
		t.slots[i].arena = memory.ofSlot(i)
	}
}

func (s *customerSlot) row(ordinal uint32) customerRow {
	return s.rows.at(s.arena, ordinal, customerRowBytes)
}

// CustomerRef refers to a row of Customers. It is valid within one command or View. The zero value
// does not exist, and its other methods must not be called.
type CustomerRef struct {
	row     customerRow
	slot    uint16
	ordinal uint32
}

// Exists reports whether a customer was found.
func (c CustomerRef) Exists() bool { return c.row != nil }

// ID returns the row's own ID, even if it was merged.
func (c CustomerRef) ID() coupon.ID { return coupon.ID{Slot: c.slot, Seq: c.row.seq()} }

// Ordinal returns the position of the row in its slot.
func (c CustomerRef) Ordinal() uint32 { return c.ordinal }

// Project returns the customer's project.
func (c CustomerRef) Project() uint32 { return c.row.project() }

// Version counts the customer's updates, from 1.
func (c CustomerRef) Version() uint32 { return c.row.version() }

// Names returns the number of additional identifiers.
func (c CustomerRef) Names() int { return c.row.names() }

// IsMerged reports whether the customer was merged into another.
func (c CustomerRef) IsMerged() bool { return c.row.merged() }

// IsGuest reports whether the customer has no source ID.
func (c CustomerRef) IsGuest() bool { return c.row.guest() }

// HasEmail reports whether the customer has an email identifier.
func (c CustomerRef) HasEmail() bool { return c.row.flags()&customerEmail != 0 }

// ByID finds a customer who was not erased. It does not follow merges.
func (t *Customers) ByID(id coupon.ID) CustomerRef {
	if id.Slot >= coupon.Slots {
		return CustomerRef{}
	}

	s := &t.slots[id.Slot]

	ordinal := uint32(sort.Search(int(s.rows.n), func(i int) bool { return uint32(s.row(uint32(i)).seq()) >= eventNumber(id) }))
	if ordinal == s.rows.n {
		return CustomerRef{}
	}

	row := s.row(ordinal)
	if row.seq() != id.Seq || row.isErased() {
		return CustomerRef{}
	}

	return CustomerRef{row, id.Slot, ordinal}
}

// InProject is ByID restricted to a project.
func (t *Customers) InProject(project uint32, id coupon.ID) CustomerRef {
	if c := t.ByID(id); c.Exists() && c.Project() == project {
		return c
	}

	return CustomerRef{}
}

// ByPrimary finds a customer by their primary identifier. It does not follow merges.
func (t *Customers) ByPrimary(source coupon.Hash) CustomerRef {
	s := &t.slots[source.Slot()]

	ordinal, found := s.index.find(s.arena, source.Lo, func(ordinal uint64) bool {
		row := s.row(uint32(ordinal))
		return row.source() == source && !row.isErased()
	})
	if !found {
		return CustomerRef{}
	}

	return CustomerRef{s.row(uint32(ordinal)), source.Slot(), uint32(ordinal)}
}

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

// Read copies a customer into v, reusing its profile's memory.
func (t *Customers) Read(c CustomerRef, v *CustomerView) {
	row := c.row

	*v = CustomerView{
		ID: c.ID(), Created: row.created(), Updated: row.updated(), Version: row.version(),
		Guest: row.guest(), Names: row.names(), Profile: v.Profile[:0],
	}
	copy(v.DataKey[:], row.key())

	if row.flags()&customerMinted == 0 {
		v.Source = row.source()
	}

	if ref, size := row.data(); size > 0 {
		v.Profile = append(v.Profile, t.slots[c.slot].arena.At(ref, size)...)
	}
}

// NextOrdinal returns the ordinal of the next customer in a slot.
func (t *Customers) NextOrdinal(slot uint16) uint32 { return t.slots[slot].rows.n }

// HasRoom reports whether the slots have ordinals for a new customer and their identifiers.
func (t *Customers) HasRoom(source coupon.Hash, names []Name) bool {
	return t.NextOrdinal(source.Slot()) <= customersPerSlotMax && t.HasRoomForNames(names)
}

// Add adds a customer, who has version 0 until Update. id must be the newest of the slot of their
// primary identifier.
func (t *Customers) Add(project uint32, id coupon.ID, primary Name) CustomerRef {
	t.locks.holdSlot(id.Slot)
	s := &t.slots[id.Slot]

	ordinal, b := s.rows.add(s.arena, customerRowBytes)
	row := customerRow(b)
	row.setIdentity(primary.Hash, id, project, t.clock.Now())

	switch primary.Kind {
	case NamePhone:
		row.setFlags(customerMinted)
	case NameEmail:
		row.setFlags(customerMinted | customerEmail)
	}

	s.index.add(s.arena, primary.Hash.Lo, uint64(ordinal))
	t.rowBytes += customerRowBytes

	return CustomerRef{row, id.Slot, ordinal}
}

// edit returns a customer's row for a change.
func (t *Customers) edit(c CustomerRef) customerRow {
	t.locks.holdSlot(c.slot)
	t.slots[c.slot].rows.save(c.ordinal, c.row)

	return c.row
}

// Update replaces a customer's encrypted profile and its key.
func (t *Customers) Update(c CustomerRef, profile []byte, key *[DataKeyBytes]byte) {
	row := t.dropProfile(c)

	t.storeProfile(&t.slots[c.slot], row, profile)
	copy(row.key(), key[:])
	row.touch(t.clock.Now())
}

// dropProfile removes a customer's profile and key, and returns their row for further changes.
func (t *Customers) dropProfile(c CustomerRef) customerRow {
	row := t.edit(c)

	if ref, size := row.data(); size > 0 {
		t.profileBytes -= int64(size)
		t.memory.freeBlob(t.slots[c.slot].arena, ref, size)
	}

	row.setData(0, 0)
	clear(row.key())

	return row
}

func (t *Customers) storeProfile(s *customerSlot, row customerRow, profile []byte) {
	if len(profile) == 0 {
		return
	}

	ref := allocBlob(s.arena, len(profile))
	copy(s.arena.At(ref, len(profile)), profile)

	row.setData(ref, len(profile))
	t.profileBytes += int64(len(profile))
}

func (t *Customers) size() int64 { return t.rowBytes + t.profileBytes }

func (t *Customers) measureSlot(slot uint16, m *Tables) {
	s := &t.slots[slot]
	m.Customers += s.rows.bytes(customerRowBytes) + s.names.bytes(nameRowBytes)
	m.Indexes += int64(s.index.bytes) + int64(s.nameIndex.bytes)
}
