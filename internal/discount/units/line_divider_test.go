package units

import (
	"math/rand/v2"
	"slices"
	"testing"
)

func TestLineDividerAgreesWithSpread(t *testing.T) {
	t.Parallel()

	var divider LineDivider

	for seed := range uint64(5000) {
		random := rand.New(rand.NewPCG(seed, 0))
		lines, coin := 1+random.IntN(12), []int64{1, 5}[random.IntN(2)]

		var runs Runs

		for line := range lines {
			run := Run{Span: Span{Line: line}, Article: random.IntN(lines)}
			run.Product = run.Article / 2

			for range random.IntN(3) {
				run.First, run.Count, run.Price = run.End(), 1+random.Int64N(4), coin*random.Int64N(6)+random.Int64N(20)/19
				runs = append(runs, run)
			}
		}

		total := random.Int64N(runs.Cost() + 3)

		want := make([]int64, lines)
		for _, run := range slices.Clone(runs).Spread(total, coin) {
			want[run.Line] += run.Count * run.Off
		}

		if got := divider.Divide(runs, lines, total, coin); !slices.Equal(got, want) {
			t.Fatalf("seed %d: shares = %v, want %v", seed, got, want)
		}
	}
}
