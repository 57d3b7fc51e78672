package btree

import (
	"cmp"
	"slices"
)

// width is the size at which a node splits. An update copies one node per level.
const width = 32

type entry[K cmp.Ordered, V any] struct {
	key   K
	value *V
}

// node is never empty. Deletions do not merge nodes, so the height is logarithmic in the number of
// insertions.
type node[K cmp.Ordered, V any] struct {
	height   int                    // 0 for a leaf
	entries  []entry[K, V]          // of a leaf
	children []entry[K, node[K, V]] // of any other node, by their smallest keys
	owner    *owner
}

// floor returns the position of the last entry with a key of at most key, or 0 if there is none.
func floor[K cmp.Ordered, V any](entries []entry[K, V], key K) int {
	low, high := 0, len(entries)

	for high-low > 1 {
		middle := int(uint(low+high) >> 1)
		if entries[middle].key <= key {
			low = middle
		} else {
			high = middle
		}
	}

	return low
}

func (n *node[K, V]) minKey() K {
	if n.height == 0 {
		return n.entries[0].key
	}

	return n.children[0].key
}

// link returns the entry for n in its parent.
func (n *node[K, V]) link() entry[K, node[K, V]] { return entry[K, node[K, V]]{n.minKey(), n} }

// editable returns n if it belongs to the bulk update, and otherwise a copy.
func (n *node[K, V]) editable(bulk *owner) *node[K, V] {
	if bulk != nil && n.owner == bulk {
		return n
	}

	return &node[K, V]{height: n.height, entries: slices.Clone(n.entries), children: slices.Clone(n.children), owner: bulk}
}

// put stores e below an editable node. If the node splits, it returns the new right sibling.
func (n *node[K, V]) put(e entry[K, V]) (sibling *node[K, V], added bool) {
	if n.height == 0 {
		return n.putInLeaf(e)
	}

	at := floor(n.children, e.key)
	child := n.children[at].value.editable(n.owner)
	split, added := child.put(e)
	n.children[at] = child.link()

	if split == nil {
		return nil, added
	}

	kept, moved := insert(n.children, at+1, split.link())
	n.children = kept

	if moved == nil {
		return nil, added
	}

	return &node[K, V]{height: n.height, children: moved, owner: n.owner}, added
}

func (n *node[K, V]) putInLeaf(e entry[K, V]) (sibling *node[K, V], added bool) {
	at := floor(n.entries, e.key)
	if n.entries[at].key == e.key {
		n.entries[at] = e

		return nil, false
	}

	if n.entries[at].key < e.key {
		at++
	}

	kept, moved := insert(n.entries, at, e)
	n.entries = kept

	if moved == nil {
		return nil, true
	}

	return &node[K, V]{entries: moved, owner: n.owner}, true
}

// insert adds an item to a node's list, and splits a full list in halves.
func insert[T any](list []T, at int, item T) (kept, moved []T) {
	if len(list) == cap(list) {
		const growth = width / 8 // doubling would leave a third of the memory unused

		list = append(make([]T, 0, len(list)+growth), list...)
	}

	list = slices.Insert(list, at, item)
	if len(list) < width {
		return list, nil
	}

	return slices.Clone(list[:width/2]), slices.Clone(list[width/2:])
}

// without returns the node without a key that it has, or nil if that was its only one.
func (n *node[K, V]) without(key K, bulk *owner) *node[K, V] {
	n = n.editable(bulk)

	if n.height == 0 {
		at := floor(n.entries, key)
		n.entries = slices.Delete(n.entries, at, at+1)
	} else {
		at := floor(n.children, key)
		if child := n.children[at].value.without(key, bulk); child != nil {
			n.children[at] = child.link()
		} else {
			n.children = slices.Delete(n.children, at, at+1)
		}
	}

	if len(n.entries)+len(n.children) == 0 {
		return nil
	}

	return n
}

func (n *node[K, V]) ascend(from K, visit func(K, *V) bool) bool {
	for _, child := range n.children[floor(n.children, from):] {
		if !child.value.ascend(from, visit) {
			return false
		}
	}

	for _, e := range n.entries[floor(n.entries, from):] {
		if e.key >= from && !visit(e.key, e.value) {
			return false
		}
	}

	return true
}

func (n *node[K, V]) descend(from K, visit func(K, *V) bool) bool {
	for _, child := range slices.Backward(n.children) {
		if child.key <= from && !child.value.descend(from, visit) {
			return false
		}
	}

	for _, e := range slices.Backward(n.entries) {
		if e.key <= from && !visit(e.key, e.value) {
			return false
		}
	}

	return true
}
