package units

import (
	"math/rand/v2"
	"slices"
	"testing"
)

func TestNthLargestEqualsSorting(t *testing.T) {
	t.Parallel()

	rng := rand.New(rand.NewPCG(1, 0))

	for range 2000 {
		values, limit := make([]int64, 1+rng.IntN(40)), 1+rng.Int64N(50)
		for i := range values {
			values[i] = rng.Int64N(limit)
		}

		n := 1 + rng.IntN(len(values))
		want := slices.Sorted(slices.Values(values))[len(values)-n]

		if got := nthLargest(slices.Clone(values), n); got != want {
			t.Fatalf("nthLargest(%v, %d) = %d, want %d", values, n, got, want)
		}
	}
}
