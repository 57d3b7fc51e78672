package shard

import (
	"math/bits"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/internal/arena"
)

// State is spread over several arenas, so it can exceed the address range of one. A slot's low bits
// select its arena, and records are distributed round-robin.
//
// The number of arenas is node-local and unobservable (S14).

const (
	// shardsLeast balances capacity, 64 GiB per arena, against each arena's fixed overhead.
	shardsLeast = 4
	shardsMax   = 64
)

func (s *Shard) openShards() {
	n := s.cfg.Shards
	if n <= 0 {
		n = shardsLeast
	}
	n = 1 << (bits.Len(uint(min(n, shardsMax))) - 1)
	s.shards = make([]*arena.Arena, n)
	for i := range s.shards {
		s.shards[i] = arena.New()
	}
	s.common = s.shards[0]
	for i := range s.slots {
		s.slots[i].a = s.shards[i%n]
	}
}

func (s *Shard) closeShards() {
	for _, a := range s.shards {
		a.Close()
	}
}

func (s *Shard) memoryOf(slot uint16) *arena.Arena { return s.slots[slot].a }

func (s *Shard) sizes() (used, mapped int64) {
	for _, a := range s.shards {
		used += a.Used()
		mapped += a.Mapped()
	}
	return used, mapped
}

// starved reports whether the system has denied memory to any arena.
func (s *Shard) starved() bool {
	for _, a := range s.shards {
		if a.Starved() {
			return true
		}
	}
	return false
}

var _ = [1]struct{}{}[coupon.Slots%shardsMax] // slots must divide evenly among arenas
