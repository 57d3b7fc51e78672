package metermap

import (
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/dev/suite"
)

func TestMatchesBuiltInMap(t *testing.T) {
	t.Parallel()

	random := suite.Rand(t)

	var got Map[int]

	for _, names := range []uint64{1, slotsMin, 3, 2 * reusedSlotsMax, 10} {
		got.Reset()

		if !got.IsEmpty() {
			t.Fatal("not empty after Reset")
		}

		want := map[coupon.Hash]int{}

		for range 10 * names {
			name := coupon.Hash{Hi: random.Uint64N(names), Lo: random.Uint64N(2)}
			if value := got.Get(name); value != want[name] {
				t.Fatalf("value of %v = %d, want %d", name, value, want[name])
			}

			*got.Edit(name)++
			want[name]++
		}
	}
}

func TestCountersMatchBuiltInMap(t *testing.T) {
	t.Parallel()

	const names = 2000

	random := suite.Rand(t)
	randomName := func() coupon.Hash { return coupon.Hash{Hi: random.Uint64N(names), Lo: random.Uint64N(3)} }

	var got Counters

	want := map[coupon.Hash]int64{}

	for range 100 * names {
		name, amount := randomName(), random.Int64N(3)-1
		if random.IntN(3) == 0 {
			amount = -want[name]
		}

		if want[name] += amount; got.Add(name, amount) != want[name] {
			t.Fatalf("sum of %v = %d, want %d", name, got.Get(name), want[name])
		}

		if other := randomName(); got.Get(other) != want[other] {
			t.Fatalf("amount of %v = %d, want %d", other, got.Get(other), want[other])
		}
	}

	for name, amount := range want {
		got.Add(name, -amount)
	}

	if got.Len() != 0 {
		t.Errorf("%d counters remain after all were subtracted", got.Len())
	}
}
