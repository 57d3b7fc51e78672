package tables

import (
	"math/bits"
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/sys/arena"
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

var _ = [1]struct{}{}[coupon.Slots%arenasMax] // slots must divide evenly among arenas

// memory holds the arenas of a Set.
type memory struct {
	arenas []*arena.Arena

	// While a snapshot is open, it may read blobs that the tables have freed.
	isPinned bool
	freed    []freedBlob
}

type freedBlob struct {
	arena *arena.Arena
	ref   arena.Ref
	size  int
}

func (m *memory) open(arenas int) {
	n := arenas
	if n <= 0 {
		n = defaultArenas
	}

	powerOfTwo := 1 << (bits.Len(uint(min(n, arenasMax))) - 1)
	*m = memory{arenas: make([]*arena.Arena, powerOfTwo)}

	for i := range m.arenas {
		m.arenas[i] = arena.New()
	}
}

func closeArenas(arenas []*arena.Arena) {
	for _, a := range arenas {
		a.Close()
	}
}

func (m *memory) ofSlot(slot int) *arena.Arena { return m.arenas[slot&(len(m.arenas)-1)] }

// common returns the arena of the rows that are not stored by slot.
func (m *memory) common() *arena.Arena { return m.arenas[0] }

// allocBlob rounds size up to a size class, so that freed blocks can be reused.
func allocBlob(a *arena.Arena, size int) arena.Ref { return a.Alloc(arena.SizeClass(size)) }

// freeBlob frees a block from allocBlob once no snapshot can read it.
func (m *memory) freeBlob(a *arena.Arena, ref arena.Ref, size int) {
	if m.isPinned {
		m.freed = append(m.freed, freedBlob{a, ref, size})
		return
	}

	a.Free(ref, arena.SizeClass(size))
}

// unpin frees the blobs that were kept for a snapshot.
func (m *memory) unpin() {
	m.isPinned = false

	for _, blob := range m.freed {
		m.freeBlob(blob.arena, blob.ref, blob.size)
	}

	m.freed = m.freed[:0]
}

func (m *memory) sizes() (used, mapped int64) {
	for _, a := range m.arenas {
		used += a.Used()
		mapped += a.Mapped()
	}

	return used, mapped
}

// isStarved reports whether the system has denied memory to any arena.
func (m *memory) isStarved() bool { return slices.ContainsFunc(m.arenas, (*arena.Arena).Starved) }
