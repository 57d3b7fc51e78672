package tables

import "github.com/scrip-engine/scrip/internal/coupon"

// Memory describes a shard's memory usage. Sizes are in bytes.
type Memory struct {
	Logical int64 // equal on all replicas; limited by Budget
	Live    int64 // arena blocks in use
	Budget  int64
	Codes   uint32 // ever issued
	Records uint64 // in the journal
	Tables  Tables
	// Retired counts those of the Codes that have left memory.
	Retired uint32
}

// Tables holds table sizes, including unused chunk space. Extra blocks and profiles count their
// requested size.
type Tables struct {
	Codes     int64 // rows, texts, issues and the order of creation
	Extras    int64
	Customers int64 // rows and encrypted profiles
	Uses      int64 // per-customer uses and meters
	Journal   int64 // records and their lookup rows
	Indexes   int64 // pages, also those of the receipts
}

// CrowdedSlackBytes allows a few arena regions of mapped memory beyond the budget.
const CrowdedSlackBytes = 64 << 20

// Mapped returns the bytes taken from the system after the last entry. It is safe for concurrent use.
func (s *Set) Mapped() int64 { return s.Budget.published.mapped.Load() }

// Arenas returns the number of arenas.
func (s *Set) Arenas() int { return len(s.memory.arenas) }

// Crowded reports whether mapped memory is far above the budget, or the system is out of memory. It
// is safe for concurrent use.
func (s *Set) Crowded() bool {
	return s.Mapped() > 2*s.Budget.limit.Load()+CrowdedSlackBytes || s.memory.isStarved()
}

// Memory measures all tables. It is safe for concurrent use.
func (s *Set) Memory() Memory {
	sizes := &s.Budget.published
	extras := sizes.extras.Load()

	m := Memory{
		Logical: sizes.logical.Load(),
		Live:    sizes.used.Load(),
		Budget:  s.Budget.limit.Load(),
		Records: s.Journal.Committed(),
		Tables:  Tables{Extras: extras, Customers: sizes.profiles.Load()},
	}

	for slot := range uint16(coupon.Slots) {
		view := s.ViewSlot(slot)
		s.Codes.measureSlot(slot, &m.Tables)
		s.Uses.measureSlot(slot, &m.Tables)
		s.Customers.measureSlot(slot, &m.Tables)
		s.Meters.measureSlot(slot, &m.Tables)
		s.Journal.measureSlot(slot, &m.Tables)
		s.Receipts.measureSlot(slot, &m.Tables)
		view.Close()
	}

	defer s.ViewShared().Close()

	m.Codes, m.Retired = s.Codes.Len(), s.Codes.Retired()
	s.Codes.measureShared(&m.Tables)
	s.Journal.measureShared(&m.Tables)

	return m
}
