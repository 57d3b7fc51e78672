package shard

import (
	"math/bits"
	"runtime"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/internal/arena"
)

// State is spread over several arenas, so it can exceed the address range of one. A slot's low bits
// select its arena, and records are distributed round-robin.
//
// The number of arenas is node-local and unobservable (S14).

const (
	// defaultArenas balances capacity, 64 GiB per arena, against each arena's fixed overhead.
	defaultArenas = 4
	arenasMax     = 64
)

func (s *Shard) openArenas() {
	n := s.cfg.Shards
	if n <= 0 {
		n = defaultArenas
	}
	n = 1 << (bits.Len(uint(min(n, arenasMax))) - 1)
	s.arenas = make([]*arena.Arena, n)
	for i := range s.arenas {
		s.arenas[i] = arena.New()
	}
	s.common = s.arenas[0]
	for i := range s.slots {
		s.slots[i].a = s.arenas[i%n]
	}
}

// CloseWhenUnreachable is Close for a shard that may still have readers. Do not call Close or Restore
// afterward.
func (s *Shard) CloseWhenUnreachable() { runtime.AddCleanup(s, closeArenas, s.arenas) }

func closeArenas(arenas []*arena.Arena) {
	for _, a := range arenas {
		a.Close()
	}
}

func (s *Shard) arenaOf(slot uint16) *arena.Arena { return s.slots[slot].a }

func (s *Shard) sizes() (used, mapped int64) {
	for _, a := range s.arenas {
		used += a.Used()
		mapped += a.Mapped()
	}
	return used, mapped
}

// starved reports whether the system has denied memory to any arena.
func (s *Shard) starved() bool {
	for _, a := range s.arenas {
		if a.Starved() {
			return true
		}
	}
	return false
}

var _ = [1]struct{}{}[coupon.Slots%arenasMax] // slots must divide evenly among arenas
