package invertedindex

import (
	"cmp"
	"slices"

	"github.com/cespare/xxhash/v2"

	"github.com/scrip-engine/scrip/internal/discount"
)

// Key is the hash of a discount.LineKey. A collision can only add a candidate.
type Key uint64

// Keys that are not hashes.
const (
	Always   Key = iota + 1 // for offers and collections without needs
	NoEffect                // a cart on which offers without effect apply
	AnyField                // something tests a field of lines
)

// NameKey returns the key of an ID, a collection's name or a field's name.
func NameKey(name string) Key { return Key(xxhash.Sum64String(name)) }

// BytesKey is NameKey for a name in a buffer.
func BytesKey(name []byte) Key { return Key(xxhash.Sum64(name)) }

func keyOf(k discount.LineKey) Key {
	const oddMultiplier = 0x9e3779b97f4a7c15

	if k.Field == "" {
		return NameKey(k.Value)
	}

	return NameKey(k.Field)*oddMultiplier + NameKey(k.Value)
}

// AppendValueKeys appends the keys of a field's JSON value.
func AppendValueKeys(dst []Key, field string, value []byte) []Key {
	for _, k := range discount.AppendLineKeys(nil, field, value) {
		dst = append(dst, keyOf(k))
	}

	return dst
}

// Need is a hashed discount.LineNeed.
type Need []Key

// HashNeeds also returns the keys under which to register the fields that the needs test.
func HashNeeds(lineNeeds []discount.LineNeed) (needs []Need, fields []Key) {
	for _, lineNeed := range lineNeeds {
		hashed := make(Need, 0, len(lineNeed))

		for _, k := range lineNeed {
			hashed = append(hashed, keyOf(k))
			if k.Field != "" {
				fields = append(fields, AnyField, NameKey(k.Field))
			}
		}

		needs = append(needs, Distinct(hashed))
	}

	return needs, Distinct(fields)
}

// Distinct sorts values and removes duplicates, in place.
func Distinct[S ~[]E, E cmp.Ordered](values S) S {
	slices.Sort(values)

	return slices.Compact(values)
}
