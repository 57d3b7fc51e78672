package archive

import (
	"slices"
	"sync"
	"unsafe"
)

// Bounds of one blockCache.
const (
	cachedBlocksMax = 64
	cachedBytesMax  = 4 << 20
)

// blockCache is an LRU cache of decompressed blocks, which must not be modified. The records of an
// order are adjacent, so most of its reads hit one block. The zero value is ready, and safe for
// concurrent use.
type blockCache struct {
	mu     sync.Mutex // guards the fields below
	blocks []cachedBlock
	bytes  int
}

type cachedBlock struct {
	*block
	// owner is not a name, because a repair puts another file under the same one.
	owner recordSection
}

func (b *block) memory() int { return cap(b.content) + cap(b.records)*int(unsafe.Sizeof([]byte(nil))) }

// find returns the block with a record, or nil.
func (c *blockCache) find(owner recordSection, seq uint64) *block {
	c.mu.Lock()
	defer c.mu.Unlock()

	for i, cached := range slices.Backward(c.blocks) {
		if cached.owner == owner && cached.contains(seq) {
			c.blocks = append(slices.Delete(c.blocks, i, i+1), cached) // most recently used

			return cached.block
		}
	}

	return nil
}

func (c *blockCache) add(owner recordSection, b *block) {
	c.mu.Lock()
	defer c.mu.Unlock()

	c.blocks = append(c.blocks, cachedBlock{b, owner})
	c.bytes += b.memory()

	for len(c.blocks) > cachedBlocksMax || c.bytes > cachedBytesMax {
		c.bytes -= c.blocks[0].memory()
		c.blocks = slices.Delete(c.blocks, 0, 1)
	}
}
