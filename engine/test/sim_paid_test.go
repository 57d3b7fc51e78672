package test

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/shopsim"
	"github.com/scrip-engine/scrip/internal/sys/clock"
)

// TestPaidOrdersAreRefunded checks the accountant's paid orders on shops without earlier orders, which
// is fast enough for many shops. Half of them name the order in returns and rollbacks.
//
//test:norace
func TestPaidOrdersAreRefunded(t *testing.T) {
	t.Parallel()

	for i := range *simShops {
		seed := shopsim.FirstGrocerSeed + *simSeed + i

		t.Run(fmt.Sprint("seed=", seed), func(t *testing.T) {
			t.Parallel()

			workload := shopsim.GenerateOrders(seed, 0)
			if seed%4 >= 2 {
				workload = workload.WithReversalsByOrder()
			}

			s := &simulation{t: t, plan: simPlan{seed: seed, workload: workload}, clock: clock.NewFakeMilli(shopsim.Epoch)}
			defer s.stopMachines()

			s.startTwin()

			for _, op := range workload.Setup {
				s.accountant.Perform(op)
			}

			s.accountant.CheckPaidOrders()
			s.checkPromotionResults()

			for _, violation := range s.accountant.Findings().Violations {
				t.Error(violation)
			}
		})
	}
}
