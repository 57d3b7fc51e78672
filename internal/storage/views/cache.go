package views

import (
	"errors"
	"slices"

	"github.com/cockroachdb/pebble/v2"
)

// value is a small mutable value such as a list head. The zero value encodes to nothing and has no
// key.
type value interface {
	appendTo(dst []byte) []byte
	decode(b []byte) error
}

// cache holds a follower's decoded values of one type. The follower is the only writer of its
// shard's keys, so entries are never stale.
//
// Eviction uses the clock algorithm (Corbató 1968). Dirty entries are pinned, so pointers to them
// are valid until the commit, and the cache may exceed max until then. So are those that a commit is
// still writing, since the store would return an older value.
type cache[T any, P interface {
	*T
	value
}] struct {
	max   int
	rows  map[cacheKey]*cacheEntry[T]
	ring  []*cacheEntry[T]
	hand  int
	dirty []*cacheEntry[T]

	writing []*cacheEntry[T] // by the commit in progress

	discarded *T // receives all edits of a disabled cache
}

type cacheEntry[T any] struct {
	key        cacheKey
	dirty      bool // changed since the last commit
	isWriting  bool // by the commit in progress
	referenced bool // reused since the hand last passed
	v          T
}

func newCache[T any, P interface {
	*T
	value
}](limit int) cache[T, P] {
	return cache[T, P]{max: limit, rows: map[cacheKey]*cacheEntry[T]{}}
}

// disable makes edit return a zero value that is never written.
func (c *cache[T, P]) disable() { c.discarded = new(T) }

// edit returns the value of a key for modification. The next commit writes it.
func (c *cache[T, P]) edit(r pebble.Reader, key []byte) (P, error) {
	if c.discarded != nil {
		zero(P(c.discarded))
		return c.discarded, nil
	}

	if v := c.cached(key); v != nil {
		return v, nil
	}
	v := c.insert(key)
	return v, get(r, key, v)
}

// insert adds a zero value for a key that is not cached. If the caller then fails to load it,
// the cache must be discarded.
func (c *cache[T, P]) insert(key []byte) P {
	row := c.allocEntry()
	row.key = cacheKeyOf(key)
	c.rows[row.key] = row
	return c.markDirty(row)
}

// cached is edit without loading: it returns nil on a miss.
func (c *cache[T, P]) cached(key []byte) P {
	row := c.rows[cacheKeyOf(key)]
	if row == nil {
		return nil
	}
	row.referenced = true
	return c.markDirty(row)
}

func (c *cache[T, P]) markDirty(row *cacheEntry[T]) P {
	if !row.dirty {
		row.dirty = true
		c.dirty = append(c.dirty, row)
	}
	return &row.v
}

// nearlyFull reports whether dirty entries threaten to evict hot ones.
func (c *cache[T, P]) nearlyFull() bool { return 2*len(c.dirty) > c.max }

func (c *cache[T, P]) changed() int { return len(c.dirty) }

// allocEntry returns an empty entry, evicting one if needed.
func (c *cache[T, P]) allocEntry() *cacheEntry[T] {
	mayEvict := len(c.ring) >= c.max && len(c.dirty)+len(c.writing) < len(c.ring)

	// After two passes, only pinned entries remain.
	for looks := 0; mayEvict && looks < 2*len(c.ring); looks++ {
		c.hand = (c.hand + 1) % len(c.ring)
		row := c.ring[c.hand]
		switch {
		case row.dirty, row.isWriting:
		case row.referenced:
			row.referenced = false
		default:
			delete(c.rows, row.key)
			zero(P(&row.v))
			return row
		}
	}
	row := &cacheEntry[T]{}
	c.ring = append(c.ring, row)
	return row
}

// zero resets v, keeping its buffers.
func zero[T any, P interface {
	*T
	value
}](v P) {
	if r, ok := any(v).(interface{ reset() }); ok {
		r.reset()
		return
	}
	*v = *new(T)
}

// flush adds the dirty values and their full chunks to a commit, and pins them until committed.
func (c *cache[T, P]) flush(d *writeBuffer) {
	for i, row := range c.dirty {
		yield(i)
		row.dirty, row.isWriting = false, true
		key := row.key.bytes()
		if s, ok := any(&row.v).(interface {
			spill(key []byte, d *writeBuffer)
		}); ok {
			s.spill(key, d)
		}
		d.add(key, P(&row.v))
	}
	c.dirty, c.writing = c.writing[:0], c.dirty
}

// committed records that the flushed values are in the store, and trims the cache toward max.
func (c *cache[T, P]) committed() {
	for _, row := range c.writing {
		row.isWriting = false
	}
	c.writing = c.writing[:0]

	if len(c.ring) <= c.max {
		return
	}

	excess := slices.DeleteFunc(c.ring[c.max:], func(row *cacheEntry[T]) bool {
		if !row.dirty {
			delete(c.rows, row.key)
		}

		return !row.dirty
	})
	c.ring = c.ring[:c.max+len(excess)]
}

// get decodes a key's value into v, leaving v zero if the key is absent.
func get(r pebble.Reader, key []byte, v value) error {
	b, closer, err := r.Get(key)
	if errors.Is(err, pebble.ErrNotFound) {
		return nil
	}
	if err != nil {
		return err
	}
	return errors.Join(v.decode(b), closer.Close())
}

// cacheKey is a comparable key without pointers.
type cacheKey struct {
	n uint8
	b [keyBytesMax]byte
}

func cacheKeyOf(key []byte) (k cacheKey) {
	k.n = uint8(copy(k.b[:], key))
	return k
}

func (k *cacheKey) bytes() []byte { return k.b[:k.n] }
