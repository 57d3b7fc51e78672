package tables

import (
	"runtime"
	"sync/atomic"

	"github.com/scrip-engine/scrip/internal/journal"
)

// Config configures a Set; see shard.Config.
type Config struct {
	Slots       SlotRange
	BudgetBytes int64
	Arenas      int         // 0 selects the default
	BloomFilter BloomFilter // may be nil
	History     History     // may be nil
}

// SlotRange is the slots of a shard, both ends included, under one epoch of the slot map.
type SlotRange struct {
	First, Last uint16
	Epoch       uint32
}

// Owns reports whether slot is in the range.
func (r SlotRange) Owns(slot uint16) bool { return slot >= r.First && slot <= r.Last }

// Set holds all tables of a shard. It is a single allocation, so a pointer to a table remains valid
// after Restore and keeps the arenas reachable.
type Set struct {
	locks    locks
	memory   memory
	config   Config
	snapshot *Snapshot // the open one, or nil

	Tx     Tx
	Clock  Clock
	Budget Budget

	Campaigns    Campaigns
	Jobs         Jobs
	Reservations Reservations
	Codes        Codes
	Uses         Uses
	Customers    Customers
	Meters       Meters
	Journal      Journal
	Receipts     Receipts
	Conflicts    Conflicts
}

// New returns empty tables. Close frees their memory.
func New(config Config) *Set {
	s := &Set{config: config}
	s.Tx = Tx{locks: &s.locks, journal: &s.Journal}
	s.Budget.tables = s
	s.open()

	return s
}

// open initializes the tables, which must be zero.
func (s *Set) open() {
	locks, memory, clock := &s.locks, &s.memory, &s.Clock

	memory.open(s.config.Arenas)
	clock.Set(0)
	s.Budget.SetLimit(s.config.BudgetBytes)

	s.Campaigns.open(locks)
	s.Jobs.open(locks)
	s.Reservations.open(locks)
	s.Conflicts.open()
	s.Uses.open(locks, memory)
	s.Customers.open(locks, memory, clock)
	s.Meters.open(locks, memory, clock, &s.Campaigns, &s.Codes)
	s.Journal.open(locks, memory, &s.Conflicts)
	s.Receipts.open(locks, memory, clock, &s.Journal, &s.Codes)
	s.Codes.open(locks, memory, clock, &s.Campaigns, &s.Journal, &s.Receipts, &s.Uses, s.config.BloomFilter)
}

// reset empties the tables and frees their memory.
func (s *Set) reset() {
	s.Close()

	s.Campaigns = Campaigns{}
	s.Jobs = Jobs{}
	s.Reservations = Reservations{}
	s.Codes = Codes{}
	s.Uses = Uses{}
	s.Customers = Customers{}
	s.Meters = Meters{}
	s.Journal = Journal{}
	s.Receipts = Receipts{}
	s.Conflicts = Conflicts{}

	s.open()
}

// Close frees the tables' memory. They must not be used afterward.
func (s *Set) Close() { closeArenas(s.memory.arenas) }

// CloseWhenUnreachable is Close for tables that may still have readers.
func (s *Set) CloseWhenUnreachable() { runtime.AddCleanup(s, closeArenas, s.memory.arenas) }

// BeginEntry starts the writes of one log entry, after freeing memory that is no longer needed.
func (s *Set) BeginEntry() {
	s.dropSnapshot()

	if s.snapshot == nil {
		s.Journal.trim(s.config.History)
	}

	s.locks.entry.Lock()
	s.locks.entries.Add(1)
}

// EndEntry commits any remaining writes, and publishes the tables' sizes.
func (s *Set) EndEntry() {
	s.publish()

	s.locks.entries.Add(1)
	s.locks.entry.Unlock()
}

func (s *Set) publish() {
	s.Tx.Commit()
	s.Budget.publish()
	s.Reservations.publish()
}

// Reindex adds an archived record to Conflicts. It is safe for concurrent use.
func (s *Set) Reindex(rec *journal.Record) {
	s.locks.entry.Lock()
	defer s.locks.entry.Unlock()

	s.Conflicts.index(rec)
}

// Clock holds replicated time, in Unix milliseconds.
type Clock struct{ now atomic.Int64 }

// Now returns the time of the current or last entry. It is safe for concurrent use.
func (c *Clock) Now() int64 { return c.now.Load() }

// Set changes the time.
func (c *Clock) Set(now int64) { c.now.Store(now) }
