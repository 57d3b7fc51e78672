package main

import (
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/bench"
	"github.com/scrip-engine/scrip/internal/workload/retailer"
	"github.com/scrip-engine/scrip/internal/workload/shopload"
)

// TestWorkloads runs every workload on every system, including the response checks and the audit.
func TestWorkloads(t *testing.T) {
	t.Parallel()
	run := func(w workload, peers bool) {
		t.Run(w.name, func(t *testing.T) {
			t.Parallel()
			c := comparison{commonFlags: commonFlags{binary: built(t), dir: t.TempDir()}, rounds: 1, duration: time.Minute, requests: 50, budget: sustainedBudget}
			systems := c.headlineSystems(&w)
			if !peers {
				systems = systems[:1]
			}
			w.connections = 4
			if err := c.run(t.Context(), []workload{w}, func(*workload) []system { return systems }); err != nil {
				t.Fatal(err)
			}
			for _, s := range c.results {
				if r := s.Rounds[0]; r.Rate <= 0 || r.P99 <= 0 || (r.Heap > 0) != strings.HasPrefix(s.System, systemScrip) {
					t.Errorf("%+v", s)
				}
				if got, want := s.Rounds[0].Response, c.results[0].Rounds[0].Response; got < 0.9*want || got > 1.1*want {
					t.Errorf("%s responds with %.0f bytes, and Scrip with %.0f", s.System, got, want)
				}
			}
		})
	}
	for _, w := range smallHeadline(t) {
		run(w, installedRedis(t))
	}
	for _, w := range featureWorkloads[1:] {
		run(w, false)
	}
}

func smallHeadline(t *testing.T) []workload {
	t.Helper()

	r, err := productionRetailer(retailer.ScaleMin)
	if err != nil {
		t.Fatal(err)
	}

	return headlineWorkloads(newShop(shopload.GenerateCarts(50, 1), 100), r)
}

func TestUnexpectedResponsesFailARound(t *testing.T) {
	t.Parallel()
	for key, w := range map[string]workload{"quantity_exceeded": {}, "not_found": {soldOut: true}} {
		counts := map[string]int64{key: 1}
		for _, r := range []*bench.Result{{Refusals: counts}, {Failures: counts}} {
			if err := w.check(r); err == nil || !strings.Contains(err.Error(), key) {
				t.Errorf("%s: got %v", key, err)
			}
		}
	}
}

func fixedResults() []series {
	return []series{
		{"checkout", systemScrip, []round{
			{Rate: 50_000, P99: 4, CPU: 20, Heap: 900},
			{Rate: 60_000, P99: 5, CPU: 10, Heap: 1000},
			{Rate: 39_000, P99: 6, CPU: 30, Heap: 1100},
		}},
		{"checkout", systemService, []round{
			{Rate: 25_000, P99: 8, CPU: 40},
			{Rate: 30_000, P99: 5, CPU: 40},
			{Rate: 26_000, P99: 3, CPU: 40},
		}},
	}
}

func TestReadmeSummary(t *testing.T) {
	t.Parallel()

	var results []series
	for _, w := range smallHeadline(t) {
		for i, s := range new(comparison).headlineSystems(&w) {
			results = append(results, series{w.label(), s.name, fixedResults()[min(i, 1)].Rounds})
		}
	}

	golden(t, "summary.md", readmeRates(results, 2)+"\n"+readmeSummary(results))
}

func TestComparisonTables(t *testing.T) {
	t.Parallel()
	r := fixedResults()
	golden(t, "headline.md", resultsTable(r)+ratiosTable(r, systemService))
}

func TestWebhookEventsAreListedBesideTheRate(t *testing.T) {
	t.Parallel()

	results := append(fixedResults(), series{workloadProduction, systemScrip, []round{{Rate: 900, P99: 90, CPU: 1800, Heap: 5000, Events: 905}}})
	golden(t, "events.md", resultsTable(results))
}

func TestRoundsWithoutBackgroundWorkAreNotPublished(t *testing.T) {
	t.Parallel()

	snapshot, archiving := round{Background: background{Snapshots: 1}}, round{Background: background{Segments: 1}}

	for name, test := range map[string]struct {
		page   string
		rounds []round
		fails  bool
	}{
		"both":         {page: pageDefault, rounds: []round{snapshot, archiving}},
		"no snapshot":  {page: pageDefault, rounds: []round{archiving}, fails: true},
		"no archiving": {page: pageDefault, rounds: []round{snapshot}, fails: true},
		"only printed": {rounds: []round{snapshot}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()

			c := comparison{commonFlags: commonFlags{page: test.page}}
			if err := c.noteBackground(series{Rounds: test.rounds}, time.Second); (err != nil) != test.fails {
				t.Errorf("error = %v, want one = %t", err, test.fails)
			}
		})
	}
}
