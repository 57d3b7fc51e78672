package bloom

import (
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
)

// Config sizes a filter.
type Config struct {
	// Keys is the expected number of keys and the minimum capacity; 0 means DefaultKeys.
	Keys uint64
	// FalsePositive is the target rate at capacity, in [1e-9, 1); 0 means DefaultFalsePositive.
	FalsePositive float64
	// BytesMax bounds one generation; 0 for DefaultBytesMax.
	BytesMax uint64
	// Incomplete makes Test return true until a Rebuild succeeds. Set it if keys already exist.
	Incomplete bool
}

const (
	// DefaultKeys gives a filter of about 150 KB.
	DefaultKeys = 100_000
	// DefaultFalsePositive costs 14.4 bits per key. A rate ten times lower costs a third more.
	DefaultFalsePositive = 0.001
	// DefaultBytesMax holds three hundred million keys at the default rate.
	DefaultBytesMax = 512 << 20
	// keysMin prevents constant rebuilds of a tiny filter.
	keysMin = 64
	// keysMax is far beyond what BytesMax can hold; it keeps sizes inside the range
	// of the library's arithmetic.
	keysMax = 1 << 40
	// rateMin is the lowest useful rate for 40-bit keys.
	rateMin = 1e-9
)

// Filter is a Bloom filter that is safe for concurrent use; see the package
// comment. Create it with New.
type Filter struct {
	cfg Config
	gen atomic.Pointer[generations]

	rebuild sync.Mutex // held by the one rebuild that runs
}

// generations is the immutable state seen by Add and Test.
type generations struct {
	current *generation
	next    *generation // non-nil during a rebuild
	partial bool        // current lacks keys, so Test must return true (L3)
}

// New returns an empty filter, or an error if cfg is out of range.
func New(cfg Config) (*Filter, error) {
	if cfg.Keys == 0 {
		cfg.Keys = DefaultKeys
	}
	if cfg.FalsePositive == 0 {
		cfg.FalsePositive = DefaultFalsePositive
	}
	if cfg.BytesMax == 0 {
		cfg.BytesMax = DefaultBytesMax
	}
	if !(cfg.FalsePositive >= rateMin && cfg.FalsePositive < 1) {
		return nil, fmt.Errorf("filter: false positive rate %v is not between %v and 1", cfg.FalsePositive, rateMin)
	}
	if cfg.BytesMax < 8 || cfg.BytesMax > 1<<40 {
		return nil, fmt.Errorf("filter: %d bytes are not between 8 and 2^40", cfg.BytesMax)
	}
	f := &Filter{cfg: cfg}
	f.gen.Store(&generations{current: f.generation(1, cfg.Keys), partial: cfg.Incomplete})
	return f, nil
}

func (f *Filter) generation(number, keys uint64) *generation {
	keys = min(max(keys, f.cfg.Keys, keysMin), keysMax)
	return newGeneration(number, keys, f.cfg.FalsePositive, f.cfg.BytesMax)
}

// Add inserts keys; once it returns, Test is true for them (L1). It never blocks on a rebuild.
// Batches are faster, because their cache misses overlap.
func (f *Filter) Add(keys ...uint64) { f.addFrom(f.gen.Load(), keys) }

func (f *Filter) addFrom(g *generations, keys []uint64) {
	for {
		g.current.add(keys)
		if g.next != nil {
			g.next.add(keys)
		}
		// Recheck: a rebuild that started meanwhile may miss these keys.
		now := f.gen.Load()
		if now == g {
			return
		}
		g = now
	}
}

// Test reports whether key may have been added. False is certain, except for
// Adds that have not returned.
func (f *Filter) Test(key uint64) bool {
	g := f.gen.Load()
	if g.partial {
		return true
	}
	p := probesOf(key)
	return g.current.test(&p)
}

// NeedsRebuild reports that a rebuild would help: the filter is incomplete, or
// holds more keys than it was made for and may still grow.
func (f *Filter) NeedsRebuild() bool {
	g := f.gen.Load()
	if g.next != nil {
		return false
	}
	return g.partial || g.current.keys.Load() > g.current.capacity && g.current.bits < f.cfg.BytesMax*8
}

// Stats is an approximate snapshot of a filter's counters.
type Stats struct {
	Keys uint64 // distinct keys added to the generation in use, or a little fewer
	Bits uint64
	Fill float64 // share of the bits that are set
	// EstimatedFalsePositive is the chance that Test is true for a key that was
	// never added, from the fill as it is now; 1 while the filter is incomplete.
	EstimatedFalsePositive float64
	Generation             uint64 // from 1; each successful rebuild adds one
	Rebuilding             bool
}

// Stats reads counters; it does not walk the bits.
func (f *Filter) Stats() Stats {
	g := f.gen.Load()
	s := Stats{
		Keys: g.current.keys.Load(), Bits: g.current.bits, Fill: g.current.fill(),
		EstimatedFalsePositive: g.current.falsePositive(),
		Generation:             g.current.number, Rebuilding: g.next != nil,
	}
	if g.partial {
		s.EstimatedFalsePositive = 1
	}
	return s
}

// ErrRebuilding means that another rebuild is in progress.
var ErrRebuilding = errors.New("filter: a rebuild is under way")
