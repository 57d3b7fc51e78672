package main

import (
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/internal/workload/retailer"
)

// TestRetailer runs every stage, each of which checks its responses.
func TestRetailer(t *testing.T) {
	t.Parallel()

	r := retailerRun{
		comparison: comparison{commonFlags: commonFlags{binary: built(t), dir: t.TempDir()}, rounds: 1, duration: time.Minute, requests: 6},
		config:     retailer.Config{Seed: cartSeed, Scale: retailer.ScaleMin, Weeks: 1},
		stages:     retailerStageNames(),
	}
	if err := r.runStages(t.Context()); err != nil {
		t.Fatal(err)
	}

	text := r.report.markdown() + goalsText(r.report.Goals)
	for _, want := range []string{"slowest search or list", "live heap", "correct refunds", "checkout CPU ÷", "import ÷", "estimate", "after a kill", "after a stop", "new reports ÷"} {
		if !strings.Contains(text, want) {
			t.Errorf("the report lacks %q:\n%s", want, text)
		}
	}

	r.config.Weeks, r.stages = 2, []string{"lists"}
	if err := r.runStages(t.Context()); err == nil || !strings.Contains(err.Error(), "week 3") {
		t.Errorf("measuring an incomplete build: error = %v, want one that names week 3", err)
	}
}
