package main

import (
	"math"
	"testing"
)

func TestSale(t *testing.T) {
	t.Parallel()

	for _, name := range []string{"redemption", "production"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()

			args := []string{"-scrip", built(t), "-dir", t.TempDir(), "-quick", "-workload", name, "-rate", "50"}

			hasControl := name == "redemption" && installedRedis(t)
			if !hasControl {
				args = append(args, "-control", "0")
			}

			s, err := newSaleRun(args)
			if err != nil {
				t.Fatal(err)
			}

			report, err := s.measure(t.Context())
			if err != nil {
				t.Fatal(err)
			}

			if got := len(report.Windows); got != 3 {
				t.Fatalf("windows = %d, want 3", got)
			}

			if got := len(report.Control.Windows); (got == 1) != hasControl {
				t.Errorf("windows of the control = %d, want one: %t", got, hasControl)
			}

			var requests, start float64
			for _, w := range report.Windows {
				requests += w.Rate * (w.End - start)
				start = w.End
			}

			// The arrivals are random, with a fixed seed.
			if offered := saleShare * 50 * s.duration.Seconds(); math.Abs(requests-offered) > offered/2 {
				t.Errorf("requests in all windows = %.0f, want about %.0f", requests, offered)
			}
		})
	}
}

func TestSaleRejectsInvalidFlags(t *testing.T) {
	t.Parallel()

	for _, flag := range []string{"-rate=-1", "-duration=0", "-duration=15s", "-control=15s", "-window=0", "-workload=refund"} {
		if _, err := newSaleRun([]string{"-dir", t.TempDir(), flag}); err == nil {
			t.Errorf("%s was accepted", flag)
		}
	}
}

func TestSaleSummary(t *testing.T) {
	t.Parallel()

	report := saleReport{
		Workload: "checkout", Sustained: 2000, Offered: 1400,
		saleResult: saleResult{
			Rejected: 0.0001, Background: background{Snapshots: 2, Segments: 7},
			Windows: []window{
				{Events: 1390, P50: 2, P99: 10, Max: 20, Lag: 0.1},
				{Events: 1300, P50: 5, P99: 30, Max: 250, WaitedP99: 18, Lag: 1.5},
				{Events: 1510, P50: 3, P99: 12, Max: 25, Lag: 0.2},
			},
		},
		Control: saleResult{Windows: []window{{P50: 4, P99: 24, Max: 40}}},
	}

	golden(t, "sale.md", report.markdown())
}
