package btree

import (
	"cmp"
	"slices"
	"unsafe"
)

func (t tree[K]) changed(other tree[K], first, last K) []K {
	if t.root == other.root {
		return nil
	}

	// Descend both trees level by level, and discard the nodes that they share.
	ours, ourHeight := t.top()
	theirs, theirHeight := other.top()

	for height := max(ourHeight, theirHeight); height > 0; height-- {
		ours, theirs = withoutShared(expand(ours, height, first, last), expand(theirs, height, first, last))
	}

	ourEntries, theirEntries := withoutShared(entriesOf(ours), entriesOf(theirs))

	var keys []K

	for _, e := range append(ourEntries, theirEntries...) {
		if first <= e.key && e.key <= last {
			keys = append(keys, e.key)
		}
	}

	slices.Sort(keys)

	return slices.Compact(keys)
}

func (t tree[K]) top() (level []entry[K, *node[K]], height int) {
	if t.root == nil {
		return nil, 0
	}

	return append(level, t.root.link()), t.root.height
}

// expand replaces the nodes of a height with their children that can have keys from first to last.
func expand[K cmp.Ordered](level []entry[K, *node[K]], height int, first, last K) (below []entry[K, *node[K]]) {
	for _, link := range level {
		if link.value.height < height {
			below = append(below, link)

			continue
		}

		children := link.value.children
		below = append(below, children[floor(children, first):floor(children, last)+1]...)
	}

	return below
}

func entriesOf[K cmp.Ordered](leaves []entry[K, *node[K]]) (entries []entry[K, unsafe.Pointer]) {
	for _, leaf := range leaves {
		entries = append(entries, leaf.value.entries...)
	}

	return entries
}

// withoutShared removes the entries that two sorted lists have in common, in place.
func withoutShared[K cmp.Ordered, P comparable](a, b []entry[K, P]) (onlyA, onlyB []entry[K, P]) {
	onlyA, onlyB = a[:0], b[:0]

	for len(a) > 0 && len(b) > 0 {
		switch {
		case a[0] == b[0]:
			a, b = a[1:], b[1:]
		case a[0].key <= b[0].key:
			onlyA, a = append(onlyA, a[0]), a[1:]
		default:
			onlyB, b = append(onlyB, b[0]), b[1:]
		}
	}

	return append(onlyA, a...), append(onlyB, b...)
}
