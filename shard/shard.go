package shard

import (
	"fmt"
	"sync"
	"sync/atomic"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/internal/arena"
	"github.com/scrip-engine/scrip/shard/internal/record"
)

// Config configures a Shard.
type Config struct {
	// First and Last are the slots owned, both included, under slot-map Epoch.
	First, Last uint16
	Epoch       uint32
	// BudgetBytes is the initial limit on live records, capped at BudgetBytesMax; 0 means
	// DefaultBudgetBytes. It must be equal on all replicas and in every replay. Use Settings to
	// change it.
	BudgetBytes int64
	// BloomFilter, if non-nil, receives every code before its creation is acknowledged.
	BloomFilter BloomFilter
	// Deprecated: Use BloomFilter, which takes precedence.
	Filter BloomFilter
	// Shards is the node-local number of arenas, rounded down to a power of two; 0 selects the
	// default.
	Shards int
	// History stores archived records. It may be nil only in tests or if nothing is archived.
	History History
}

// DefaultBudgetBytes leaves half of a 24 GiB machine to snapshots, the log and the
// requests in flight.
const DefaultBudgetBytes = 12 << 30

// Shard is a replicated state machine; see the package comment.
type Shard struct {
	cfg     Config
	arenas  []*arena.Arena
	common  *arena.Arena // the first arena; also holds shard-wide tables
	slots   [coupon.Slots]slot
	stripes [stripesCount]stripe
	journal journal
	time    atomic.Int64 // = now, for readers

	// Sizes as of the last entry, published for readers.
	used, mapped, logicalSeen, deletionsSeen, extrasSeen, profilesSeen atomic.Int64
	// size of the last declined allocation; not used by Apply
	lastDeclinedBytes atomic.Int64
	nextExpiry        atomic.Int64                   // of a reservation
	nextPointsDue     atomic.Int64                   // of points, see NextEnd
	newest            [conflictBuckets]atomic.Uint64 // see table_newest.go
	reductions        reductionTable
	paid              atomic.Pointer[paidTable] // see table_paid.go
	written           atomic.Pointer[paidTable] // the same for order records; Apply does not read it
	cancelled         cancelledBuckets
	// seqlock counter: odd during an entry
	entries atomic.Uint64
	entryMu sync.RWMutex // held by Apply within an entry, see BetweenEntries
	budget  atomic.Int64 // bytes; changed by Apply
	// of new IDs; 16 bits; changed by Apply
	generation atomic.Uint32

	// See archive_early.go.
	early                                   earlyArchive
	permanentSeen, recordsSeen, unfreedSeen atomic.Int64
	reservesJournal                         atomic.Bool

	// Apply writes the fields below under meta and reads them without it. Rows of the four tables
	// are immutable after their entry, so snapshots also read them unlocked.
	meta         sync.RWMutex
	reservations reservations
	issues       rows
	order        rows // code locations in creation order
	erasures     rows // in time order
	merges       rows // in time order
	campaigns    []*campaignState
	fences       []uint64 // by project ordinal
	softFences   softFences
	jobs         map[uint64]*jobState
	jobOrder     []uint64 // ascending

	mergedIDs mergedIDs // made from merges

	// The remaining fields belong to the Apply goroutine.
	now                      int64
	tieredBudget             bool
	logical                  int64     // bytes of live records, counted alike on every replica
	recordBytes              int64     // of these, journal records
	deletions                int64     // of these, the records of deleted codes
	extraBytes, profileBytes int64     // of extra blocks, of customers' profiles
	sweepAt                  [2]uint64 // next journal sequence to consider: day-old, minted
	meters, metersAdded      int       // total; added by the current command
	meterSweep               meterCursor
	namesOf                  index // customer -> locations of additional identifiers
	snapshot                 *Snapshot
	record                   Record
	header, inner            Header   // inner is that of a command in a message
	location                 Spot     // of the current command
	keyCheck                 keyCheck // of the current command
	redeemBody               Redeem
	customerBody             Customer
	importBody               Import
	publishBody              Publish
	withdrawBody             Withdraw
	reversalBody             Reversal
	replaceBody              Replace
	deciding                 redemption
	refund                   refund
	refunds                  []refund
	codeView                 CodeView
	facts                    Facts // of the current part
	foldScratch              [2][]byte
	failed                   []FailedRow
	marked                   []byte
	issued                   []Issued
	freed                    []freedBlock
	bloomKeys                []uint64
}

type freedBlock struct {
	slot uint16
	ref  arena.Ref
	size int
}

// New returns an empty shard. Close frees its memory.
func New(cfg Config) *Shard {
	if cfg.BloomFilter == nil {
		cfg.BloomFilter = cfg.Filter
	}
	if cfg.BudgetBytes == 0 {
		cfg.BudgetBytes = DefaultBudgetBytes
	}
	cfg.BudgetBytes = min(cfg.BudgetBytes, BudgetBytesMax)
	s := &Shard{cfg: cfg}
	s.reset()
	return s
}

