package btree

import (
	"maps"
	"math/rand/v2"
	"slices"
	"testing"
)

const (
	seed     = 70
	keySpace = 3000 // enough for three levels
)

// version is a map and the contents that it must keep.
type version struct {
	tree Map[int, int]
	want map[int]*int
}

// edited changes a run of neighboring keys, so that whole nodes appear and disappear.
func (v version) edited(rng *rand.Rand) version {
	v.want = maps.Clone(v.want)

	if rng.IntN(2) == 0 {
		v.tree.BeginBulk()
	}

	first, deleting := rng.IntN(keySpace), rng.IntN(3) == 0

	for _, offset := range rng.Perm(1 << rng.IntN(13)) {
		key := (first + offset) % keySpace
		if deleting {
			v.tree = v.tree.Delete(key)
			delete(v.want, key)
		} else {
			v.want[key] = new(key)
			v.tree = v.tree.Put(key, v.want[key])
		}
	}

	v.tree.EndBulk()

	return v
}

func randomVersions(rng *rand.Rand) []version {
	versions := []version{{want: map[int]*int{}}}
	for i := range 200 {
		versions = append(versions, versions[i].edited(rng))
	}

	return versions
}

func keysWhere(matches func(key int) bool) (keys []int) {
	for key := range keySpace {
		if matches(key) {
			keys = append(keys, key)
		}
	}

	return keys
}

func visited(walk func(int, func(int, *int) bool), from, limit int) (keys []int) {
	walk(from, func(key int, _ *int) bool {
		keys = append(keys, key)

		return len(keys) < limit
	})

	return keys
}

func TestEveryVersionKeepsItsEntries(t *testing.T) {
	t.Parallel()

	for i, v := range randomVersions(rand.New(rand.NewPCG(seed, 0))) {
		for key := range keySpace {
			if got, found := v.tree.Get(key); got != v.want[key] || found != (got != nil) {
				t.Fatalf("seed %d, version %d: Get(%d) = %p, %t, want %p", seed, i, key, got, found, v.want[key])
			}
		}

		values := slices.Collect(v.tree.Values())
		if v.tree.Len() != len(v.want) || len(values) != len(v.want) {
			t.Fatalf("seed %d, version %d: Len = %d with %d values, want %d", seed, i, v.tree.Len(), len(values), len(v.want))
		}

		if first, found := v.tree.First(); found != (len(values) > 0) || found && first != values[0] {
			t.Fatalf("seed %d, version %d: First is not the first value", seed, i)
		}
	}
}

func TestIterationStartsAndStopsAnywhere(t *testing.T) {
	t.Parallel()

	rng := rand.New(rand.NewPCG(seed, 1))

	for i, v := range randomVersions(rng) {
		from, limit := rng.IntN(keySpace), 1+rng.IntN(keySpace/2)

		above := keysWhere(func(key int) bool { return key >= from && v.want[key] != nil })
		if got, want := visited(v.tree.Ascend, from, limit), above[:min(limit, len(above))]; !slices.Equal(got, want) {
			t.Fatalf("seed %d, version %d: Ascend(%d) = %v, want %v", seed, i, from, got, want)
		}

		below := keysWhere(func(key int) bool { return key <= from && v.want[key] != nil })
		slices.Reverse(below)

		if got, want := visited(v.tree.Descend, from, limit), below[:min(limit, len(below))]; !slices.Equal(got, want) {
			t.Fatalf("seed %d, version %d: Descend(%d) = %v, want %v", seed, i, from, got, want)
		}
	}
}

func TestChangedEqualsComparison(t *testing.T) {
	t.Parallel()

	rng := rand.New(rand.NewPCG(seed, 2))
	versions := randomVersions(rng)

	for i, newer := range versions {
		older := versions[max(0, i-rng.IntN(6))]
		first, last := rng.IntN(keySpace/2), keySpace-rng.IntN(keySpace/2)

		want := keysWhere(func(key int) bool { return first <= key && key <= last && newer.want[key] != older.want[key] })
		forward, backward := newer.tree.Changed(older.tree, first, last), older.tree.Changed(newer.tree, first, last)

		if !slices.Equal(forward, want) || !slices.Equal(backward, want) {
			t.Fatalf("seed %d, version %d: Changed = %v and %v, want %v", seed, i, forward, backward, want)
		}
	}
}
