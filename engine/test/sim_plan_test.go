package test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/internal/dev/shopsim"
)

const (
	simClusterSize = 3

	// Conditions hold for a whole run.
	simTinyMemory       = "tiny memory budget"
	simContinuousBackup = "continuous backup"
	simRetiredCodes     = "retired codes"
	simCopiedViews      = "copied views"
	simArchiveLocation  = "archive location"

	simLostResponse = "lost response"
)

// simPlan holds everything that a seed determines. The interleaving of goroutines is not part of it.
type simPlan struct {
	seed       uint64
	conditions []string
	workload   shopsim.Workload
	steps      []simStep
	isShrunk   bool // steps were removed after a failure
}

// simStep is an operation and its circumstances. Steps are self-contained, so that any can be removed.
type simStep struct {
	op           shopsim.Operation
	node         int         // index of the node that gets the first attempt
	lostResponse bool        // the client discards the first response
	lag          simLag      // the logs that followers miss during the step
	chore        *simChore   // runs before the operation; may be nil
	episode      *simEpisode // nil while the cluster is healthy
}

// simEpisode is one occurrence of a fault. It lasts while consecutive steps refer to it.
type simEpisode struct {
	fault       simFault
	victim      int           // index of the affected node
	victimLeads bool          // the victim is made leader first
	headStart   time.Duration // of the request that is in flight when the fault strikes
	seed        uint64        // for the fault's own choices
}

func newSimPlan(seed uint64, steps int) simPlan {
	rng := rand.New(rand.NewPCG(seed, 1))
	plan := simPlan{seed: seed, workload: shopsim.Generate(seed, steps)}

	plan.conditions = newSimConditions(seed, rng)

	if hasTwoCalls(seed) {
		plan.useTwoCalls()
	}
	if seed >= shopsim.FirstGrocerSeed {
		plan.workload = plan.workload.WithScenarios()
	}

	// Faults alternate with shorter healthy periods.
	var episode *simEpisode
	nextChange := 10

	for i, op := range plan.workload.Traffic {
		switch {
		case i < nextChange:
		case episode == nil:
			episode = newSimEpisode(rng)
			episode.varyRestart(seed)
			nextChange += 1 + episode.fault.steps/2 + rng.IntN(episode.fault.steps)
		default:
			episode = nil
			nextChange += 2 + rng.IntN(8)
		}

		plan.steps = append(plan.steps, newSimStep(rng, op, episode))
	}

	if rng.IntN(2) == 0 {
		for i := range plan.steps {
			plan.steps[i].lag = simLags[rng.IntN(len(simLags))]
		}
	}

	return plan
}

func newSimConditions(seed uint64, rng *rand.Rand) (conditions []string) {
	for _, condition := range []string{simTinyMemory, simContinuousBackup} {
		if rng.IntN(2) == 0 {
			conditions = append(conditions, condition)
		}
	}

	if seed%2 == 0 {
		conditions = append(conditions, simRetiredCodes)
	}

	if seed%3 != 0 {
		conditions = append(conditions, simCopiedViews)
	}

	if seed%4 < 2 && slices.Contains(conditions, simContinuousBackup) {
		conditions = append(conditions, simArchiveLocation)
	}

	return conditions
}

func newSimEpisode(rng *rand.Rand) *simEpisode {
	faults := simFaults()

	return &simEpisode{
		fault:       faults[rng.IntN(len(faults))],
		victim:      rng.IntN(simClusterSize),
		victimLeads: rng.IntN(4) == 0,
		headStart:   time.Duration(rng.IntN(2000)) * time.Microsecond,
		seed:        rng.Uint64(),
	}
}

func newSimStep(rng *rand.Rand, op shopsim.Operation, episode *simEpisode) simStep {
	step := simStep{op: op, episode: episode, node: rng.IntN(simClusterSize), lostResponse: rng.IntN(10) == 0}

	if episode != nil && rng.IntN(3) == 0 {
		step.node = episode.victim
	}
	if episode != nil && episode.fault.pausesJobs() {
		step.op.Extras = slices.DeleteFunc(slices.Clone(op.Extras), func(extra shopsim.Operation) bool { return extra.Job != nil })
	}
	if rng.IntN(15) == 0 {
		chores := simChores()
		step.chore = &chores[rng.IntN(len(chores))]
	}

	return step
}

func (p simPlan) has(condition string) bool { return slices.Contains(p.conditions, condition) }

// faults returns the names of the faults that affect the step.
func (s simStep) faults() []string {
	var names []string
	if s.episode != nil {
		names = append(names, s.episode.fault.name)
	}
	if s.lag != "" {
		names = append(names, string(s.lag))
	}
	if s.lostResponse {
		names = append(names, simLostResponse)
	}

	return names
}

func (s simStep) String() string {
	notes := append([]string{fmt.Sprint("+", s.op.Delay), fmt.Sprint("to node ", s.node)}, s.faults()...)
	if s.episode != nil {
		notes = append(notes, fmt.Sprint("victim ", s.episode.victim))
	}
	if s.chore != nil {
		notes = append(notes, "after "+s.chore.name)
	}

	text := fmt.Sprintf("[%s] %s", strings.Join(notes, ", "), s.op)
	for _, extra := range s.op.Extras {
		text += "\n\tthen " + extra.String()
	}

	return text
}

func simFaultNames() []string {
	names := []string{simTinyMemory, simRetiredCodes, simCopiedViews, simTwoCalls, simLostResponse, simRestored, simOutdatedReports}
	names = append(names, simArchiveLocation, simLocationOutage, simRestoredOnDemand)
	for _, lag := range simLags {
		names = append(names, string(lag))
	}
	for _, fault := range simFaults() {
		names = append(names, fault.name)
	}

	return names
}
