package btree

import (
	"cmp"
	"iter"
	"unsafe"
)

// Map is a B+ tree of pointers. The zero value is empty. It is safe for concurrent use, except
// between BeginBulk and EndBulk.
//
// Map only converts pointers for an untyped tree. Keep its methods few and small: each is compiled
// for every instance, in every package whose types lead to the catalog (docs/adr/0032).
type Map[K cmp.Ordered, V any] struct{ tree tree[K] }

// BeginBulk lets Put and Delete reuse nodes until EndBulk. Meanwhile, only the newest version is valid,
// and it must not be updated while it is iterated. Versions from before the call stay valid.
func (m *Map[K, V]) BeginBulk() { m.tree.bulk = new(owner) }

// EndBulk makes the map persistent again.
func (m *Map[K, V]) EndBulk() { m.tree.bulk = nil }

// Len returns the number of entries.
func (m *Map[K, V]) Len() int { return m.tree.len }

// Get returns the value of key.
func (m *Map[K, V]) Get(key K) (*V, bool) {
	value, found := m.tree.get(key)

	return (*V)(value), found
}

// First returns the value of the smallest key.
func (m *Map[K, V]) First() (*V, bool) {
	value, found := m.tree.first()

	return (*V)(value), found
}

// Put returns a map in which key has the value.
func (m Map[K, V]) Put(key K, value *V) Map[K, V] {
	return Map[K, V]{m.tree.put(key, unsafe.Pointer(value))}
}

// Delete returns a map without key.
func (m Map[K, V]) Delete(key K) Map[K, V] { return Map[K, V]{m.tree.delete(key)} }

// Values iterates over all values in ascending order of their keys.
func (m *Map[K, V]) Values() iter.Seq[*V] {
	root := m.tree.root

	return func(yield func(*V) bool) {
		if root != nil {
			root.ascend(root.minKey(), func(_ K, value unsafe.Pointer) bool { return yield((*V)(value)) })
		}
	}
}

// Ascend visits the entries with keys of at least from, in ascending order, until visit returns false.
func (m *Map[K, V]) Ascend(from K, visit func(K, *V) bool) {
	m.tree.ascend(from, func(key K, value unsafe.Pointer) bool { return visit(key, (*V)(value)) })
}

// Descend visits the entries with keys of at most from, in descending order, until visit returns false.
func (m *Map[K, V]) Descend(from K, visit func(K, *V) bool) {
	m.tree.descend(from, func(key K, value unsafe.Pointer) bool { return visit(key, (*V)(value)) })
}

// Changed returns the keys from first to last that are in only one of two maps, or whose values are
// different pointers, in ascending order.
func (m *Map[K, V]) Changed(other Map[K, V], first, last K) []K {
	return m.tree.changed(other.tree, first, last)
}
