package bench

import (
	"context"
	"errors"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/internal/workload/retailer"
	"github.com/scrip-engine/scrip/wire"
)

func TestProductionShop(t *testing.T) {
	w := newWorld(t)
	c, _ := smallRetailer(t, w)
	c.Retailer, c.Production, c.Weeks = false, true, 0

	report, err := Run(t.Context(), c)
	noError(t, err)

	// The backlogs depend on the machine, so the test ignores report.Failures.
	run := report.Phases[0].Runs[0]
	if !run.Audit.Clean() {
		t.Errorf("violations: %v", run.Audit.Violations)
	}

	for kind, want := range map[string]int64{"reserve-for-payment": 24, "redeem": 21, "release": 1, "return": 2} {
		if got := run.Kind(kind); got == nil || got.Succeeded != want {
			t.Errorf("%s = %+v, want %d successes; declines: %v, failures: %v", kind, got, want, run.Refusals, run.Failures)
		}
	}

	api, err := c.Target.newClient()
	noError(t, err)
	defer api.Close()

	project, err := api.Project(t.Context())
	noError(t, err)

	hooks, err := (&management{target: &c.Target, project: project.ID}).call(t.Context(), http.MethodGet, "/webhooks", nil)
	noError(t, err)
	if strings.Contains(string(hooks), "target_url") {
		t.Errorf("webhooks after the run = %s, want none", hooks)
	}

	c.Seed++
	if _, err := Run(t.Context(), c); !errors.Is(err, retailer.ErrProjectInUse) {
		t.Errorf("second run in the project: error = %v, want %v", err, retailer.ErrProjectInUse)
	}
}

func TestAuditOfEffects(t *testing.T) {
	t.Parallel()

	for issued, isClean := range map[int64]bool{9: false, 10: true, 11: false} {
		points := &consumer{remaining: func(_ context.Context, want effects) (int64, error) { return want.points - issued, nil }}

		all, err := awaitConsumers(t.Context(), []*consumer{points}, effects{points: 10}, 0)
		noError(t, err)

		var a Audit
		if a.checkEffects("points", all[0].remaining); a.Clean() != isClean {
			t.Errorf("%d of 10 points: violations = %v", issued, a.Violations)
		}
	}
}

func TestSinkThatNeverWorkedReportsItsCause(t *testing.T) {
	t.Parallel()

	const cause = "no stream"

	if err := sinkFailure(&wire.Sink{Error: cause}); err == nil || !strings.Contains(err.Error(), cause) {
		t.Errorf("error = %v, want %q", err, cause)
	}

	noError(t, sinkFailure(&wire.Sink{Error: cause, Sent: 1})) // it may recover
}

func TestBacklogFailsTheRate(t *testing.T) {
	t.Parallel()

	b := newBench(&Config{})
	p := production{consumers: []*consumer{{name: "points", backlogs: []float64{1, 6}}, {name: "webhook", backlogs: []float64{5}}}}
	p.conclude(b)

	if failures := b.report.Failures; len(failures) != 1 || !strings.HasPrefix(failures[0], "points:") {
		t.Errorf("failures = %q, want one for points", failures)
	}
}

func TestFlashSaleWithAbandonedReservations(t *testing.T) {
	w := newWorld(t)

	for name, sale := range map[string]Config{"uses": {Limit: 10}, "units": {Limit: 20, Units: 2}, "codes": {Codes: 10}} {
		c := small(t, "flash-sale", w.http)
		c.Seed += uint64(len(name)) + sale.Codes
		c.Limit, c.Units, c.Codes = sale.Limit, sale.Units, sale.Codes
		c.Runs, c.Reserve, c.Abandon = 1, 15*time.Minute, 0.5
		c.Load.Connections = 1 // so that the first ten shoppers get the quotes

		report, err := Run(t.Context(), c)
		noError(t, err)

		for _, want := range []string{"5 succeeded, 5 abandoned their reservation, 40 were declined", "blocked 5 of 10"} {
			if !strings.Contains(report.Answer, want) || len(report.Failures) > 0 {
				t.Errorf("%s: answer = %q with failures %q, want %q", name, report.Answer, report.Failures, want)
			}
		}
	}
}

func TestReservedRunCheck(t *testing.T) {
	t.Parallel()

	for _, c := range []struct {
		name             string
		run              reservedRun
		expired, isValid bool
	}{
		{"all used or reserved", reservedRun{paid: 7, abandoned: 3, unredeemed: 3}, false, true},
		{"a use was withheld", reservedRun{paid: 6, abandoned: 3, unredeemed: 3}, true, false},
		{"a reserved use was sold", reservedRun{paid: 8, abandoned: 3, unredeemed: 3}, false, false},
		{"an expired use was sold", reservedRun{paid: 8, abandoned: 3, unredeemed: 3}, true, true},
	} {
		if err := c.run.check(10, 10, c.expired); (err == nil) != c.isValid {
			t.Errorf("%s: error = %v", c.name, err)
		}
	}
}
