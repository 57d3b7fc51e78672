package main

import (
	"slices"
	"strings"
	"testing"
)

// TestRecovery runs every step that the build supports, each of which verifies an old order.
func TestRecovery(t *testing.T) {
	t.Parallel()

	r, err := newRecoveryRun([]string{"-scrip", built(t), "-dir", t.TempDir(), "-orders", "25000", "-budget", "16MiB", "-rounds", "1"})
	if err != nil {
		t.Fatal(err)
	}

	report, err := r.measure(t.Context())
	if err != nil {
		t.Fatal(err)
	}

	shop := report.shop(buildCurrent, 25000)
	skipped := map[string]bool{stepNonVoter: !shop.build.hasArchiveCache, stepOnDemand: !shop.build.hasOnDemand}

	for _, step := range recoverySteps {
		costs := shop.Steps[step]
		measured := len(costs) == 1 && costs[0].CPU > 0 && costs[0].PeakResident > 0 && costs[0].Size.Views > 0

		if measured == skipped[step] {
			t.Errorf("%s: costs = %v, want them measured = %t", step, costs, !skipped[step])
		}
	}
}

func TestRecoveryRatios(t *testing.T) {
	t.Parallel()

	shop := func(build string, orders int64, cpu map[string][]float64) *soldShop {
		s := &soldShop{Build: build, Orders: orders, Size: storedBytes{Archive: orders}, Steps: map[string][]recoveryCost{}}
		for step, rounds := range cpu {
			for _, seconds := range rounds {
				s.Steps[step] = append(s.Steps[step], recoveryCost{CPU: seconds})
			}
		}

		return s
	}

	report := newRecoveryReport([]*soldShop{
		shop(buildCurrent, 1000, map[string][]float64{stepJoin: {1, 1, 1}, stepNonVoter: {2, 4, 1}}),
		shop(buildBaseline, 1000, map[string][]float64{stepJoin: {5, 5, 5}}),
		shop(buildCurrent, 9000, map[string][]float64{stepJoin: {10, 40, 30}, stepRestore: {6, 6, 6}, stepNonVoter: {4, 4, 4}}),
		shop(buildBaseline, 9000, map[string][]float64{stepJoin: {100, 200, 100}, stepRestore: {12, 12, 12}}),
	})

	text := report.markdown() + goalsText(report.Goals)
	for _, want := range []string{
		"| 9,000 | join of a voter | 30 | 0 | 0 | 0.20 |",
		"restore ÷ baseline, at 9,000 orders: 0.50, goal ≤ 0.25: not reached",
		"with a cache, at 9,000 ÷ at 1,000 orders: 2, goal ≤ 3: reached",
		"on demand, at 9,000 ÷ at 1,000 orders: -, goal ≤ 3: not measured",
		"baseline does not support a restore on demand",
	} {
		if !strings.Contains(text, want) {
			t.Errorf("the report lacks %q:\n%s", want, text)
		}
	}
}

func TestParseOrderCounts(t *testing.T) {
	t.Parallel()

	for list, want := range map[string][]int64{
		"5000,1000,5000": {1000, 5000},
		"":               nil,
		"0":              nil,
		"1500":           nil,
		"1000,many":      nil,
	} {
		got, err := parseOrderCounts(list)
		if !slices.Equal(got, want) || (err == nil) != (want != nil) {
			t.Errorf("parseOrderCounts(%q) = %v, %v, want %v", list, got, err, want)
		}
	}
}

func TestDefinesFlag(t *testing.T) {
	t.Parallel()

	const help = `Flags:
  -o, --output="text"    Output format.
      --data=DIR         Data directory. It is incomplete with
                         --on-demand or --archive-cache.
      --no-vote          Run as a non-voting node.
`

	for flag, want := range map[string]bool{"--output": true, "--data": true, "--no-vote": true, "--no": false, "--on-demand": false} {
		if got := definesFlag([]byte(help), flag); got != want {
			t.Errorf("definesFlag(%s) = %t, want %t", flag, got, want)
		}
	}
}
