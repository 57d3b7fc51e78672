package main

import (
	"strings"
	"testing"
)

func TestFeaturesAreRelativeToTheCheckout(t *testing.T) {
	t.Parallel()

	table := relativeTable([]series{
		{Workload: "redemption", Rounds: []round{{Rate: 1000, CPU: 100, P99: 10}}},
		{Workload: "stacked", Rounds: []round{{Rate: 500, CPU: 250, P99: 15}}},
	})

	if want := "---: |\n| stacked | 0.50 | 2.50 | 1.50 |\n"; !strings.HasSuffix(table, want) {
		t.Errorf("table = %q, want it to end with %q", table, want)
	}
}
