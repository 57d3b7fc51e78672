package btree

import (
	"cmp"
	"iter"
)

// Map is a B+ tree of pointers. The zero value is empty. It is safe for concurrent use, except
// between BeginBulk and EndBulk.
type Map[K cmp.Ordered, V any] struct {
	root *node[K, V]
	len  int
	bulk *owner
}

// owner identifies the nodes that one bulk update has created, and may therefore modify.
type owner struct{ _ byte }

// BeginBulk lets Put and Delete reuse nodes until EndBulk. Meanwhile, only the newest version is valid,
// and it must not be updated while it is iterated. Versions from before the call stay valid.
func (m *Map[K, V]) BeginBulk() { m.bulk = new(owner) }

// EndBulk makes the map persistent again.
func (m *Map[K, V]) EndBulk() { m.bulk = nil }

// Len returns the number of entries.
func (m Map[K, V]) Len() int { return m.len }

// Get returns the value of key.
func (m Map[K, V]) Get(key K) (*V, bool) {
	n := m.root
	if n == nil {
		return nil, false
	}

	for n.height > 0 {
		n = n.children[floor(n.children, key)].value
	}

	if e := &n.entries[floor(n.entries, key)]; e.key == key {
		return e.value, true
	}

	return nil, false
}

// First returns the value of the smallest key.
func (m Map[K, V]) First() (*V, bool) {
	if m.root == nil {
		return nil, false
	}

	return m.Get(m.root.minKey())
}

// Put returns a map in which key has the value.
func (m Map[K, V]) Put(key K, value *V) Map[K, V] {
	e := entry[K, V]{key, value}

	if m.root == nil {
		m.root, m.len = &node[K, V]{entries: []entry[K, V]{e}}, 1

		return m
	}

	root := m.root.editable(m.bulk)

	sibling, added := root.put(e)
	if sibling != nil {
		root = &node[K, V]{height: root.height + 1, children: []entry[K, node[K, V]]{root.link(), sibling.link()}}
	}

	m.root = root
	if added {
		m.len++
	}

	return m
}

// Delete returns a map without key.
func (m Map[K, V]) Delete(key K) Map[K, V] {
	if _, found := m.Get(key); !found {
		return m
	}

	m.root = m.root.without(key, m.bulk)
	m.len--

	for m.root != nil && len(m.root.children) == 1 {
		m.root = m.root.children[0].value
	}

	return m
}

// Values iterates over all values in ascending order of their keys.
func (m Map[K, V]) Values() iter.Seq[*V] {
	return func(yield func(*V) bool) {
		if m.root != nil {
			m.root.ascend(m.root.minKey(), func(_ K, value *V) bool { return yield(value) })
		}
	}
}

// Ascend visits the entries with keys of at least from, in ascending order, until visit returns false.
func (m Map[K, V]) Ascend(from K, visit func(K, *V) bool) {
	if m.root != nil {
		m.root.ascend(from, visit)
	}
}

// Descend visits the entries with keys of at most from, in descending order, until visit returns false.
func (m Map[K, V]) Descend(from K, visit func(K, *V) bool) {
	if m.root != nil {
		m.root.descend(from, visit)
	}
}
