package catalog

import (
	"math/rand/v2"
	"slices"
	"testing"
)

func TestChangedDocumentsEqualsComparison(t *testing.T) {
	const seed = 57

	rng := rand.New(rand.NewPCG(seed, 0))
	ordinals := []uint32{1, 2, 3, 255, 256, 257, 700, 65_535, 65_536, 70_000, 1 << 24, 1<<24 + 1}
	views := []View{{}}

	tierIn := func(v View, ordinal uint32) *Document {
		d, _ := v.orEmpty().documentLists.Get(keyPair(documentGroup(1, DocumentTier), ordinal))
		return d
	}

	for step := range 300 {
		next := *views[step].orEmpty()
		ordinal := ordinals[rng.IntN(len(ordinals))]

		if old := (View{&next}).Document(ordinal); old != nil && rng.IntN(2) == 0 {
			next.dropDocument(old)
		} else {
			next.putDocument(old, &Document{Ordinal: ordinal, Project: 1 + rng.Uint32N(2), Kind: DocumentTier + DocumentKind(rng.IntN(2))})
		}

		newer, older := View{&next}, views[max(step-rng.IntN(12), 0)]
		views = append(views, newer)

		want := slices.DeleteFunc(slices.Clone(ordinals), func(n uint32) bool { return tierIn(newer, n) == tierIn(older, n) })
		forward, backward := newer.ChangedDocuments(older, 1, DocumentTier), older.ChangedDocuments(newer, 1, DocumentTier)

		if !slices.Equal(forward, want) || !slices.Equal(backward, want) {
			t.Fatalf("seed %d, step %d: changed = %v and %v, want %v", seed, step, forward, backward, want)
		}
	}
}
