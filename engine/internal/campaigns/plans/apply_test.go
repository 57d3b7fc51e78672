package plans

import (
	"context"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/wire"
)

func (s *teaShop) restart() {
	s.Close()
	s.Open()
	s.plans = New(s.Base)
}

// stage stores a plan without applying it.
func (s *teaShop) stage(file string) *catalog.Document {
	s.Helper()

	d, err := s.plans.buildDraft(s.Context(), s.plans.heap.lease(&s.Call), wire.PlanOfFile, func(d *draft) error { return d.addFile(s.Context(), []byte(file), new(Upload)) })
	s.OK(err)

	id, err := d.store(s.Context(), request{digest: file})
	s.OK(err)

	plan, _ := findPlan(s.Core.Catalog.View(), s.Call.Caller.Project, id)

	return plan
}

func TestRestartBetweenSteps(t *testing.T) {
	s := newTeaShop(t)
	plan := s.stage(teaWeek)

	s.restart()
	s.wantTotal("TEA MUG", 1400)

	accepted, err := s.plans.ApplyPromotionPlan(t.Context(), s.Call, plan.ID)
	s.OK(err)
	s.restart()

	// One tier gets its counter. A stale read cannot create the others, but must apply them.
	s.wantTotal("MUG", 600)
	s.Call.Stale = true
	s.wantTotal("TEA MUG", 1000)
	s.Call.Stale = false

	s.Lead([]func(context.Context){s.plans.RunJobs})
	await.Until(t, "the job to finish", func() bool { return s.job(accepted.AsyncActionID).Status == catalog.JobDone })

	v := s.Core.Catalog.View()
	if missing := s.plans.tiersWithoutCounter(v, v.Project(plan.Project)); len(missing) > 0 {
		t.Errorf("%d tiers have no counter", len(missing))
	}

	again, err := s.plans.ApplyPromotionPlan(t.Context(), s.Call, plan.ID)
	if err != nil || again.AsyncActionID != accepted.AsyncActionID {
		t.Errorf("applying again = %+v, %v, want the job %s", again, err, accepted.AsyncActionID)
	}
}

// An edit can commit between the engine's check and the plan's command.
func TestConflictInLastRowRejectsWholePlan(t *testing.T) {
	s := newTeaShop(t)
	s.apply(teaWeek)

	plan := s.stage("id,type,value,products\nNEW,percent_off,50,BISCUIT\nP-101,percent_off,50,TEA\nP-102,unit_price,1,MUG\n")
	s.apply("id,value\nP-102,7\n")

	command := &catalog.ApplyPlan{Project: plan.Project, Plan: plan.Ordinal, Basis: plan.Version, Job: jobParams{}.job()}

	_, err := s.Core.ChangeCatalog(t.Context(), &s.Call, core.OpPlan, nil, command)
	if !core.IsReevaluate(err) {
		t.Errorf("error = %v, want a conflict", err)
	}

	s.wantTotal("BISCUIT TEA MUG", 1500)
}
