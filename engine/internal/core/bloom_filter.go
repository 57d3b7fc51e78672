package core

import (
	"context"
	"sync/atomic"
	"time"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/sys/bloom"
	"github.com/scrip-engine/scrip/shard/tables"
)

// bloomFilter rejects unknown codes without an index lookup. Like any in-memory decline, that is
// final only after a read index (P8).
//
// It is consulted only while nearly all lookups miss, because testing an existing code costs more
// cache misses than several rejections save (see BenchmarkBloomFilter).
type bloomFilter struct {
	Filter *bloom.Filter
	// Guesses rises by one per miss and falls by guessesPerCode per hit, within [0, guessesMax]. It
	// is a heuristic, so lost updates are harmless.
	Guesses atomic.Int32
}

const (
	// guessesPerCode is the number of misses that offsets the cost of one hit.
	guessesPerCode = 8
	// guessesMax is twice the activation threshold, which a brute-force attack reaches in a
	// millisecond and typos do not.
	guessesMax = 512
)

func NewBloomFilter() (*bloomFilter, error) {
	f, err := bloom.New(bloom.Config{})
	if err != nil {
		return nil, err
	}
	return &bloomFilter{Filter: f}, nil
}

// Add satisfies tables.BloomFilter.
func (b *bloomFilter) Add(keys ...uint64) { b.Filter.Add(keys...) }

// Excludes reports whether the filter is active and the code is certainly not resident.
func (b *bloomFilter) Excludes(h coupon.Hash) bool {
	return b.Guesses.Load() > guessesMax/2 && !b.Filter.Test(tables.BloomKey(h))
}

// Observe records a hit or miss. It does not write while the score is saturated.
func (b *bloomFilter) Observe(found bool) {
	prev := b.Guesses.Load()
	now := min(prev+1, guessesMax)
	if found {
		now = max(prev-guessesPerCode, 0)
	}
	if now != prev {
		b.Guesses.Store(now)
	}
}

// bloomCheckInterval can be long: an overfull filter only costs an index lookup per miss.
const bloomCheckInterval = time.Second

// RebuildBloomFilters rebuilds filters that have outgrown their size. That drops the retired codes, which
// have filters of their own.
func (co *Core) RebuildBloomFilters(ctx context.Context) {
	t := time.NewTicker(bloomCheckInterval)
	defer t.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-t.C:
		}
		for _, g := range co.Shards {
			if !g.Bloom.Filter.NeedsRebuild() {
				continue
			}
			err := g.Bloom.Filter.Rebuild(ctx, uint64(g.State.Resident()), func(yield func(uint64) bool) error {
				g.State.BloomKeys(yield)
				return nil
			})
			if err != nil && ctx.Err() == nil {
				co.Log.Warn("Bloom filter not rebuilt", "shard", g.Index, "error", err)
			}
		}
	}
}
