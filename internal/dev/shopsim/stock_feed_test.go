package shopsim

import (
	"slices"
	"strings"
	"testing"
)

func TestStockFeedIsOnlyInNewSimulations(t *testing.T) {
	t.Parallel()

	isFeed := func(op Operation) bool { return strings.HasSuffix(op.Path, feedProduct) }
	hasFeed := func(step Operation) bool { return slices.ContainsFunc(step.Extras, isFeed) }

	for _, test := range []struct {
		name     string
		workload Workload
		want     bool
	}{
		{"simulation", Generate(FirstGrocerSeed, 160), true},
		{"earlier seed", Generate(FirstGrocerSeed-1, 160), false},
		{"accountant", GenerateOrders(FirstGrocerSeed, 100), false},
	} {
		if got := slices.ContainsFunc(test.workload.Traffic, hasFeed); got != test.want {
			t.Errorf("%s: has a feed = %t, want %t", test.name, got, test.want)
		}
	}
}
