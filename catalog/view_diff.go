package catalog

import (
	"encoding/binary"
	"math"
	"slices"
)

// The Changed methods return the ordinals of a project's objects that were created, updated or
// deleted between two views, in ascending order. Either view may be the newer one, and the zero View
// is empty. Views share their unchanged subtrees, so the cost depends on the number of changes.

// ChangedCampaigns returns the ordinals of the campaigns that differ between v and other.
func (v View) ChangedCampaigns(other View, project uint32) []uint32 {
	return v.orEmpty().liveCampaigns.appendChanged(nil, other.orEmpty().liveCampaigns, key32(project))
}

// ChangedRules returns the ordinals of the validation rules that differ between v and other.
func (v View) ChangedRules(other View, project uint32) []uint32 {
	return v.orEmpty().liveRules.appendChanged(nil, other.orEmpty().liveRules, key32(project))
}

// ChangedDocuments returns the ordinals of the documents of a kind that differ between v and other.
func (v View) ChangedDocuments(other View, project uint32, kind DocumentKind) []uint32 {
	group := key32(documentGroup(project, kind))

	return v.orEmpty().documentLists.appendChanged(nil, other.orEmpty().documentLists, group)
}

func (v View) orEmpty() *root {
	if v.r == nil {
		return newRoot()
	}

	return v.r
}

// appendChanged compares the entries under a prefix in two trees whose keys come from keyPair. It
// appends the second half of each key whose value differs.
func (t tree[V]) appendChanged(dst []uint32, other tree[V], prefix []byte) []uint32 {
	const keyBytes = 8

	if len(prefix) == keyBytes {
		ours, _ := t.at(prefix)
		if theirs, _ := other.at(prefix); ours != theirs {
			dst = append(dst, binary.BigEndian.Uint32(prefix[keyBytes/2:]))
		}

		return dst
	}

	if t.sharesSubtree(other, prefix) {
		return dst
	}

	longer := append(slices.Clip(prefix), 0)
	for next := range math.MaxUint8 + 1 {
		longer[len(prefix)] = byte(next)
		dst = t.appendChanged(dst, other, longer)
	}

	return dst
}

// sharesSubtree reports whether the entries under a prefix are in one shared node, or absent from
// both trees. Every node has its own watch channel, which therefore identifies it.
func (t tree[V]) sharesSubtree(other tree[V], prefix []byte) bool {
	ours, theirs := t.t.Root().Iterator(), other.t.Root().Iterator()
	if ours.SeekPrefixWatch(prefix) == theirs.SeekPrefixWatch(prefix) {
		return true
	}

	_, _, inOurs := ours.Next()
	_, _, inTheirs := theirs.Next()

	return !inOurs && !inTheirs
}
