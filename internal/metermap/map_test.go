package metermap

import (
	"testing"

	"github.com/scrip-engine/scrip/coupon"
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
