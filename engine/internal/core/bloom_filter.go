package core

import (
	"context"
	"sync/atomic"
	"time"

	"github.com/scrip-engine/scrip/bloom"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard"
)

// bloomFilter stands in front of a shard's codes: a code that it denies was never
// issued, and needs no look at the map. A denial is final only after a read index,
// like every other refusal from memory (P8). Filters that people set in lists are elsewhere: offers/select.go.
//
// It is asked only while nearly all codes that are asked for are guesses. For a code
// that there is, it has to read all its bits, each from another place in memory, and
// that takes longer than it saves for several guesses (docs/concepts/benchmarks.md).
type bloomFilter struct {
	F *bloom.Filter
	// Guesses rises by one with each guess and falls by guessesPerCode with each code
	// that there is, between 0 and guessesMax. It only chooses the way to an answer, so
	// what two goroutines do to it at once may get lost.
	Guesses atomic.Int32
}

const (
	// guessesPerCode guesses pay for asking the filter about one code that there is.
	guessesPerCode = 8
	// guessesMax is twice what makes the filter worth asking: a flood of guesses is
	// noticed within a millisecond, and a few typing errors are none.
	guessesMax = 512
)

func NewBloomFilter() (*bloomFilter, error) {
	f, err := bloom.New(bloom.Config{})
	if err != nil {
		return nil, err
	}
	return &bloomFilter{F: f}, nil
}

// Add satisfies shard.BloomFilter.
func (c *bloomFilter) Add(keys ...uint64) { c.F.Add(keys...) }

// Denies reports a code that was never issued, if it is worth asking.
func (c *bloomFilter) Denies(h coupon.Hash) bool {
	return c.Guesses.Load() > guessesMax/2 && !c.F.Test(shard.BloomKey(h))
}

// Learn takes note of whether there was a code. While all are codes, or all are
// guesses, nothing is written.
func (c *bloomFilter) Learn(found bool) {
	was := c.Guesses.Load()
	now := min(was+1, guessesMax)
	if found {
		now = max(was-guessesPerCode, 0)
	}
	if now != was {
		c.Guesses.Store(now)
	}
}

// bloomLookEvery is how often the filters' fill is looked at: a filter that is
// over its size costs a map look-up a guess, nothing more.
const bloomLookEvery = time.Second

// RebuildBloomFilters rebuilds filters that have outgrown their size.
func (e *Core) RebuildBloomFilters(ctx context.Context) {
	t := time.NewTicker(bloomLookEvery)
	defer t.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-t.C:
		}
		for _, g := range e.Shards {
			if !g.Bloom.F.NeedsRebuild() {
				continue
			}
			err := g.Bloom.F.Rebuild(ctx, uint64(g.State.Issued()), func(yield func(uint64) bool) error {
				g.State.BloomKeys(yield)
				return nil
			})
			if err != nil && ctx.Err() == nil {
				e.Log.Warn("Bloom filter not rebuilt", "shard", g.Index, "error", err)
			}
		}
	}
}
