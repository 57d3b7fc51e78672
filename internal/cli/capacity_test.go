package cli

import (
	"encoding/json"
	"testing"

	"github.com/scrip-engine/scrip/engine"
)

// The measured sizes are those of docs/operations/capacity.md.
func TestCapacityPredictsTheMeasuredRun(t *testing.T) {
	r := call(t, "capacity", "--rate", "6.944", "--days", "1", "--codes", "1", "--customers", "20000", "--lines", "3", "-o", "json")
	var got engine.CapacityAnswer
	if err := json.Unmarshal([]byte(r.out), &got); err != nil {
		t.Fatal(err, r)
	}

	for part, size := range map[string]struct{ predicted, measured int64 }{
		"history": {got.HistoryDay, 228 << 20},
		"views":   {got.ViewsDay, 115 << 20},
		"total":   {got.DiskUsed, 681 << 20},
	} {
		if size.predicted < size.measured*3/4 || size.predicted > size.measured*5/4 {
			t.Errorf("%s = %d MiB, want %d ± 25%%", part, size.predicted>>20, size.measured>>20)
		}
	}
}

func TestEstimatesAreRoundedUp(t *testing.T) {
	for bytes, want := range map[int64]string{0: "0", 45: "45B", 86 << 20: "86MiB", 2<<40 - 1: "2048GiB", 20<<40 + 1: "21TiB"} {
		if got := formatEstimate(bytes); got != want {
			t.Errorf("formatEstimate(%d) = %s, want %s", bytes, got, want)
		}
	}
}
