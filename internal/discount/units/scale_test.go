package units

import (
	"slices"
	"testing"

	"pgregory.net/rapid"

	"github.com/scrip-engine/scrip/internal/dev/suite"
)

func TestSpreadRoundsArticlesBeforeUnits(t *testing.T) {
	t.Parallel()

	runs := Runs{
		{Span: Span{Line: 0, Count: 100}, Price: 25},
		{Span: Span{Line: 1, Count: 100}, Price: 35, Product: 1, Article: 1},
	}

	var got []int64
	for line := range runs.Spread(600, 1).Sort(ByPosition).Groups(SameLine) {
		got = append(got, line.Off())
	}

	if want := []int64{250, 350}; !slices.Equal(got, want) {
		t.Errorf("shares = %v, want %v", got, want)
	}
}

func TestSpreadIsExact(t *testing.T) {
	t.Parallel()

	suite.Check(t, func(t *rapid.T) {
		var runs Runs
		for line := range rapid.IntRange(1, 12).Draw(t, "lines") {
			runs = append(runs, Run{
				Span:    Span{Line: line, Count: rapid.Int64Range(1, 1e6).Draw(t, "count")},
				Article: rapid.IntRange(0, 3).Draw(t, "article"),
				Price:   rapid.Int64Range(0, 1e6).Draw(t, "price"),
			})
		}

		total := rapid.Int64Range(0, runs.Cost()).Draw(t, "total")
		spread := slices.Clone(runs).Spread(total, rapid.SampledFrom([]int64{1, 5}).Draw(t, "coin"))

		if spread.Off() != total {
			t.Fatalf("sum of shares = %d, want %d", spread.Off(), total)
		}

		if spread.Count() != runs.Count() || !slices.Equal(spread.Set(), runs.Set()) {
			t.Fatalf("units = %v, want %v", spread.Set(), runs.Set())
		}

		if len(spread) > 2*len(runs) {
			t.Fatalf("%d runs became %d, want at most one split per line", len(runs), len(spread))
		}

		for _, run := range spread {
			if run.Off < 0 || run.Off > run.Price {
				t.Fatalf("share = %d, want 0 to the price %d", run.Off, run.Price)
			}
		}
	})
}
