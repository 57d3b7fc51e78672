package bloom

import (
	"math"
	"sync/atomic"

	"github.com/bits-and-blooms/bloom/v3"
)

// generation is one array of bits. Its size never changes; bits are only set.
type generation struct {
	words    []uint64 // read and set atomically
	bits     uint64   // how many of them are in use
	hashes   uint64   // positions per key
	capacity uint64   // keys at which the wanted rate of false positives is reached
	number   uint64
	ones     atomic.Uint64 // bits that are set
	keys     atomic.Uint64 // additions that set at least one
}

// newGeneration uses the library's size estimate, capped at bytesMax. The hash count is not
// adjusted for the cap.
func newGeneration(number, keys uint64, rate float64, bytesMax uint64) *generation {
	m, k := bloom.EstimateParameters(uint(keys), rate)
	g := &generation{number: number, bits: uint64(m), hashes: uint64(k), capacity: keys}
	if maxBits := bytesMax * 8; g.bits > maxBits {
		g.capacity = uint64(float64(keys) * float64(maxBits) / float64(g.bits))
		g.bits = maxBits
	}
	g.words = make([]uint64, (g.bits+63)/64)
	return g
}

// positionsMax is the number of positions prefetched per batch: two dozen keys at the default rate,
// and at least one at any rate.
const positionsMax = 256

// add loads all words before setting any, because loads overlap their cache misses and atomic
// writes do not.
func (g *generation) add(keys []uint64) {
	var positions [positionsMax]uint64
	var ones, fresh uint64
	for len(keys) > 0 {
		n := min(len(keys), positionsMax/int(g.hashes))
		at := positions[:0]
		for _, key := range keys[:n] {
			p := probesOf(key)
			for i := range g.hashes {
				pos := p.at(i) % g.bits
				atomic.LoadUint64(&g.words[pos/64])
				at = append(at, pos)
			}
		}
		keys = keys[n:]
		for ; len(at) > 0; at = at[g.hashes:] {
			if set := g.set(at[:g.hashes]); set > 0 {
				ones += set
				fresh++
			}
		}
	}
	if fresh > 0 {
		g.ones.Add(ones)
		g.keys.Add(fresh)
	}
}

// set sets bits and returns how many were clear.
func (g *generation) set(positions []uint64) (ones uint64) {
	for _, pos := range positions {
		word, bit := &g.words[pos/64], uint64(1)<<(pos%64)
		if atomic.LoadUint64(word)&bit == 0 && atomic.OrUint64(word, bit)&bit == 0 {
			ones++
		}
	}
	return ones
}

func (g *generation) test(p *probes) bool {
	for i := range g.hashes {
		at := p.at(i) % g.bits
		if atomic.LoadUint64(&g.words[at/64])&(uint64(1)<<(at%64)) == 0 {
			return false
		}
	}
	return true
}

// fill is the share of bits that are set.
func (g *generation) fill() float64 { return float64(g.ones.Load()) / float64(g.bits) }

// falsePositive estimates the rate as fill^hashes.
func (g *generation) falsePositive() float64 {
	return math.Pow(g.fill(), float64(g.hashes))
}
