package invertedindex

import (
	"maps"
	"slices"
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/suite"
)

func TestForksAreIndependent(t *testing.T) {
	type version struct {
		table Table
		ids   map[Key][]uint32
	}

	rng := suite.Rand(t)
	versions := []version{{NewTable(), map[Key][]uint32{}}}

	// The keys share a few pages.
	keys := make([]Key, 40)
	for i := range keys {
		keys[i] = Key(i*tablePages + i%3)
	}

	for range 200 {
		base := versions[len(versions)-1-rng.IntN(min(len(versions), 3))]
		next := version{base.table.Fork(), maps.Clone(base.ids)}

		for range 5 {
			k, id := keys[rng.IntN(len(keys))], rng.Uint32N(4)
			next.ids[k] = slices.DeleteFunc(slices.Clone(next.ids[k]), func(other uint32) bool { return other == id })

			if rng.IntN(3) == 0 {
				next.table.Remove([]Key{k}, id)
				continue
			}

			next.table.Add([]Key{k}, id)
			next.ids[k] = Distinct(append(next.ids[k], id))
		}

		versions = append(versions, next)
	}

	for i, v := range versions {
		for _, k := range keys {
			if got := v.table.AppendIDs(nil, k); !slices.Equal(got, v.ids[k]) || v.table.Has(k) != (len(got) > 0) {
				t.Fatalf("version %d: IDs of %d = %v, want %v", i, k, got, v.ids[k])
			}
		}
	}
}
