package reports

import (
	"cmp"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"github.com/scrip-engine/scrip/internal/dev/suite"
)

func TestLeadingRowsMatchFullSort(t *testing.T) {
	t.Parallel()

	suite.Check(t, func(t *rapid.T) {
		rows := rapid.SliceOfNDistinct(rapid.Int(), 0, 100, rapid.ID).Draw(t, "rows")
		n := rapid.IntRange(1, len(rows)+1).Draw(t, "n")

		leading := leadingRows[int]{limit: n, compare: cmp.Compare[int]}
		for _, row := range rows {
			leading.add(row)
		}

		want := slices.Sorted(slices.Values(rows))[:min(n, len(rows))]
		if got := leading.sorted(); !slices.Equal(got, want) {
			t.Fatalf("first %d = %v, want %v", n, got, want)
		}
	})
}
