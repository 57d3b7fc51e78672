package cli

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine"
)

// estimate runs scrip capacity.
func estimate(t *testing.T, flags string) (answer engine.CapacityAnswer) {
	t.Helper()

	r := call(t, strings.Fields("capacity -o json "+flags)...)
	if err := json.Unmarshal([]byte(r.out), &answer); err != nil {
		t.Fatal(err, r)
	}

	return answer
}

// The sizes were measured after 600,000 checkouts of scrip bench orders, with a budget of 86 MiB. Its
// archive of 228 MiB is scaled by 0.31, the compression of checkouts with three lines of a real order file.
func TestCapacityPredictsTheMeasuredRun(t *testing.T) {
	got := estimate(t, "--rate 6.944 --days 1 --codes 1 --customers 20000 --lines 3")

	for part, size := range map[string]struct{ predicted, measured int64 }{
		"history": {got.HistoryDay, 71 << 20},
		"views":   {got.ViewsDay, 115 << 20},
		"total":   {got.DiskUsed, (681 - 228 + 71) << 20},
	} {
		if size.predicted < size.measured*3/4 || size.predicted > size.measured*5/4 {
			t.Errorf("%s = %d MiB, want %d ± 25%%", part, size.predicted>>20, size.measured>>20)
		}
	}
}

// An order of scrip bench shop --production takes 4,098 bytes in a compressed archive.
func TestCapacityPredictsAProductionOrder(t *testing.T) {
	const orders, measured = 86400, 4098

	got := estimate(t, "--rate 1 --codes 0 --lines 20 --matching-promotions 16").HistoryDay / orders
	if got < measured || got > measured*5/4 {
		t.Errorf("archive per order = %d bytes, want %d to 25%% more", got, measured)
	}
}

// The size was measured by make bench-retailer with -weeks 43. About 750 MiB were its archive, which
// compression reduces to 0.43.
func TestCapacityPredictsTheRetailersDisk(t *testing.T) {
	const measured = 1847 - 750 + 323

	got := estimate(t, `--rate 0.00318 --days 301 --codes 0 --cards 1001 --customers 37563 --lines 20
		--products 500000 --live-promotions 2000 --ended-promotions 86000 --matching-promotions 16`).DiskUsed >> 20
	if got < measured*3/4 || got > measured*5/4 {
		t.Errorf("disk = %d MiB, want %d ± 25%%", got, measured)
	}
}

// The figures were measured by make bench-retailer.
func TestCapacityPredictsTheRetailer(t *testing.T) {
	got := estimate(t, `--rate 0.00318 --days 1092 --codes 0 --cards 1001 --customers 110000 --lines 20
		--products 500000 --live-promotions 2000 --ended-promotions 312000 --matching-promotions 16`)

	for part, c := range map[string]struct{ predicted, measured int64 }{
		"peak memory in MiB": {got.MinResident >> 20, 2600},
		"restart in seconds": {got.RestartSeconds, 20},
	} {
		if c.predicted < c.measured || c.predicted > c.measured*5/4 {
			t.Errorf("%s = %d, want %d to 25%% more", part, c.predicted, c.measured)
		}
	}
}

func TestCapacityRejectsNegativeCatalogSizes(t *testing.T) {
	for _, flag := range []string{"--products", "--live-promotions", "--ended-promotions", "--matching-promotions", "--price-list-rows"} {
		if r := call(t, "capacity", "--rate", "1", "--codes", "0", flag+"=-1"); !strings.Contains(r.err, "negative") {
			t.Errorf("%s=-1: error = %q, want one about a negative value", flag, r.err)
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

func TestCapacityWarnsAboveALimit(t *testing.T) {
	for size, want := range map[string]bool{
		"--products=1000000": false, "--products=1000001": true,
		"--live-promotions=100000": false, "--live-promotions=100001": true,
		"--price-list-rows=20000": false, "--price-list-rows=20001": true,
	} {
		r := call(t, "capacity", "--rate", "1", "--codes", "0", size)
		if got := strings.Contains(r.err, "at most"); got != want || r.code != 0 {
			t.Errorf("%s: warning = %t with exit code %d, want %t", size, got, r.code, want)
		}
	}
}

// The sizes were measured as the growth of scrip_shard_permanent_bytes.
func TestCapacityCountsAssignmentsAndMembers(t *testing.T) {
	const n = 1_000_000

	for flags, measured := range map[string]float64{
		"--codes 1000000 --assigned-codes 1000000":                           205,
		"--codes 0 --customers 1000000 --members 1000000":                    536,
		"--codes 0 --retired-codes 1000000 --retired-assigned-codes 1000000": 1.2,
	} {
		answer := estimate(t, "--rate 0 "+flags)
		if each := float64(answer.Codes+answer.Customers) / n; each < 0.9*measured || each > 1.1*measured+1 {
			t.Errorf("%s: %.1f bytes each, want about %v", flags, each, measured)
		}
	}
}

func TestCapacityRejectsAPartAboveItsWhole(t *testing.T) {
	for _, flag := range []string{"--assigned-codes", "--retired-assigned-codes", "--members"} {
		r := call(t, strings.Fields("capacity --rate 1 --codes 1 --retired-codes 1 --customers 1 "+flag+" 2")...)
		if r.code != 2 || !strings.Contains(r.err, flag) {
			t.Errorf("%s: exit code %d with %q, want 2 and the flag", flag, r.code, r.err)
		}
	}
}
