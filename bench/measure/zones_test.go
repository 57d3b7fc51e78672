package main

import (
	"errors"
	"io"
	"strings"
	"testing"
	"testing/iotest"
	"testing/synctest"
	"time"

	"github.com/scrip-engine/scrip/internal/workload/retailer"
)

// TestZones runs both faults and a checkout on real nodes, including the audit.
func TestZones(t *testing.T) {
	t.Parallel()

	r, err := retailer.New(retailer.Config{Seed: cartSeed, Scale: retailer.ScaleMin})
	if err != nil {
		t.Fatal(err)
	}

	z := zonesRun{
		comparison: comparison{commonFlags: commonFlags{dir: t.TempDir()}, rounds: 1, duration: time.Minute, requests: 6},
		retailer:   r,
		delays:     []time.Duration{time.Millisecond},
		workloads:  zonesWorkloads(r.Shop())[2:],
		faults:     leaderFaults,
		clusters:   []*zonedCluster{{name: systemScrip, binary: built(t)}},
	}
	if err := z.measureAll(t.Context()); err != nil {
		t.Fatal(err)
	}

	if loads, faults := len(z.report.Loads), len(z.report.Faults); loads != 2 || faults != 2 {
		t.Errorf("rows = %d loads and %d faults, want 2 of each", loads, faults)
	}
	if got := z.clusters[0].acks.Acknowledged; got != 24 {
		t.Errorf("checkouts = %d, want 24", got)
	}
	if z.clusters[0].delay.chunks.Load() == 0 {
		t.Error("the nodes bypassed their proxies")
	}
}

func TestZonesTablesAttributeEachTurn(t *testing.T) {
	t.Parallel()

	z := zonesRun{
		comparison: comparison{rounds: 3},
		delays:     []time.Duration{time.Millisecond, 10 * time.Millisecond},
		clusters:   []*zonedCluster{{name: systemScrip}, {name: systemBaseline}},
	}
	rates := map[string]float64{systemScrip: 2000, systemBaseline: 1000}

	rows, err := z.takeTurns("example", 1, func(c *zonedCluster, row *zonesRow, n int) error {
		delay := float64(time.Duration(c.delay.nominal.Load()).Milliseconds())
		row.Rounds = append(row.Rounds, round{Rate: rates[c.name] + float64(n), P50: 2 * delay, P99: 3 * delay, Delay: delay})
		row.Failovers = append(row.Failovers, float64(100*n))

		return nil
	})
	if err != nil {
		t.Fatal(err)
	}

	report := zonesReport{Loads: rows, Faults: rows}
	golden(t, "zones.md", report.tables())
}

func TestProxyDelaysOverlap(t *testing.T) {
	t.Parallel()

	synctest.Test(t, func(t *testing.T) { // on a fake clock
		const delay, sent = 10 * time.Millisecond, "one chunk for each byte"

		p := delayProxy{delay: new(linkDelay)}
		p.delay.set(delay)

		start := time.Now()
		received, dst := io.Pipe()
		done := make(chan error)
		go func() { done <- p.forward(dst, iotest.OneByteReader(strings.NewReader(sent))) }()

		got, err := io.ReadAll(received)
		if err := errors.Join(err, <-done); err != nil {
			t.Fatal(err)
		}

		if string(got) != sent {
			t.Errorf("received %q, want %q", got, sent)
		}
		if elapsed, mean := time.Since(start), p.delay.mean(); elapsed != delay || mean != delay {
			t.Errorf("elapsed = %v with a mean delay of %v, want %v for both", elapsed, mean, delay)
		}
	})
}
