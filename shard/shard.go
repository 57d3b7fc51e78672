package shard

import (
	"cmp"
	"fmt"

	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/internal/journal/retired"
	"github.com/scrip-engine/scrip/shard/tables"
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
	BloomFilter tables.BloomFilter
	// Shards is the node-local number of arenas, rounded down to a power of two; 0 selects the
	// default.
	Shards int
	// History stores archived records. It may be nil only in tests or if nothing is archived.
	History tables.History
}

// DefaultBudgetBytes leaves half of a 24 GiB machine to snapshots, the log and the
// requests in flight.
const DefaultBudgetBytes = 12 << 30

// Shard is a replicated state machine; see the package comment.
type Shard struct {
	tables *tables.Set
	usage  *usageRules
	guards *conflictGuards

	retiredIndex retired.Index // may be nil

	// The remaining fields belong to the Apply goroutine.
	dispatcher *dispatcher
	prefetcher prefetcher
	discarded  Reply
}

// New returns an empty shard. Close frees its memory.
func New(cfg Config) *Shard {
	cfg.BudgetBytes = min(cmp.Or(cfg.BudgetBytes, DefaultBudgetBytes), tables.BudgetBytesMax)

	slots := tables.SlotRange{First: cfg.First, Last: cfg.Last, Epoch: cfg.Epoch}
	t := tables.New(tables.Config{
		Slots:       slots,
		BudgetBytes: cfg.BudgetBytes,
		Arenas:      cfg.Shards,
		BloomFilter: cfg.BloomFilter,
		History:     cfg.History,
	})

	return &Shard{
		tables:     t,
		usage:      newUsageRules(t),
		guards:     newConflictGuards(t),
		dispatcher: newDispatcher(t, slots),
		prefetcher: prefetcher{tables: t},
	}
}

// Close frees the shard's memory. The shard must not be used afterward.
func (s *Shard) Close() { s.tables.Close() }

// CloseWhenUnreachable is Close for a shard that may still have readers. Do not call Close or Restore
// afterward.
func (s *Shard) CloseWhenUnreachable() { s.tables.CloseWhenUnreachable() }

// Apply executes the commands of a committed entry, without retaining them. replies must be nil or
// as long as commands. stamp is the leader's clock in Unix milliseconds. Only one goroutine may
// call Apply.
//
// An error wraps ErrFormat. The entry may then be partly applied, so the shard must not be used and
// the process must stop.
func (s *Shard) Apply(stamp int64, commands [][]byte, replies []Reply) error {
	if stamp > tables.StampMax {
		return fmt.Errorf("stamp %d: %w", stamp, codec.ErrFormat)
	}

	s.tables.BeginEntry()
	defer s.tables.EndEntry()

	if stamp > s.Now() {
		s.tables.Reservations.Expire(stamp)
		s.tables.Clock.Set(stamp)
	}

	for i, cmd := range commands {
		if i%tables.PrefetchMax == 0 && len(commands) > 1 {
			s.prefetcher.prefetch(commands[i:min(i+tables.PrefetchMax, len(commands))])
		}

		r := &s.discarded
		if replies != nil {
			r = &replies[i]
		}

		*r = Reply{}
		if err := s.dispatcher.apply(cmd, r); err != nil {
			return fmt.Errorf("command %d of %d: %w", i+1, len(commands), err)
		}

		if r.Stamp == 0 {
			r.Stamp = s.Now()
		}
	}

	return nil
}

// TurnBack sets replicated time back, as a separate entry requested by an operator. Reservations
// keep their remaining duration. Earlier decisions and stamps are unchanged; see Archive.Witness.
func (s *Shard) TurnBack(to int64) error {
	if to < 0 {
		return fmt.Errorf("time %d: %w", to, codec.ErrFormat)
	}

	s.tables.BeginEntry()
	defer s.tables.EndEntry()

	if to < s.Now() {
		s.tables.Reservations.Shift(to - s.Now())
		s.tables.Clock.Set(to)
	}

	return nil
}

// Now returns replicated time in Unix milliseconds.
func (s *Shard) Now() int64 { return s.tables.Clock.Now() }

// OneState runs the function and reports whether no entry was applied meanwhile. If not, the caller
// should retry or decide through the log.
func (s *Shard) OneState(look func()) bool { return s.tables.OneState(look) }

// BetweenEntries runs the function while blocking Apply. It is the fallback when OneState keeps
// failing under load. The function must not block.
func (s *Shard) BetweenEntries(look func()) { s.tables.BetweenEntries(look) }
