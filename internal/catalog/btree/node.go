package btree

import (
	"cmp"
	"slices"
	"unsafe"
)

// width is the size at which a node splits. An update copies one node per level.
const width = 32

type entry[K cmp.Ordered, P comparable] struct {
	key   K
	value P
}

// node is never empty. Deletions do not merge nodes, so the height is logarithmic in the number of
// insertions.
type node[K cmp.Ordered] struct {
	height   int                        // 0 for a leaf
	entries  []entry[K, unsafe.Pointer] // of a leaf
	children []entry[K, *node[K]]       // of any other node, by their smallest keys
	owner    *owner
}

// floor returns the position of the last entry with a key of at most key, or 0 if there is none.
func floor[K cmp.Ordered, P comparable](entries []entry[K, P], key K) int {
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

func (n *node[K]) minKey() K {
	if n.height == 0 {
		return n.entries[0].key
	}

	return n.children[0].key
}

// link returns the entry for n in its parent.
func (n *node[K]) link() entry[K, *node[K]] { return entry[K, *node[K]]{n.minKey(), n} }

// editable returns n if it belongs to the bulk update, and otherwise a copy.
func (n *node[K]) editable(bulk *owner) *node[K] {
	if bulk != nil && n.owner == bulk {
		return n
	}

	return &node[K]{height: n.height, entries: slices.Clone(n.entries), children: slices.Clone(n.children), owner: bulk}
}

// put stores e below an editable node. If the node splits, it returns the new right sibling.
func (n *node[K]) put(e entry[K, unsafe.Pointer]) (sibling *node[K], added bool) {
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

	return &node[K]{height: n.height, children: moved, owner: n.owner}, added
}

func (n *node[K]) putInLeaf(e entry[K, unsafe.Pointer]) (sibling *node[K], added bool) {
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

	return &node[K]{entries: moved, owner: n.owner}, true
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
func (n *node[K]) without(key K, bulk *owner) *node[K] {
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

func (n *node[K]) ascend(from K, visit func(K, unsafe.Pointer) bool) bool {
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

func (n *node[K]) descend(from K, visit func(K, unsafe.Pointer) bool) bool {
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
