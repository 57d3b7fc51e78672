package tables

import (
	"math/rand/v2"
	"testing"

	"github.com/scrip-engine/scrip/internal/sys/arena"
)

// An index that loses an entry refuses a valid coupon; one that keeps a removed
// entry answers with a dead row. Both are checked against a map, over the
// growth from one page to many, narrow and wide, with evil equal hashes.
func TestIndexAgainstMap(t *testing.T) {
	const seed = 11
	t.Logf("seed %d", seed)
	for _, wide := range []bool{false, true} {
		rng := rand.New(rand.NewPCG(seed, 1))
		a := arena.New()
		x := index{wide: wide}
		type entry struct{ h, v uint64 }
		var live []entry
		in := map[entry]bool{}
		for i := range 60000 {
			switch {
			case len(live) > 0 && rng.IntN(4) == 0:
				k := rng.IntN(len(live))
				e := live[k]
				live[k] = live[len(live)-1]
				live = live[:len(live)-1]
				delete(in, e)
				if !x.remove(a, e.h, e.v) {
					t.Fatalf("step %d: remove %x: not there", i, e)
				}
				if x.remove(a, e.h, e.v) {
					t.Fatalf("step %d: removed twice", i)
				}
			default:
				e := entry{rng.Uint64(), uint64(i)}
				if rng.IntN(20) == 0 && len(live) > 0 {
					e.h = live[rng.IntN(len(live))].h
				}
				x.add(a, e.h, e.v)
				live = append(live, e)
				in[e] = true
			}
			if int(x.n) != len(live) {
				t.Fatalf("step %d: n = %d, want %d", i, x.n, len(live))
			}
		}
		for e := range in {
			if _, ok := x.find(a, e.h, func(v uint64) bool { return v == e.v }); !ok {
				t.Fatalf("wide=%v: lost %x", wide, e)
			}
		}
		for range 10000 {
			h := rng.Uint64()
			if v, ok := x.find(a, h, func(v uint64) bool { return in[entry{h, v}] }); ok {
				t.Fatalf("found %d under a hash never added", v)
			}
		}
		a.Close()
	}
}

// The memory goal stands on pages staying full: 48 bytes a code allow 9 bytes
// of index.
//
//test:norace
func TestIndexBytesPerEntry(t *testing.T) {
	rng := rand.New(rand.NewPCG(3, 4))
	a := arena.New()
	defer a.Close()
	var x index
	for n := range uint64(300000) {
		x.add(a, rng.Uint64(), n)
		if n > 2000 && n%997 == 0 {
			if per := float64(a.Used()) / float64(n); per > 9.2 {
				t.Fatalf("%.1f bytes an entry at %d", per, n)
			}
		}
	}
}

// A snapshot says how many codes follow. Room made for them at once must hold them like
// room that grew, cost no more, and go on growing.
func TestReservedIndex(t *testing.T) {
	const seed = 5
	t.Logf("seed %d", seed)
	f := func(n uint32, limit float64) {
		t.Helper()
		rng := rand.New(rand.NewPCG(seed, uint64(n)))
		a := arena.New()
		defer a.Close()
		var x index
		x.reserve(a, n)
		taken := a.Used()
		hashes := make([]uint64, 2*n)
		for v := range hashes {
			hashes[v] = rng.Uint64()
			x.add(a, hashes[v], uint64(v))
			if v+1 != int(n) {
				continue
			}
			if per := float64(a.Used()) / float64(n); per > limit {
				t.Errorf("%d entries take %.1f bytes each", n, per)
			}
			if grown := a.Used() - taken; grown > taken/10 {
				t.Errorf("%d entries took %d bytes beyond the %d that were reserved", n, grown, taken)
			}
		}
		for v, h := range hashes {
			if _, ok := x.find(a, h, func(found uint64) bool { return found == uint64(v) }); !ok {
				t.Fatalf("%d entries reserved: entry %d is lost", n, v)
			}
		}
	}
	f(1, 32)
	f(100, 9.2)
	f(2500, 9.2)
	f(40_000, 9.2)
}

func BenchmarkIndexAdd(b *testing.B) {
	a := arena.New()
	defer a.Close()
	var x index
	h := uint64(1)
	for i := range b.N {
		h = h*6364136223846793005 + 1442695040888963407
		x.add(a, h, uint64(i)&narrowValueMax)
	}
}

// Entries that share all bits of their hash cannot be parted by splitting. The
// page must then grow, not split for ever nor lose one, and shrink in use.
//
//test:norace
func TestIndexOfEqualHashes(t *testing.T) {
	for _, wide := range []bool{false, true} {
		testEqualHashes(t, wide)
	}
}

func testEqualHashes(t *testing.T, wide bool) {
	a := arena.New()
	defer a.Close()
	x := index{wide: wide, depth: depthMax, dir: make([]page, 1<<depthMax)}
	for i := range x.dir {
		x.dir[i].depth = depthMax // as after 18 splits
	}
	const n = 2_000
	for v := range uint64(n) {
		x.add(a, 42<<40, v)
		x.add(a, v<<50, v) // and some that are not equal
	}
	if x.depth != depthMax || x.n != 2*n {
		t.Fatalf("depth %d, %d entries", x.depth, x.n)
	}
	for v := uint64(0); v < n; v += 7 {
		for _, h := range []uint64{42 << 40, v << 50} {
			if _, ok := x.find(a, h, func(got uint64) bool { return got == v }); !ok {
				t.Fatalf("lost %d under %x", v, h)
			}
		}
	}
	for v := range uint64(500) {
		if !x.remove(a, 42<<40, v) {
			t.Fatalf("%d is not there", v)
		}
	}
	if _, ok := x.find(a, 42<<40, func(got uint64) bool { return got < 500 }); ok {
		t.Fatal("a removed entry is found")
	}
	pages := int64(0) // blocks are rounded up to units
	for i := range x.dir {
		pages += int64(min(x.dir[i].cap, 1))
	}
	if over := a.Used() - int64(x.bytes); over < 0 || over > pages*arena.Unit {
		t.Fatalf("%d bytes counted, %d in use", x.bytes, a.Used())
	}
	if p := x.newPage(a, 100_000, depthMax); p.cap < 100_000 {
		t.Fatalf("a page of %d places, 100,000 were asked for", p.cap)
	}
}

func TestIndexHoldsEntriesThatAreMostlyZero(t *testing.T) {
	t.Parallel()

	a := arena.New()
	defer a.Close()

	// An entry stores its value plus one, so some of these have no bit set in their first four bytes.
	values := []uint64{0, 1<<32 - 1, 1<<35 - 1, wideValueMax, 1}
	x := index{wide: true}

	for _, v := range values {
		x.add(a, 0, v)
	}

	for _, want := range values {
		if _, ok := x.find(a, 0, func(v uint64) bool { return v == want }); !ok {
			t.Errorf("value %#x was not found", want)
		}
	}
}
