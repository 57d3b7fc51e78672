package test

import (
	"context"
	"slices"
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/shopsim"
	"github.com/scrip-engine/scrip/internal/sys/clock"
)

// With simRetiredCodes, the cluster retires even live codes: all of them before each healthy step, and
// in the background whichever it can. The twin never retires any.

// retireCodes retires every code that may be. It archives the records that would keep them, and then
// their batches, so that only the index has them.
func (s *simulation) retireCodes(d *simDeployment) {
	s.onLeader(d, func(ctx context.Context, p *simProcess) error {
		g := p.core.Shards[0]
		if err := p.node.ArchiveEarly(ctx, g, g.State.LastSeq()); err != nil {
			return err
		}

		if _, err := p.node.RetireAll(ctx, g); err != nil {
			return err
		}

		return p.node.ArchiveEarly(ctx, g, g.State.LastSeq())
	})
}

//test:norace
func TestAccountantWithRetiredCodes(t *testing.T) {
	t.Parallel()

	const seed, retireEvery = shopsim.FirstGrocerSeed + 2, 5

	workload := shopsim.GenerateOrders(seed, ordersPerShop/2)
	s := &simulation{t: t, plan: simPlan{seed: seed, workload: workload}, clock: clock.NewFakeMilli(shopsim.Epoch)}
	defer s.stopMachines()

	s.startTwin()

	for i, step := range slices.Concat(workload.Setup, workload.Traffic, workload.Closing) {
		if i%retireEvery == 0 {
			s.retireCodes(s.twin)
		}

		for _, op := range append([]shopsim.Operation{step}, step.Extras...) {
			auditedTwin{s}.Advance(op.Delay)
			s.accountant.Perform(op)
		}
	}

	s.retireCodes(s.twin)

	if s.processOf(s.twin.nodes[0]).core.Shards[0].State.Memory().Retired == 0 {
		t.Error("no code is retired")
	}

	s.closeBooks()
}
