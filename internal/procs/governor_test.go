package procs

import (
	"testing"
	"time"
)

func TestOnlyASerialLoadRunsOnOneP(t *testing.T) {
	t.Parallel()

	for _, c := range []struct {
		name             string
		serial, parallel int
		cpu              time.Duration
		narrow           bool
	}{
		{"one busy client", 500, 0, narrowCPUMax, true},
		{"sparse requests", 3, 0, upkeepCPUMax + 3*requestCPUMax, true},
		{"background work", 3, 0, upkeepCPUMax + 3*requestCPUMax + 1, false},
		{"saturated", 500, 0, narrowCPUMax + 1, false},
		{"overlapping requests", 500, 2, time.Millisecond, false},
		{"idle", 0, 0, time.Microsecond, true},
		{"unknown CPU time", 500, 0, 0, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			g := NewGovernor()
			for i := 1; i <= calmPeriods; i++ {
				g.Observe(true)
				g.endPeriod(time.Millisecond)
				if g.isNarrow() != (i == calmPeriods) {
					t.Fatalf("narrow = %t after %d calm periods", g.isNarrow(), i)
				}
			}

			for i := range c.serial + c.parallel {
				g.Observe(i < c.serial)
			}
			if want := min(c.parallel, 1); len(g.widen) != want {
				t.Errorf("signals = %d, want %d", len(g.widen), want)
			}

			g.endPeriod(c.cpu)
			if g.isNarrow() != c.narrow {
				t.Errorf("narrow = %t, want %t", g.isNarrow(), c.narrow)
			}
		})
	}
}
