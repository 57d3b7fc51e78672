package owed

import (
	"math/rand/v2"
	"testing"
)

func TestSharesOfAReturnAddUpToItsPrice(t *testing.T) {
	t.Parallel()

	steps := []Kind{Discount, Discount, Card, Card}

	for seed := range uint64(2000) {
		random := rand.New(rand.NewPCG(seed, 0))
		count, price := 1+random.Int64N(9), random.Int64N(50)

		entry := Entry{Paid: count * price}
		for range steps {
			amount := random.Int64N(entry.Paid + 1)
			entry.Steps, entry.Paid = append(entry.Steps, amount), entry.Paid-amount
		}

		var before []int64

		for gone := range count + 1 {
			share := entry.share(steps, Fraction{gone, count})
			amounts := append(share.Steps, share.Paid)

			if got := Sum(amounts); got != gone*price {
				t.Fatalf("seed %d: shares of %d units = %d, want %d", seed, gone, got, gone*price)
			}

			if got, want := Sum(amounts[2:]), Prorate(entry.Paid+Sum(entry.Steps[2:]), gone, count); got != want {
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
