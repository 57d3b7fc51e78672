package promo

import (
	"math/rand/v2"
	"testing"
)

func TestSharesOfAReturnAddUpToItsPrice(t *testing.T) {
	t.Parallel()

	steps := []Step{{Discount: new(Discount)}, {Discount: new(Discount)}, {}, {}}

	for seed := range uint64(2000) {
		random := rand.New(rand.NewPCG(seed, 0))
		count, price := 1+random.Int64N(9), random.Int64N(50)

		entry := ledgerEntry{paid: count * price}
		for range steps {
			amount := random.Int64N(entry.paid + 1)
			entry.steps, entry.paid = append(entry.steps, amount), entry.paid-amount
		}

		var before []int64

		for gone := range count + 1 {
			share := entry.share(steps, gone, count)
			amounts := append(share.steps, share.paid)

			if got := sum(amounts); got != gone*price {
				t.Fatalf("seed %d: shares of %d units = %d, want %d", seed, gone, got, gone*price)
			}

			if got, want := sum(amounts[2:]), prorate(entry.paid+sum(entry.steps[2:]), gone, count); got != want {
				t.Fatalf("seed %d: refund of %d units = %d, want %d", seed, gone, got, want)
			}

			for i, amount := range amounts {
				if amount < at(before, i) {
					t.Fatalf("seed %d: shares = %v, want at least %v", seed, amounts, before)
				}
			}

			before = amounts
		}
	}
}
