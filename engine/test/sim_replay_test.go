package test

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/dev/shopsim"
)

// replayWorkers makes the cluster's workers settle old records again, as they do if an outage begins
// before a checkpoint. A random fault rarely hits that moment.
func (s *simulation) replayWorkers() {
	s.activity = "replay by the workers"

	s.onLeader(s.cluster, deleteReferralCheckpoint)

	// The earnings worker keeps its position in memory, and stores it only once a minute.
	s.makeLeader(s.cluster.nodes[0])
	s.makeLeader(s.cluster.nodes[1])

	for _, barrier := range s.plan.workload.Barriers {
		s.awaitBarrier(barrier, []*simDeployment{s.twin, s.cluster})
	}
}

func deleteReferralCheckpoint(ctx context.Context, p *simProcess) error {
	call := p.campaigns.Default()
	view := p.core.Catalog.View()

	program, found := view.CampaignByRef(call.Caller.Project, shopsim.ReferralProgram)
	if !found {
		return nil
	}

	checkpoint, found := view.DocumentByRef(program.Project, catalog.DocumentReferral, program.ID)
	if !found {
		return nil
	}

	return p.core.DeleteDocument(ctx, &call, core.DocumentKind{Kind: checkpoint.Kind, Op: core.OpReferral}, checkpoint.ID)
}
