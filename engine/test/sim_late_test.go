package test

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/shopsim"
	"github.com/scrip-engine/scrip/internal/sys/clock"
)

// TestLatePaymentsAreQuoted checks late payments on -sim.shops shops without earlier orders. Half of them
// name the order in returns and rollbacks.
//
//test:norace
func TestLatePaymentsAreQuoted(t *testing.T) {
	t.Parallel()

	for i := range *simShops {
		seed := shopsim.FirstGrocerSeed + *simSeed + i

		t.Run(fmt.Sprint("seed=", seed), func(t *testing.T) {
			t.Parallel()

			workload := shopsim.GenerateOrders(seed, 0)
			if seed/2%2 == 0 {
				workload = workload.WithReversalsByOrder()
			}

			s := &simulation{t: t, plan: simPlan{seed: seed, workload: workload}, clock: clock.NewFakeMilli(shopsim.Epoch)}
			defer s.stopMachines()

			s.startTwin()

			for _, op := range workload.Setup {
				s.accountant.Perform(op)
			}

			s.accountant.CheckLatePayments()

			for _, violation := range s.accountant.Findings().Violations {
				t.Error(violation)
			}
		})
	}
}
