package test

import (
	"flag"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/internal/dev/shopsim"
	"github.com/scrip-engine/scrip/internal/storage/blobstore/buckettest"
)

// The defaults select one short run, which keeps the simulation itself working. See `make sim`.
var (
	simSeed     = flag.Uint64("sim.seed", 0, "first seed of the simulation")
	simSeeds    = flag.Uint64("sim.seeds", 1, "number of consecutive seeds")
	simTime     = flag.Duration("sim.time", 0, "start seeds for this long instead, by default from a random one")
	simSteps    = flag.Int("sim.steps", 20, "operations per seed, besides setup and restore")
	simParallel = flag.Int("sim.parallel", 8, "seeds that run at once; each mostly waits for timers")
	simShrink   = flag.Int("sim.shrink", 0, "maximum number of reruns to shrink a failure")
)

// TestSimulation runs generated shops on a cluster under faults, compares every result with that of
// a healthy twin, and restores the cluster's backups. docs/contributing/testing.md has the method.
//
//test:norace
func TestSimulation(t *testing.T) {
	// A bucket sets credentials in the environment until its test ends. This one outlasts the seeds.
	buckettest.New(t)

	coverage := shopsim.NewCoverage(simFaultNames())
	slots := make(chan struct{}, *simParallel)
	first, wanted := selectSeeds()

	var running sync.WaitGroup
	var firstFailure sync.Once

	for seed := first; ; seed++ {
		slots <- struct{}{}
		if t.Failed() || !wanted(seed) {
			break
		}

		running.Go(func() {
			defer func() { <-slots }()

			failure := simulate(t, fmt.Sprint("seed=", seed), newSimPlan(seed, *simSteps), coverage)
			if failure != nil {
				firstFailure.Do(func() { reportFailure(t, failure) })
			}
		})
	}

	running.Wait()

	if !t.Failed() { // a failure stays at the end of the output
		t.Log(coverage)
	}
}

// selectSeeds returns the first seed, and the condition for starting each consecutive one.
func selectSeeds() (first uint64, wanted func(seed uint64) bool) {
	first = *simSeed
	if *simTime == 0 {
		return first, func(seed uint64) bool { return seed-first < *simSeeds }
	}

	end := time.Now().Add(*simTime)

	return first, func(uint64) bool { return time.Now().Before(end) }
}

// simFailure describes a failed run.
type simFailure struct {
	plan     simPlan // without the steps after the failure
	activity string  // what failed; a rerun reproduces the failure if it ends in the same activity
	cause    error   // nil if a node has reported the failure
}

// simulate runs a plan as a subtest, and returns nil if it passes.
func simulate(t *testing.T, name string, plan simPlan, coverage *shopsim.Coverage) *simFailure {
	s := &simulation{plan: plan, coverage: coverage}
	if t.Run(name, s.run) {
		return nil
	}

	plan.steps = plan.steps[:s.stepsStarted]

	return &simFailure{plan: plan, activity: s.activity, cause: s.cause}
}

// reportFailure shrinks a failure, and prints its operations and the command that repeats it.
func reportFailure(t *testing.T, failure *simFailure) {
	plan := failure.plan

	steps := shopsim.Shrink(plan.steps, *simShrink, func(steps []simStep) bool {
		shorter := plan
		shorter.steps, shorter.isShrunk = steps, true

		name := fmt.Sprintf("seed=%d,steps=%d", plan.seed, len(steps))
		again := simulate(t, name, shorter, shopsim.NewCoverage(nil))

		return again != nil && again.activity == failure.activity
	})

	var lines []string
	for _, op := range plan.workload.Setup {
		lines = append(lines, op.String())
	}
	for _, step := range steps {
		lines = append(lines, step.String())
	}

	t.Logf("the shop and its operations, with conditions %q:\n%s", plan.conditions, strings.Join(lines, "\n"))
	t.Errorf("seed %d failed after %d steps, shrunk to %d, at: %s\ncause: %v\nrepeat it with: make sim SEED=%d STEPS=%d",
		plan.seed, len(plan.steps), len(steps), failure.activity, failure.cause, plan.seed, *simSteps)
}
