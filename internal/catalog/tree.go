package catalog

import (
	"encoding/binary"
	"iter"
	"strings"

	"github.com/scrip-engine/scrip/internal/catalog/btree"
)

// The tables are persistent ordered maps. Views and snapshots are therefore a single pointer, and
// iteration is deterministic.
type (
	tree[V any]     = btree.Map[uint64, V]
	nameTree[V any] = btree.Map[string, V]
)

func key32(n uint32) uint64 { return uint64(n) }

// keyPair orders by group, such as a project, and then by ordinal.
func keyPair(group, ordinal uint32) uint64 { return uint64(group)<<32 | uint64(ordinal) }

// keyName is a project and a name in it. The fixed-length prefix comes first, so
// no name of one project can equal one of another.
func keyName(project uint32, name string) string {
	var prefix [4]byte

	binary.BigEndian.PutUint32(prefix[:], project)

	return string(prefix[:]) + name
}

// keyTime orders by time, and then by a number that makes the key unique.
func keyTime(at int64, number uint64) string {
	key := binary.BigEndian.AppendUint64(make([]byte, 0, 16), uint64(at))

	return string(binary.BigEndian.AppendUint64(key, number))
}

// inGroup iterates over one group of a tree whose keys come from keyPair.
func inGroup[V any](t tree[V], group uint32) iter.Seq[*V] {
	return func(yield func(*V) bool) {
		t.Ascend(keyPair(group, 0), func(key uint64, value *V) bool {
			return uint32(key>>32) == group && yield(value)
		})
	}
}

// withPrefix iterates over the entries whose keys begin with prefix.
func withPrefix[V any](t nameTree[V], prefix string) iter.Seq[*V] {
	return func(yield func(*V) bool) {
		t.Ascend(prefix, func(key string, value *V) bool {
			return strings.HasPrefix(key, prefix) && yield(value)
		})
	}
}
