package btree

import (
	"cmp"
	"unsafe"
)

// tree implements Map for all types of values.
type tree[K cmp.Ordered] struct {
	root *node[K]
	len  int
	bulk *owner
}

// owner identifies the nodes that one bulk update has created, and may therefore modify.
type owner struct{ _ byte }

func (t *tree[K]) get(key K) (unsafe.Pointer, bool) {
	n := t.root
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

func (t *tree[K]) first() (unsafe.Pointer, bool) {
	if t.root == nil {
		return nil, false
	}

	return t.get(t.root.minKey())
}

func (t tree[K]) put(key K, value unsafe.Pointer) tree[K] {
	e := entry[K, unsafe.Pointer]{key, value}

	if t.root == nil {
		t.root, t.len = &node[K]{entries: []entry[K, unsafe.Pointer]{e}}, 1

		return t
	}

	root := t.root.editable(t.bulk)

	sibling, added := root.put(e)
	if sibling != nil {
		root = &node[K]{height: root.height + 1, children: []entry[K, *node[K]]{root.link(), sibling.link()}}
	}

	t.root = root
	if added {
		t.len++
	}

	return t
}

func (t tree[K]) delete(key K) tree[K] {
	if _, found := t.get(key); !found {
		return t
	}

	t.root = t.root.without(key, t.bulk)
	t.len--

	for t.root != nil && len(t.root.children) == 1 {
		t.root = t.root.children[0].value
	}

	return t
}

func (t *tree[K]) ascend(from K, visit func(K, unsafe.Pointer) bool) {
	if t.root != nil {
		t.root.ascend(from, visit)
	}
}

func (t *tree[K]) descend(from K, visit func(K, unsafe.Pointer) bool) {
	if t.root != nil {
		t.root.descend(from, visit)
	}
}
