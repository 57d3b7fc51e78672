package test

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/shopsim"
)

// TestScenariosWithoutFaults runs the scenarios under both defaults. The default seed of TestSimulation
// has none.
//
//test:norace
func TestScenariosWithoutFaults(t *testing.T) {
	t.Parallel()

	for i := range *simShops {
		seed := shopsim.FirstGrocerSeed + *simSeed + i

		t.Run(fmt.Sprint("seed=", seed), func(t *testing.T) {
			t.Parallel()

			plan := simPlan{seed: seed, workload: shopsim.GenerateOrders(seed, 1)}
			if hasTwoCalls(seed) {
				plan.useTwoCalls()
			}

			plan.workload = plan.workload.WithScenarios()
			ids := compareHealthyServers(t, plan)

			// A scenario's audit follows its last part.
			for _, read := range plan.workload.Audit {
				if !ids.CanSend(read) {
					t.Errorf("the scenario of %s was skipped", read)
				}
			}
		})
	}
}
