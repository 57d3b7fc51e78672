package views

import (
	"bytes"
	"slices"
	"sync/atomic"

	"github.com/cespare/xxhash/v2"
	"github.com/cockroachdb/pebble/v2"

	"github.com/scrip-engine/scrip/internal/sys/prefetch"
)

// existenceFilter proves that a list head or a count does not exist, so the first redemption of a
// code, order or customer reads nothing from the store.
//
// It is a stack of blocked Bloom filters (Putze, Sanders and Singler 2007). A false positive costs
// as much as projecting ten checkouts and each layer costs a cache miss, so the layers are few and
// sparse. Once the last one is full, false positives gradually increase.
//
// After a start, every key may exist until scan has loaded the stored ones. Only the follower
// writes the filter; lacksLists is safe for concurrent use.
type existenceFilter struct {
	layers atomic.Pointer[[][]filterBlock]
	growth []int       // sizes of the layers still to be added, in blocks
	n      int         // keys in the last layer
	unread [][2][]byte // key ranges that scan has yet to load
	whole  atomic.Bool // unread is empty
}

// filterBlock is one cache line. A key sets one bit in each word.
type filterBlock [8]atomic.Uint64

const (
	// Layer sizes, shared by all followers.
	filterSmallBlocks  = 4 << 10   // 256 KiB, 100,000 keys
	filterMediumBlocks = 256 << 10 // 16 MiB, 6 million keys
	filterLargeBlocks  = 512 << 10 // 32 MiB, 12 million keys
	filterHugeBlocks   = 1 << 20   // 64 MiB, 25 million keys
	// filterBlockKeys keeps the false positives of a full layer below 0.1%.
	filterBlockKeys = 24
	// filterScanKeys is the number of keys that scan loads per call: about 15 ms. A follower
	// gets only a few dozen turns a second on a saturated server.
	filterScanKeys = 64 << 10
)

// keyHash is the hash of a head's or a count's key. Tables place a key by its scope alone, so all
// keys of one customer or order share a cache line.
type keyHash struct {
	scope uint32
	key   uint64
}

func hashKey(key []byte) keyHash {
	end := 3 + scopeBytes(key[3])
	owner := xxhash.Sum64(key[3:end])
	if key[0] == keyList {
		return hashHead(owner, class(key[end]))
	}
	return hashInScope(owner, 0)
}

func hashHead(owner uint64, c class) keyHash { return hashInScope(owner, 1+uint64(c)) }

// hashInScope derives the hash of a key from that of its scope.
func hashInScope(owner, variant uint64) keyHash {
	return keyHash{scope: uint32(owner >> 32), key: (owner + variant) * 0x9e3779b97f4a7c15}
}

// position is the number of the key's bit in one word of its block.
func (h keyHash) position(word int) uint64 { return h.key >> (uint(58-6*word) & 63) & 63 }

func (h keyHash) block(layer []filterBlock) *filterBlock {
	return &layer[uint64(h.scope)*uint64(len(layer))>>32]
}

func newExistenceFilter(shard, followers int) *existenceFilter {
	s := &existenceFilter{growth: []int{filterMediumBlocks / followers, filterLargeBlocks / followers, filterHugeBlocks / followers}}
	s.layers.Store(&[][]filterBlock{make([]filterBlock, max(1, filterSmallBlocks/followers))})
	for _, kind := range [...]byte{keyList, keyCounts} {
		from := appendShard(nil, kind, shard)
		s.unread = append(s.unread, [2][]byte{from, prefixEnd(from)})
	}
	return s
}

// insert adds a key and reports whether it is certainly new.
func (s *existenceFilter) insert(h keyHash) (isNew bool) {
	if s.has(h) {
		return false
	}
	layers := *s.layers.Load()
	last := layers[len(layers)-1]
	if s.n >= len(last)*filterBlockKeys && len(s.growth) > 0 {
		last = make([]filterBlock, s.growth[0])
		s.growth, s.n = s.growth[1:], 0
		grown := append(slices.Clip(layers), last)
		s.layers.Store(&grown)
	}
	block := h.block(last)
	for i := range block {
		block[i].Or(1 << h.position(i))
	}
	s.n++
	return len(s.unread) == 0
}

// prefetch prepares for the keys of a scope.
func (s *existenceFilter) prefetch(owner scope) {
	h := keyHash{scope: uint32(xxhash.Sum64(owner.bytes()) >> 32)}
	for _, layer := range *s.layers.Load() {
		prefetch.Line(h.block(layer))
	}
}

// lacksLists reports that no projected record has created any of these lists of a scope.
func (s *existenceFilter) lacksLists(owner scope, classes ...class) bool {
	if !s.whole.Load() {
		return false
	}

	hash := xxhash.Sum64(owner.bytes())
	for _, c := range classes {
		if s.has(hashHead(hash, c)) {
			return false
		}
	}

	return true
}

func (s *existenceFilter) has(h keyHash) bool {
	for _, layer := range *s.layers.Load() {
		if h.block(layer).has(h) {
			return true
		}
	}
	return false
}

// has tests four words at a time. Nearly every absent key fails the first four, so the branch is
// predictable, as one after each word would not be.
func (b *filterBlock) has(h keyHash) bool {
	if b.bitOf(h, 0)&b.bitOf(h, 1)&b.bitOf(h, 2)&b.bitOf(h, 3) == 0 {
		return false
	}

	return b.bitOf(h, 4)&b.bitOf(h, 5)&b.bitOf(h, 6)&b.bitOf(h, 7) != 0
}

// bitOf returns 1 if the key's bit is set in a word, and otherwise 0.
func (b *filterBlock) bitOf(h keyHash, word int) uint64 {
	return b[word].Load() >> h.position(word) & 1
}

// scan loads the next stored keys. The follower inserts new keys itself.
func (s *existenceFilter) scan(r pebble.Reader) error {
	if len(s.unread) == 0 {
		return nil
	}
	it, err := r.NewIter(&pebble.IterOptions{LowerBound: s.unread[0][0], UpperBound: s.unread[0][1]})
	if err != nil {
		return err
	}
	ok := it.First()
	for n := 0; ok && n < filterScanKeys; n++ {
		if key := it.Key(); key[0] == keyCounts || isListHead(key) {
			s.insert(hashKey(key))
		}
		ok = it.Next()
	}
	if ok {
		s.unread[0][0] = bytes.Clone(it.Key())
	} else if it.Error() == nil {
		s.unread = s.unread[1:]
		s.whole.Store(len(s.unread) == 0)
	}
	return it.Close()
}

// isListHead distinguishes heads from chunk and mark keys, which end in a number.
func isListHead(key []byte) bool {
	n := 3 + scopeBytes(key[3])
	return len(key) == n+2 && key[n+1] == partHead
}
