package arena

import (
	"context"
	"fmt"
	"math/bits"
	"runtime/pprof"
	"sync/atomic"
	"time"
)

const (
	// Unit is the block granularity in bytes. It lets a 32-bit Ref address 64 GiB.
	Unit = 16
	// RegionBytes is the size of each mapping. Untouched pages cost only address space.
	RegionBytes = 4 << 20
	// BlockBytesMax is the largest block. It fits in any region, even though the first unit is
	// reserved.
	BlockBytesMax = RegionBytes - Unit
	// aheadUnits is the usage at which the next region is preallocated. The first region has a
	// higher threshold, to keep small arenas small.
	aheadUnits      = regionUnits / 4
	aheadUnitsFirst = regionUnits / 4 * 3

	regionUnits = RegionBytes / Unit
	regionsMax  = (1 << 32) / regionUnits
)

// Ref addresses a block. Zero is no block.
type Ref uint32

// Arena is a growing set of regions. Its zero value is not usable; see New.
type Arena struct {
	regions   [regionsMax]*[RegionBytes]byte
	n         int                     // regions taken
	next      uint32                  // next free unit of the last region, counted over all regions
	free      [][]Ref                 // by size in units, small sizes only; nil until a block is freed
	large     []extent                // freed blocks above the free lists' sizes
	used      int64                   // bytes of live blocks
	ahead     chan *[RegionBytes]byte // delivers the preallocated region; nil if none is pending
	mapRegion func() *[RegionBytes]byte
	stop      chan struct{} // closed by Close
	starved   atomic.Bool
	mapFailed chan struct{} // signaled when preallocation fails
}

const mapRetryInterval = 100 * time.Millisecond

type extent struct {
	ref   Ref
	units uint32
}

// freeUnitsMax bounds the sizes that have a free list of their own: 64 KiB.
const freeUnitsMax = 4096

// New returns an empty arena. The caller must Close it.
func New() *Arena {
	return &Arena{mapRegion: newRegion, stop: make(chan struct{}), mapFailed: make(chan struct{}, 1)}
}

// Starved reports whether preallocation is failing. The owner must then reject growth, reserving
// the remaining space for operations that cannot fail. It is safe for concurrent use.
func (a *Arena) Starved() bool { return a.starved.Load() }

// Alloc returns a zeroed block of at least n bytes, 1 ≤ n ≤ BlockBytesMax. It
// panics when the system refuses memory or the arena's 64 GiB are used up: the
// owner keeps a budget below both.
func (a *Arena) Alloc(n int) Ref {
	u := units(n)
	a.used += int64(u) * Unit
	if r := a.reuse(u); r != 0 {
		clear(a.At(r, int(u)*Unit))
		return r
	}
	left := uint32(0)
	if a.n > 0 {
		left = uint32(a.n)*regionUnits - a.next
	}
	if left < u {
		a.grow(left)
	}
	r := Ref(a.next)
	a.next += u
	if a.ahead == nil && a.isTimeToPrepare() {
		a.prepare()
	}
	return r
}

func (a *Arena) isTimeToPrepare() bool {
	if a.n == 1 {
		return a.next >= aheadUnitsFirst
	}
	return a.next-uint32(a.n-1)*regionUnits >= aheadUnits
}

// prepare maps and prefaults the next region in the background. Faulting in a huge page can take
// tens of milliseconds, and callers of Alloc hold contended locks.
func (a *Arena) prepare() {
	if a.n == regionsMax {
		return
	}
	ahead, last, stop := make(chan *[RegionBytes]byte, 1), a.regions[a.n-1], a.stop
	a.ahead = ahead
	go func() {
		pprof.SetGoroutineLabels(context.Background()) // profiles must not count this as the caller's work

		prefault(last) // the first region was not prefaulted
		for {
			if r := a.mapRegion(); r != nil {
				prefault(r)
				a.starved.Store(false)
				ahead <- r
				return
			}
			if !a.starved.Swap(true) {
				select {
				case a.mapFailed <- struct{}{}:
				default:
				}
			}
			select {
			case <-time.After(mapRetryInterval):
			case <-stop:
				close(ahead)
				return
			}
		}
	}()
}

func (a *Arena) reuse(u uint32) Ref {
	if int(u) < len(a.free) {
		l := a.free[u]
		if len(l) == 0 {
			return 0
		}
		r := l[len(l)-1]
		a.free[u] = l[:len(l)-1]
		return r
	}
	for i, e := range a.large {
		if e.units == u {
			a.large = append(a.large[:i], a.large[i+1:]...)
			return e.ref
		}
	}
	return 0
}

// grow adds a region and moves the previous one's remainder to the free lists.
func (a *Arena) grow(left uint32) {
	if a.n == regionsMax {
		panic(fmt.Sprintf("arena: all %d regions are taken", regionsMax))
	}
	if left > 0 {
		a.release(Ref(a.next), left)
	}
	a.regions[a.n] = a.nextRegion()
	a.next = uint32(a.n) * regionUnits
	if a.n == 0 {
		a.next = 1 // Ref 0 is no block
	}
	a.n++
}

func (a *Arena) nextRegion() *[RegionBytes]byte {
	if a.ahead != nil && !a.starved.Load() {
		select {
		case r := <-a.ahead:
			a.ahead = nil
			return r
		case <-a.mapFailed:
		}
	}
	r := a.mapRegion()
	if r == nil {
		panic(fmt.Sprintf("arena: the system refuses %d bytes beside %d", RegionBytes, a.Mapped()))
	}
	return r
}

// Free releases a block allocated with the same n. No reader may still hold its Ref.
func (a *Arena) Free(r Ref, n int) {
	u := units(n)
	a.used -= int64(u) * Unit
	a.release(r, u)
}

func (a *Arena) release(r Ref, u uint32) {
	if a.free == nil {
		a.free = make([][]Ref, freeUnitsMax+1)
	}

	if u <= freeUnitsMax {
		a.free[u] = append(a.free[u], r)
		return
	}
	a.large = append(a.large, extent{r, u})
}

// At returns a slice that aliases the block. n must not exceed the allocated size.
func (a *Arena) At(r Ref, n int) []byte {
	region := a.regions[uint32(r)/regionUnits]
	off := uint32(r) % regionUnits * Unit
	return region[off : off+uint32(n) : off+uint32(n)]
}

// Used returns the bytes of live blocks.
func (a *Arena) Used() int64 { return a.used }

// Mapped returns the mapped bytes, excluding any preallocated region.
func (a *Arena) Mapped() int64 { return int64(a.n) * RegionBytes }

// Close releases all memory and invalidates every Ref.
func (a *Arena) Close() {
	close(a.stop)
	if a.ahead != nil {
		if r := <-a.ahead; r != nil {
			freeRegion(r)
		}
		a.ahead = nil
	}
	for i := range a.n {
		freeRegion(a.regions[i])
		a.regions[i] = nil
	}
	a.n, a.next, a.used = 0, 0, 0
	a.free, a.large = nil, nil
	a.stop = make(chan struct{})
	a.starved.Store(false)
}

func units(n int) uint32 {
	if n <= 0 || n > BlockBytesMax {
		panic(fmt.Sprintf("arena: block of %d bytes", n))
	}
	return uint32((n + Unit - 1) / Unit)
}

// SizeClass rounds n up to one of eight steps per power of two, so that blocks
// of a few sizes can take each other's places on the free lists.
func SizeClass(n int) int {
	if n <= 8*Unit {
		return (n + Unit - 1) / Unit * Unit
	}
	step := 1 << (bits.Len(uint(n-1)) - 4)
	return (n + step - 1) / step * step
}
