package reports

import (
	"cmp"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"github.com/scrip-engine/scrip/internal/dev/suite"
)

func TestFirstSortedMatchesFullSort(t *testing.T) {
	t.Parallel()

	suite.Check(t, func(t *rapid.T) {
		rows := rapid.SliceOfNDistinct(rapid.Int(), 0, 100, rapid.ID).Draw(t, "rows")
		n := rapid.IntRange(0, len(rows)+1).Draw(t, "n")

		want := slices.Sorted(slices.Values(rows))[:min(n, len(rows))]
		if got := firstSorted(rows, n, cmp.Compare); !slices.Equal(got, want) {
			t.Fatalf("first %d = %v, want %v", n, got, want)
		}
	})
}
