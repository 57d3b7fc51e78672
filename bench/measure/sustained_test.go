package main

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/bench"
	"github.com/scrip-engine/scrip/internal/workload/retailer"
	"github.com/scrip-engine/scrip/internal/workload/shopload"
)

func startTarget(t *testing.T, s system, w *workload) *target {
	t.Helper()

	dir, started := t.TempDir(), new(target)
	t.Cleanup(func() {
		if err := started.close(); err != nil {
			t.Error(err)
		}
	})

	if err := started.startIn(t.Context(), dir, s, w); err != nil {
		t.Fatal(err)
	}

	return started
}

// fakeMetrics has the metrics of progress. Its arguments are snapshots, segments, unindexed records and
// the lag of points.
const fakeMetrics = `scrip_raftstore_cut_seconds_count{group="shard-0"} 0
scrip_raftstore_image_seconds_count{group="catalog"} 9
scrip_raftstore_image_seconds_count{group="shard-0"} %d
scrip_engine_seal_seconds_count %d
go_gc_duration_seconds_count 0
go_memstats_alloc_bytes_total 0
scrip_views_lag_records{shard="0"} %d
scrip_views_lag_seconds{shard="0"} 0
scrip_engine_consumer_lag_seconds{consumer="automations"} 0
scrip_engine_consumer_lag_seconds{consumer="earnings"} %g
scrip_engine_webhook_lag_seconds 0
`

var tenRequests = bench.PeerLoad{Load: bench.Load{Duration: time.Minute, Requests: 10}}

func TestWarmUpWaitsForASnapshotAndArchiving(t *testing.T) {
	t.Parallel()

	w := sustainedRedemption()
	server := startTarget(t, scripSystem(systemScrip, built(t)), &w)

	// After the first reading, the first step causes a snapshot and the third a segment.
	var readings atomic.Int64

	ops := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		steps := readings.Add(1) - 1
		fmt.Fprintf(w, fakeMetrics, min(steps, 1), steps/3, 0, 0.0)
	}))
	defer ops.Close()
	server.nodes[0].opsURL = ops.URL

	if _, err := server.warmUp(t.Context(), &w, tenRequests, warmUpMax); err != nil {
		t.Fatal(err)
	}
	if got := server.acks.Acknowledged; got != 30 {
		t.Errorf("redemptions = %d, want 30", got)
	}
}

func TestWarmUpFailsWithoutSnapshotsAndArchiving(t *testing.T) {
	t.Parallel()

	w := sustainedRedemption()
	server := startTarget(t, scripSystem(systemScrip, built(t), "--memory-budget", sustainedBudget), &w)

	_, err := server.warmUp(t.Context(), &w, tenRequests, 0)
	if err == nil || !strings.Contains(err.Error(), "0 snapshots and 0 archived segments") {
		t.Errorf("error = %v, want one about the missing background work", err)
	}
}

// TestCustomersReturn repeats ten customers, which a limit of one use would decline.
func TestCustomersReturn(t *testing.T) {
	t.Parallel()

	w := sustainedRedemption()
	c := comparison{commonFlags: commonFlags{binary: built(t)}, budget: sustainedBudget}

	for _, s := range c.headlineSystems(&w) {
		if s.name == systemService && !installedRedis(t) {
			continue
		}

		server := startTarget(t, s, &w)
		for range 2 {
			server.acks.Acknowledged = 0 // selects the first customer

			if _, err := server.send(t.Context(), &w, tenRequests); err != nil {
				t.Errorf("%s: %v", s.name, err)
			}
		}
	}
}

func TestSustainedRateIncludesTheWebhook(t *testing.T) {
	t.Parallel()

	shop, err := productionRetailer(retailer.ScaleMin)
	if err != nil {
		t.Fatal(err)
	}

	w := productionCheckout(shop)
	server := startTarget(t, productionSystem(built(t)), &w)

	r, err := server.sendSustained(t.Context(), &w, bench.PeerLoad{Load: bench.Load{Duration: time.Minute, Requests: 1}})
	if err != nil {
		t.Fatal(err)
	}

	if highest := 1 / shopload.WebhookLatency.Seconds(); r.Rate > highest || server.webhookEvents() != 1 {
		t.Errorf("rate = %.1f with %d events, want at most %.0f with 1", r.Rate, server.webhookEvents(), highest)
	}
}

func TestCheckBacklog(t *testing.T) {
	t.Parallel()

	for name, c := range map[string]struct {
		unindexed   int
		pointsLag   float64
		undelivered int64
		isBehind    bool
	}{
		"caught up": {},
		"views":     {unindexed: 1, isBehind: true},
		"points":    {pointsLag: 0.01, isBehind: true},
		"webhook":   {undelivered: 1, isBehind: true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()

			ops := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
				fmt.Fprintf(w, fakeMetrics, 0, 0, c.unindexed, c.pointsLag)
			}))
			defer ops.Close()

			server := target{nodes: []*scrip{{opsURL: ops.URL}}, receiver: new(webhookReceiver), acks: bench.Told{Acknowledged: c.undelivered}}
			if err := server.checkBacklog(t.Context()); (err != nil) != c.isBehind {
				t.Errorf("error = %v, want one = %t", err, c.isBehind)
			}
		})
	}
}
