package test

import (
	"flag"
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/shopsim"
	"github.com/scrip-engine/scrip/internal/sys/clock"
)

var simShops = flag.Uint64("sim.shops", 4, "shops that TestReportsEqualRedemptions checks")

// TestReportsEqualRedemptions checks one invariant of the accountant on shops without earlier orders,
// which is fast enough for many shops.
//
//test:norace
func TestReportsEqualRedemptions(t *testing.T) {
	t.Parallel()

	for i := range *simShops {
		seed := shopsim.FirstGrocerSeed + *simSeed + i

		t.Run(fmt.Sprint("seed=", seed), func(t *testing.T) {
			t.Parallel()

			workload := shopsim.GenerateOrders(seed, 0)
			s := &simulation{t: t, plan: simPlan{seed: seed, workload: workload}, clock: clock.NewFakeMilli(shopsim.Epoch)}
			defer s.stopMachines()

			s.startTwin()

			for _, op := range workload.Setup {
				s.accountant.Perform(op)
			}

			s.accountant.CheckReportedSales()

			for _, violation := range s.accountant.Findings().Violations {
				t.Error(violation)
			}
		})
	}
}
