package core

import (
	"cmp"
	"sync"
)

// Decoded caches values decoded from catalog objects. Objects are immutable, so entries never go
// stale. A full cache evicts arbitrary entries, so a working set that is slightly too large causes
// few misses, and a hit needs no bookkeeping.
type Decoded[O, T any] struct {
	// Most bounds the total weight of the entries; 0 is decodedMax.
	Most int
	// Weigh returns the constant weight of an entry, such as its size. If nil, each weighs 1.
	Weigh func(*O, *T) int

	mu      sync.RWMutex
	entries map[*O]*T
	weight  int
}

// decodedMax bounds the cache: some hundred bytes each.
const decodedMax = 10_000

// Find returns the cached value or decodes it. It returns false if decoding fails.
func (k *Decoded[O, T]) Find(o *O, decode func() (T, error)) (*T, bool) {
	k.mu.RLock()
	known := k.entries[o]
	k.mu.RUnlock()

	if known != nil {
		return known, true
	}

	fresh, err := decode()
	if err != nil {
		return nil, false
	}

	return k.store(o, &fresh), true
}

// store returns the cached value, which a concurrent call may have stored first.
func (k *Decoded[O, T]) store(o *O, value *T) *T {
	k.mu.Lock()
	defer k.mu.Unlock()

	if known := k.entries[o]; known != nil {
		return known
	}

	k.weight += k.weightOf(o, value)

	for object, evicted := range k.entries {
		if k.weight <= cmp.Or(k.Most, decodedMax) {
			break
		}

		k.weight -= k.weightOf(object, evicted)
		delete(k.entries, object)
	}

	if k.entries == nil {
		k.entries = map[*O]*T{}
	}

	k.entries[o] = value

	return value
}

func (k *Decoded[O, T]) weightOf(o *O, value *T) int {
	if k.Weigh == nil {
		return 1
	}

	return k.Weigh(o, value)
}
