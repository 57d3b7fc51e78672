package shard

import (
	"fmt"
	"sync"
	"sync/atomic"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/internal/arena"
)

// Config is what a Shard is made with. Budget must be the same on every replica
// of a shard, since Apply refuses by it.
type Config struct {
	// First and Last are the slots owned, both included, under slot-map Epoch.
	First, Last uint16
	Epoch       uint32
	// BudgetBytes bounds the bytes of live records until a Settings says otherwise; 0 for
	// DefaultBudgetBytes, and never more than BudgetBytesMax. It decides what is
	// refused, so it must be the same in every replay: change it by Settings.
	BudgetBytes int64
	// Filter is told of every code before its creation is answered; may be nil.
	BloomFilter BloomFilter
	// Deprecated: Use BloomFilter, which takes precedence.
	Filter BloomFilter
	// Shards is in how many parts the memory is divided, rounded down to a power of two; 0 for the usual number. It is this
	// node's own.
	Shards int
	// History is where archived records are on this node; nil only where nothing is
	// ever archived, and in tests.
	History History
}

// DefaultBudgetBytes leaves half of a 24 GiB machine to snapshots, the log and the
// requests in flight.
const DefaultBudgetBytes = 12 << 30

// Shard is one replicated machine; see the package comment.
type Shard struct {
	cfg     Config
	shards  []*arena.Arena // see table_shards.go
	common  *arena.Arena   // the first of them, which also has what belongs to no slot
	slots   [coupon.Slots]slot
	stripes [stripesCount]stripe
	journal journal
	time    atomic.Int64 // = now, for readers

	// Sizes after the last entry, for readers: live blocks of the arena, and what
	// the fields of the same name below hold.
	used, mapped, logicalSeen, deletionsSeen, extrasSeen, profilesSeen atomic.Int64
	lacked                                                             atomic.Int64                // bytes for which there was no room last; no replica decides by it
	nextExpiry                                                         atomic.Int64                // of a reservation
	nextEnd                                                            atomic.Int64                // of points, see NextEnd
	newest                                                             [newestPlaces]atomic.Uint64 // see table_newest.go
	paid                                                               atomic.Pointer[paidTable]   // see table_paid.go
	written                                                            atomic.Pointer[paidTable]   // the same for order records; Apply does not read it
	cancelled                                                          cancelledPlaces
	entries                                                            atomic.Uint64 // begun and ended, counted both: odd within one
	whole                                                              sync.RWMutex  // held by Apply within an entry, see BetweenEntries
	budget                                                             atomic.Int64  // bytes; changed by Apply
	generation                                                         atomic.Uint32 // of the ids that are given out; 16 bits; changed by Apply

	// See archive_early.go.
	early                                   earlyArchive
	permanentSeen, recordsSeen, unfreedSeen atomic.Int64
	reservesJournal                         atomic.Bool

	// The fields below are changed by Apply under meta's write lock, and read by
	// Apply without it. Rows of the four tables never change once Apply is through
	// with their entry, so a snapshot reads those before the moment of the snapshot without it too.
	meta         sync.RWMutex
	reservations reservations
	issues       rows
	order        rows // places in order of creation
	forgotten    rows // who was forgotten and when, in order of time
	merges       rows // which customers were merged, in order of time
	campaigns    []*campaignState
	fences       []uint64 // by project ordinal
	jobs         map[uint64]*jobState
	jobOrder     []uint64 // ascending

	mergedIDs mergedIDs // made from merges

	// Only Apply's goroutine uses what follows.
	now                      int64
	sharesRoom               bool      // see room.go
	logical                  int64     // bytes of live records, counted alike on every replica
	recordBytes              int64     // of these, journal records
	deletions                int64     // of these, the records of deleted codes
	extraBytes, profileBytes int64     // of extra blocks, of customers' profiles
	sweepAt                  [2]uint64 // next journal sequence to consider: day-old, minted
	meters, metersAdded      int       // in all slots; by the present command
	hand                     meterHand
	namesOf                  index // customer -> places of further names
	snapshot                 *Snapshot
	record                   Record
	header, inner            Header   // inner is that of a command in a message
	spot                     Spot     // where the command was given that is being decided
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
	facts                    Facts // of the present part of an order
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

func (s *Shard) reset() {
	for i := range s.slots {
		s.slots[i] = slot{
			useIndex:   index{wide: true},
			meterIndex: index{wide: true},
			receipts:   index{wide: true},
			rollbacks:  index{wide: true},
		}
	}
	s.openShards()
	s.journal.reset(s.shards)
	for i := range s.stripes {
		s.stripes[i].undo = nil
	}
	s.issues, s.order, s.forgotten, s.merges = rows{}, rows{}, rows{}, rows{}
	s.mergedIDs.reset()
	s.namesOf = index{wide: true}
	s.campaigns = make([]*campaignState, 1)
	s.fences = make([]uint64, 1)
	s.jobs, s.jobOrder = map[uint64]*jobState{}, nil
	s.reservations = newReservations()
	s.meters, s.metersAdded, s.hand = 0, 0, meterHand{}
	s.budget.Store(s.cfg.BudgetBytes)
	s.generation.Store(0)
	s.now, s.logical, s.sweepAt = 0, 0, [2]uint64{1, 1}
	s.extraBytes, s.profileBytes, s.freed = 0, 0, nil
	s.recordBytes, s.deletions = 0, 0
	s.early.set(0, 0)
	s.time.Store(0)
	s.nextEnd.Store(AlwaysUntil)
	clear(s.newest[:])
	s.paid.Store(new(paidTable)) // whose pages nobody touches before they are used
	s.written.Store(nil)
	s.cancelled.reset()
}

// Close gives the memory back. Nothing may use the shard afterwards.
func (s *Shard) Close() { s.closeShards() }

// Apply executes the commands of one committed entry and writes the answers to
// replies, which is as long as commands, or nil when nobody waits. stamp is the
// leader's clock in unix milliseconds. One goroutine calls Apply; an error wraps
// ErrFormat and means that a command could not be understood: the process must
// stop, and the shard, which may hold half of the entry, must not be used.
// Nothing of commands is kept.
func (s *Shard) Apply(stamp int64, commands [][]byte, replies []Reply) error {
	if stamp > stampMax {
		return fmt.Errorf("stamp %d: %w", stamp, ErrFormat)
	}
	s.dropSnapshot()
	s.trim()
	s.whole.Lock()
	defer s.whole.Unlock()
	s.entries.Add(1)
	defer s.entries.Add(1)
	if stamp > s.now {
		s.now = stamp
		s.expire()
		s.time.Store(stamp)
	}
	var unheard Reply
	for i, cmd := range commands {
		if i%prefetchMax == 0 && len(commands) > 1 {
			s.prefetchCommands(commands[i:min(i+prefetchMax, len(commands))])
		}
		r := &unheard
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
	s.publish()
	return nil
}

// TurnBack sets replicated time back, as an operator said, in an entry of its own.
// Reservations keep what was left of them. What was decided by the wrong time stays, and
// records that it stamped are older than those after them: see Archive.Witness.
func (s *Shard) TurnBack(to int64) error {
	if to < 0 {
		return fmt.Errorf("time %d: %w", to, ErrFormat)
	}
	s.dropSnapshot()
	s.trim()
	s.whole.Lock()
	defer s.whole.Unlock()
	s.entries.Add(1)
	defer s.entries.Add(1)
	if to < s.now {
		s.shiftReservations(to - s.now)
		s.now = to
		s.time.Store(to)
	}
	s.publish()
	return nil
}

// publish lets readers see the sizes after an entry.
func (s *Shard) publish() {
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

// grow counts n more bytes of live records. What is counted depends on the
// records alone, not on how an arena came to hold them, since every replica must
// refuse the same command (P10).
func (s *Shard) grow(n int) { s.logical += int64(n) }

// weigh counts a record that comes into memory, or with -1 one that leaves it.
func (s *Shard) weigh(f front, times int) {
	n := times * (len(f) + eventBytes)
	s.recordBytes += int64(n)
	if s.grow(n); f.kind() == KindDelete {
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
