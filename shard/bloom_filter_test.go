package shard

import (
	"fmt"
	"runtime"
	"slices"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/shard/tables"
)

// rebuilt is a filter that is rebuilt as soon as it was told of codes for the first time,
// and knows what the walk found.
type rebuilt struct {
	s     *Shard
	once  sync.Once
	over  atomic.Bool
	walk  sync.WaitGroup
	found []uint64 // by the walk
}

func (f *rebuilt) Add(...uint64) {
	f.once.Do(func() {
		f.walk.Go(func() {
			defer f.over.Store(true)
			f.s.BloomKeys(func(key uint64) bool {
				f.found = append(f.found, key)
				return true
			})
		})
		// The walk gives way after each slot. Turns enough for all of it, if it does not wait.
		for n := 0; n < 10*coupon.Slots && !f.over.Load(); n++ {
			runtime.Gosched()
		}
	})
}

// A chunk's codes are told to the filter before they are issued. Without this a rebuild
// that walks by in between leaves them out, and valid codes are denied in a flood of
// guesses.
func TestBloomRebuildFindsAddedCodes(t *testing.T) {
	f := &rebuilt{}
	w := newWorldWith(t, Config{BloomFilter: f})
	f.s = w.s
	codes := make([]string, tables.PrefetchMax)
	for i := range codes {
		codes[i] = fmt.Sprintf("C-%d", i)
	}
	if r := w.chunk(1, 1, 1, codes...); r.Created != uint32(len(codes)) {
		t.Fatalf("%+v", r)
	}
	f.walk.Wait()
	for _, code := range codes {
		if !slices.Contains(f.found, tables.BloomKey(w.hash(code))) {
			t.Errorf("%s is lost", code)
		}
	}
}

// told is a filter that remembers all that it was told.
type told struct{ keys []uint64 }

func (f *told) Add(keys ...uint64) { f.keys = append(f.keys, keys...) }

// Without this a node that began from a snapshot, its own or that of a leader, would deny in a
// flood of guesses what was issued before (P8).
func TestRestoreFillsBloomFilter(t *testing.T) {
	w, f := newWorld(t), new(told)
	w.chunk(1, 1, 1, "OLD-1", "OLD-2", "OLD-3")
	w.restoredWith(Config{BloomFilter: f})
	for _, code := range []string{"OLD-1", "OLD-2", "OLD-3"} {
		if !slices.Contains(f.keys, tables.BloomKey(w.hash(code))) {
			t.Errorf("the filter was not told of %s", code)
		}
	}
}