// reset empties the shard. Its slots must be zero: they take megabytes, which a new shard need not clear.
func (s *Shard) reset() {
	for i := range s.slots {
		t := &s.slots[i]
		t.useIndex.wide, t.meterIndex.wide, t.receipts.wide, t.rollbacks.wide = true, true, true, true
	}
	s.openArenas()
	s.journal.reset(s.arenas)
	for i := range s.stripes {
		s.stripes[i].undo = nil
	}
	s.issues, s.order, s.erasures, s.merges = rows{}, rows{}, rows{}, rows{}
	s.mergedIDs.reset()
	s.namesOf = index{wide: true}
	s.campaigns = make([]*campaignState, 1)
	s.fences = make([]uint64, 1)
	s.softFences = nil
	s.jobs, s.jobOrder = map[uint64]*jobState{}, nil
	s.reservations = newReservations()
	s.meters, s.metersAdded, s.meterSweep = 0, 0, meterCursor{}
	s.budget.Store(s.cfg.BudgetBytes)
	s.generation.Store(0)
	s.now, s.logical, s.sweepAt = 0, 0, [2]uint64{1, 1}
	s.extraBytes, s.profileBytes, s.freed = 0, 0, nil
	s.recordBytes, s.deletions = 0, 0
	s.early.set(0, 0)
	s.time.Store(0)
	s.nextPointsDue.Store(AlwaysUntil)
	clear(s.newest[:])
	clear(s.reductions[:])
	s.paid.Store(new(paidTable)) // a fresh table leaves unused pages untouched
	s.written.Store(nil)
	s.cancelled.reset()
}

// Close frees the shard's memory. The shard must not be used afterward.
func (s *Shard) Close() { closeArenas(s.arenas) }

// Apply executes the commands of a committed entry, without retaining them. replies must be nil or
// as long as commands. stamp is the leader's clock in Unix milliseconds. Only one goroutine may
// call Apply.
//
// An error wraps ErrFormat. The entry may then be partly applied, so the shard must not be used and
// the process must stop.
func (s *Shard) Apply(stamp int64, commands [][]byte, replies []Reply) error {
	if stamp > stampMax {
		return fmt.Errorf("stamp %d: %w", stamp, ErrFormat)
	}
	s.dropSnapshot()
	s.trim()
	s.entryMu.Lock()
	defer s.entryMu.Unlock()
	s.entries.Add(1)
	defer s.entries.Add(1)
	if stamp > s.now {
		s.now = stamp
		s.expireReservations()
		s.time.Store(stamp)
	}
	var discarded Reply
	for i, cmd := range commands {
		if i%prefetchMax == 0 && len(commands) > 1 {
			s.prefetchCommands(commands[i:min(i+prefetchMax, len(commands))])
		}
		r := &discarded
		if replies != nil {
			r = &replies[i]
		}
		*r = Reply{}
		if err := s.apply(cmd, r); err != nil {
			return fmt.Errorf("command %d of %d: %w", i+1, len(commands), err)
		}
		if r.Stamp == 0 {
			r.Stamp = s.now
		}
	}
	s.publishSizes()
	return nil
}

// TurnBack sets replicated time back, as a separate entry requested by an operator. Reservations
// keep their remaining duration. Earlier decisions and stamps are unchanged; see Archive.Witness.
func (s *Shard) TurnBack(to int64) error {
	if to < 0 {
		return fmt.Errorf("time %d: %w", to, ErrFormat)
	}
	s.dropSnapshot()
	s.trim()
	s.entryMu.Lock()
	defer s.entryMu.Unlock()
	s.entries.Add(1)
	defer s.entries.Add(1)
	if to < s.now {
		s.shiftReservations(to - s.now)
		s.now = to
		s.time.Store(to)
	}
	s.publishSizes()
	return nil
}

func (s *Shard) publishSizes() {
	used, mapped := s.sizes()
	s.used.Store(used)
	s.mapped.Store(mapped)
	s.logicalSeen.Store(s.logical)
	s.publishPressure()
	s.deletionsSeen.Store(s.deletions)
	s.extrasSeen.Store(s.extraBytes)
	s.profilesSeen.Store(s.profileBytes)
	s.nextExpiry.Store(s.reservations.next())
}

// grow adds n bytes to the logical size. That size must not depend on arena layout, so that all
// replicas decline the same commands (P10).
func (s *Shard) grow(n int) { s.logical += int64(n) }

// accountRecord accounts for a record entering (1) or leaving (-1) memory.
func (s *Shard) accountRecord(f record.Encoded, times int) {
	n := times * (len(f) + eventBytes)
	s.recordBytes += int64(n)
	if s.grow(n); f.Kind() == KindDelete {
		s.deletions += int64(n)
	}
}

func (s *Shard) lock(slot uint16) *stripe {
	p := &s.stripes[slot%stripesCount]
	p.mu.Lock()
	return p
}

func (s *Shard) rlock(slot uint16) *stripe {
	p := &s.stripes[slot%stripesCount]
	p.mu.RLock()
	return p
}

// codeRow returns the row of a code that exists in the slot, or nil.
func (s *Shard) codeRow(slot uint16, ordinal uint32) codeRow {
	t := &s.slots[slot]
	if ordinal >= t.codes.n {
		return nil
	}
	return codeRow(t.codes.at(t.a, ordinal, codeRowBytes))
}

func (s *Shard) issueAt(i uint32) issueRow { return issueRow(s.issues.at(s.common, i, issueRowBytes)) }

func (s *Shard) projectFence(project uint32) uint64 {
	if int(project) < len(s.fences) {
		return s.fences[project]
	}
	return 0
}
