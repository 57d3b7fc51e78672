package owed

import (
	"math/rand/v2"
	"slices"
	"testing"
)

func TestReshareKeepsPricesAndTotals(t *testing.T) {
	t.Parallel()

	const steps = 4

	random := rand.New(rand.NewPCG(1, 2))

	// sums returns the price of each entry, the total of each step, and the payment.
	sums := func(entries []*Entry) []int64 {
		all := make([]int64, steps+1)

		for _, entry := range entries {
			parts := append(slices.Clone(entry.Steps), entry.Paid)
			if slices.Min(parts) < 0 {
				t.Fatalf("an entry has a negative part: %v", parts)
			}

			for i, amount := range parts {
				all[i] += amount
			}

			all = append(all, entry.From(0))
		}

		return all
	}

	for range 2000 {
		entries, step := make([]*Entry, 1+random.IntN(5)), random.IntN(steps)
		weights := make([]int64, len(entries))

		for i := range entries {
			entries[i] = &Entry{Paid: random.Int64N(50)}
			for range steps {
				entries[i].Steps = append(entries[i].Steps, random.Int64N(3)*random.Int64N(40))
			}

			weights[i] = random.Int64N(entries[i].From(step) + 1)
		}

		want := sums(entries)
		Reshare(entries, step, weights)

		if got := sums(entries); !slices.Equal(got, want) {
			t.Fatalf("sums after resharing step %d by %v = %v, want %v", step, weights, got, want)
		}
	}
}
