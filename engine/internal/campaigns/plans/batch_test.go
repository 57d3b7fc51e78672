package plans

import (
	"fmt"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// stopAll returns the job's ID.
func (s *teaShop) stopAll(action string) string {
	s.Helper()

	accepted, err := s.plans.ChangePromotions(s.Context(), s.Keyed(action), &wire.PromotionsChange{Action: action, All: true})
	s.OK(err)

	return accepted.AsyncActionID
}

//test:norace
func TestStopMoreThanOnePlanHolds(t *testing.T) {
	s := newTeaShop(t)
	s.apply(teaWeek)

	file := []byte("id,type,value,products\n")
	for i := range catalog.PlanChangesMax - 2 {
		file = fmt.Appendf(file, "P%d,percent_off,5,TEA\n", i)
	}

	s.apply(string(file))
	s.stopAll(wire.PromotionsDisable)
	s.wantTotal("TEA MUG", 1400)
}

func TestBatchesAreRetriedAndUndoneTogether(t *testing.T) {
	s := newTeaShop(t)
	s.apply(teaWeek)
	s.plans.batchSize = 1
	original := s.export()

	for _, action := range []string{wire.PromotionsDisable, wire.PromotionsEnd} {
		s.Advance(time.Minute)
		job := s.stopAll(action)
		s.wantTotal("TEA TEA TEA MUG", 2400)

		preview, err := s.plans.PreviewPromotionPlanUndo(t.Context(), s.Call, job)
		s.OK(err)
		s.wantCounts(preview, wire.PlanCounts{Changed: 3})

		s.Advance(time.Minute)
		s.undo(job)

		if retried := s.stopAll(action); retried != job {
			t.Errorf("%s: job of a retry = %s, want %s", action, retried, job)
		}

		if restored := s.export(); restored != original {
			t.Errorf("%s: export after undo = %s, want %s", action, restored, original)
		}
	}
}

func TestInterruptedStopIsCompletedByARetry(t *testing.T) {
	s := newTeaShop(t)
	s.apply(teaWeek)
	s.plans.batchSize = 2

	req := &wire.PromotionsChange{Action: wire.PromotionsEnd, All: true}
	d, err := s.plans.buildDraft(t.Context(), s.plans.heap.lease(new(s.Keyed(req.Action))), wire.PlanOfBulk, func(d *draft) error { return d.addMatching(t.Context(), req) })
	s.OK(err)

	s.apply("id,value\nP-103,9\n") // outdates the second batch

	_, err = d.applyBatches(t.Context(), request{origin: wire.PlanOfBulk, digest: digestOf(req)})
	s.Wants(err, wire.KeyOutcomeUnknown)
	s.wantTotal("TEA TEA TEA MUG", 1800)

	s.stopAll(req.Action)
	s.wantTotal("TEA TEA TEA MUG", 2400)
}
