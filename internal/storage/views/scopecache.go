package views

import "github.com/cockroachdb/pebble/v2"

// scopeCache is a cache of list heads or counts. Nearly every checkout creates some, so a new key
// costs neither a read nor a cache entry.
type scopeCache[T any, P interface {
	*T
	value
}] struct {
	cache[T, P]
	exists  *existenceFilter
	nursery *nursery
	buffer  *writeBuffer
	scratch T
}

func newScopeCache[T any, P interface {
	*T
	value
}](p *projector, size int) scopeCache[T, P] {
	return scopeCache[T, P]{cache: newCache[T, P](size), exists: p.exists, nursery: &p.nursery, buffer: &p.buffer}
}

// edit returns the value of a key for modification. The next commit writes it.
func (c *scopeCache[T, P]) edit(r pebble.Reader, key []byte) (P, error) {
	if v := c.cached(key); v != nil {
		return v, nil
	}
	if c.exists.insert(hashKey(key)) {
		return c.insert(key), nil
	}
	return c.load(r, key)
}

// update modifies the value of a key. change must not retain its argument.
func (c *scopeCache[T, P]) update(r pebble.Reader, key []byte, change func(P)) error {
	if v := c.cached(key); v != nil {
		change(v)
		return nil
	}
	h := hashKey(key)
	if !c.exists.insert(h) {
		v, err := c.load(r, key)
		if err == nil {
			change(v)
		}
		return err
	}
	v := P(&c.scratch)
	zero(v)
	change(v)
	c.nursery.add(h, c.buffer.add(key, v))
	return nil
}

// peek returns the value of a key for reading. It is valid until the next call of any method.
func (c *scopeCache[T, P]) peek(r pebble.Reader, key []byte) (P, error) {
	if row := c.rows[cacheKeyOf(key)]; row != nil {
		return &row.v, nil
	}

	v := P(&c.scratch)
	zero(v)

	found := c.nursery.find(key)
	if found == nil {
		return v, get(r, key, v)
	}

	if _, encoded := found.split(); len(encoded) > 0 {
		return v, v.decode(encoded)
	}

	return v, nil
}

// load moves a value from the nursery or the store into the cache.
func (c *scopeCache[T, P]) load(r pebble.Reader, key []byte) (P, error) {
	v := c.insert(key)
	encoded, ok := c.nursery.take(key)
	switch {
	case !ok:
		return v, get(r, key, v)
	case len(encoded) == 0:
		return v, nil
	}
	return v, v.decode(encoded)
}
